//! Generates log entries of every kind, and writes that are on their way to the log.

use std::sync::Arc;

use papo_chat::{ChatState, NameResolver};
use papo_protocol::clock::{Lamport, WallTime};
use papo_protocol::log::{
    Bootstrap, ClusterId, Entry, Name, Payload, Position, RequestId, Salt, WriteRequest,
};
use papo_protocol::voters::{DiskId, ServerId, Voter};
use papo_protocol::{CLUSTER_VERSION, ClockReading, Operation};
use proptest::collection::vec;
use proptest::option;
use proptest::prelude::*;
use proptest::sample::select;

use crate::samples;

/// Generates numbers that stay far below every limit. Small ones are frequent, so that equal numbers occur.
pub fn number() -> BoxedStrategy<u64> {
    prop_oneof![6 => 0..8_u64, 1 => 0..1_u64 << 20, 1 => 0..1_u64 << 61].boxed()
}

/// Generates texts. Very short ones are frequent.
pub fn text() -> BoxedStrategy<String> {
    prop_oneof!["[abc]", ".{0,20}"].boxed()
}

/// Generates times.
pub fn wall() -> BoxedStrategy<WallTime> {
    any::<i64>().prop_map(WallTime::from_nanos).boxed()
}

/// Generates Lamport clocks.
pub fn lamport() -> BoxedStrategy<Lamport> {
    prop_oneof![number(), Just(Lamport::LIMIT - 1)].prop_map(Lamport::new).boxed()
}

/// Generates positions that a log can have. The epoch is 0 only if the log is empty.
pub fn position() -> BoxedStrategy<Position> {
    let somewhere = |(epoch, index)| if index == 0 { Position::default() } else { Position { epoch, index } };
    (number().prop_map(|epoch| epoch.max(1)), number()).prop_map(somewhere).boxed()
}

/// Generates identities of servidores.
pub fn server_id() -> BoxedStrategy<ServerId> {
    (text(), number()).prop_map(|(name, disk)| ServerId { name, disk: DiskId(disk) }).boxed()
}

fn voter() -> BoxedStrategy<Voter> {
    (server_id(), number()).prop_map(|(id, rank)| Voter { id, rank }).boxed()
}

/// Generates names of users or channels. The same ones are frequent.
pub fn name() -> BoxedStrategy<Name> {
    text().prop_map(|display| samples::name(&display)).boxed()
}

/// Generates operations of every kind with these names and texts.
pub fn operation(
    name: impl Strategy<Value = String> + Clone + 'static,
    text: impl Strategy<Value = String> + 'static,
) -> BoxedStrategy<Operation> {
    (select(Operation::WIRE_NAMES), 1..=CLUSTER_VERSION, name.clone(), name, text)
        .prop_map(|(service, version, channel, user, text)| {
            let version = version.max(Operation::introduced_in(service).expect("it is listed"));
            samples::operation_at(version, service, &channel, &user, &text)
        })
        .boxed()
}

/// Generates payloads that can be requested.
fn asked() -> BoxedStrategy<Payload> {
    let operation = || operation(text(), text());
    prop_oneof![
        8 => operation().prop_map(Payload::Chat),
        1 => text().prop_map(|name| Payload::AddDesiredMember { name }),
        1 => text().prop_map(|name| Payload::RemoveDesiredMember { name }),
        1 => (number(), vec(number(), 0..4)).prop_map(|(channel, entries)| Payload::Purge { channel, entries }),
        2 => (operation(), wall(), lamport())
            .prop_map(|(operation, time, clock)| Payload::Imported { operation, time, clock }),
    ]
    .boxed()
}

/// Generates bootstrap payloads.
pub fn bootstrap() -> BoxedStrategy<Payload> {
    (any::<u64>(), vec(voter(), 0..4), vec(any::<u8>(), 0..40), any::<u32>())
        .prop_map(|(cluster, voters, session_key, cluster_version)| {
            Payload::Bootstrap(Bootstrap {
                cluster: ClusterId(cluster),
                voters,
                session_key,
                cluster_version,
            })
        })
        .boxed()
}

fn payload() -> BoxedStrategy<Payload> {
    prop_oneof![
        1 => Just(Payload::Noop),
        1 => bootstrap(),
        1 => voter().prop_map(Payload::AddVoter),
        1 => (server_id(), option::of(any::<u64>())).prop_map(|(voter, disk)| Payload::RemoveVoter {
            voter,
            replaced_by: disk.map(DiskId),
        }),
        1 => any::<u32>().prop_map(Payload::RaiseClusterVersion),
        1 => any::<(i64, i64)>().prop_map(|(offset, jump)| Payload::Clock(ClockReading::new(offset, jump))),
        6 => asked(),
    ]
    .boxed()
}

fn request_id() -> BoxedStrategy<RequestId> {
    prop_oneof![
        text().prop_map(RequestId::Client),
        (any::<u64>(), number())
            .prop_map(|(incarnation, counter)| RequestId::Broker { incarnation, counter }),
        text().prop_map(RequestId::Operator),
    ]
    .boxed()
}

fn salt() -> BoxedStrategy<Salt> {
    any::<[u8; 16]>().prop_map(Salt).boxed()
}

/// Generates writes on their way to the log, with names instead of ids.
pub fn write_request() -> BoxedStrategy<WriteRequest> {
    (option::of(name()), request_id(), asked(), lamport(), salt())
        .prop_map(|(author, request_id, payload, lamport, salt)| WriteRequest {
            authenticated_user: None,
            author,
            request_id,
            payload,
            lamport,
            salt,
        })
        .boxed()
}

/// Makes a payload valid at this index: the bootstrap payload comes first, and nowhere else.
fn placed(index: u64, payload: Payload) -> Payload {
    match (index, payload) {
        (1, bootstrap @ Payload::Bootstrap(_)) => bootstrap,
        (1, _) => Payload::Bootstrap(Bootstrap {
            cluster: ClusterId(9),
            voters: Vec::new(),
            session_key: Vec::new(),
            cluster_version: 1,
        }),
        (_, Payload::Bootstrap(_)) => Payload::Noop,
        (_, other) => other,
    }
}

type Loose = (u64, Lamport, WallTime, Option<Name>, Option<RequestId>, Payload, Salt, bool);

fn loose() -> BoxedStrategy<Loose> {
    let erased = prop::bool::weighted(0.2);
    let author = option::of(name());
    (0..3_u64, lamport(), wall(), author, option::of(request_id()), payload(), salt(), erased).boxed()
}

/// Generates a position and the entries that follow it, with growing epochs. They are in the log's form: ids instead of
/// names, and salted texts, of which some are erased.
pub fn run() -> BoxedStrategy<(Position, Vec<Arc<Entry>>)> {
    (position(), vec(loose(), 0..4))
        .prop_map(|(previous, loose)| {
            let (chat, mut names) = (ChatState::new(), NameResolver::default());
            let mut end = previous;
            let entry = |(later, lamport, time, author, request_id, payload, salt, erased): Loose| {
                end = Position { epoch: (end.epoch + later).max(1), index: end.index + 1 };
                let Position { epoch, index } = end;
                let payload = placed(index, payload);
                let (author, payload) = names.resolve(&chat, index, author.as_ref(), payload, salt);
                let mut entry = Entry {
                    is_authenticated: false,
                    index,
                    epoch,
                    lamport,
                    time,
                    author,
                    request_id,
                    payload,
                };
                if erased {
                    entry.erase_text();
                }
                Arc::new(entry)
            };
            (previous, loose.into_iter().map(entry).collect())
        })
        .boxed()
}
