//! The highest-ranked servidor returns, and lacks much of the log. It must not delay service.

use papo_chat::replica::{Batch, Message, Output, Timing};
use papo_protocol::clock::Lamport;
use papo_protocol::log::{DiskWrite, Index, Payload, Position};
use papo_protocol::{CLUSTER_VERSION, Operation, Role};

use crate::leadership::harness::{COMMITTED, Harness, MESSAGE, entry_of, received, said};

/// How many entries may wait to be applied.
const MOST: Index = 16_384;
/// How many entries a servidor may lack and still coordinate.
const MOMENT: Index = 1_000;
/// More than a servidor may lack to coordinate, and more than may wait to be applied.
const FAR: Index = 100_000;

fn requests_votes(output: &Output) -> bool {
    matches!(output, Output::Send { message: Message::RequestVote { .. }, .. })
}

fn asks_pre_votes(output: &Output) -> bool {
    matches!(output, Output::Send { message: Message::PreVote { .. }, .. })
}

fn fetches(output: &Output) -> bool {
    matches!(output, Output::Send { message: Message::Fetch { .. }, .. })
}

#[test]
fn a_servidor_far_behind_defers_once_before_it_campaigns() {
    let mut harness = Harness::started();
    harness.logs = Position { epoch: 1, index: FAR };
    harness.greet_of_this_release();
    harness.until("it asks who hears a coordinator", |harness| harness.outputs.iter().any(asks_pre_votes));
    // The others need this long to suspect the coordinator too, and to ask in vain whether a higher-ranked
    // servidor can take over.
    for _ in 0..8 {
        harness.greet_of_this_release();
        harness.pass();
        assert!(!harness.outputs.iter().any(requests_votes), "{:?}", harness.outputs);
    }
    harness
        .until("it campaigns, since nobody else does", |harness| harness.outputs.iter().any(requests_votes));
}

/// Whether it lets others campaign first if the servidores in `tell` report long logs.
fn lets_others_campaign_first(tell: &[&str]) -> bool {
    let mut harness = Harness::started();
    harness.logs = Position { epoch: 1, index: FAR };
    for _ in 0..40 {
        tell.iter().for_each(|name| harness.greet(name, CLUSTER_VERSION));
        harness.pass();
        if harness.outputs.iter().any(asks_pre_votes) {
            return !harness.outputs.iter().any(requests_votes);
        }
    }
    panic!("it asks nobody who hears a coordinator: {:?}", harness.status());
}

#[test]
fn only_the_log_of_an_eligible_voter_causes_a_deferral() {
    assert!(lets_others_campaign_first(&["b"]));
    assert!(!lets_others_campaign_first(&["z"]), "who is no voter cannot campaign");
    assert!(
        !lets_others_campaign_first(&["a"]),
        "the last coordinator may have appended what nobody else has"
    );
    assert!(lets_others_campaign_first(&["a", "b", "z"]));
}

#[test]
fn a_lag_within_the_limit_causes_no_deferral() {
    let defers = |by: Index| {
        let mut harness = Harness::started();
        harness.logs = Position { epoch: 1, index: MESSAGE.index + by };
        harness.greet_of_this_release();
        harness.until("it starts a pre-vote", |harness| harness.outputs.iter().any(asks_pre_votes));
        !harness.outputs.iter().any(requests_votes)
    };
    assert!(!defers(MOMENT));
    assert!(defers(MOMENT + 1));
}

#[test]
fn only_the_log_of_a_live_voter_causes_a_deferral() {
    let hello = Timing::default().hello;
    let election_timeout = Timing::default().election_timeout;
    for (ago, counts) in [(hello, true), (hello + election_timeout * 2, false)] {
        let mut harness = Harness::started();
        harness.logs = Position { epoch: 1, index: FAR };
        harness.silent = vec!["b"];
        harness.others_hear_none = false;
        harness.greet("b", CLUSTER_VERSION);
        let told = harness.now.instant;
        harness.until("it was told a while ago", |harness| harness.now.instant.duration_since(told) >= ago);
        harness.outputs.clear();
        harness.others_hear_none = true;
        harness.until("a hears no coordinator either", |harness| harness.outputs.iter().any(asks_pre_votes));
        assert_eq!(!harness.outputs.iter().any(requests_votes), counts, "told {ago:?} ago");
    }
}

#[test]
fn the_highest_rank_campaigns_without_asking_higher_ranks() {
    let mut harness = Harness::started();
    harness.until("it starts a pre-vote", |harness| harness.outputs.iter().any(asks_pre_votes));
    assert!(harness.outputs.iter().any(requests_votes), "at once: {:?}", harness.outputs);
}

