use papo_replica::log::{Bootstrap, Control, Index};
use serde::{Deserialize, Serialize};

use super::{MessageExtras, SaltedPlaintext};
use crate::clock::{Lamport, WallTime};
use crate::voters::{DiskId, ServerId, ServerName, Voter};
use crate::{ClockReading, Expectation, Expiry, FileUpkeep, ForkStep, Operation, RestoreStep};

/// The content of an entry.
///
/// It carries everything that applying it needs, so that the result depends on the log alone: not on library
/// versions, clocks or the configuration of one replica. This is what makes replicas converge
/// (docs/promises.md).
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Payload {
    /// See [`Control::Noop`].
    Noop,
    /// See [`Control::Bootstrap`].
    Bootstrap(Bootstrap),
    /// See [`Control::AddVoter`].
    AddVoter(Voter),
    /// See [`Control::RemoveVoter`].
    #[allow(missing_docs, reason = "documented there")]
    RemoveVoter { voter: ServerId, replaced_by: Option<DiskId> },
    /// See [`Control::RaiseClusterVersion`].
    RaiseClusterVersion(u32),
    /// See [`Control::AddDesiredMember`].
    #[allow(missing_docs, reason = "documented there")]
    AddDesiredMember { name: ServerName },
    /// See [`Control::RemoveDesiredMember`].
    #[allow(missing_docs, reason = "documented there")]
    RemoveDesiredMember { name: ServerName },
    /// Replaces the key that signs sessions, at an operator's request. All sessions end.
    SessionKey(#[serde(with = "serde_bytes")] Vec<u8>),
    /// An operation of the chat.
    Chat(Operation),
    /// An operation imported from another system, with the time and clock it had there.
    Imported {
        /// The operation.
        operation: Operation,
        /// When it happened, by the other system's clock.
        time: WallTime,
        /// Its Lamport clock in the other system.
        clock: Lamport,
    },
    /// A step of restoring a backup.
    Restore(RestoreStep),
    /// Erases some of the texts of a deleted channel. The coordinator finds them in its views, a few at a time.
    Purge {
        /// The id of the channel.
        channel: Index,
        /// The entries; none when all are erased.
        entries: Vec<Index>,
    },
    /// What a servidor has found about files.
    Files(FileUpkeep),
    /// Erases some of the messages that have reached the age which is set for them.
    Expire(Box<Expiry>),
    /// A step of a chat that was restored from an archive.
    Fork(ForkStep),
    /// See [`Control::ReplaceVoters`].
    ReplaceVoters(Vec<Voter>),
    /// A write that has extras, usually a message or an edit. Without any, it is a [`Payload::Chat`].
    Message {
        /// The message or the edit, as it is published.
        operation: Operation,
        /// What the log knows besides.
        extras: MessageExtras,
    },
    /// What the wall clock shows, for the entries from this one on.
    Clock(ClockReading),
    /// An operation that takes effect only on what its author saw.
    Checked {
        /// The operation, as it is published.
        operation: Operation,
        /// What the log knows besides, if it is a message or an edit.
        extras: MessageExtras,
        /// What its author saw.
        expectation: Box<Expectation>,
    },
}

impl Payload {
    /// The payload of a write that may have extras.
    pub fn message(operation: Operation, extras: MessageExtras) -> Self {
        let extras = extras.of(&operation);
        if extras == MessageExtras::default() {
            Self::Chat(operation)
        } else {
            Self::Message { operation, extras }
        }
    }

    /// The payload of a write that has an expectation.
    pub fn checked(operation: Operation, extras: MessageExtras, expectation: Expectation) -> Self {
        let extras = extras.of(&operation);
        Self::Checked { operation, extras, expectation: Box::new(expectation) }
    }

    /// What the chat must be like for the entry to take effect.
    pub fn expectation(&self) -> Option<&Expectation> {
        if let Self::Checked { expectation, .. } = self { Some(expectation) } else { None }
    }

    /// The operation, if it was first written in this chat.
    pub const fn native_operation(&self) -> Option<&Operation> {
        match self {
            Self::Chat(operation) | Self::Message { operation, .. } | Self::Checked { operation, .. } => {
                Some(operation)
            }
            _ => None,
        }
    }

    /// The chat operation, if the payload holds one.
    pub fn operation(&self) -> Option<&Operation> {
        match self {
            Self::Chat(operation)
            | Self::Message { operation, .. }
            | Self::Checked { operation, .. }
            | Self::Imported { operation, .. }
            | Self::Restore(RestoreStep::Record { operation, .. }) => Some(operation),
            Self::Fork(ForkStep::MoveToDisks(operation)) => Some(operation),
            _ => None,
        }
    }

    /// Its operation, if it has one.
    pub fn operation_mut(&mut self) -> Option<&mut Operation> {
        match self {
            Self::Chat(operation)
            | Self::Message { operation, .. }
            | Self::Checked { operation, .. }
            | Self::Imported { operation, .. }
            | Self::Restore(RestoreStep::Record { operation, .. }) => Some(operation),
            Self::Fork(ForkStep::MoveToDisks(operation)) => Some(operation),
            _ => None,
        }
    }

    pub(super) fn control(&self) -> Option<Control> {
        Some(match self {
            Self::Noop => Control::Noop,
            Self::Bootstrap(bootstrap) => Control::Bootstrap(bootstrap.clone()),
            Self::AddVoter(voter) => Control::AddVoter(voter.clone()),
            Self::RemoveVoter { voter, replaced_by } => {
                Control::RemoveVoter { voter: voter.clone(), replaced_by: *replaced_by }
            }
            Self::RaiseClusterVersion(version) => Control::RaiseClusterVersion(*version),
            Self::AddDesiredMember { name } => Control::AddDesiredMember { name: name.clone() },
            Self::RemoveDesiredMember { name } => Control::RemoveDesiredMember { name: name.clone() },
            Self::ReplaceVoters(voters) => Control::ReplaceVoters(voters.clone()),
            _ => return None,
        })
    }

    /// Whether it comes from another system or from a backup.
    pub fn is_imported(&self) -> bool {
        matches!(self, Self::Imported { .. } | Self::Restore(_))
    }

    /// Whether the reply to its author includes a session.
    pub fn gives_a_session(&self) -> bool {
        matches!(self, Self::Chat(operation) if operation.facts().gives_a_session)
    }

    /// Whether it can be requested. Only the coordinator itself appends the others.
    pub fn is_requestable(&self) -> bool {
        matches!(
            self,
            Self::AddDesiredMember { .. }
                | Self::RemoveDesiredMember { .. }
                | Self::SessionKey(_)
                | Self::Chat(_)
                | Self::Message { .. }
                | Self::Checked { .. }
                | Self::Imported { .. }
                | Self::Restore(_)
                | Self::Purge { .. }
                | Self::Files(_)
                | Self::Expire(_)
                | Self::Fork(ForkStep::Promote)
        )
    }

    /// The cluster version that it needs, if that is above the oldest one served. It is not appended until all voters support that
    /// version, because an older build could not even read it.
    pub fn required_version(&self) -> u32 {
        match self {
            Self::Message { extras, .. } | Self::Checked { extras, .. }
                if extras.keeps_tokens || extras.report.is_some() =>
            {
                6
            }
            _ => self.operation().map_or(0, Operation::required_version),
        }
    }

    /// The cluster version that it puts in force, if it sets one.
    pub fn sets_version(&self) -> Option<u32> {
        match self {
            Self::Bootstrap(bootstrap) => Some(bootstrap.cluster_version),
            Self::RaiseClusterVersion(version) => Some(*version),
            _ => None,
        }
    }

    /// The approximate size in memory and on the wire, in bytes.
    pub fn approximate_size(&self) -> usize {
        if let Self::Expire(expiry) = self {
            return 256 + 32 * expiry.entries().count();
        }
        let called = match self {
            Self::Message { extras, .. } | Self::Checked { extras, .. } => {
                let sampled =
                    extras.report.as_ref().map_or(0, |it| it.state.firing.len() + it.state.over.len());
                extras.keywords.now.len() + extras.keywords.before.len() + sampled
            }
            _ => 0,
        };
        let overhead = 256 + size_of::<Index>() * called;
        overhead
            + match self.operation() {
                Some(Operation::UploadChunk(chunk)) => chunk.digest().map_or(0, |_| chunk.len as usize),
                operation => operation.map_or(0, Operation::text_bytes),
            }
    }
}

impl From<Control> for Payload {
    fn from(control: Control) -> Self {
        match control {
            Control::Noop => Self::Noop,
            Control::Bootstrap(bootstrap) => Self::Bootstrap(bootstrap),
            Control::AddVoter(voter) => Self::AddVoter(voter),
            Control::RemoveVoter { voter, replaced_by } => Self::RemoveVoter { voter, replaced_by },
            Control::RaiseClusterVersion(version) => Self::RaiseClusterVersion(version),
            Control::AddDesiredMember { name } => Self::AddDesiredMember { name },
            Control::RemoveDesiredMember { name } => Self::RemoveDesiredMember { name },
            Control::ReplaceVoters(voters) => Self::ReplaceVoters(voters),
        }
    }
}

impl From<Operation> for Payload {
    fn from(operation: Operation) -> Self {
        Self::Chat(operation)
    }
}

/// The plaintext of each text of an entry, in order, stored apart from the entry; `None` for an erased text.
pub type EntryPlaintexts = Vec<Option<SaltedPlaintext>>;
