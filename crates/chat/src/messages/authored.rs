//! Finds all messages of one author, to hand them out or to delete them.

use papo_protocol::Operation;
use papo_protocol::log::{Entry, Index, NameRef};
use papo_protocol::operation::{ConversationRef, DeleteMessage, MessagesDeleted};

use crate::ChatState;
use crate::views::{List, Order, Tables, present, was_accepted};

/// How many entries one read looks at. Other reads wait meanwhile.
const LOOKS: usize = 1024;
/// So many of the longest messages fit into a reply.
const BATCH: usize = 32;

/// An account, without the hooks that had its name before.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Author {
    pub(crate) user: Index,
    is_bot: bool,
}

impl Author {
    /// Whether the entry is one of its messages.
    pub(crate) fn wrote(self, entry: &Entry) -> bool {
        let message = entry.payload.operation().and_then(Operation::extensions);
        entry.author.id(entry.index) == self.user
            && message.is_some_and(|message| self.is_bot || !message.bot)
    }
}

/// Returns the next messages that are not deleted, and the `after` with which to go on.
pub(crate) fn find(
    tables: &dyn Tables,
    author: Author,
    after: Index,
    upto: Index,
) -> (Vec<Entry>, Option<Index>) {
    let last = upto.min(tables.applied());
    let is_wanted = |entry: &Entry| {
        author.wrote(entry)
            && was_accepted(tables, entry)
            && tables.get(List::Revisions, entry.index) != Some(0)
    };
    let (mut found, mut looked_at, mut reached) = (Vec::new(), 0, last.max(after));
    tables.scan(List::Authored(author.user), after.saturating_add(1)..=last, Order::Ascending, &mut |row| {
        found.extend(tables.entry(row.index).filter(is_wanted));
        looked_at += 1;
        let is_full = found.len() == BATCH || looked_at == LOOKS;
        if is_full {
            reached = row.index;
        }
        !is_full
    });
    found.iter_mut().for_each(|entry| present(tables, entry));
    (found, (reached < upto).then_some(reached))
}

/// How far the coordinator has come with a [`DeleteMessages`](papo_protocol::operation::DeleteMessages). Losing it costs only reads.
///
/// It logs ordinary deletions, so clients of every release, backups and archives need to know nothing new.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BulkDeletion {
    author: Author,
    after: Index,
    upto: Index,
}

impl BulkDeletion {
    /// Returns the next writes, each with its author, and how far it has come once they are applied.
    pub fn run(self, tables: &dyn Tables) -> (Vec<(Option<Index>, Operation)>, Self) {
        let Self { author: author @ Author { user, .. }, after, upto } = self;
        if after == upto {
            return (vec![(None, MessagesDeleted { user: NameRef::ById(user), upto }.into())], self);
        }
        let (messages, next) = find(tables, author, after, upto);
        let writes = messages.iter().filter_map(deletion).map(|it| (Some(user), it.into())).collect();
        (writes, Self { after: next.unwrap_or(upto), ..self })
    }
}

fn deletion(message: &Entry) -> Option<DeleteMessage> {
    let (operation, target) = (message.payload.operation()?, message.index);
    let (channel, dst) = match operation.handler().conversation()? {
        ConversationRef::Channel(channel) => (Some(NameRef::ById(channel.id(target))), None),
        ConversationRef::User(dst) => (None, Some(NameRef::ById(dst.id(target)))),
    };
    Some(DeleteMessage { target, channel, dst, thread: operation.extensions()?.reply_to })
}

pub(crate) fn author(chat: &ChatState, user: Index) -> Author {
    Author { user, is_bot: chat.accounts.is_bot(user) }
}

/// The deletion to go on with: the one that was begun, while it is unfinished.
pub fn bulk_deletion(chat: &ChatState, begun: Option<BulkDeletion>) -> Option<BulkDeletion> {
    let (&user, &upto) = chat.messages.bulk_deletions.first_key_value()?;
    let begun = begun.filter(|it| chat.messages.bulk_deletions.get(&it.author.user) == Some(&it.upto));
    Some(begun.unwrap_or(BulkDeletion { author: author(chat, user), after: 0, upto }))
}
