//! Deleted channels. Their names are free at once, and their texts are purged in later entries.

use papo_protocol::log::Index;
use papo_protocol::{ConversationId, Refusal};

use crate::ChatState;

impl ChatState {
    /// Whether the channel with this id was deleted.
    pub fn is_deleted_channel(&self, channel: Index) -> bool {
        self.channels.names.is_deleted(channel)
    }

    /// A deleted channel whose texts are not all erased yet, if there is one.
    pub fn channel_to_purge(&self) -> Option<Index> {
        self.channels.purging.first().copied()
    }

    /// The last entry that deleted a channel; 0 for none.
    pub(crate) fn channel_deleted_at(&self) -> Index {
        self.channels.deletions.last().copied().unwrap_or(0)
    }

    /// The entries that introduced the names of a channel.
    pub(crate) fn names_of_channel(&self, channel: Index) -> Vec<Index> {
        let aliases = self.channels.access.get(&channel).map_or(&[][..], |access| &access.aliases);
        [&[channel], aliases].concat()
    }

    /// Whether a channel got a new name after another one was deleted, both after `index`. The freed name is erased, so nothing shows
    /// whether it is that one.
    pub(crate) fn may_have_taken_name(&self, channel: Index, index: Index) -> bool {
        let named_at = self.channels.access.get(&channel).and_then(|access| access.aliases.last());
        let deleted_at = named_at.and_then(|named_at| self.channels.deletions.range(..named_at).next_back());
        deleted_at.is_some_and(|deleted_at| *deleted_at > index)
    }

    pub(super) fn forget_channel_in_channels(&mut self, channel: Index, index: Index) {
        for user in self.members(channel).collect::<Vec<_>>() {
            self.channels.memberships.remove(user, channel);
            self.channels.private_topics.notify(ConversationId::User(user), index);
            self.note_loss(user, index);
        }
        for name in self.names_of_channel(channel) {
            self.channels.names.release_name(name);
        }
        self.channels.access.remove(&channel);
        self.channels.members_changed_at.remove(&channel);
        self.channels.subjects.remove(&channel);
        self.channels.subject_changed_at.remove(&channel);
        self.channels.defaults.remove(&channel);
        self.channels.tips.remove(ConversationId::Channel(channel));
        self.channels.private_topics.drop_notices(ConversationId::Channel(channel));
        self.remove_pass(ConversationId::Channel(channel));
        self.channels.deletions.insert(index);
        self.channels.purging.insert(channel);
    }

    /// Accepts one step of a purge, unless the channel needs none.
    pub(crate) fn advance_purge(&mut self, channel: Index, is_last: bool) -> Result<(), Refusal> {
        if !self.channels.purging.contains(&channel) {
            return Err(Refusal::NoSuchChannel);
        }
        if is_last {
            self.channels.purging.remove(&channel);
        }
        Ok(())
    }
}
