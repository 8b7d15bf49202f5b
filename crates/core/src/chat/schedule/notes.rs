//! A message that somebody schedules to themselves is a reminder, so it arrives unread.
//!
//! It mentions its author. Records and backups have no extras, so only that mention tells clients and a restore whom it calls.

use crate::chat::operation::{ApplyContext, SendMessage};
use crate::chat::views::{Change, Mark};
use crate::chat::{ChatState, ConversationId, Operation};
use crate::log::Index;

impl ChatState {
    /// Adds that mention to a message that is due, if it is such a note.
    pub(super) fn mention_author_of_note(&self, author: Index, message: &mut Operation) {
        let name = self.account_name(author);
        if let Operation::SendMessage(SendMessage { dst, extensions, .. }) = message
            && self.cluster_version() >= 5
            && dst.name() == Some(&name)
            && !extensions.mentions.0.contains(dst)
        {
            extensions.mentions.0.insert(0, dst.clone());
            extensions.mentions.0.truncate(papo_markup::MAX_MENTIONS);
        }
    }

    /// Call it when a scheduled or restored operation has been applied.
    pub(in crate::chat) fn remind_of_note(&mut self, operation: &Operation, context: ApplyContext) {
        let ApplyContext { author, index, is_tracked, .. } = context;
        if let Operation::SendMessage(SendMessage { dst, extensions, .. }) = operation
            && self.cluster_version() >= 5
            && is_tracked
            && !extensions.expired
            && dst.id(index) == author
            && extensions.mentions.0.iter().any(|name| name.id(index) == author)
        {
            self.note(Change::Marked {
                user: author,
                conversation: ConversationId::User(author),
                message: index,
                thread: extensions.reply_to,
                mark: Mark::Due,
            });
        }
    }
}
