//! The text of a diagram. `5@2` is the entry at index 5 of epoch 2.

use std::sync::Arc;

use papo_chat::replica::{Answer, Message, Notice, StepDownReason};
use papo_protocol::log::{Entry, Payload, Position};
use papo_protocol::{Operation, Outcome};

pub(crate) fn arrow(from: &str, to: &str, text: &str) -> String {
    format!("{from:<10} → {to:<10}  {text}")
}

/// A message between servidores. Heartbeats, greetings and time requests are empty, and not shown.
pub(crate) fn message(message: &Message) -> String {
    match message {
        Message::Hello(_)
        | Message::Heartbeat(_)
        | Message::TimeRequest { .. }
        | Message::TimeReply { .. } => String::new(),
        Message::Batch(batch) if batch.entries.is_empty() => String::new(),
        Message::PreVote { .. } => "PreVote".to_owned(),
        Message::PreVoteReply { granted, .. } => format!("PreVoteReply granted={granted}"),
        Message::Election { rank, .. } => format!("Election rank={rank}"),
        Message::ElectionOk { .. } => "ElectionOk".to_owned(),
        Message::RequestVote { epoch, last } => format!("RequestVote epoch={epoch} last={}", position(*last)),
        Message::VoteGranted(vote) | Message::VoteWithTime { vote, .. } => {
            format!("VoteGranted epoch={} last={}", vote.epoch, position(vote.last))
        }
        Message::EpochRejected { epoch } => format!("EpochRejected epoch={epoch}"),
        Message::Batch(batch) => format!("Batch {}", entries(&batch.entries)),
        Message::Ack(ack) => format!("Ack index={}", ack.match_index),
        Message::Fetch { after, .. } => format!("Fetch after={after}"),
        Message::Fetched { entries: found, .. } => format!("Fetched {}", entries(found)),
        Message::Submit(submission) => {
            let writes = submission.writes.iter().map(|write| payload(&write.payload));
            format!("Submit {}", writes.collect::<Vec<_>>().join(", "))
        }
        Message::RequestTransfer => "RequestTransfer".to_owned(),
        Message::TransferLeadership { epoch } => format!("TransferLeadership epoch={epoch}"),
        Message::BootstrapEntry(_)
        | Message::DiskRolledBack { .. }
        | Message::CopiesRequest(_)
        | Message::Copies(_)
        | Message::ExtentRequest { .. }
        | Message::ExtentReply { .. } => format!("{message:?}"),
    }
}

/// An event that a servidor logs.
pub(crate) fn notice(notice: &Notice) -> String {
    match notice {
        Notice::Suspected => "hears no coordinator".to_owned(),
        Notice::Campaigns(epoch) => format!("becomes candidate in epoch {epoch}"),
        Notice::Coordinates(epoch) => format!("becomes coordinator in epoch {epoch}"),
        Notice::Follows(coordinator, epoch) => format!("follows {} in epoch {epoch}", coordinator.name),
        Notice::SteppedDown(StepDownReason::HigherEpoch) => "steps down (higher epoch)".to_owned(),
        Notice::SteppedDown(reason) => format!("steps down ({})", <&str>::from(reason).replace('_', " ")),
        Notice::TransfersLeadership(to) => format!("transfers leadership to {to}"),
        other => format!("{other:?}"),
    }
}

pub(crate) fn answer(answer: Answer) -> String {
    match answer {
        Answer::Written { outcome: Outcome::Done, index } => format!("OK index={index}"),
        Answer::Readable => "OK".to_owned(),
        Answer::NotServing => "refused: no coordinator".to_owned(),
        other => format!("{other:?}"),
    }
}

pub(crate) fn entries(entries: &[Arc<Entry>]) -> String {
    entries.iter().map(|found| entry(found)).collect::<Vec<_>>().join(", ")
}

pub(crate) fn entry(entry: &Entry) -> String {
    format!("{} {}", position(entry.position()), payload(&entry.payload))
}

pub(crate) fn payload(payload: &Payload) -> String {
    match payload {
        Payload::Noop => "noop".to_owned(),
        Payload::Bootstrap(_) => "bootstrap".to_owned(),
        Payload::AddVoter(voter) => format!("add {} on disk {}", voter.id.name, voter.id.disk.0),
        Payload::RemoveVoter { voter, .. } => format!("remove {} on disk {}", voter.name, voter.disk.0),
        Payload::AddDesiredMember { name } => format!("admit {name}"),
        Payload::Chat(Operation::DeleteMessage(delete)) => format!("delete {}", delete.target),
        Payload::Chat(Operation::SendToChannel(publish)) => {
            publish.message.as_str().map_or_else(|| "(erased)".to_owned(), |text| format!("{text:?}"))
        }
        Payload::Chat(other) => other.wire_name().to_owned(),
        other => format!("{other:?}"),
    }
}

fn position(Position { epoch, index }: Position) -> String {
    format!("{index}@{epoch}")
}
