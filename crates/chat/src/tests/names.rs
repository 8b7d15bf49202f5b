//! Names are unique, by their keys.

use std::collections::BTreeSet;

use papo_protocol::log::Name;
use papo_protocol::{Operation, Outcome, Refusal};
use proptest::prelude::*;

use super::script::run;
use super::support::{Chat, any_log, in_channel, join, leave, login, name, replay, tip, to_user};
use crate::channels::joined;
use crate::operation::WithRule;
use crate::records::record;

#[test]
fn of_two_first_logins_with_one_name_the_earlier_in_the_log_wins_and_its_retry_too() {
    let chat = run("
        ana/1   login   -> done
        ana/2   login   -> user exists
        ana/1   login   -> done, as at 2
        ana/2   login   -> user exists, as at 3
        bob/1   login   -> done
    ");
    assert!(chat.state.accounts.users().eq(["ana", "bob"]));
}

#[test]
fn imported_user_can_log_in_once() {
    let chat = run("
        ana/1   imported login  -> done
        ana/2   imported login  -> user exists
        ana/3   login           -> done
        ana/4   login           -> user exists
        ana/5   imported login  -> user exists
    ");
    assert!(chat.state.accounts.users().eq(["ana"]));
}

#[test]
fn however_a_name_is_spelled_it_is_that_user_or_channel_and_shown_as_it_was_first() {
    let chat = run("
        Ana/1   login               -> done
        ANA/2   login               -> user exists
        ana/3   channel Geral       -> done
        bob/1   channel geral       -> channel exists
        bob/2   message ANA oi      -> done, to Ana after 0
        bob/3   publish GERAL oi    -> done, on Geral after 0
    ");
    assert_eq!(chat.state.accounts.user(&name("aNA")), Some("Ana"));
    assert_eq!(chat.state.channels.channel(&name("geral")), Some("Geral"));
    assert_eq!(
        (chat.state.accounts.user(&name("geral")), chat.state.channels.channel(&name("ana"))),
        (None, None)
    );
}

#[test]
fn join_and_leave_return_the_display_name() {
    let chat = run("ana/1 channel Obras -> done");
    for operation in [join("obras"), leave("OBRAS")] {
        let done = operation.rule().answer(&chat.state, &name("ana"));
        assert_eq!(done.channel.as_deref(), Some("Obras"));
    }
}

#[test]
fn a_user_and_a_channel_may_have_one_name() {
    let chat = run("
        ana/1   login               -> done
        ana/2   channel ana         -> done
        bob/1   publish ana oi      -> done, on ana after 0
        bob/2   message ana oi      -> done, to ana after 0
    ");
    assert_eq!((tip(&chat.state, &in_channel("ana")), tip(&chat.state, &to_user("ana"))), (4, 5));
}

#[test]
fn one_display_under_two_keys_is_taken_once() {
    let mut chat = Chat::founded();
    let mut log_in = |key: &str| {
        let ana = Name { display: "ana".to_owned(), key: key.to_owned() };
        chat.apply_by(Some(&ana), None, login()).outcome
    };
    assert_eq!(log_in("ana"), Outcome::Done);
    assert_eq!(log_in("as other tables fold it"), Outcome::Refused(Refusal::UserExists));
    assert!(chat.state.accounts.users().eq(["ana"]));
}

#[test]
fn joining_needs_both_and_may_be_said_twice() {
    let chat = run("
        ana/1   login           -> done
        ana/2   join geral      -> no such channel
        ana/3   channel geral   -> done
        ana/4   channel ajuda   -> done
        ana/5   join ajuda      -> done
        ana/6   join geral      -> done
        ana/7   join geral      -> done
        bob/1   join geral      -> no such user
        bob/2   leave geral     -> no such user
        ana/8   leave ajuda     -> done
        ana/9   leave ajuda     -> done
    ");
    assert!(joined(&chat.state, &name("ana")).eq([(4, "geral")]));
    assert_eq!(joined(&chat.state, &name("bob")).count(), 0);
}

#[test]
fn what_one_joined_is_listed_in_the_order_in_which_it_was_created() {
    let chat = run("
        ana/1   login           -> done
        bob/1   login           -> done
        ana/2   channel geral   -> done
        ana/3   channel ajuda   -> done
        ana/4   join ajuda      -> done
        bob/2   join ajuda      -> done
        ana/5   join geral      -> done
        bob/3   leave geral     -> done
    ");
    assert!(joined(&chat.state, &name("ana")).eq([(4, "geral"), (5, "ajuda")]));
    assert!(joined(&chat.state, &name("bob")).eq([(5, "ajuda")]));
}

proptest! {
    #![proptest_config(papo_fuzz::cases(256))]

    #[test]
    fn no_two_names_have_one_key_and_none_is_lost(log in any_log()) {
        let (state, applied) = replay(&log);
        let users: Vec<_> = state.accounts.users().collect();
        let keys: BTreeSet<_> = users.iter().map(|user| user.to_lowercase()).collect();
        prop_assert_eq!(keys.len(), users.len());

        let accepted = log.iter().zip(&applied).filter(|(_, applied)| applied.view_update.is_some());
        let mut logged_in: Vec<String> = Vec::new();
        for record in accepted.filter_map(|(entry, _)| record(&state, entry)) {
            if matches!(record.operation, Operation::Login(_)) && !logged_in.contains(&record.from) {
                logged_in.push(record.from);
            }
        }
        prop_assert_eq!(users, logged_in);
    }
}
