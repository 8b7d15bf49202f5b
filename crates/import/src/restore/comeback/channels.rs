//! The channels of a backup, and which of them the operator has asked for.

use std::collections::{BTreeMap, HashSet};

use papo_protocol::Operation;
use papo_protocol::consequences::{ConflictKey, MergeRule, Origin, Thing};
use papo_protocol::log::{Index, NameKind};
use papo_protocol::wire::names;
use papo_service::Failure;
use papo_service::stage::Stage;

use crate::backup::read::{self, Inspection, Saved};
use crate::here::Here;
use crate::input::source::Source;
use crate::named::Named;

/// How many channels are named to somebody who has asked for another.
const MAX_NAMED: usize = 30;

#[derive(Default)]
pub(crate) struct Channel {
    /// Its first name, which records have.
    pub(super) name: String,
    /// Its last name.
    pub(crate) title: String,
    /// The keys of all its names.
    pub(super) keys: Vec<String>,
    pub(super) creation: Option<Saved>,
    pub(crate) messages: u64,
    /// Whether it erases messages at an age.
    pub(super) has_retention: bool,
    /// Those whom a record has put into it, and none has taken out.
    members: HashSet<Index>,
    has_guest_link: bool,
    has_been_default: bool,
}

impl Channel {
    pub(super) fn is_deleted(&self, here: &Here) -> bool {
        self.creation.iter().flat_map(Saved::keys_of_copies).any(|key| here.deleted.creations.contains(&key))
    }

    pub(super) fn is_public(&self) -> bool {
        self.creation.as_ref().is_some_and(|it| it.meaning(false).origin() == Some(Origin::PublicChannel))
    }

    fn call(&mut self, name: &str) {
        self.keys.push(names::key(name));
        name.clone_into(&mut self.title);
    }
}

#[derive(Default)]
pub(crate) struct Channels {
    /// By their ids in the backup.
    pub(crate) by_id: BTreeMap<Index, Channel>,
    /// The tokens that the backup revokes. Such a record does not name the channel of a hook.
    pub(super) revoked: HashSet<Thing>,
    /// The users who are guests at the end of the backup.
    pub(super) guests: HashSet<Index>,
    /// Those who were members before they became guests. They are in the default channels, which no record says.
    demoted: HashSet<Index>,
}

impl Channels {
    /// Reads those that have had one of the `wanted` names, or all if there is none. Fails if the backup lacks one.
    pub(crate) fn read(source: &Source, inspection: &Inspection, wanted: &[String]) -> Result<Self, Failure> {
        if !inspection.is_backup() {
            return Err(Failure::usage("--channel needs a backup that `papo export` or `papo backup` wrote"));
        }
        let mut all = Self::default();
        let mut stage = Stage::new("finding channels", "records").with_total(inspection.records);
        for saved in read::records(source)? {
            stage.advance();
            all.add(saved, inspection.has_ids());
        }
        source.require_read()?;
        let chosen = wanted.iter().map(|name| all.find(name)).collect::<Result<Vec<_>, _>>()?;
        all.by_id.retain(|id, _| wanted.is_empty() || chosen.contains(id));
        Ok(all)
    }

    fn add(&mut self, saved: Saved, has_ids: bool) {
        let meaning = saved.meaning(has_ids);
        if let Some(decision) = meaning.decision(ConflictKey::FullMembership)
            && let Some(user) = decision.thing.user
        {
            if decision.merge_rule == MergeRule::Revoke {
                if self.guests.insert(user) && meaning.origin().is_none() {
                    self.demoted.insert(user);
                }
            } else {
                self.guests.remove(&user);
                self.demoted.remove(&user);
            }
        }
        self.revoked.extend(meaning.ended(ConflictKey::Token).cloned());
        if meaning.decision(ConflictKey::InvitationLink).is_some() {
            for named in meaning.named.iter().filter(|it| it.kind == NameKind::Channel) {
                self.by_id.entry(named.id).and_modify(|channel| channel.has_guest_link = true);
            }
        }
        let Some(Named { id, name, .. }) = meaning.channel() else { return };
        let channel = self.by_id.entry(*id).or_default();
        if channel.keys.is_empty() {
            channel.name.clone_from(name);
            channel.call(name);
        }
        channel.messages += u64::from(saved.old.operation.text().is_some_and(|it| it.as_str().is_some()));
        if let Operation::RenameChannel(rename) = &saved.old.operation {
            rename.title.as_str().into_iter().for_each(|it| channel.call(it));
        }
        if let Operation::SetRetention(age) = &saved.old.operation {
            channel.has_retention = age.days > 0;
        }
        match meaning.decision(ConflictKey::Membership).map(|decision| decision.merge_rule) {
            Some(MergeRule::Grant) => _ = channel.members.insert(meaning.last_user().id),
            Some(_) => _ = channel.members.remove(&meaning.last_user().id),
            None => {}
        }
        channel.has_been_default |= meaning.decision(ConflictKey::DefaultChannel).is_some();
        if meaning.makes_a_channel() {
            channel.creation.get_or_insert(saved);
        } else if meaning.deletes_a_channel() {
            self.by_id.remove(id);
        }
    }

    /// Whether a guest may be in the channel, or may come with a link.
    pub(super) fn has_guests(&self, channel: &Channel) -> bool {
        channel.has_guest_link
            || channel.has_been_default && !self.demoted.is_empty()
            || !channel.members.is_disjoint(&self.guests)
    }

    fn find(&self, name: &str) -> Result<Index, Failure> {
        let find = |name: &str| {
            let key = names::refer(name).ok()?.key;
            self.by_id.iter().find(|(_, channel)| channel.keys.contains(&key)).map(|(id, _)| *id)
        };
        find(name).or_else(|| find(name.strip_prefix('#')?)).ok_or_else(|| {
            let titles: Vec<_> = self.by_id.values().take(MAX_NAMED).map(|channel| &channel.title).collect();
            let more = if self.by_id.len() > MAX_NAMED { " and more" } else { "" };
            Failure::failed(format!(
                "the backup has no channel {name:?}; it has {titles:?}{more}. Nothing was imported. Take a backup from before \
                 the deletion, and give the name that the channel had then"
            ))
        })
    }
}
