//! What an operation does to the chat: its [`Rule`], and its [`Consequences`].
//!
//! The same type is used all the way. A client fills it in with names, the coordinator replaces them by ids
//! ([`NameResolver`](crate::NameResolver)), and users see names again in its [record](crate::records::record).

use papo_protocol::clock::WallTime;
use papo_protocol::log::{ErasableData, Index, Name};
use papo_protocol::operation::{Operation, OperationHandler, OperationReply};
use papo_protocol::{Record, Refusal, match_operation};

use crate::ChatState;
use crate::consequences::Consequences;
use crate::views::Rows;

/// The rules of one kind of operation.
pub trait Rule: OperationHandler {
    /// Checks what depends on texts in the state, where a request enters. Applying cannot, because they may be erased by then.
    ///
    /// # Errors
    /// The reason for the refusal.
    fn check_texts(&self, _chat: &ChatState, _author: Index) -> Result<(), Refusal> {
        Ok(())
    }

    /// Copies fields from the state in which its request arrives.
    fn use_state(&mut self, _chat: &ChatState) {}

    /// The same for fields that depend on its authenticated author.
    fn use_author(&mut self, _chat: &ChatState, _author: Index) {}

    /// The entry that [`authorize`](Rule::authorize) gets: the target, or a later one that holds a part of it.
    fn entry_to_authorize(&self, _chat: &ChatState) -> Option<Index> {
        self.target_entry()
    }

    /// Authorizes `author` to act on the [referenced entry](OperationHandler::target_entry) and copies fields
    /// from it.
    ///
    /// Called before the operation is appended to the log, never in [`apply`](Rule::apply). The
    /// result must not depend on whether the entry's text was erased.
    ///
    /// # Errors
    /// The reason for the refusal.
    fn authorize(&mut self, _chat: &ChatState, _author: &Name, _entry: &Record) -> Result<(), Refusal> {
        Ok(())
    }

    /// Checks limits that only the views know, when the referenced entry is looked up. Requests that arrive together can
    /// exceed them a little.
    ///
    /// # Errors
    /// The reason for the refusal.
    fn check_limits(&self, _rows: &dyn Rows, _author: Index) -> Result<(), Refusal> {
        Ok(())
    }

    /// Data that is erased from all disks once this is applied. Called just before that.
    fn erases(&self, _chat: &ChatState, _context: ApplyContext) -> Vec<ErasableData> {
        Vec::new()
    }

    /// Changes the state, in the same way on every replica. Names in it are ids, as in the log.
    ///
    /// # Errors
    /// The reason why it changes nothing. It is remembered like a success, and retries get it again.
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal>;

    /// The reply to its author once it has taken effect.
    fn answer(&self, _chat: &ChatState, _author: &Name) -> OperationReply {
        OperationReply::default()
    }
}

/// Leads from an operation to its rules.
pub trait WithRule {
    /// Its rules.
    fn rule(&self) -> &dyn Rule;

    /// Its rules, to change its fields.
    fn rule_mut(&mut self) -> &mut dyn Rule;

    /// What it means for restores and the audit trail.
    fn consequences(&self) -> &dyn Consequences;
}

impl WithRule for Operation {
    fn rule(&self) -> &dyn Rule {
        match_operation!(self, operation => operation)
    }

    fn rule_mut(&mut self) -> &mut dyn Rule {
        match_operation!(self, operation => operation)
    }

    fn consequences(&self) -> &dyn Consequences {
        match_operation!(self, operation => operation)
    }
}

/// The entry that applies an operation, and its author.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ApplyContext {
    /// The index of the entry.
    pub index: Index,
    /// When it first happened, which for an imported operation is not the time of its entry.
    pub time: WallTime,
    /// The id of its author, 0 for none.
    pub author: Index,
    /// Whether the author was authenticated. This is true for all entries from other systems.
    pub is_authenticated: bool,
    /// Whether it was imported from another system.
    pub is_imported: bool,
    /// Whether it was imported from a backup. Then it was allowed, whatever it does.
    pub is_restored: bool,
    /// Whether an import has restored it although nobody has requested it, to bring what its source only implies.
    pub is_implied: bool,
    /// Whether it was written in a chat that had read markers. Older and imported messages count as read.
    pub is_tracked: bool,
}

impl ApplyContext {
    /// Refuses what is not allowed, unless it was in a backup. An import from another system must grant no access.
    pub(super) fn require(self, is_allowed: bool) -> Result<(), Refusal> {
        if self.is_restored || is_allowed && !self.is_imported { Ok(()) } else { Err(Refusal::Denied) }
    }

    /// Refuses to import what no backup holds.
    pub(super) const fn require_native(self) -> Result<(), Refusal> {
        if self.is_imported { Err(Refusal::Denied) } else { Ok(()) }
    }
}
