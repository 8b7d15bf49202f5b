//! Messages: to whom they are delivered, when, and in which views.

use papo_protocol::clock::{Lamport, WallTime};
use papo_protocol::log::Payload;
use papo_protocol::{Outcome, Record, Timeline};
use proptest::prelude::*;

use super::support::{
    Chat, any_log, broker_id, channel, client_id, imported, in_channel, join, leave, login, message, name,
    publish, replay,
};
use crate::records::record;

/// `ana` is user 2, `bob` is user 3, and `geral` is channel 4.
fn talk() -> Chat {
    let mut chat = Chat::founded();
    for (author, operation) in [("ana", login()), ("bob", login()), ("ana", channel("geral"))] {
        assert_eq!(chat.apply(author, None, operation).outcome, Outcome::Done);
    }
    chat
}

#[test]
fn a_published_message_is_told_with_the_logs_time_and_clock() {
    let mut chat = talk();
    let applied = chat.apply("ana", client_id("m-1"), publish("GERAL", "oi"));
    let delivery = applied.delivery.expect("it is published");
    assert_eq!(delivery.topic.of, in_channel("geral"));
    let Record { index, time, clock, from, request_id, .. } = &delivery.record;
    assert_eq!((*index, *time, *clock), (5, chat.time, Lamport::new(50)));
    assert_eq!((from.as_str(), delivery.record.text()), ("ana", Some("oi")));
    assert_eq!(request_id.as_deref(), Some("m-1"));
    assert_eq!(applied.view_update.expect("it is history").timelines, [Timeline::Channel(4)]);
}

#[test]
fn a_private_message_is_shown_to_both_and_in_their_conversation() {
    let mut chat = talk();
    let applied = chat.apply("bob", broker_id(1, 1), message("ana", "oi"));
    let delivery = applied.delivery.expect("it is published");
    assert_eq!(delivery.record.request_id, None, "the broker's ids are internal");
    assert_eq!(
        applied.view_update.expect("it is history").timelines,
        [Timeline::Pair(2, 3), Timeline::Inbox(3), Timeline::Inbox(2)]
    );
}

#[test]
fn a_note_to_oneself_is_in_the_inbox_once() {
    let mut chat = talk();
    let applied = chat.apply("ana", None, message("ana", "comprar pão"));
    let timelines = applied.view_update.expect("it is history").timelines;
    assert_eq!(timelines, [Timeline::Pair(2, 2), Timeline::Inbox(2)]);
}

#[test]
fn unregistered_user_can_send_but_not_receive() {
    let mut chat = talk();
    assert_eq!(chat.apply("velho", None, publish("geral", "oi")).outcome, Outcome::Done);
    assert_eq!(chat.apply("velho", None, message("ana", "oi")).outcome, Outcome::Done);
    assert_ne!(chat.apply("ana", None, message("velho", "oi")).outcome, Outcome::Done);
    assert_eq!(chat.state.accounts.user(&name("velho")), None);
}

#[test]
fn what_creates_or_joins_is_history_without_a_timeline() {
    let mut chat = talk();
    for operation in [login(), channel("ajuda"), join("geral"), leave("geral")] {
        let applied = chat.apply("eva", None, operation);
        let view_update = applied.view_update.expect("it is history");
        assert_eq!((view_update.index, view_update.timelines), (applied.index, Vec::new()));
        assert_eq!(applied.delivery, None);
    }
}

#[test]
fn the_systems_own_entries_are_no_part_of_the_chats_history() {
    let mut chat = talk();
    let applied = chat.apply("", None, Payload::Noop);
    assert_eq!((applied.outcome, applied.view_update, applied.key), (Outcome::Done, None, None));
}

#[test]
fn an_imported_message_is_history_with_its_own_time_and_is_not_published() {
    let mut chat = talk();
    let applied = chat.apply("velho", client_id("7"), imported(publish("geral", "oi")));
    assert_eq!(applied.delivery, None);
    assert!(applied.view_update.is_some());
    let record = record(&chat.state, &chat.log[4]).expect("it is an operation");
    assert_eq!((record.time, record.clock), (WallTime::from_nanos(1_000_000_000), Lamport::new(3)));
    assert_eq!((record.index, record.from.as_str(), record.text()), (5, "velho", Some("oi")));
}

#[test]
fn an_imported_name_that_is_taken_is_refused_like_any_other() {
    let mut chat = talk();
    assert_ne!(chat.apply("Ana", None, imported(login())).outcome, Outcome::Done);
    assert_ne!(chat.apply("old", None, imported(channel("geral"))).outcome, Outcome::Done);
}

proptest! {
    #![proptest_config(papo_fuzz::cases(256))]

    #[test]
    fn only_what_is_accepted_is_told_and_what_is_told_can_be_read_from_the_log_again(log in any_log()) {
        let (state, applied) = replay(&log);
        for (entry, applied) in log.iter().zip(&applied) {
            let record = record(&state, entry);
            let accepted = applied.outcome == Outcome::Done && applied.retry_of.is_none();
            let is_audited = matches!(
                entry.payload,
                Payload::SessionKey(_) | Payload::RaiseClusterVersion(_) | Payload::AddDesiredMember { .. } | Payload::RemoveDesiredMember { .. }
            );
            prop_assert_eq!(applied.view_update.is_some(), accepted && (record.is_some() || is_audited));

            let live = !matches!(entry.payload, Payload::Imported { .. });
            let told = record.filter(|record| accepted && live && record.conversation().is_some());
            prop_assert_eq!(applied.delivery.as_ref().map(|delivery| &delivery.record), told.as_ref());

            let placed = crate::records::record(&state, entry).is_some_and(|record| record.conversation().is_some());
            if let Some(view_update) = &applied.view_update {
                prop_assert_eq!(view_update.timelines.is_empty(), !placed);
            }
        }
    }
}
