//! What a backup needs from the chat, and how its steps are applied to another log.
//!
//! A backup is restored by applying its operations again, in order. They were allowed when they happened, so their authors'
//! rights are not checked a second time.

use serde::{Deserialize, Serialize};

use super::operation::{ApplyContext, Field, Operation};
use super::outcome::Refusal;
use super::record::Record;
use super::state::ChatState;
use crate::clock::{Lamport, WallTime};
use crate::log::{Entry, Index, Payload};

/// One step of restoring a backup.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum RestoreStep {
    /// Gives the author an id, before any record is restored.
    Reserve(Reservation),
    /// An operation of the backup. Its references are indices of this log.
    Record {
        /// The operation. Its text may be erased.
        operation: Operation,
        /// When it first happened.
        time: WallTime,
        /// The Lamport clock that it had then.
        clock: Lamport,
        /// Whether its author was authenticated then.
        is_authenticated: bool,
    },
}

/// How a name is kept for its owner during and after a restore.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Reservation {
    /// It has nothing private, so anybody may register it.
    Open,
    /// Only its restored password or an invitation for the name opens it. Refused if somebody has registered it.
    Locked,
    /// The same for a user whom an earlier import has restored, and who may have an account by now.
    LockedAgain,
}

/// What a backup holds of an entry besides its [`Record`].
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Provenance {
    /// The id of the author, then those of the names in the operation. Names cannot tell deleted accounts apart, and may
    /// change during an export.
    pub ids: Vec<Index>,
    /// Whether the author was authenticated.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub authenticated: bool,
    /// Whether the entry was itself restored from a backup.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub restored: bool,
}

impl ChatState {
    /// Returns an accepted operation as it is exported.
    pub fn exported(&self, entry: &Entry) -> Option<(Record, Provenance)> {
        let mut record = self.record(entry)?;
        // A login that is repeated under its id is answered with the session, so the id is as secret as a password.
        if entry.payload.gives_a_session() {
            record.request_id = None;
        }
        let context = ApplyContext::of(entry);
        let mut operation = entry.payload.operation()?.clone();
        let names = operation.fields_mut().into_iter().filter_map(Field::into_name);
        let ids = [context.author].into_iter().chain(names.map(|(_, name)| name.id(entry.index))).collect();
        Some((
            record,
            Provenance { ids, authenticated: context.is_authenticated, restored: context.is_restored },
        ))
    }

    pub(super) fn restore(&mut self, step: &RestoreStep, context: ApplyContext) -> Result<(), Refusal> {
        let user = context.author;
        match step {
            _ if self.users.is_deleted(user) => Err(Refusal::NoSuchUser),
            RestoreStep::Record { operation, .. } => operation.handler().apply(self, context),
            // A name that is only reserved is not listed yet.
            RestoreStep::Reserve(Reservation::Locked)
                if self.accounts.has(user) && self.users.is_listed(user) =>
            {
                Err(Refusal::UserExists)
            }
            RestoreStep::Reserve(reservation) => {
                if *reservation != Reservation::Open && !self.accounts.has(user) {
                    self.accounts.set_password(context, None);
                }
                Ok(())
            }
        }
    }
}

impl ApplyContext {
    pub(super) fn of(entry: &Entry) -> Self {
        let (is_authenticated, is_imported, is_restored) = match &entry.payload {
            Payload::Restore(RestoreStep::Record { is_authenticated, .. }) => (*is_authenticated, true, true),
            Payload::Imported { .. } => (true, true, false),
            _ => (entry.is_authenticated, false, false),
        };
        Self {
            index: entry.index,
            author: entry.author.id(entry.index),
            is_authenticated,
            is_imported,
            is_restored,
        }
    }
}
