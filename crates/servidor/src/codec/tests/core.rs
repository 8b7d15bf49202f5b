//! Any message that can be decoded is safe to pass to the core, from any sender. The core panics on purpose in two cases only:
//! see [`STOPS`].

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Arc;

use papo_chat::replica::{
    HardState, Input, Message, Output, Recovery, Replica, RequestLimits, Settings, Timing, VoteGranted,
};
use papo_fuzz::{corrupted, corruptions};
use papo_protocol::clock::{Instant, Lamport, Now, WallTime};
use papo_protocol::log::{Bootstrap, ClusterId, Entry, NameRef, Payload, Position, Vote};
use papo_protocol::voters::{DiskId, ServerId, Voter};
use proptest::collection::vec;
use proptest::prelude::*;

use super::values::message;
use crate::codec::{decode, encode};

const CLUSTER: ClusterId = ClusterId(9);

/// The panics that are intended, since going on would spread the damage: another coordinator has committed a different log, or
/// the log needs a later release.
const STOPS: [&str; 2] = ["a committed entry would be dropped", "the log needs cluster version"];

fn voter(name: &str, rank: u64) -> Voter {
    Voter { id: ServerId { name: name.to_owned(), disk: DiskId(rank) }, rank }
}

fn now(ms: u64) -> Now {
    Now {
        instant: Instant::from_nanos(ms * 1_000_000),
        wall: WallTime::from_nanos(1_700_000_000_000_000_000),
    }
}

/// Returns servidor `c` of `a`, `b` and `c`. Its log has only the bootstrap entry, so that anything can still follow.
fn servidor() -> Replica {
    let settings = Settings {
        name: "c".to_owned(),
        founders: Vec::new(),
        session_key: [7; 32],
        seed: 1,
        timing: Timing::default(),
        limits: RequestLimits::default(),
    };
    let vote = Vote { epoch: 1, candidate: "a".to_owned() };
    let mut recovery = Recovery::new(settings, HardState { disk: DiskId(3), vote, committed: 1 });
    let voters = vec![voter("a", 1), voter("b", 2), voter("c", 3)];
    let bootstrap = Bootstrap { cluster: CLUSTER, voters, session_key: vec![7; 32], cluster_version: 1 };
    recovery.replay(Arc::new(Entry {
        is_authenticated: false,
        index: 1,
        epoch: 1,
        lamport: Lamport::new(1),
        time: WallTime::UNIX_EPOCH,
        author: NameRef::NONE,
        request_id: None,
        payload: Payload::Bootstrap(bootstrap),
    }));
    recovery.finish(now(0))
}

/// Carries out the core's outputs; the disk stores at once. Returns the messages to others.
fn drain(replica: &mut Replica, at: Now) -> Vec<Message> {
    let mut said = Vec::new();
    while let Some(output) = replica.poll_output(at) {
        match output {
            Output::Persist { id, .. } => replica.handle(at, Input::Durable(id)),
            Output::Send { message, .. } => said.push(message),
            _ => {}
        }
    }
    said
}

/// Makes the replica coordinator: `a` agrees to everything. Returns the time in ms.
fn elect(replica: &mut Replica, from: u64) -> u64 {
    for ms in (from..from + 10_000).step_by(20) {
        let at = now(ms);
        replica.handle(at, Input::Tick);
        let answers: Vec<Message> = drain(replica, at).iter().filter_map(agreement).collect();
        for message in answers {
            let input = Input::Received { from: voter("a", 1).id, cluster: Some(CLUSTER), message };
            replica.handle(at, input);
        }
        drain(replica, at);
        if replica.status(at).role == papo_protocol::Role::Coordinator {
            return ms;
        }
    }
    panic!("a majority agrees, and there is no coordinator");
}

fn agreement(message: &Message) -> Option<Message> {
    match *message {
        Message::PreVote { round } => {
            Some(Message::PreVoteReply { round, granted: true, highest_epoch_seen: 1 })
        }
        Message::RequestVote { epoch, .. } => Some(Message::VoteGranted(VoteGranted {
            epoch,
            last: Position { epoch: 1, index: 1 },
            wall: WallTime::UNIX_EPOCH,
            published: 0,
        })),
        _ => None,
    }
}

#[derive(Clone, Debug)]
struct Heard {
    from: usize,
    message: Message,
    corruptions: Option<(Vec<papo_fuzz::Corruption>, Message)>,
    later_ms: u64,
}

fn heard() -> impl Strategy<Value = Heard> {
    let corruptions = prop::option::weighted(0.3, (corruptions(), message()));
    (0..3_usize, message(), corruptions, prop_oneof![Just(0), 0..600_u64])
        .prop_map(|(from, message, corruptions, later_ms)| Heard { from, message, corruptions, later_ms })
}

/// Passes all messages to the replica, up to the end or an intended panic.
fn listen(mut replica: Replica, start: u64, all: Vec<Heard>) {
    let heard = catch_unwind(AssertUnwindSafe(|| listen_on(&mut replica, start, all)));
    let Err(stop) = heard else { return };
    let why = stop.downcast_ref::<String>().cloned().unwrap_or_default();
    assert!(STOPS.iter().any(|meant| why.contains(meant)), "it stopped: {why}");
}

fn listen_on(replica: &mut Replica, start: u64, all: Vec<Heard>) {
    let mut ms = start;
    for Heard { from, message, corruptions, later_ms } in all {
        ms += later_ms;
        let senders = [voter("a", 1), voter("b", 2), voter("stranger", 9)];
        let body = match corruptions {
            None => encode(&message),
            Some((corruptions, donor)) => corrupted(&encode(&message), &encode(&donor), &corruptions),
        };
        let header = super::Sender::new(&senders[from].id, Some(CLUSTER), None).encode();
        let Ok(received) = decode(&[header, body]) else { continue };
        let input = Input::Received {
            from: received.sender.id,
            cluster: received.sender.cluster,
            message: received.message,
        };
        replica.handle(now(ms), input);
        drain(replica, now(ms));
        replica.handle(now(ms), Input::Tick);
        drain(replica, now(ms));
    }
}

proptest! {
    #![proptest_config(papo_fuzz::cases(192))]

    #[test]
    fn a_follower_survives_any_message(all in vec(heard(), 0..40)) {
        listen(servidor(), 0, all);
    }

    #[test]
    fn a_coordinator_survives_any_message(all in vec(heard(), 0..40)) {
        let mut replica = servidor();
        let start = elect(&mut replica, 0);
        listen(replica, start, all);
    }

    #[test]
    fn a_servidor_without_a_log_survives_any_message(all in vec(heard(), 0..40), id in papo_fuzz::values::server_id()) {
        let settings = Settings {
            name: id.name,
            founders: vec!["a".to_owned(), "b".to_owned()],
            session_key: [7; 32],
            seed: 1,
            timing: Timing::default(),
            limits: RequestLimits::default(),
        };
        let hard_state = HardState { disk: id.disk, vote: Vote::default(), committed: 0 };
        listen(Recovery::new(settings, hard_state).finish(now(0)), 0, all);
    }
}
