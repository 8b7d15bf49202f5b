//! Finds channels without looking at all of them.
//!
//! The indexes follow from the rest of the state. Snapshots leave them out, and loading builds them again. An operation only marks the
//! channels that it changes, and [`refresh_indexes`] looks at those.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use papo_protocol::log::Index;
use papo_protocol::query::ChannelKind;

use super::Channels;
use super::inheritance::{awaits_heir, is_abandoned};
use super::permissions::ChannelAccess;
use crate::ChatState;
use crate::name_search::{Catalog, Listing};
use crate::pairs::{Pairs, set_membership};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Indexes {
    /// The public channels, with their numbers of members. A person's private ones are found by their memberships.
    pub(super) public: Catalog<ChannelKind>,
    /// Whether each channel is public. Reads on other threads share it, so it is copied only if it changes during one.
    pub(crate) publicity: Arc<BTreeMap<Index, bool>>,
    /// By their stored owners.
    pub(super) by_owner: Pairs,
    /// The private channels that their heirs have yet to get.
    pub(super) awaiting_heir: BTreeSet<Index>,
    pub(super) abandoned: BTreeSet<Index>,
    /// Both are empty between entries.
    changed_settings: BTreeSet<Index>,
    changed_people: BTreeSet<Index>,
}

impl Indexes {
    /// Call it when a channel is created or deleted, or gets another name, subject or kind.
    pub(super) fn note_settings(&mut self, channel: Index) {
        self.changed_settings.insert(channel);
    }

    /// Call it when the members or the owner of a channel change.
    pub(super) fn note_people(&mut self, channel: Index) {
        self.changed_people.insert(channel);
    }
}

impl Channels {
    /// For changing what a search knows of a channel.
    pub(super) fn settings_mut(&mut self, channel: Index) -> &mut ChannelAccess {
        self.indexes.note_settings(channel);
        self.access.entry(channel).or_default()
    }

    /// 0 stands for no owner.
    pub(super) fn set_owner(&mut self, channel: Index, owner: Index) {
        let before = std::mem::replace(&mut self.access.entry(channel).or_default().owner, owner);
        self.indexes.by_owner.remove(before, channel);
        if owner != 0 {
            self.indexes.by_owner.insert(owner, channel);
        }
        self.indexes.note_people(channel);
    }

    /// The channels and groups that the user may read, oldest first. `None` is an anonymous client.
    pub(crate) fn readable_by(&self, user: Option<Index>) -> impl Iterator<Item = Index> {
        let sees_public = user.is_none_or(|user| !self.is_guest(user));
        let public = sees_public.then(|| self.indexes.public.ids()).into_iter().flatten();
        let joined = user.into_iter().flat_map(|user| self.channels_of(user));
        public.chain(joined).collect::<BTreeSet<_>>().into_iter().filter(|id| self.names.is_listed(*id))
    }

    pub(super) fn listing(&self, channel: Index) -> Listing<ChannelKind> {
        let kind = if self.is_archived(channel) {
            ChannelKind::Archived
        } else if self.may_read(None, channel) {
            ChannelKind::Public
        } else {
            ChannelKind::Private
        };
        Listing::new(channel, kind, self.names.display(channel), self.title(channel))
    }

    pub(super) fn reindex_settings(&mut self, channel: Index) {
        let is_public = self.names.is_listed(channel).then(|| self.may_read(None, channel));
        if is_public == Some(true) {
            let subject = self.subjects.get(&channel).map(|subject| &*subject.text);
            self.indexes.public.insert(self.listing(channel), subject);
        } else {
            self.indexes.public.remove(channel);
        }
        if self.indexes.publicity.get(&channel) != is_public.as_ref() {
            let publicity = Arc::make_mut(&mut self.indexes.publicity);
            publicity.remove(&channel);
            publicity.extend(is_public.map(|is_public| (channel, is_public)));
        }
    }
}

/// Call it once a snapshot's texts are loaded.
pub(crate) fn build_indexes(chat: &mut ChatState) {
    let channels = &mut chat.channels;
    for guest in channels.guests.keys() {
        chat.accounts.index_guest(*guest, true);
    }
    for (channel, access) in channels.access.iter().filter(|(_, access)| access.owner != 0) {
        channels.indexes.by_owner.insert(access.owner, *channel);
    }
    channels.indexes.changed_settings.extend(channels.names.listed());
    refresh_indexes(chat);
}

/// Brings the indexes up to date. Call it after each entry, and before an entry reads them.
pub(crate) fn refresh_indexes(chat: &mut ChatState) {
    let mut changed = std::mem::take(&mut chat.channels.indexes.changed_people);
    for channel in std::mem::take(&mut chat.channels.indexes.changed_settings) {
        chat.channels.reindex_settings(channel);
        changed.insert(channel);
    }
    // The owner of a private channel is always one of its members.
    for user in chat.accounts.take_changed() {
        changed.extend(chat.channels.channels_of(user).filter(|id| !chat.channels.may_read(None, *id)));
    }
    for channel in changed {
        let (awaits_heir, is_abandoned) = (awaits_heir(chat, channel), is_abandoned(chat, channel));
        let Channels { indexes, memberships, .. } = &mut chat.channels;
        set_membership(&mut indexes.awaiting_heir, channel, awaits_heir);
        set_membership(&mut indexes.abandoned, channel, is_abandoned);
        indexes.public.set_size(channel, memberships.count(channel));
    }
}
