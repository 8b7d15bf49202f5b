//! What a servidor reports about its disk and its log is true when it reports it, and still true after a
//! restart.
//!
//! The simulated cluster rarely tests this. A crash has to happen between reporting a vote and storing it,
//! and then a rival candidate of the same epoch has to ask the servidor that forgot the vote. So these tests
//! examine a single replica, output by output.

use std::sync::Arc;

use papo_chat::replica::{
    Batch, HardState, Heartbeat, Input, Message, Notice, Output, Recovery, Replica, RequestLimits, Settings,
    Timing, WriteId,
};
use papo_protocol::clock::{Instant, Lamport, Now, WallTime};
use papo_protocol::log::{
    Bootstrap, ClusterId, DiskWrite, Entry, Epoch, Index, NameRef, Payload, Position, RequestId, Vote,
};
use papo_protocol::voters::{DiskId, ServerId, Voter};
use papo_protocol::{CLUSTER_VERSION, Outcome, RequestKey};

const CLUSTER: ClusterId = ClusterId(9);
const NOW: Now = Now { instant: Instant::ZERO, wall: WallTime::UNIX_EPOCH };
/// The end of every replica's log at the start.
const END: Position = Position { epoch: 1, index: 2 };

#[test]
fn a_vote_is_sent_only_once_it_is_durable() {
    let mut replica = started(Vote::default());
    let (outputs, writes) = asked(&mut replica, "a", 5);
    assert_eq!(voted(&outputs), Vec::<Epoch>::new(), "told before it was stored: {outputs:?}");
    let (id, vote) = stored_vote(&writes).expect("a vote is stored");
    assert_eq!(vote, Vote { epoch: 5, candidate: "a".to_owned() });

    let (again, _) = asked(&mut replica, "a", 5);
    assert_eq!(voted(&again), Vec::<Epoch>::new(), "asked twice, and stored no sooner: {again:?}");

    let (outputs, _) = given(&mut replica, Input::Durable(id));
    assert_eq!(voted(&outputs), [5]);
}

#[test]
fn a_vote_binds_after_a_restart() {
    let mut replica = started(Vote::default());
    let (_, writes) = asked(&mut replica, "a", 5);
    let (_, vote) = stored_vote(&writes).expect("a vote is stored");

    let mut replica = started(vote);
    let (outputs, writes) = asked(&mut replica, "c", 5);
    assert_eq!(voted(&outputs), Vec::<Epoch>::new(), "one epoch, two votes: {outputs:?}");
    assert!(stored_vote(&writes).is_none(), "{writes:?}");
    let refused = |output: &Output| matches!(output, Output::Send { to, message: Message::EpochRejected { epoch: 5 } } if to == "c");
    assert!(outputs.iter().any(refused), "the rival is told: {outputs:?}");

    let (outputs, _) = asked(&mut replica, "a", 5);
    assert_eq!(voted(&outputs), [5], "the one it was given to hears it again");
}

#[test]
fn entries_are_acknowledged_only_once_they_are_durable() {
    let mut replica = started(Vote::default());
    let (outputs, writes) = given(&mut replica, received("a", batch(2, END, 3)));
    assert!(acknowledged(&outputs) <= END.index, "acknowledged before it was stored: {outputs:?}");
    // A heartbeat is always answered.
    let question = heartbeat(2, Position { epoch: 2, index: 3 }, END.index);
    let (outputs, _) = given(&mut replica, received("a", question));
    assert_eq!(acknowledged(&outputs), END.index, "acknowledged before it was stored: {outputs:?}");
    let (outputs, _) = given(&mut replica, Input::Durable(last(&writes)));
    assert_eq!(acknowledged(&outputs), 3);
}

#[test]
fn nothing_of_an_older_epoch_is_acknowledged_after_a_vote() {
    let mut replica = started(Vote::default());
    let (_, writes) = given(&mut replica, received("a", batch(2, END, 3)));
    let stored = last(&writes);
    let (_, more) = asked(&mut replica, "c", 3);
    // The disk first finishes the entries of the old epoch, and only then stores the vote.
    let (outputs, _) = given(&mut replica, Input::Durable(stored));
    assert_eq!(acknowledged(&outputs), 0, "{outputs:?}");
    let (outputs, _) = given(&mut replica, Input::Durable(last(&more)));
    assert_eq!(voted(&outputs), [3]);
    let (outputs, writes) = given(&mut replica, received("a", batch(2, Position { epoch: 2, index: 3 }, 4)));
    assert_eq!(
        (acknowledged(&outputs), writes),
        (0, Vec::new()),
        "an old coordinator is not followed: {outputs:?}"
    );
}