#[test]
fn a_servidor_slightly_behind_campaigns_at_once() {
    let mut harness = Harness::started();
    harness.logs = Position { epoch: 1, index: COMMITTED.index + 500 };
    harness.greet_of_this_release();
    // Fewer passes than a candidate waits that lets others campaign first.
    for _ in 0..8 {
        harness.pass();
    }
    let campaigns = harness.outputs.iter().any(requests_votes);
    assert!(campaigns, "it lacks no more than a moment's worth: {:?}", harness.status());
}

/// Nobody has greeted, so only the votes reveal how long the others' logs are.
#[test]
fn a_candidate_defers_once_to_a_voter_far_ahead() {
    let mut harness = Harness::started();
    harness.voted = Position { epoch: 1, index: FAR };
    harness.until("it asks for votes", |harness| harness.outputs.iter().any(requests_votes));
    assert_ne!(harness.status().role, Role::Candidate, "others can begin at once");
    assert!(!harness.outputs.iter().any(fetches), "what would be taken over would all be held in memory");
    harness.until("nobody else began, and it takes that log over", |harness| {
        harness.outputs.iter().any(fetches)
    });
}

#[test]
fn a_deferring_candidate_gives_the_others_time_to_campaign() {
    let mut harness = Harness::started();
    harness.voted = Position { epoch: 1, index: FAR };
    harness.until("it asks for votes, and defers", |harness| harness.outputs.iter().any(requests_votes));
    let began = harness.now.instant;
    harness.outputs.clear();
    harness.until("it campaigns again", |harness| harness.outputs.iter().any(requests_votes));
    let left = harness.now.instant.duration_since(began);
    assert!(left >= Timing::default().election_timeout * 2, "the others suspect nobody sooner: {left:?}");
}

#[test]
fn a_candidate_copies_at_most_the_allowed_number_of_entries_at_first() {
    let longer = |by: Index| {
        let mut harness = Harness::started();
        harness.voted = Position { epoch: 1, index: MESSAGE.index + by };
        harness.until("it asks for votes", |harness| harness.outputs.iter().any(requests_votes));
        harness.outputs.iter().any(fetches)
    };
    assert!(longer(MOST));
    assert!(!longer(MOST + 1));
}

#[test]
fn a_candidate_defers_when_few_entries_fill_its_memory() {
    let mut harness = Harness::started();
    harness.voted = Position { epoch: 1, index: MESSAGE.index + 100 };
    harness.until("it copies the log", |harness| harness.outputs.iter().any(fetches));
    let Some(Output::Send { to, message: Message::Fetch { epoch, .. } }) =
        harness.outputs.iter().rfind(|it| fetches(it)).cloned()
    else {
        unreachable!("it was found")
    };
    let megabyte = Payload::from(Operation::from(said(&"x".repeat(1 << 20))));
    let copied = (MESSAGE.index..).take(100).position(|index| {
        let (previous, entries) =
            (Position { epoch: 1, index }, vec![entry_of(1, index + 1, megabyte.clone())]);
        harness.take(received(&to, Message::Fetched { epoch, previous, entries }));
        harness.status().role != Role::Candidate
    });
    assert_eq!(copied, Some(15), "it stops at 16 MiB");
}

#[test]
fn a_coordinator_limits_its_unapplied_entries() {
    let mut harness = Harness::started();
    harness.take_over();
    harness.acknowledge(MESSAGE.index + 1);
    let before = harness.order_many(usize::try_from(MOST).expect("it is small"));
    harness.submit(Lamport::default());
    assert_eq!(harness.status().last, before + MOST, "nobody else has any of it");
    harness.acknowledge(before + 1);
    harness.submit(Lamport::default());
    assert_eq!(harness.status().last, before + MOST + 1, "there is room for one more");
}

/// `a` appends `count` entries of a megabyte each, none of them committed. Returns the end of the
/// coordinator's log.
fn follow_coordinator_that_appends_megabytes(harness: &mut Harness, count: usize) -> Position {
    let mut previous = MESSAGE;
    for _ in 0..count {
        let megabyte = Operation::from(said(&"x".repeat(1 << 20)));
        let entries = vec![entry_of(2, previous.index + 1, megabyte.into())];
        let end = entries[0].position();
        harness.take(received(
            "a",
            Message::Batch(Batch { epoch: 2, previous, entries, commit: COMMITTED.index }),
        ));
        previous = end;
    }
    previous
}

/// It stored that much under a coordinator that died before committing it.
#[test]
fn a_follower_accepts_a_new_coordinator_despite_many_uncommitted_entries() {
    let mut harness = Harness::started();
    let previous = follow_coordinator_that_appends_megabytes(&mut harness, 40);
    assert_eq!(harness.status().last, previous.index, "its disk takes it as it comes");
    let entries = vec![entry_of(3, previous.index + 1, Payload::Noop)];
    harness
        .take(received("b", Message::Batch(Batch { epoch: 3, previous, entries, commit: COMMITTED.index })));
    assert_eq!(harness.status().last, previous.index + 1);
}

