//! A servidor that was away serves clients again once it has applied what was committed meanwhile, because
//! that may have erased something.

use papo_chat::replica::{Batch, Input, Message, Output};
use papo_protocol::Availability;
use papo_protocol::log::{Index, Payload, Position};

use crate::leadership::harness::{COMMITTED, Harness, MESSAGE, entry_of, received};

/// The first entry of a coordinator that has also committed the message.
const NOOP: Position = Position { epoch: 2, index: MESSAGE.index + 1 };

/// The availability that was last reported to the brokers.
fn availability(harness: &Harness) -> Availability {
    let told = |output: &Output| match output {
        Output::Availability(availability) => Some(*availability),
        _ => None,
    };
    harness.outputs.iter().rev().find_map(told).unwrap_or_default()
}

/// The next entries of `a`'s epoch arrive, and are committed.
fn catch_up(harness: &mut Harness, previous: Position, last: Index) {
    let epoch = NOOP.epoch;
    let entries = (previous.index + 1..=last).map(|index| entry_of(epoch, index, Payload::Noop)).collect();
    harness.take(received("a", Message::Batch(Batch { epoch, previous, entries, commit: last })));
}

/// It follows `a`, and has all committed entries.
fn serving() -> Harness {
    let mut harness = Harness::started();
    harness.heartbeat("a", NOOP.epoch, NOOP, NOOP.index);
    catch_up(&mut harness, MESSAGE, NOOP.index);
    assert_eq!(availability(&harness), Availability::Serving);
    harness
}

#[test]
fn a_returning_follower_serves_once_it_has_applied_all_committed_entries() {
    let mut harness = serving();
    harness.others_hear_none = false;
    harness.until("it is cut off", |harness| availability(harness) == Availability::ReadOnly);
    let last = NOOP.index + 1;
    harness.heartbeat("a", NOOP.epoch, Position { epoch: NOOP.epoch, index: last }, last);
    assert_eq!(availability(&harness), Availability::Unavailable);
    harness.disk_is_slow = true;
    catch_up(&mut harness, NOOP, last);
    assert_eq!(availability(&harness), Availability::Unavailable, "it has it, and has not applied it");
    let id = harness.stored();
    harness.take(Input::Durable(id));
    assert_eq!(availability(&harness), Availability::Serving);
}

#[test]
fn a_follower_serves_only_after_applying_an_entry_of_the_current_epoch() {
    let mut harness = Harness::started();
    harness.heartbeat("a", NOOP.epoch, NOOP, COMMITTED.index);
    assert_eq!(availability(&harness), Availability::Unavailable, "the epoch before may have committed more");
    catch_up(&mut harness, MESSAGE, NOOP.index);
    assert_eq!(availability(&harness), Availability::Serving);
}

#[test]
fn a_new_coordinator_serves_once_its_first_entry_is_committed() {
    let mut harness = Harness::started();
    harness.take_over();
    assert_eq!(availability(&harness), Availability::Unavailable);
    harness.acknowledge(harness.status().last);
    assert_eq!(availability(&harness), Availability::Serving);
}

#[test]
fn a_follower_keeps_serving_while_the_coordinator_changes() {
    let mut harness = serving();
    let epoch = NOOP.epoch + 1;
    harness.heartbeat("b", epoch, Position { epoch, index: NOOP.index + 5 }, NOOP.index + 5);
    assert_eq!(availability(&harness), Availability::Serving, "it lacks little");
}

#[test]
fn with_a_full_disk_sessions_are_checked_while_the_others_show_that_nothing_was_missed() {
    let (same, more) = (NOOP.index, NOOP.index + 1);
    // What each has stored, and applied.
    for (replies, is_trusted) in [
        (&[][..], false),
        (&[("a", same, same)], true),
        (&[("stranger", same, same)], false),
        (&[("a", more, same)], false),
        (&[("a", more, same), ("b", more, same)], true),
        (&[("a", more, same), ("b", more, more)], false),
    ] {
        let mut harness = serving();
        let trusts = |harness: &Harness| harness.replica.trusted_time(harness.now).is_some();
        let (sent, time) = (harness.now.instant.as_nanos(), harness.now.wall);
        harness.take(received("a", Message::TimeReply { sent, time, replied_at: 1 }));
        harness.take(Input::DiskFull(true));
        harness.until("its last contact is too old", |harness| !trusts(harness));
        let sent = harness.now.instant.as_nanos();
        for &(from, durable, applied) in replies {
            harness.take(received(from, Message::ExtentReply { sent, durable, applied }));
        }
        assert_eq!(trusts(&harness), is_trusted, "{replies:?}");
        harness.until("the replies are too old", |harness| !trusts(harness));
    }
}

#[test]
fn a_coordinator_whose_disk_stalls_tells_the_others_what_is_committed() {
    let mut harness = Harness::started();
    harness.take_over();
    harness.keep_up(1);
    let committed = harness.order_many(2) + 1;
    harness.acknowledge(committed);
    harness.take(Input::DiskFull(true));
    harness.take(Input::Tick);
    let tells_commit = |output: &Output| matches!(output, Output::Send { message: Message::Heartbeat(heartbeat), .. } if heartbeat.commit == committed);
    assert!(harness.outputs.iter().any(tells_commit));
}
