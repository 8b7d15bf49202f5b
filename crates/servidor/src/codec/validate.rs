//! Checks that a decoded message is consistent, so that the core can rely on it.
//!
//! The core stops the process when two logs contradict each other, since going on would spread the damage. Bytes that merely
//! look like a message must not cause that. The checks here concern only the message itself, never our own log.

use std::ops::RangeInclusive;
use std::sync::Arc;

use papo_chat::replica::{Ack, Batch, Copies, CopiesRequest, Heartbeat, Hello, Message, VoteGranted};
use papo_protocol::PasswordHash;
use papo_protocol::log::{Entry, Epoch, Index, NameRef, Payload, Position, Text};
use papo_protocol::operation::Field;

/// Indices and epochs from here on are rejected: no log ever grows this far. The sum of two smaller ones still fits into the
/// signed 64-bit integers of the database.
const ABSURD: u64 = 1 << 61;

/// Returns whether the message is consistent.
pub(super) fn is_sound(message: &Message) -> bool {
    match message {
        Message::Hello(Hello { last, epoch, .. }) => are_sane([*epoch]) && is_a_position(*last),
        Message::BootstrapEntry(entry) => follow(Position::default(), std::slice::from_ref(entry)),
        Message::PreVoteReply { highest_epoch_seen: epoch, .. } | Message::EpochRejected { epoch } => {
            are_sane([*epoch])
        }
        Message::Election { last, .. } => is_a_position(*last),
        Message::RequestVote { epoch, last } => are_sane([*epoch]) && is_a_position(*last),
        Message::VoteGranted(VoteGranted { epoch, last, published, .. })
        | Message::VoteWithTime { vote: VoteGranted { epoch, last, published, .. }, .. } => {
            are_sane([*epoch, *published]) && is_a_position(*last)
        }
        Message::Batch(Batch { epoch, previous, entries, commit }) => {
            are_sane([*epoch, *commit]) && are_of(*epoch, *previous, entries)
        }
        Message::Heartbeat(Heartbeat { epoch, last, commit, published, known_durable, .. }) => {
            are_sane([*epoch, *commit, *published])
                && are_sane(known_durable.iter().map(|(_, index)| *index))
                && is_a_position(*last)
        }
        Message::Ack(Ack { epoch, match_index, .. }) => are_sane([*epoch, *match_index]),
        Message::Fetch { epoch, after } => are_sane([*epoch, *after]),
        Message::Fetched { epoch, previous, entries } => {
            are_sane([*epoch]) && are_of(*epoch, *previous, entries)
        }
        Message::Submit(submission) => submission.writes.iter().all(|write| write.payload.is_requestable()),
        Message::TransferLeadership { epoch } => are_sane([*epoch]),
        Message::DiskRolledBack { known_durable } => are_sane([*known_durable]),
        Message::ExtentReply { durable, applied, .. } => are_sane([*durable, *applied]),
        Message::CopiesRequest(CopiesRequest { range, epoch_ends, .. }) => {
            is_a_run(range) && epoch_ends.iter().copied().all(is_a_position)
        }
        Message::Copies(Copies { matches_up_to, erased_up_to, found, .. }) => {
            are_sane([*matches_up_to, *erased_up_to])
                && is_a_run(&found.range)
                && found.entries.is_sorted_by(|one, next| one.index() < next.index())
                && found
                    .entries
                    .iter()
                    .all(|copy| found.range.contains(&copy.index()) && is_an_entry(&copy.entry))
        }
        Message::PreVote { .. }
        | Message::ExtentRequest { .. }
        | Message::ElectionOk { .. }
        | Message::TimeRequest { .. }
        | Message::TimeReply { .. }
        | Message::RequestTransfer => true,
    }
}

fn are_sane(numbers: impl IntoIterator<Item = u64>) -> bool {
    numbers.into_iter().all(|number| number < ABSURD)
}

/// Returns whether a position can exist. Epoch 0 belongs only to the position before the first entry.
fn is_a_position(position: Position) -> bool {
    are_sane([position.epoch, position.index]) && (position.epoch == 0) == (position.index == 0)
}

/// Returns whether these are consecutive entries after `previous`, none of them from an epoch after `epoch`.
fn are_of(epoch: Epoch, previous: Position, entries: &[Arc<Entry>]) -> bool {
    follow(previous, entries) && entries.last().is_none_or(|last| last.epoch <= epoch)
}

/// Returns whether these are consecutive entries after `previous`.
fn follow(previous: Position, entries: &[Arc<Entry>]) -> bool {
    let mut end = previous;
    is_a_position(previous)
        && entries.iter().all(|entry| {
            let next = entry.position();
            let follows = next.index == end.index + 1 && next.epoch >= end.epoch;
            end = next;
            follows && is_an_entry(entry)
        })
}

/// Returns whether an entry can be in a log. The bootstrap entry must be its first, and no other.
fn is_an_entry(entry: &Entry) -> bool {
    let founds = matches!(entry.payload, Payload::Bootstrap(_));
    is_a_position(entry.position())
        && founds == (entry.index == 1)
        && is_numbered(entry)
        && has_fitting_bytes(entry)
}

fn is_a_run(range: &RangeInclusive<Index>) -> bool {
    *range.start() > 0 && !range.is_empty() && are_sane([*range.end()])
}

/// Returns whether only a chunk that belongs on the disks comes with bytes, and with all of them. The sender may have lost them.
fn has_fitting_bytes(entry: &Entry) -> bool {
    let expected = entry.chunk().and_then(|chunk| chunk.digest().and(Some(chunk.len as usize)));
    entry.bytes().is_none_or(|bytes| Some(bytes.len()) == expected)
}

/// Returns whether an entry holds numbers instead of names, as the coordinator stores them.
fn is_numbered(entry: &Entry) -> bool {
    let is_a_name = |name: &NameRef| matches!(name, NameRef::ByName(_));
    let mut operation = entry.payload.operation().cloned();
    let parts = operation.as_mut().map(|operation| operation.fields_mut()).unwrap_or_default();
    !is_a_name(&entry.author)
        && parts.iter().all(|part| match part {
            Field::ExistingName(_, _, name) | Field::NewName(_, _, name) => !is_a_name(name),
            Field::Text(_, text) => !matches!(text, Text::Plain(_)),
            Field::InvitationGrant(_) => true,
            Field::Hash(hash) => hash.as_ref().is_none_or(PasswordHash::is_salted),
        })
}