#[test]
fn a_vote_is_queued_behind_the_entries_that_it_reports() {
    let mut replica = started(Vote::default());
    // Both arrive before the replica acts on either.
    replica.handle(NOW, received("a", batch(2, END, 3)));
    let (_, writes) = asked(&mut replica, "c", 3);
    let [_, (_, DiskWrite::Append { entries, .. }), (vote, DiskWrite::Vote(Vote { epoch: 3, .. }))] =
        &writes[..]
    else {
        panic!("the vote of its coordinator's epoch, the entries, and then the other vote: {writes:?}");
    };
    assert_eq!(entries.len(), 1);
    let (outputs, _) = given(&mut replica, Input::Durable(*vote));
    let last = |output: &Output| match output {
        Output::Send { message: Message::VoteGranted(vote) | Message::VoteWithTime { vote, .. }, .. } => {
            Some(vote.last)
        }
        _ => None,
    };
    assert_eq!(outputs.iter().find_map(last), Some(Position { epoch: 2, index: 3 }));
}

#[test]
fn entries_beyond_the_match_index_are_neither_acknowledged_nor_committed() {
    // The third entry is of an epoch that ended before any other replica had it. The coordinator has another
    // third entry.
    let mut replica = started_with(Vote::default(), &[entry(1, 3, Payload::Noop)]);
    let end = Position { epoch: 2, index: 4 };
    let (outputs, _) = given(&mut replica, received("a", heartbeat(2, end, end.index)));
    assert_eq!(acknowledged(&outputs), END.index, "{outputs:?}");
    assert_eq!((replica.status(NOW).commit, replica.chat().last_applied()), (END.index, END.index));
    assert_eq!(replica.status(NOW).last, 3, "nothing is dropped before there is something better");

    let entries = vec![entry(2, 3, Payload::Noop), entry(2, 4, Payload::Noop)];
    let news = Message::Batch(Batch { epoch: 2, previous: END, entries, commit: end.index });
    let (_, writes) = given(&mut replica, received("a", news));
    let (outputs, _) = given(&mut replica, Input::Durable(last(&writes)));
    assert_eq!(acknowledged(&outputs), end.index);
    assert_eq!((replica.status(NOW).commit, replica.chat().last_applied()), (end.index, end.index));
}

#[test]
fn the_match_index_is_reset_when_a_servidor_coordinates_again() {
    // Found by the simulator. The coordinator appends an entry that only this follower stores, and dies
    // before its own disk has it. It coordinates again before this follower notices, and now has another
    // entry in that place.
    let mut replica = started(Vote::default());
    let (_, writes) = given(&mut replica, received("a", batch(2, END, 3)));
    let (outputs, _) = given(&mut replica, Input::Durable(last(&writes)));
    assert_eq!(acknowledged(&outputs), 3);

    let end = Position { epoch: 3, index: 3 };
    let (outputs, _) = given(&mut replica, received("a", heartbeat(3, end, end.index)));
    assert_eq!(
        acknowledged(&outputs),
        END.index,
        "acknowledged for what it was in another epoch: {outputs:?}"
    );
    assert_eq!((replica.status(NOW).commit, replica.chat().last_applied()), (END.index, END.index));

    let (_, writes) = given(&mut replica, received("a", batch(3, END, 3)));
    let (outputs, _) = given(&mut replica, Input::Durable(last(&writes)));
    assert_eq!(acknowledged(&outputs), 3, "{outputs:?}");
}

/// Its committed entries may be unpublished, because the coordinator may have died before it published them.
#[test]
fn a_restarted_servidor_reports_nothing_as_published() {
    let mut replica = started(Vote::default());
    let (_, writes) = asked(&mut replica, "a", 5);
    let (outputs, _) = given(&mut replica, Input::Durable(last(&writes)));
    let published = |output: &Output| match output {
        Output::Send { message: Message::VoteGranted(vote) | Message::VoteWithTime { vote, .. }, .. } => {
            Some(vote.published)
        }
        _ => None,
    };
    assert_eq!(outputs.iter().find_map(published), Some(0), "{outputs:?}");
}

#[test]
fn a_recorded_outcome_survives_a_restart() {
    let id = RequestId::Operator("1".to_owned());
    let mut asked = Entry::clone(&entry(1, 3, Payload::AddDesiredMember { name: "d".to_owned() }));
    asked.request_id = Some(id.clone());
    let replica = recovered(Vote::default(), 3, &[Arc::new(asked)]);
    let recorded =
        replica.chat().recall(&RequestKey::of_user(0, &id)).expect("its retry is the same request");
    assert_eq!((recorded.index, recorded.outcome), (3, Outcome::Done));
}

/// Disks that were restored from copies of different ages may hold different committed entries. Neither side can see which of them
/// were acknowledged, so the one that joins must stop instead of acknowledging what it does not have.
#[test]
fn a_coordinator_with_another_committed_history_is_not_followed() {
    let differs = |outputs: &[Output]| {
        outputs.iter().any(|output| matches!(output, Output::Notice(Notice::HistoryDiffers(..))))
    };
    let mut replica = started(Vote::default());
    let (outputs, _) = given(&mut replica, received("a", heartbeat(5, Position { epoch: 5, index: 9 }, 9)));
    assert!(!differs(&outputs), "it is only longer");
    let previous = Position { epoch: 3, index: END.index };
    let entries = vec![entry(5, 3, Payload::Noop)];
    let fetched = Message::Fetched { epoch: 5, previous, entries };
    let (outputs, _) = given(&mut replica, received("a", fetched));
    assert!(differs(&outputs) && acknowledged(&outputs) == 0, "{outputs:?}");

    let mut replica = started(Vote::default());
    let (outputs, _) = given(&mut replica, received("a", heartbeat(5, previous, END.index)));
    assert!(differs(&outputs) && acknowledged(&outputs) == 0, "{outputs:?}");

    // The others have used the same epoch again, so only the digests differ.
    let own = started(Vote::default()).chat().digest();
    for digest in [own, Default::default()] {
        let Message::Heartbeat(plain) = heartbeat(5, END, END.index) else { unreachable!() };
        let message = Message::Heartbeat(Heartbeat { applied: Some((END.index, digest)), ..plain });
        let (outputs, _) = given(&mut started(Vote::default()), received("a", message));
        assert_eq!(differs(&outputs), digest != own, "{outputs:?}");
    }
}

