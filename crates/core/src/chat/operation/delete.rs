use serde::{Deserialize, Serialize};

use super::{ApplyContext, ConversationRef, Field, OperationHandler, Requester};
use crate::chat::names::Names;
use crate::chat::{ChatState, Record, Refusal};
use crate::log::{ErasableData, Index, Name, NameKind, NameRef};

/// Deletes a message: the author's own, or any in a channel that the author moderates. Its text is erased
/// from every disk. Users still see that there was a message.
///
/// Deleting it twice is allowed.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct DeleteMessage {
    /// The index of the message.
    pub target: Index,
    /// The channel of the message, if it is in one. Set by the servidor; a client's value is ignored.
    pub channel: Option<NameRef>,
    /// The recipient of a private message. Set by the servidor; a client's value is ignored.
    pub dst: Option<NameRef>,
}

impl OperationHandler for DeleteMessage {
    fn since_version(&self) -> u32 {
        1
    }

    fn requester(&self) -> Requester {
        Requester::Authenticated
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        let channel = self.channel.as_mut().map(|name| Field::ExistingName(NameKind::Channel, "channel", name));
        let dst = self.dst.as_mut().map(|name| Field::ExistingName(NameKind::User, "dst", name));
        channel.into_iter().chain(dst).collect()
    }

    fn conversation(&self) -> Option<ConversationRef<'_>> {
        let channel = self.channel.as_ref().map(ConversationRef::Channel);
        channel.or_else(|| self.dst.as_ref().map(ConversationRef::User))
    }

    fn target_entry(&self) -> Option<Index> {
        Some(self.target)
    }

    fn references_mut(&mut self) -> Vec<&mut Index> {
        vec![&mut self.target]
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
        (self.channel, self.dst) = (channel, dst);
        Ok(())
    }

    fn erases(&self, _: &ChatState, _: ApplyContext) -> Vec<ErasableData> {
        vec![ErasableData::Text(self.target)]
    }

    fn apply(&self, chat: &mut ChatState, _: ApplyContext) -> Result<(), Refusal> {
        let is_there = |names: &Names, name: &Option<NameRef>| {
            name.as_ref().map_or(Ok(()), |name| names.require(name, Refusal::NoSuchMessage))
        };
        is_there(&chat.channels, &self.channel)?;
        is_there(&chat.users, &self.dst)
    }
}
