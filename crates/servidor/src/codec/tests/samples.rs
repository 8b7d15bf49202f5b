//! One message of each kind. They never change.

use papo_chat::replica::{
    Ack, Batch, Copies, CopiesRequest, Heartbeat, Hello, Message, Submission, VoteGranted,
};
use papo_fuzz::samples::{TIME, entries, id, write_requests};
use papo_protocol::log::{ClusterId, Findings, Position, StoredEntry};

use crate::codec::{Address, Sender};

pub(super) fn senders() -> Vec<(&'static str, Sender)> {
    let address = Address { peer: "servidor-1:5570".to_owned(), replication: "servidor-1:5571".to_owned() };
    vec![
        ("greeting", Sender::new(&id("servidor-1", u64::MAX), Some(ClusterId(0xfeed)), Some(address))),
        ("member", Sender::new(&id("servidor-2", 2), Some(ClusterId(0xfeed)), None)),
        ("newcomer", Sender::new(&id("servidor-3", 3), None, None)),
    ]
}

/// Returns all messages, each with its name.
pub(super) fn messages() -> Vec<(&'static str, Message)> {
    let last = Position { epoch: 3, index: 13 };
    let (epoch, round, sent) = (3, 0x0123_4567_89ab_cdef, 1_000_000_007);
    let known_durable = vec![(id("servidor-1", 1), 12), (id("servidor-2", 20), 13)];
    let hello = Hello { rank: 3, last, epoch: 4, cluster_version: 1, incarnation: round, wall: TIME };
    let heartbeat = Heartbeat {
        epoch,
        last,
        commit: 12,
        published: 11,
        sent,
        majority_confirmed_at: sent - 1,
        last_acked_heartbeat: sent - 2,
        known_durable,
        applied: Some((12, Default::default())),
    };
    let vote = VoteGranted { epoch, last, wall: TIME, published: 11 };
    let copy = |at: usize, is_whole| StoredEntry { entry: entries(1).swap_remove(at), is_whole };
    let found = Findings { range: 2..=9, entries: vec![copy(2, true), copy(5, false)] };
    vec![
        ("hello", Message::Hello(hello)),
        ("found", Message::BootstrapEntry(entries(1).swap_remove(0))),
        ("pre-vote", Message::PreVote { round }),
        ("pre-vote-reply", Message::PreVoteReply { round, granted: true, highest_epoch_seen: 4 }),
        ("election", Message::Election { round, rank: 3, last }),
        ("election-ok", Message::ElectionOk { round }),
        ("request-vote", Message::RequestVote { epoch, last }),
        ("vote-granted", Message::VoteGranted(vote.clone())),
        ("refused", Message::EpochRejected { epoch: 4 }),
        (
            "batch",
            Message::Batch(Batch { epoch, previous: Position::default(), entries: entries(1), commit: 12 }),
        ),
        ("heartbeat", Message::Heartbeat(heartbeat)),
        ("ack", Message::Ack(Ack { epoch, match_index: 13, heartbeat_sent_at: sent })),
        ("fetch", Message::Fetch { epoch, after: 12 }),
        ("fetched", Message::Fetched { epoch, previous: Position::default(), entries: entries(1) }),
        ("submit", Message::Submit(Submission { sequence: 2, writes: write_requests(1) })),
        ("ask-clock", Message::TimeRequest { sent }),
        ("clock", Message::TimeReply { sent, time: TIME, replied_at: sent + 1 }),
        ("request-transfer", Message::RequestTransfer),
        ("transfer-leadership", Message::TransferLeadership { epoch }),
        ("outdated", Message::DiskRolledBack { known_durable: 13 }),
        ("fetched-v2", Message::Fetched { epoch: 9, previous: Position::default(), entries: entries(2) }),
        ("submit-v2", Message::Submit(Submission { sequence: 2, writes: write_requests(2) })),
        ("extent-request-v3", Message::ExtentRequest { sent }),
        ("extent-reply-v3", Message::ExtentReply { sent, durable: 13, applied: 12 }),
        ("vote-with-time-v5", Message::VoteWithTime { vote, time: TIME.shifted(-7) }),
        (
            "copies-request-v6",
            Message::CopiesRequest(CopiesRequest { attempt: round, range: 2..=9, epoch_ends: vec![last] }),
        ),
        ("copies-v6", Message::Copies(Copies { attempt: round, matches_up_to: 13, erased_up_to: 11, found })),
    ]
}