/// `b` after a restart, with a log of two entries and this vote on its disk.
fn started(vote: Vote) -> Replica {
    started_with(vote, &[])
}

/// [`started`], with more entries that are not known to be committed.
fn started_with(vote: Vote, more: &[Arc<Entry>]) -> Replica {
    recovered(vote, END.index, more)
}

fn recovered(vote: Vote, committed: Index, more: &[Arc<Entry>]) -> Replica {
    let settings = Settings {
        name: "b".to_owned(),
        founders: Vec::new(),
        session_key: [7; 32],
        seed: 1,
        timing: Timing::default(),
        limits: RequestLimits::default(),
    };
    let mut recovery = Recovery::new(settings, HardState { disk: voter("b").id.disk, vote, committed });
    let voters = ["a", "b", "c"].map(voter).to_vec();
    let bootstrap =
        Bootstrap { cluster: CLUSTER, voters, session_key: vec![7; 32], cluster_version: CLUSTER_VERSION };
    recovery.replay(entry(1, 1, Payload::Bootstrap(bootstrap)));
    recovery.replay(entry(1, 2, Payload::Noop));
    for entry in more {
        recovery.replay(Arc::clone(entry));
    }
    recovery.finish(NOW)
}

fn voter(name: &str) -> Voter {
    let number = u64::from(name.as_bytes()[0]);
    Voter { id: ServerId { name: name.to_owned(), disk: DiskId(number) }, rank: number }
}

fn entry(epoch: Epoch, index: Index, payload: Payload) -> Arc<Entry> {
    Arc::new(Entry {
        is_authenticated: false,
        index,
        epoch,
        lamport: Lamport::new(index),
        time: WallTime::UNIX_EPOCH,
        author: NameRef::NONE,
        request_id: None,
        payload,
    })
}

/// A batch of one entry from a coordinator.
fn batch(epoch: Epoch, previous: Position, index: Index) -> Message {
    let entries = vec![entry(epoch, index, Payload::Noop)];
    Message::Batch(Batch { epoch, previous, entries, commit: END.index })
}

fn heartbeat(epoch: Epoch, last: Position, commit: Index) -> Message {
    Message::Heartbeat(Heartbeat {
        epoch,
        last,
        commit,
        published: 0,
        sent: 1,
        majority_confirmed_at: 0,
        last_acked_heartbeat: 0,
        known_durable: Vec::new(),
        applied: None,
    })
}

fn received(from: &str, message: Message) -> Input {
    Input::Received { from: voter(from).id, cluster: Some(CLUSTER), message }
}

fn asked(replica: &mut Replica, by: &str, epoch: Epoch) -> (Vec<Output>, Vec<(WriteId, DiskWrite)>) {
    given(replica, received(by, Message::RequestVote { epoch, last: END }))
}

/// Returns the outputs that an input causes, and separately the writes.
fn given(replica: &mut Replica, input: Input) -> (Vec<Output>, Vec<(WriteId, DiskWrite)>) {
    replica.handle(NOW, input);
    let (mut outputs, mut writes) = (Vec::new(), Vec::new());
    while let Some(output) = replica.poll_output(NOW) {
        match output {
            Output::Persist { id, write } => writes.push((id, write)),
            other => outputs.push(other),
        }
    }
    (outputs, writes)
}

fn voted(outputs: &[Output]) -> Vec<Epoch> {
    let epoch = |output: &Output| match output {
        Output::Send { message: Message::VoteGranted(vote) | Message::VoteWithTime { vote, .. }, .. } => {
            Some(vote.epoch)
        }
        _ => None,
    };
    outputs.iter().filter_map(epoch).collect()
}

/// The highest acknowledged index; 0 if there is none.
fn acknowledged(outputs: &[Output]) -> Index {
    let index = |output: &Output| match output {
        Output::Send { message: Message::Ack(ack), .. } => Some(ack.match_index),
        _ => None,
    };
    outputs.iter().filter_map(index).max().unwrap_or(0)
}

fn stored_vote(writes: &[(WriteId, DiskWrite)]) -> Option<(WriteId, Vote)> {
    writes.iter().find_map(|(id, write)| match write {
        DiskWrite::Vote(vote) => Some((*id, vote.clone())),
        _ => None,
    })
}

fn last(writes: &[(WriteId, DiskWrite)]) -> WriteId {
    writes.last().expect("something is stored").0
}
