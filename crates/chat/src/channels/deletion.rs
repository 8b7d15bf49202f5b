//! Deleted channels. Their names are free at once, and their texts are purged in later entries.

use papo_protocol::log::Index;
use papo_protocol::{ConversationId, Refusal};

use super::Channels;
use crate::{ChatState, channels};

impl Channels {
    /// Whether the channel with this id was deleted.
    pub fn is_deleted_channel(&self, channel: Index) -> bool {
        self.names.is_deleted(channel)
    }

    /// A deleted channel whose texts are not all erased yet, if there is one.
    pub fn channel_to_purge(&self) -> Option<Index> {
        self.purging.first().copied()
    }

    /// The last entry that deleted a channel; 0 for none.
    pub(super) fn channel_deleted_at(&self) -> Index {
        self.deletions.last().copied().unwrap_or(0)
    }

    /// The entries that introduced the names of a channel.
    pub(crate) fn names_of_channel(&self, channel: Index) -> Vec<Index> {
        let aliases = self.access.get(&channel).map_or(&[][..], |access| &access.aliases);
        [&[channel], aliases].concat()
    }

    /// Whether a channel got a new name after another one was deleted, both after `index`. The freed name is erased, so nothing shows
    /// whether it is that one.
    pub(crate) fn may_have_taken_name(&self, channel: Index, index: Index) -> bool {
        let named_at = self.access.get(&channel).and_then(|access| access.aliases.last());
        let deleted_at = named_at.and_then(|named_at| self.deletions.range(..named_at).next_back());
        deleted_at.is_some_and(|deleted_at| *deleted_at > index)
    }

    /// Accepts one step of a purge, unless the channel needs none.
    pub(crate) fn advance_purge(&mut self, channel: Index, is_last: bool) -> Result<(), Refusal> {
        if !self.purging.contains(&channel) {
            return Err(Refusal::NoSuchChannel);
        }
        if is_last {
            self.purging.remove(&channel);
        }
        Ok(())
    }
}

pub(super) fn forget_channel_in_channels(chat: &mut ChatState, channel: Index, index: Index) {
    for user in chat.channels.members(channel).collect::<Vec<_>>() {
        chat.channels.memberships.remove(user, channel);
        chat.channels.private_topics.notify(ConversationId::User(user), index);
        channels::note_loss(chat, user, index);
    }
    for name in chat.channels.names_of_channel(channel) {
        chat.channels.names.release_name(name);
    }
    chat.channels.set_owner(channel, 0);
    chat.channels.access.remove(&channel);
    chat.channels.indexes.note_settings(channel);
    chat.channels.members_changed_at.remove(&channel);
    chat.channels.subjects.remove(&channel);
    chat.channels.subject_changed_at.remove(&channel);
    chat.channels.defaults.remove(&channel);
    chat.channels.tips.remove(ConversationId::Channel(channel));
    chat.channels.private_topics.drop_notices(ConversationId::Channel(channel));
    chat.channels.remove_pass(ConversationId::Channel(channel));
    chat.channels.deletions.insert(index);
    chat.channels.purging.insert(channel);
}
