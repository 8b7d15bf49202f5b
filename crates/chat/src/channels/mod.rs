//! Where people talk, and who may read and write there: channels, groups and private conversations.
//!
//! **Keeps** the names, owners, members and settings of channels, the guests, and the topic and the tip of each conversation.
//!
//! **Uses** `accounts`. Against the order, it asks `programs` where a hook may post, and `retention` for the age that `about` shows.

mod deletion;
mod guests;
pub(super) mod inheritance;
mod memberships;
mod nameless;
pub(super) mod operations;
mod partners;
mod passes;
pub(super) mod permissions;
pub(super) mod reads;
pub(super) mod rights;
mod tips;
pub(super) mod topic;

use std::collections::{BTreeMap, BTreeSet};

use papo_protocol::ConversationId;
use papo_protocol::clock::WallTime;
use papo_protocol::log::{Index, Name, NameKind};
use serde::{Deserialize, Serialize};

use self::guests::Guest;
use self::memberships::Memberships;
use self::permissions::ChannelAccess;
use self::tips::Tips;
use self::topic::PrivateTopics;
use super::ChatState;
use super::ending::Ending;
use super::erasable_text::ErasableText;
use super::names::Names;
use super::snapshot::Texts;
use super::views::Change;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Channels {
    names: Names,
    access: BTreeMap<Index, ChannelAccess>,
    /// The subjects of channels.
    subjects: BTreeMap<Index, ErasableText>,
    /// The last entry that set or removed the subject of each channel.
    subject_changed_at: BTreeMap<Index, Index>,
    /// The channels that new accounts join.
    defaults: BTreeSet<Index>,
    memberships: Memberships,
    /// The last entry by which each channel has gained or lost a member.
    members_changed_at: BTreeMap<Index, Index>,
    /// The last entry by which each user left a private channel, or lost anything as a guest.
    left_private_at: BTreeMap<Index, Index>,
    guests: BTreeMap<Index, Guest>,
    /// The end dates of the guests who are not deactivated.
    guest_ends: BTreeSet<(WallTime, Index)>,
    /// Deleted channels whose texts are not all erased yet.
    purging: BTreeSet<Index>,
    /// The entries that deleted a channel.
    deletions: BTreeSet<Index>,
    private_topics: PrivateTopics,
    passes: PrivateTopics,
    tips: Tips,
}

impl Channels {
    /// Reads the texts that a snapshot lacks.
    pub(super) fn load(&mut self, texts: &mut Texts<'_>) -> Option<()> {
        self.names.load(NameKind::Channel, texts)?;
        for subject in self.subjects.values_mut() {
            texts.fill(subject, "subject")?;
        }
        for title in self.access.values_mut().filter_map(|access| access.title.as_mut()) {
            texts.fill(title, "title")?;
        }
        Some(())
    }
}

impl ChatState {
    /// The display names of all channels, in the order in which they were created.
    pub fn channels(&self) -> impl ExactSizeIterator<Item = &str> + DoubleEndedIterator {
        self.channels.names.iter()
    }

    /// The channel's display name, found in any spelling; `None` if there is no such channel.
    pub fn channel(&self, name: &Name) -> Option<&str> {
        self.channels.names.find(name).map(|id| self.channels.names.display(id))
    }

    pub(super) fn has_aliases(&self, channel: &Name) -> bool {
        let access = self.channels.names.find(channel).and_then(|channel| self.channels.access.get(&channel));
        access.is_some_and(|access| !access.aliases.is_empty())
    }

    pub(super) fn present_name(&self, channel: Index) -> String {
        self.title(channel).unwrap_or_else(|| self.channels.names.display(channel)).to_owned()
    }

    /// The entry that gave a channel its present name.
    pub(super) fn named_at(&self, channel: Index) -> Index {
        let title = self.channels.access.get(&channel).and_then(|access| access.title.as_ref());
        title.map_or(channel, |title| title.set)
    }

    pub(super) fn conversation_title(&self, of: ConversationId) -> Option<String> {
        let ConversationId::Channel(channel) = of else { return None };
        self.title(channel).map(str::to_owned)
    }

    /// The values of the keys `channel` and `with` for a conversation.
    pub(super) fn conversation_keys(&self, of: ConversationId) -> (Option<String>, Option<String>) {
        match of {
            ConversationId::Channel(channel) => (Some(self.channels.names.display(channel).to_owned()), None),
            ConversationId::User(user) => (None, Some(self.partner_name(user))),
        }
    }

    pub(super) fn channel_names(&self) -> &Names {
        &self.channels.names
    }

    pub(super) fn subject(&self, channel: Index) -> Option<&str> {
        self.channels.subjects.get(&channel).map(|subject| &*subject.text)
    }

    pub(super) fn subject_changed_at(&self, channel: Index) -> Index {
        self.channels.subject_changed_at.get(&channel).copied().unwrap_or(0)
    }

    /// The people of a group; `None` for any other channel.
    pub(super) fn group(&self, channel: Index) -> Option<&BTreeSet<Index>> {
        self.channels.access.get(&channel)?.group.as_ref()
    }

    pub(super) fn is_default_channel(&self, channel: Index) -> bool {
        self.channels.defaults.contains(&channel)
    }

    pub(super) fn has_default_channels(&self) -> bool {
        !self.channels.defaults.is_empty()
    }

    fn forget_user_in_channels(&mut self, user: Index, index: Index) {
        self.remove_guest(user);
        for channel in self.channels_of(user).collect::<Vec<_>>() {
            self.leave(user, channel, index);
            self.note(Change::Left { user, channel, by: None });
        }
        self.channels.left_private_at.remove(&user);
    }

    /// Passes on the channels of a user who was just expelled, and replaces the topics that they know.
    pub(super) fn deactivate_in_channels(&mut self, user: Index, index: Index) {
        self.channels.guest_ends.retain(|(_, guest)| *guest != user);
        self.pass_on_all();
        self.replace_topics_of(user, index);
    }

    pub(super) fn end_in_channels(&mut self, ending: Ending, index: Index) {
        match ending {
            Ending::AccountDeactivated(user) => self.deactivate_in_channels(user, index),
            Ending::AccountDeleted(user) => self.forget_user_in_channels(user, index),
            Ending::ChannelDeleted(channel) => self.forget_channel_in_channels(channel, index),
            Ending::Sessions(..) | Ending::SessionKey | Ending::Credentials(_) => {}
        }
    }
}
