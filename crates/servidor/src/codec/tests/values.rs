//! Strategies that generate messages of every kind.

use std::sync::Arc;

use papo_chat::replica::{
    Ack, Batch, Copies, CopiesRequest, Heartbeat, Hello, Message, Submission, VoteGranted,
};
use papo_fuzz::values::{bootstrap, lamport, number, position, run, server_id, text, wall, write_request};
use papo_protocol::log::{ClusterId, Entry, Findings, NameRef, Position, StoredEntry};
use proptest::collection::vec;
use proptest::option;
use proptest::prelude::*;

use crate::codec::{Address, Sender};

pub(super) fn sender() -> BoxedStrategy<Sender> {
    let address = (text(), text()).prop_map(|(peer, replication)| Address { peer, replication });
    (server_id(), option::of(any::<u64>()), option::of(address))
        .prop_map(|(id, cluster, address)| Sender { id, cluster: cluster.map(ClusterId), address })
        .boxed()
}

fn last_epoch(previous: Position, entries: &[Arc<Entry>]) -> u64 {
    entries.last().map_or(previous.epoch, |last| last.epoch)
}

fn found() -> BoxedStrategy<Message> {
    (bootstrap(), lamport(), wall(), 0..3_u64)
        .prop_map(|(payload, lamport, time, epoch)| {
            let (author, request_id) = (NameRef::NONE, None);
            Message::BootstrapEntry(Arc::new(Entry {
                is_authenticated: false,
                index: 1,
                epoch: epoch.max(1),
                lamport,
                time,
                author,
                request_id,
                payload,
            }))
        })
        .boxed()
}

fn hello() -> BoxedStrategy<Message> {
    (any::<[u64; 2]>(), position(), number(), any::<u32>(), wall())
        .prop_map(|([rank, incarnation], last, epoch, cluster_version, wall)| {
            Message::Hello(Hello { rank, last, epoch, cluster_version, incarnation, wall })
        })
        .boxed()
}

fn heartbeat() -> BoxedStrategy<Message> {
    (position(), [number(), number(), number()], any::<[u64; 3]>(), vec((server_id(), number()), 0..4))
        .prop_map(|(last, [epoch, commit, published], times, known_durable)| {
            let [sent, majority_confirmed_at, last_acked_heartbeat] = times;
            Message::Heartbeat(Heartbeat {
                epoch,
                last,
                commit,
                published,
                sent,
                majority_confirmed_at,
                last_acked_heartbeat,
                known_durable,
                applied: sent.is_multiple_of(2).then(|| (published, Default::default())),
            })
        })
        .boxed()
}

fn of_the_log() -> BoxedStrategy<Message> {
    prop_oneof![
        found(),
        (run(), 0..2_u64, number()).prop_map(|((previous, entries), later, commit)| {
            let epoch = last_epoch(previous, &entries) + later;
            Message::Batch(Batch { epoch, previous, entries, commit })
        }),
        (run(), 0..2_u64).prop_map(|((previous, entries), later)| Message::Fetched {
            epoch: last_epoch(previous, &entries) + later,
            previous,
            entries
        }),
        (any::<u64>(), vec(write_request(), 0..4))
            .prop_map(|(sequence, writes)| Message::Submit(Submission { sequence, writes })),
    ]
    .boxed()
}

fn of_the_election() -> BoxedStrategy<Message> {
    prop_oneof![
        any::<u64>().prop_map(|round| Message::PreVote { round }),
        (any::<u64>(), any::<bool>(), number()).prop_map(|(round, granted, epoch)| Message::PreVoteReply {
            round,
            granted,
            highest_epoch_seen: epoch
        }),
        (any::<u64>(), number(), position()).prop_map(|(round, rank, last)| Message::Election {
            round,
            rank,
            last
        }),
        any::<u64>().prop_map(|round| Message::ElectionOk { round }),
        (number(), position()).prop_map(|(epoch, last)| Message::RequestVote { epoch, last }),
        (number(), position(), wall(), number()).prop_map(|(epoch, last, wall, published)| {
            Message::VoteGranted(VoteGranted { epoch, last, wall, published })
        }),
        (number(), position(), [wall(), wall()], number()).prop_map(
            |(epoch, last, [wall, time], published)| {
                Message::VoteWithTime { vote: VoteGranted { epoch, last, wall, published }, time }
            }
        ),
        number().prop_map(|epoch| Message::EpochRejected { epoch }),
        Just(Message::RequestTransfer),
        number().prop_map(|epoch| Message::TransferLeadership { epoch }),
        number().prop_map(|sent| Message::ExtentRequest { sent }),
        (number(), number(), number()).prop_map(|(sent, durable, applied)| Message::ExtentReply {
            sent,
            durable,
            applied
        }),
        number().prop_map(|known_durable| Message::DiskRolledBack { known_durable }),
    ]
    .boxed()
}

fn of_a_repair() -> BoxedStrategy<Message> {
    prop_oneof![
        (any::<u64>(), number(), 0..2000_u64, vec(position(), 0..4)).prop_map(
            |(attempt, before, more, epoch_ends)| {
                let range = before + 1..=before + 1 + more;
                Message::CopiesRequest(CopiesRequest { attempt, range, epoch_ends })
            }
        ),
        (any::<u64>(), [number(), number()], run(), any::<bool>()).prop_map(
            |(attempt, [matches_up_to, erased_up_to], (previous, entries), is_whole)| {
                let range = previous.index + 1..=previous.index + 1 + entries.len() as u64;
                let entries = entries.into_iter().map(|entry| StoredEntry { entry, is_whole }).collect();
                let found = Findings { range, entries };
                Message::Copies(Copies { attempt, matches_up_to, erased_up_to, found })
            }
        ),
    ]
    .boxed()
}

/// Any message.
pub(super) fn message() -> BoxedStrategy<Message> {
    prop_oneof![
        2 => hello(),
        2 => heartbeat(),
        6 => of_the_log(),
                6 => of_the_election(),
        2 => of_a_repair(),

        2 => (number(), number(), any::<u64>())
            .prop_map(|(epoch, match_index, heartbeat_sent_at)| {
                Message::Ack(Ack { epoch, match_index, heartbeat_sent_at })
            }),
        1 => (number(), number()).prop_map(|(epoch, after)| Message::Fetch { epoch, after }),
        1 => any::<u64>().prop_map(|sent| Message::TimeRequest { sent }),
        2 => (any::<u64>(), wall(), any::<u64>())
            .prop_map(|(sent, time, replied_at)| Message::TimeReply { sent, time, replied_at }),
    ]
    .boxed()
}
