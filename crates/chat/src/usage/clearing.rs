//! Clears away what an account has made, after a [`DeleteCreations`](papo_protocol::operation::DeleteCreations).
//!
//! That entry only lists what is to go. The coordinator then logs ordinary deletions, a few at a time, so clients of every release,
//! backups and archives need to know nothing new.

use std::mem::discriminant;

use papo_protocol::log::{Index, NameRef};
use papo_protocol::operation::{
    CancelUpload, DeleteAccount, DeleteChannel, DeleteMessages, FreeHandle, Holding, RemoveEmoji, RevokeToken,
};
use papo_protocol::{FileId, Operation};
use serde::{Deserialize, Serialize};

use super::{Usage, Writers};
use crate::ChatState;

/// How many deletions are logged at a time.
const BATCH: usize = 32;

/// One thing that is to go. The kinds go in this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(super) enum Deletion {
    Hook(u64),
    Handle(Index),
    Emoji(FileId),
    Upload(FileId),
    Channel(Index),
    /// The messages of a bot, or of the name of hooks.
    Messages(Index),
    Account(Index),
}

/// Who has asked for a deletion, and whose thing it is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Order {
    admin: Index,
    pub(super) payer: Index,
}

impl Deletion {
    /// The one that a logged operation carries out.
    pub(super) fn of(operation: &Operation) -> Option<Self> {
        Some(match operation {
            Operation::RevokeToken(revoke) => Self::Hook(revoke.id),
            Operation::FreeHandle(free) => Self::Handle(free.handle.id(0)),
            Operation::RemoveEmoji(remove) => Self::Emoji(remove.file),
            Operation::CancelUpload(cancel) => Self::Upload(cancel.file),
            Operation::DeleteChannel(delete) => Self::Channel(delete.channel.id(0)),
            Operation::DeleteMessages(delete) => Self::Messages(delete.user.id(0)),
            Operation::DeleteAccount(delete) => Self::Account(delete.user.as_ref()?.id(0)),
            _ => return None,
        })
    }

    fn operation(self) -> Operation {
        match self {
            Self::Hook(id) => RevokeToken { id }.into(),
            Self::Handle(id) => FreeHandle::new(NameRef::ById(id)).into(),
            Self::Emoji(file) => RemoveEmoji { file }.into(),
            Self::Upload(file) => CancelUpload { file }.into(),
            Self::Channel(id) => DeleteChannel { channel: NameRef::ById(id) }.into(),
            Self::Messages(id) => DeleteMessages { user: NameRef::ById(id) }.into(),
            Self::Account(id) => DeleteAccount { user: Some(NameRef::ById(id)) }.into(),
        }
    }
}

impl Usage {
    /// If this administrator has had the channel listed for clearing: whether it may go, since still nobody else has written in it.
    pub(crate) fn may_clear_channel(&self, admin: Index, channel: Index) -> Option<bool> {
        self.clearing.get(&Deletion::Channel(channel)).filter(|order| order.admin == admin)?;
        let held = self.holdings.get(&(channel, Holding::Channel));
        Some(held.is_none_or(|held| held.writers != Writers::Others))
    }
}

/// Lists everything that the user has made and nobody else uses.
pub(crate) fn clear_account(chat: &mut ChatState, admin: Index, user: Index) {
    let hooks = chat.programs.tokens().filter(|token| token.author() == user && token.channel().is_some());
    let mut deletions: Vec<_> = hooks.map(|token| Deletion::Hook(token.digest.id())).collect();
    deletions.extend(chat.files.unsent_files_of(user).map(Deletion::Upload));
    let own =
        chat.usage.holdings.iter().filter(|(_, held)| held.payer == user && held.writers != Writers::Others);
    for (&(id, holding), held) in own {
        match holding {
            Holding::Channel => deletions.push(Deletion::Channel(id)),
            Holding::Handle => deletions.push(Deletion::Handle(id)),
            Holding::Emoji => {
                deletions
                    .extend(chat.files.emoji_after(id - 1).next().map(|(.., file)| Deletion::Emoji(file)));
            }
            Holding::Bot | Holding::Hook if chat.accounts.is_bot(id) => {
                deletions.extend((held.writers == Writers::Payer).then_some(Deletion::Messages(id)));
                deletions.push(Deletion::Account(id));
            }
            // A person has taken the name.
            Holding::Bot | Holding::Hook => {}
            // These end with their channel, bot or message.
            Holding::Title
            | Holding::Command
            | Holding::File
            | Holding::Member
            | Holding::Text
            | Holding::Reference => {}
        }
    }
    chat.usage
        .clearing
        .extend(deletions.into_iter().map(|deletion| (deletion, Order { admin, payer: user })));
}

/// Lists the channels of deleted accounts in which nobody else has written. Their bots, hooks and emoji have passed to the chat.
pub(crate) fn clear_deleted_accounts(chat: &mut ChatState, admin: Index) {
    for (&(id, holding), held) in &chat.usage.holdings {
        if holding == Holding::Channel
            && held.writers != Writers::Others
            && chat.accounts.user_names().is_deleted(held.payer)
        {
            chat.usage.clearing.insert(Deletion::Channel(id), Order { admin, payer: held.payer });
        }
    }
}

/// The next deletions to log, each with its author. They wait while that is no administrator, until another one asks again.
pub fn next_deletions(chat: &ChatState) -> Vec<(Index, Operation)> {
    let is_due = |(deletion, order): &(&Deletion, &Order)| match **deletion {
        // A person has taken the name of hooks that have ended.
        Deletion::Messages(user) | Deletion::Account(user) if chat.accounts.is_person(user) => false,
        _ => chat.accounts.is_admin(order.admin),
    };
    let mut open = chat.usage.clearing.iter().filter(is_due).peekable();
    let Some(kind) = open.peek().map(|(deletion, _)| discriminant(*deletion)) else { return Vec::new() };
    let batch = open.take_while(|(deletion, _)| discriminant(*deletion) == kind).take(BATCH);
    let write = |(deletion, order): (&Deletion, &Order)| {
        let author = match *deletion {
            Deletion::Account(user) if chat.messages.is_deleting_messages_of(user) => return None,
            // Only its uploader knows a file that is not sent.
            Deletion::Upload(file) => chat.files.owner_of_file(file).unwrap_or(order.admin),
            _ => order.admin,
        };
        Some((author, deletion.operation()))
    };
    batch.filter_map(write).collect()
}
