//! Erased data is gone, and nothing else changes.

use papo_protocol::log::Entry;
use proptest::prelude::*;

use super::support::{Chat, any_log_with_deleted_accounts, channel, erased, publish, replay};
use crate::records::record;

#[test]
fn erased_messages_have_no_text() {
    let mut chat = Chat::founded();
    chat.apply("ana", None, channel("geral"));
    chat.apply("ana", None, publish("geral", "oi"));
    let text = |chat: &Chat| record(&chat.state, &chat.log[2]).expect("it is told").text().map(str::to_owned);
    assert_eq!(text(&chat).as_deref(), Some("oi"));
    chat.log[2].erase_text();
    assert_eq!(text(&chat), None);
}

#[test]
fn names_stay_where_the_text_beside_them_is_erased() {
    let mut chat = Chat::founded();
    chat.apply("ana", None, channel("geral"));
    chat.apply("bob", None, publish("geral", "oi"));
    chat.log.iter_mut().for_each(Entry::erase_text);
    let (state, _) = replay(&chat.log);
    assert_eq!(record(&state, &chat.log[2]).expect("it is told").from, "bob");
}

proptest! {
    #![proptest_config(papo_fuzz::cases(256))]

    #[test]
    fn a_servidor_that_was_away_comes_to_the_same_state_without_what_was_erased(log in any_log_with_deleted_accounts()) {
        let (live, applied) = replay(&log);
        let mut left = log.clone();
        for what in applied.iter().flat_map(erased) {
            left.iter_mut().for_each(|entry| entry.erase(*what));
        }
        let (state, later) = replay(&left);
        prop_assert!(state == live);
        prop_assert_eq!(state.digest(), live.digest());
        for (now, then) in later.iter().zip(&applied) {
            prop_assert_eq!((now.outcome, now.retry_of), (then.outcome, then.retry_of));
            prop_assert_eq!(&now.view_update, &then.view_update);
        }
        for (now, then) in left.iter().zip(&log) {
            let is_recognised = state.content_hash_of(now).may_match(live.content_hash_of(then));
            prop_assert!(is_recognised, "a retry would pass for something else");
        }
    }

    #[test]
    fn a_log_without_some_of_its_texts_gives_the_same_state(log in any_log_with_deleted_accounts(), erased in any::<u128>()) {
        let mut erased_log = log.clone();
        for entry in erased_log.iter_mut().filter(|entry| erased >> (entry.index % 128) & 1 == 1) {
            entry.erase_text();
        }
        let (live, applied) = replay(&log);
        let (state, later) = replay(&erased_log);
        prop_assert!(state == live);
        prop_assert_eq!(state.digest(), live.digest());
        for (now, then) in later.iter().zip(&applied) {
            prop_assert_eq!((now.outcome, now.retry_of, now.key), (then.outcome, then.retry_of, then.key));
            prop_assert_eq!(&now.view_update, &then.view_update);
        }
        for (now, then) in erased_log.iter().zip(&log) {
            let is_recognised = state.content_hash_of(now).may_match(live.content_hash_of(then));
            prop_assert!(is_recognised, "a retry would pass for something else");
        }
    }
}
