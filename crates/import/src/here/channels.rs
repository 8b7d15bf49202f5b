//! The channels of the chat.

use std::collections::{BTreeMap, BTreeSet};

use papo_protocol::clock::WallTime;
use papo_protocol::consequences::{ConflictKey, Decision, MergeRule, Origin};
use papo_protocol::log::{Index, NameKind};
use papo_protocol::wire::names;

use super::decisions::Stamp;
use super::{Here, Logged, Purpose, User};
use crate::id::Id;
use crate::named::Named;

#[derive(Clone, Default)]
pub(crate) struct Channel {
    pub(crate) id: Index,
    pub(crate) name: String,
    /// The id of the channel whose later name this is. Such a name is neither public nor a group.
    pub(crate) alias_of: Option<Index>,
    pub(crate) is_public: bool,
    /// Whether it was private until an operator made it public.
    pub(crate) was_made_public: bool,
    pub(crate) is_group: bool,
    pub(crate) is_archived: Option<bool>,
    pub(crate) has_had_subject: bool,
    pub(crate) retention_days: u32,
    /// By the keys of their names.
    pub(crate) members: BTreeMap<String, Membership>,
    /// By their ids.
    pub(super) banned: BTreeSet<Index>,
    /// Whether it stands for a conversation of an export.
    pub(crate) is_linked: bool,
    /// The record by which somebody has made it, and become its owner.
    pub(crate) founded: Option<Stamp>,
    /// The user who made it or was given it last.
    pub(super) owner: Index,
    pub(crate) is_default: Option<bool>,
    is_renamed: bool,
    has_guest_link: bool,
}

/// A record that has made a channel which is still here, or has merged another with it.
pub(crate) struct Creation {
    pub(crate) channel: Index,
    pub(crate) import_id: Option<Id>,
    pub(crate) stamp: Stamp,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Membership {
    Imported,
    Granted,
    Ended,
}

impl Channel {
    pub(super) fn new(id: Index, name: &str) -> Self {
        Self { id, name: name.to_owned(), ..Self::default() }
    }

    /// Adds a record of this channel, and gives it the effects that it has here.
    pub(super) fn add(&mut self, logged: &mut Logged) {
        // The export of another chat does not say when somebody joined, and seats people in private channels too.
        let is_seated = logged.record.time == WallTime::UNIX_EPOCH;
        if !self.is_public && !is_seated {
            logged.meaning.make_private();
        }
        if logged.meaning.makes_a_channel() {
            self.found(logged);
        }
        let user = logged.meaning.last_user();
        for decision in &logged.meaning.effects.decisions {
            let is_granted = decision.merge_rule == MergeRule::Grant;
            match decision.thing.conflict_key {
                ConflictKey::Membership if !is_granted => self.seat(user, Membership::Ended),
                ConflictKey::Membership if is_seated => self.seat(user, Membership::Imported),
                ConflictKey::Membership => self.seat(user, Membership::Granted),
                ConflictKey::Admission if is_granted => {
                    self.banned.remove(&user.id);
                }
                ConflictKey::Admission => {
                    self.banned.insert(user.id);
                }
                ConflictKey::Owner => self.owner = user.id,
                ConflictKey::Visibility => {
                    self.is_public = true;
                    self.was_made_public = true;
                }
                ConflictKey::Subject => self.has_had_subject = true,
                ConflictKey::Title => self.is_renamed = true,
                ConflictKey::Archiving => self.is_archived = Some(is_granted),
                ConflictKey::DefaultChannel => self.is_default = Some(is_granted),
                ConflictKey::Retention => self.retention_days = days(decision),
                // Only `Decisions` needs the other matters.
                _ => {}
            }
        }
    }

    fn found(&mut self, logged: &Logged) {
        let meaning = &logged.meaning;
        self.is_public = meaning.origin() == Some(Origin::PublicChannel);
        self.is_group = meaning.origin() == Some(Origin::Group);
        self.owner = meaning.author().id;
        self.founded = logged.provenance.authenticated.then(|| logged.stamp());
        if self.is_group || !self.is_public && logged.made().is_some() {
            for user in meaning.named.iter().filter(|it| it.kind == NameKind::User) {
                self.seat(user, Membership::Imported);
            }
        }
    }

    fn seat(&mut self, user: &Named, membership: Membership) {
        self.members.insert(names::key(&user.name), membership);
    }
}

impl Here {
    pub(crate) fn channel(&self, name: &str) -> Option<&Channel> {
        self.channels.get(&names::key(name))
    }

    /// Whether the history of another chat's public channel may go into this one.
    pub(crate) fn may_merge_into(&self, channel: &Channel) -> bool {
        channel.is_public
            && !channel.is_linked
            && !channel.is_renamed
            && channel.is_archived != Some(true)
            && !self.has_guests(channel)
    }

    /// Whether a guest may be in the channel, or may come with a link.
    pub(crate) fn has_guests(&self, channel: &Channel) -> bool {
        let is_guest = |key| self.users.get(key).is_some_and(|user: &User| user.is_guest == Some(true));
        channel.has_guest_link
            || channel.is_default.is_some() && self.has_demoted_member
            || channel.members.iter().any(|(key, it)| *it != Membership::Ended && is_guest(key))
    }

    pub(super) fn add_to_channel(&mut self, logged: &mut Logged) {
        let meaning = &logged.meaning;
        if meaning.decision(ConflictKey::InvitationLink).is_some() {
            for named in meaning.named.iter().filter(|it| it.kind == NameKind::Channel) {
                self.channel_mut(named).has_guest_link = true;
            }
        }
        let Some(named) = meaning.channel().filter(|_| !meaning.deletes_a_channel()) else { return };
        if let Some((Origin::Alias, id)) = meaning.effects.introduced
            && let Some(alias) = meaning.find(NameKind::Channel, id)
        {
            self.channel_mut(alias).alias_of = Some(named.id);
        }
        if self.purpose == Purpose::Backup && meaning.makes_a_channel() {
            self.creations.push(Creation {
                channel: named.id,
                import_id: logged.import_id(),
                stamp: logged.stamp(),
            });
        }
        let needs_members = self.purpose != Purpose::OldSystem;
        let channel = self.channel_mut(named);
        channel.add(logged);
        if !needs_members {
            channel.members.clear();
        }
    }

    pub(super) fn channel_mut(&mut self, named: &Named) -> &mut Channel {
        self.channels.entry(names::key(&named.name)).or_default()
    }
}

/// The age that a decision about retention sets; 0 for none.
pub(super) fn days(decision: &Decision) -> u32 {
    decision.value.as_ref().and_then(|days| days.parse().ok()).unwrap_or(0)
}
