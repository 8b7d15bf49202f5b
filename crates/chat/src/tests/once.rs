//! A request takes effect once, and gets the same answer each time.

use papo_protocol::log::{Entry, Index, Payload};
use papo_protocol::{ConversationTopic, Outcome, Refusal};
use proptest::prelude::*;

use super::script::run;
use super::support::{
    Chat, HOUR, any_log_with_deleted_accounts, any_payload, any_user, client_id, in_channel, login, name,
    replay, tip,
};
use crate::channels::{joined, recent_tips};
use crate::{ChatState, ContentHash};

#[test]
fn a_retry_is_answered_alike_and_says_nothing_again() {
    let chat = run("
        ana/1   channel geral       -> done
        ana/2   publish geral oi    -> done, on geral after 0
        ana/2   publish geral oi    -> done, as at 3
        ana/3   publish geral oi    -> done, on geral after 3
    ");
    assert_eq!(tip(&chat.state, &in_channel("geral")), 5);
}

#[test]
fn a_refusal_stays_one_even_when_it_would_succeed_by_now() {
    run("
        ana/1   publish geral oi    -> no such channel
        ana/2   channel geral       -> done
        ana/1   publish geral oi    -> no such channel, as at 2
        ana/3   publish geral oi    -> done, on geral after 0
    ");
}

/// The servidor reports this to the author, because it knows the content hash of the first request.
#[test]
fn something_else_under_a_known_id_changes_nothing() {
    let chat = run("
        ana/1   channel geral           -> done
        ana/2   publish geral oi        -> done, on geral after 0
        ana/2   publish geral tchau     -> done, as at 3
        ana/2   channel ajuda           -> done, as at 3
        ana/3   publish ajuda oi        -> no such channel
    ");
    assert!(chat.state.channels.channels().eq(["geral"]));
}

#[test]
fn request_ids_are_scoped_to_their_author() {
    run("
        ana/1       channel geral       -> done
        ana/2       publish geral oi    -> done, on geral after 0
        ANA/2       publish geral oi    -> done, as at 3
        bob/2       publish geral oi    -> done, on geral after 3
        ana/b1.2    publish geral oi    -> done, on geral after 5
        ana/b2.2    publish geral oi    -> done, on geral after 6
        ana/b1.2    publish geral oi    -> done, as at 6
        ana/b1.3    publish geral oi    -> done, on geral after 7
        ana/-       publish geral oi    -> done, on geral after 9
        ana/-       publish geral oi    -> done, on geral after 10
    ");
}

#[test]
fn an_import_that_is_retried_is_taken_over_once() {
    let chat = run("
        ana/1   imported login              -> done
        ana/2   imported channel geral      -> done
        ana/3   imported publish geral oi   -> done
        ana/3   imported publish geral oi   -> done, as at 4
    ");
    assert_eq!(tip(&chat.state, &in_channel("geral")), 4);
}

#[test]
fn an_id_is_known_for_24_hours_of_log_time_and_forgotten_within_25() {
    run("
        ana/1   channel geral       -> done
        ana/2   publish geral oi    -> done, on geral after 0
        +24h
        ana/2   publish geral oi    -> done, as at 3
        +60m
        ana/2   publish geral oi    -> done, on geral after 3
        +24h
        ana/2   publish geral oi    -> done, as at 5
    ");
}

#[test]
fn asking_again_does_not_keep_an_id_for_longer() {
    run("
        ana/1   channel geral       -> done
        +13h
        ana/1   channel geral       -> done, as at 2
        +12h
        ana/1   channel geral       -> channel exists
    ");
}

#[test]
fn what_a_request_came_to_can_be_recalled_until_it_is_forgotten() {
    let mut chat = run("
        ana/1   login -> done
        ana/2   login -> user exists
    ");
    let key = chat.apply("ana", client_id("2"), login()).key.expect("the request has an id");
    let recorded = chat.state.recall(&key).expect("settled just now");
    assert_eq!((recorded.index, recorded.outcome), (3, Outcome::Refused(Refusal::UserExists)));

    chat.wait(25 * HOUR);
    chat.apply("", None, Payload::Noop);
    assert_eq!(chat.state.recall(&key), None);
}

/// The last entry before `entry` that settled the same request.
fn settled_before<'a>(entry: &Entry, settling: &[&'a Entry]) -> Option<&'a Entry> {
    let author = |entry: &Entry| entry.author.id(entry.index);
    // Imports have request ids of their own.
    let request = |entry: &Entry| (author(entry), entry.request_id.clone(), entry.payload.is_imported());
    let same = |other: &&&Entry| request(other) == request(entry);
    entry.request_id.as_ref().and_then(|_| settling.iter().rev().find(same).copied())
}

/// All that users can see of a state: users with the channels they joined, channels, tips.
type Visible = (Vec<(String, Vec<Index>)>, Vec<String>, Vec<(ConversationTopic, Index)>);

fn visible(state: &ChatState) -> Visible {
    let joined = |user: &str| joined(state, &name(user)).map(|(channel, _)| channel).collect();
    let users = state.accounts.users().map(|user| (user.to_owned(), joined(user))).collect();
    (users, state.channels.channels().map(str::to_owned).collect(), recent_tips(state, 0).collect())
}

proptest! {
    #![proptest_config(papo_fuzz::cases(256))]

    #[test]
    fn whatever_happens_a_request_takes_effect_once_within_24_hours(log in any_log_with_deleted_accounts()) {
        let (_, all) = replay(&log);
        let mut settling: Vec<&Entry> = Vec::new();
        for (entry, applied) in log.iter().zip(&all) {
            let before = settled_before(entry, &settling);
            let age = before.map_or(i64::MAX, |before| entry.time.nanos_after(before.time));
            if age <= 24 * HOUR {
                prop_assert_eq!(applied.retry_of, before.map(|before| before.index));
            } else if age >= 25 * HOUR {
                prop_assert_eq!(applied.retry_of, None);
            }
            if let Some(repeated) = applied.retry_of {
                prop_assert_eq!(applied.outcome, all[repeated as usize - 1].outcome);
                prop_assert_eq!((&applied.delivery, &applied.view_update), (&None, &None));
            } else {
                settling.push(entry);
            }
        }
    }

    #[test]
    fn a_repeated_or_refused_request_changes_nothing_that_can_be_seen(log in any_log_with_deleted_accounts()) {
        let mut state = ChatState::new();
        for entry in &log {
            let before = visible(&state);
            let applied = state.apply(entry);
            if applied.retry_of.is_some() || applied.outcome != Outcome::Done {
                prop_assert_eq!(visible(&state), before);
            }
        }
    }

    /// Otherwise the author would be told that the id had been used for another request.
    #[test]
    fn what_took_effect_is_known_for_what_was_asked_for(
        requests in proptest::collection::vec((any_user(), any_payload()), 0..60)
    ) {
        let mut chat = Chat::founded();
        for (number, (author, payload)) in requests.into_iter().enumerate() {
            let applied = chat.apply(author, client_id(&number.to_string()), payload.clone());
            let hash = chat.state.content_hash_of(chat.log.last().expect("it was appended"));
            prop_assert!(applied.outcome != Outcome::Done || hash == ContentHash::of(&payload));
        }
    }
}
