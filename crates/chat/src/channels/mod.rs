//! Where people talk, and who may read and write there: channels, groups and private conversations.
//!
//! **Keeps** the names, owners, members and settings of channels, the guests, and the topic and the tip of each conversation.

mod deletion;
mod guests;
mod hooks;
mod indexes;
pub(super) mod inheritance;
pub(crate) mod labels;
mod memberships;
mod nameless;
pub(crate) mod naming;
pub(super) mod operations;
mod partners;
mod passes;
pub(super) mod permissions;
pub(super) mod reads;
pub(crate) mod reply;
pub(super) mod rights;
mod tips;
pub(super) mod topic;

use std::collections::{BTreeMap, BTreeSet};

use papo_protocol::ConversationId;
use papo_protocol::clock::WallTime;
use papo_protocol::log::{Index, Name, NameKind};
use serde::{Deserialize, Serialize};

use self::guests::Guest;
use self::indexes::Indexes;
use self::memberships::Memberships;
use self::permissions::ChannelAccess;
use self::tips::Tips;
use self::topic::PrivateTopics;
use crate::ChatState;
use crate::ending::Ending;
use crate::erasable_text::{ErasableText, Texts};
use crate::names::Names;
use crate::views::Change;

use self::deletion::*;
pub use self::guests::*;
pub(crate) use self::indexes::{build_indexes, refresh_indexes};
pub(crate) use self::inheritance::*;
pub(crate) use self::labels::*;
pub use self::memberships::*;
pub use self::naming::*;
pub(crate) use self::partners::*;
pub use self::passes::*;
pub use self::permissions::*;
pub use self::rights::*;
pub use self::topic::*;

/// The state of this subject.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Channels {
    pub(crate) names: Names,
    pub(crate) access: BTreeMap<Index, ChannelAccess>,
    /// The subjects of channels.
    pub(crate) subjects: BTreeMap<Index, ErasableText>,
    /// The last entry that set or removed the subject of each channel.
    subject_changed_at: BTreeMap<Index, Index>,
    /// The channels that new accounts join.
    pub(crate) defaults: BTreeSet<Index>,
    pub(crate) memberships: Memberships,
    /// The channel, the account and the token's id of each hook.
    hooks: BTreeSet<(Index, Index, u64)>,
    /// The same with the account first.
    hooks_by_account: BTreeSet<(Index, Index, u64)>,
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
    #[serde(skip)]
    pub(crate) indexes: Indexes,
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

impl Channels {
    /// The display names of all channels, in the order in which they were created.
    pub fn channels(&self) -> impl ExactSizeIterator<Item = &str> + DoubleEndedIterator {
        self.names.iter()
    }

    /// The channel's display name, found in any spelling; `None` if there is no such channel.
    pub fn channel(&self, name: &Name) -> Option<&str> {
        self.names.find(name).map(|id| self.names.display(id))
    }

    pub(crate) fn has_aliases(&self, channel: &Name) -> bool {
        let access = self.names.find(channel).and_then(|channel| self.access.get(&channel));
        access.is_some_and(|access| !access.aliases.is_empty())
    }

    pub(crate) fn present_name(&self, channel: Index) -> String {
        self.title(channel).unwrap_or_else(|| self.names.display(channel)).to_owned()
    }

    /// The entry that gave a channel its present name.
    pub(crate) fn named_at(&self, channel: Index) -> Index {
        let title = self.access.get(&channel).and_then(|access| access.title.as_ref());
        title.map_or(channel, |title| title.set)
    }

    pub(crate) fn conversation_title(&self, of: ConversationId) -> Option<String> {
        let ConversationId::Channel(channel) = of else { return None };
        self.title(channel).map(str::to_owned)
    }

    pub(crate) fn channel_names(&self) -> &Names {
        &self.names
    }

    pub(crate) fn subject(&self, channel: Index) -> Option<&str> {
        self.subjects.get(&channel).map(|subject| &*subject.text)
    }

    pub(crate) fn subject_changed_at(&self, channel: Index) -> Index {
        self.subject_changed_at.get(&channel).copied().unwrap_or(0)
    }

    /// The people of a group; `None` for any other channel.
    pub(crate) fn group(&self, channel: Index) -> Option<&BTreeSet<Index>> {
        self.access.get(&channel)?.group.as_ref()
    }

    pub(crate) fn is_default_channel(&self, channel: Index) -> bool {
        self.defaults.contains(&channel)
    }

    pub(crate) fn has_default_channels(&self) -> bool {
        !self.defaults.is_empty()
    }
}

/// The values of the keys `channel` and `with` for a conversation.
pub(crate) fn conversation_keys(chat: &ChatState, of: ConversationId) -> (Option<String>, Option<String>) {
    match of {
        ConversationId::Channel(channel) => (Some(chat.channels.names.display(channel).to_owned()), None),
        ConversationId::User(user) => (None, Some(partner_name(chat, user))),
    }
}

fn forget_user_in_channels(chat: &mut ChatState, user: Index, index: Index) {
    remove_guest(chat, user);
    for channel in chat.channels.channels_of(user).collect::<Vec<_>>() {
        leave(chat, user, channel, index);
        chat.note(Change::Left { user, channel, by: None });
    }
    chat.channels.left_private_at.remove(&user);
}

/// Passes on the channels of a user who was just expelled, and replaces the topics that they know.
fn deactivate_in_channels(chat: &mut ChatState, user: Index, index: Index) {
    chat.channels.remove_guest_end(user);
    pass_on_all(chat);
    replace_topics_of(chat, user, index);
}

pub(crate) fn end_in_channels(chat: &mut ChatState, ending: Ending, index: Index) {
    match ending {
        Ending::AccountDeactivated(user) => deactivate_in_channels(chat, user, index),
        Ending::AccountDeleted(user) => forget_user_in_channels(chat, user, index),
        Ending::ChannelDeleted(channel) => forget_channel_in_channels(chat, channel, index),
        Ending::Sessions(..) | Ending::SessionKey | Ending::Credentials(_) => {}
    }
}
