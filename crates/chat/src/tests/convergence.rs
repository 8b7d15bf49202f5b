//! Convergence: the state is a function of the log.

use papo_protocol::CLUSTER_VERSION;
use papo_protocol::log::{NameRef, Payload, Text};
use proptest::prelude::*;

use super::support::{Chat, any_log_with_deleted_accounts, client_id, login, replay, salt, text_of};
use crate::ChatState;

#[test]
#[should_panic(expected = "entries are applied one after the other")]
fn an_entry_out_of_turn_is_a_programming_fault() {
    let mut chat = Chat::founded();
    chat.apply("ana", None, login());
    ChatState::new().apply(&chat.log[1]);
}

#[test]
#[should_panic(expected = "the log needs cluster version")]
fn an_unsupported_cluster_version_stops_the_replica() {
    Chat::founded().apply("", None, Payload::RaiseClusterVersion(CLUSTER_VERSION + 1));
}

#[test]
fn the_cluster_version_is_never_lowered() {
    let mut chat = Chat::founded();
    chat.apply("", None, Payload::RaiseClusterVersion(0));
    assert_eq!(chat.state.cluster.cluster_version(), CLUSTER_VERSION);
}

proptest! {
    #![proptest_config(papo_fuzz::cases(256))]

    #[test]
    fn two_replicas_that_applied_the_same_log_are_equal(log in any_log_with_deleted_accounts(), restart in any::<prop::sample::Index>()) {
        let (state, applied) = replay(&log);

        // The other replica restarts in the middle: it reads the log from its disk again, then continues with
        // new entries.
        let (stored, arriving) = log.split_at(restart.index(log.len()));
        let (mut other, mut others) = replay(stored);
        others.extend(arriving.iter().map(|entry| other.apply(entry)));

        prop_assert_eq!(others, applied);
        prop_assert!(other == state);
        prop_assert_eq!(other.digest(), state.digest());
        prop_assert_eq!(state.last_applied(), log.len() as u64);
        let last = log.last().expect("the bootstrap entry");
        prop_assert_eq!((state.lamport(), state.time()), (last.lamport, last.time));
    }

    #[test]
    fn replicas_that_applied_different_logs_differ_from_there_on(
        log in any_log_with_deleted_accounts(), at in any::<prop::sample::Index>(), what in 0..7
    ) {
        let at = at.index(log.len());
        let mut changed = log.clone();
        let entry = &mut changed[at];
        match what {
            0 => entry.author = NameRef::ById(1_000),
            1 => entry.request_id = client_id("another"),
            2 => entry.time = entry.time.shifted(1),
            3 => entry.lamport = entry.lamport.tick(),
            4 => entry.epoch += 1,
            5 if entry.payload == Payload::Noop => entry.payload = Payload::RaiseClusterVersion(0),
            5 => entry.payload = Payload::Noop,
            _ => match entry.payload.operation_mut().and_then(text_of) {
                Some(text) => *text = Text::from("another").salted(salt(entry.index)),
                None => entry.epoch += 1,
            },
        }
        let (mut one, mut other) = (ChatState::new(), ChatState::new());
        for (index, (entry, changed)) in log.iter().zip(&changed).enumerate() {
            one.apply(entry);
            other.apply(changed);
            prop_assert_eq!(one.digest() == other.digest(), index < at);
        }
    }
}