/// Memory is limited: entries that the disk cannot take yet stay with the coordinator.
#[test]
fn a_follower_with_a_slow_disk_limits_the_bytes_in_memory() {
    let mut harness = Harness::started();
    harness.disk_is_slow = true;
    follow_coordinator_that_appends_megabytes(&mut harness, 100);
    let taken = harness.status().last - MESSAGE.index;
    assert!((30..40).contains(&taken), "{taken} of a hundred megabytes");
}

/// The same with many small entries.
#[test]
fn a_follower_with_a_slow_disk_limits_the_entries_in_memory() {
    let mut harness = Harness::started();
    harness.disk_is_slow = true;
    let mut previous = MESSAGE;
    let mut order = |harness: &mut Harness, count: Index| {
        let indices = previous.index + 1..=previous.index + count;
        let entries: Vec<_> = indices.map(|index| entry_of(2, index, Payload::Noop)).collect();
        let end = entries.last().expect("there are some").position();
        harness.take(received(
            "a",
            Message::Batch(Batch { epoch: 2, previous, entries, commit: COMMITTED.index }),
        ));
        previous = end;
        harness.status().last - MESSAGE.index
    };
    assert_eq!(order(&mut harness, MOST), MOST);
    assert_eq!(order(&mut harness, 1), MOST + 1, "as many may wait");
    assert_eq!(order(&mut harness, 1), MOST + 1, "and no more");
}

#[test]
fn leadership_is_not_transferred_to_a_servidor_far_behind() {
    let mut harness = Harness::started();
    harness.take_over();
    let offers = |output: &Output| {
        matches!(output, Output::Notice(papo_chat::replica::Notice::TransfersLeadership(_)))
    };
    harness.outrank("d");
    let missing = harness.order_many(2_000);
    let last = harness.status().last;
    harness.acknowledge_by("a", last);
    for lacks in [last - missing, MOMENT + 1] {
        harness.acknowledge_by("d", last - lacks);
        harness.take(received("d", Message::RequestTransfer));
        assert!(!harness.outputs.iter().any(offers), "writes would be stopped in vain");
    }
    harness.acknowledge_by("d", last - MOMENT);
    harness.take(received("d", Message::RequestTransfer));
    assert!(harness.outputs.iter().any(offers), "the rest takes a moment");
}

/// Entries committed within the last half second do not count as missing yet, even if a voter stores only
/// what came before them. Here they are too many.
#[test]
fn no_voter_is_removed_while_a_remaining_voter_is_far_behind() {
    let mut harness = Harness::started();
    harness.take_over();
    let removes = |harness: &Harness| {
        let entries = harness.outputs.iter().filter_map(|output| match output {
            Output::Persist { write: DiskWrite::Append { entries, .. }, .. } => Some(entries),
            _ => None,
        });
        entries.flatten().any(|entry| matches!(entry.payload, Payload::RemoveVoter { .. }))
    };
    harness.order("out", Payload::RemoveDesiredMember { name: "a".to_owned() });
    // The dismissal of `a` came after the last check of the voters, and the next check is soon.
    let dismissed = harness.now.instant;
    let look = Timing::default().membership_check_interval;
    harness
        .until("the coordinator has looked", |harness| harness.now.instant.duration_since(dismissed) >= look);
    assert!(!removes(&harness));
    harness.order_many(1_000);
    harness.acknowledge_by("a", harness.status().last);
    assert_eq!(harness.commit(), harness.status().last, "it is committed, and `b` has nothing of it");
    for _ in 0..60 {
        harness.pass();
        assert!(!removes(&harness), "`b` would have to be waited for, however long it takes");
    }
    harness.acknowledge(harness.status().last);
    harness.until("it is removed once `b` has everything", removes);
}

#[test]
fn a_follower_requests_leadership_only_once_it_has_caught_up() {
    let mut harness = Harness::started();
    let asks = |output: &Output| matches!(output, Output::Send { message: Message::RequestTransfer, .. });
    for (epoch, lacks) in [(2, FAR), (3, MOMENT + 1)] {
        let far = Position { epoch: 2, index: COMMITTED.index + lacks };
        for _ in 0..300 {
            harness.heartbeat("a", epoch, far, MESSAGE.index);
            harness.pass();
            assert!(!harness.outputs.iter().any(asks), "all that it compared is here, and it is not much");
        }
    }
    let near = Position { epoch: 2, index: COMMITTED.index + MOMENT };
    for _ in 0..300 {
        harness.heartbeat("a", 4, near, MESSAGE.index);
        harness.pass();
    }
    assert!(harness.outputs.iter().any(asks));
}
