use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{ApplyContext, ConversationRef, Field, OperationHandler, Requester, target};
use crate::chat::names::Names;
use crate::chat::views::Change;
use crate::chat::{ChatState, Record, Refusal};
use crate::log::{ErasableData, Index, Name, NameKind, NameRef};

/// Deletes a message: the author's own, or any in a channel that the author moderates. Its text and files
/// are erased from every disk. Users still see that there was a message.
///
/// Deleting it twice is allowed, except for a reply: clients count the deletions in a thread.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct DeleteMessage {
    /// The index of the message.
    pub target: Index,
    /// The channel of the message, if it is in one. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub channel: Option<NameRef>,
    /// The recipient of a private message. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub dst: Option<NameRef>,
    /// The root of the thread, if the message is a reply. Set by the servidor; a client's value is ignored.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(skip)]
    pub thread: Option<Index>,
}

impl DeleteMessage {
    /// The request, without what the servidor sets.
    pub const fn new(target: Index) -> Self {
        Self { target, channel: None, dst: None, thread: None }
    }
}

impl OperationHandler for DeleteMessage {
    fn since_version(&self) -> u32 {
        if self.thread.is_some() { 2 } else { 1 }
    }

    fn requester(&self) -> Requester {
        Requester::Authenticated
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        target::fields(&mut self.channel, &mut self.dst)
    }

    fn conversation(&self) -> Option<ConversationRef<'_>> {
        target::conversation(self.channel.as_ref(), self.dst.as_ref())
    }

    fn target_entry(&self) -> Option<Index> {
        Some(self.target)
    }

    fn references_mut(&mut self) -> Vec<&mut Index> {
        [&mut self.target].into_iter().chain(&mut self.thread).collect()
    }

    fn authorize(&mut self, chat: &ChatState, author: &Name, entry: &Record) -> Result<(), Refusal> {
        let conversation = entry.operation.text().and(entry.operation.handler().conversation());
        let (channel, dst) = match conversation.ok_or(Refusal::NoSuchMessage)? {
            ConversationRef::Channel(channel) => (Some(channel.clone()), None),
            ConversationRef::User(user) => (None, Some(user.clone())),
        };
        if chat.user(author) != Some(&entry.from) {
            let user = chat.id_of(NameKind::User, author).unwrap_or(0);
            let channel = channel.as_ref().and_then(NameRef::name);
            // A message that the author may not read is answered as if it did not exist.
            let channel = channel
                .and_then(|channel| chat.id_of(NameKind::Channel, channel))
                .filter(|channel| chat.may_read(Some(user), *channel))
                .ok_or(Refusal::NoSuchMessage)?;
            if !chat.may_moderate(user, channel) {
                return Err(Refusal::Denied);
            }
        }
        (self.channel, self.dst, self.thread) = (channel, dst, entry.thread());
        Ok(())
    }

    fn erases(&self, chat: &ChatState, _: ApplyContext) -> Vec<ErasableData> {
        [self.target].into_iter().chain(chat.revision(self.target)).map(ErasableData::Text).collect()
    }

    fn apply(&self, chat: &mut ChatState, _: ApplyContext) -> Result<(), Refusal> {
        let is_there = |names: &Names, name: &Option<NameRef>| {
            name.as_ref().map_or(Ok(()), |name| names.require(name, Refusal::NoSuchMessage))
        };
        is_there(&chat.channels, &self.channel)?;
        is_there(&chat.users, &self.dst)?;
        if self.thread.is_some() {
            target::require_present(chat, self.target)?;
        }
        chat.end_files_of(self.target);
        chat.revisions.insert(self.target, None);
        chat.note(Change::Deleted { message: self.target, thread: self.thread });
        Ok(())
    }
}
