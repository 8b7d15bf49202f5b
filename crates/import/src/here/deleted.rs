//! The channels that the chat has deleted, and what happened in them without a record of its own.

use std::collections::{BTreeMap, HashMap, HashSet};

use papo_protocol::Operation;
use papo_protocol::consequences::{ConflictKey, MergeRule};
use papo_protocol::log::Index;
use papo_protocol::wire::names;

use super::{Channel, Here, Logged, Membership, is_deleted};

#[derive(Default)]
pub(crate) struct DeletedChannels {
    /// The [keys](crate::id::Id::keys_of_copies) of the records that made them.
    pub(crate) creations: HashSet<[u8; 24]>,
    /// By the index of somebody's first login, or of a guest's use of a further link, the channels that it has joined.
    pub(crate) joined_at: HashMap<Index, Vec<Index>>,
    /// The private channels that somebody has inherited, and then deleted.
    pub(crate) deleted_by_heir: HashSet<Index>,
    /// By their ids, those whose deletion has not been read yet.
    open: BTreeMap<Index, Channel>,
    /// By the id of an invitation link, the key of its author and its channels.
    links: HashMap<String, (String, Vec<Index>)>,
    has_deletions: bool,
    has_remnants: bool,
}

impl DeletedChannels {
    /// Whether there are some, and the servidores are too old to say what happened in them.
    pub(crate) const fn are_hidden(&self) -> bool {
        self.has_deletions && !self.has_remnants
    }

    pub(super) fn add_remnant(&mut self, mut logged: Logged) {
        self.has_remnants = true;
        if logged.meaning.makes_a_channel() {
            self.creations.extend(logged.keys_of_copies());
        }
        if let Some(channel) = logged.meaning.channel() {
            self.open.entry(channel.id).or_default().add(&mut logged);
        }
    }

    /// A member joins the default channels. A guest joins those of the link, except private ones that its author has left.
    fn add_arrival(&mut self, is_guest: bool, logged: &Logged) {
        let link = logged
            .meaning
            .decision(ConflictKey::GuestLinkUse)
            .and_then(|it| self.links.get(it.thing.key.as_ref()?));
        for (id, channel) in &self.open {
            let has_left = |host| !channel.is_public && channel.members.get(host) == Some(&Membership::Ended);
            let joins = if is_guest {
                link.is_some_and(|(host, channels)| channels.contains(id) && !has_left(host))
            } else {
                channel.is_default == Some(true) && channel.is_archived != Some(true)
            };
            if joins && !channel.banned.contains(&logged.meaning.author().id) {
                self.joined_at.entry(logged.record.index).or_default().push(*id);
            }
        }
    }
}

impl Here {
    /// Learns from a record that is no remnant.
    pub(super) fn add_to_deleted(&mut self, logged: &Logged) {
        let Logged { record, provenance, meaning, .. } = logged;
        let deleted = &mut self.deleted;
        // An earlier release has brought the channel back without its sequel, which must not overrule what has happened since.
        if let Some(id) = logged.import_id().filter(|_| meaning.makes_a_channel())
            && record.request_id == Some(id.request_id(None))
        {
            for key in logged.keys_of_copies() {
                deleted.creations.remove(&key);
            }
        }
        let key = names::key(&record.from);
        let author = self.users.get(&key);
        if let Some(user) =
            author.filter(|it| it.arrived_at == Some(record.index) && !is_deleted(&record.from))
        {
            deleted.add_arrival(user.is_guest == Some(true), logged);
        }
        if matches!(record.operation, Operation::AcceptInvitation(_)) && !is_deleted(&record.from) {
            deleted.add_arrival(true, logged);
        }
        let link =
            meaning.decision(ConflictKey::InvitationLink).filter(|it| it.merge_rule == MergeRule::Create);
        if let Some(id) = link.and_then(|it| it.thing.key.clone()) {
            // Only the provenance has the deleted channels of a link.
            deleted.links.insert(id, (key, provenance.ids.iter().skip(1).copied().collect()));
        }
        let Some(id) = meaning.ended(ConflictKey::Existence).and_then(|thing| thing.channel) else { return };
        deleted.has_deletions = true;
        // No record says who has inherited a channel, but besides administrators only its owner could delete it.
        let private = deleted.open.remove(&id).filter(|channel| !channel.is_public && !channel.is_group);
        let may_be_admin = is_deleted(&record.from) || author.is_some_and(|user| user.has_been_admin);
        if private.is_some_and(|channel| channel.owner != meaning.author().id) && !may_be_admin {
            deleted.deleted_by_heir.insert(id);
        }
    }
}
