//! The channels of a backup, and which of them the operator has asked for.

use std::collections::{BTreeMap, HashSet};
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher};

use papo_core::chat::Operation;
use papo_core::chat::operation::{CreateChannel, Field};
use papo_core::log::{Index, NameKind};
use papo_service::Failure;
use papo_service::stage::Stage;
use papo_wire::names;

use super::guests::Guests;
use crate::backup::read::{self, Inspection, Saved};
use crate::id::Id;
use crate::input::source::Source;

/// How many channels are named to somebody who has asked for another.
const MAX_NAMED: usize = 30;

/// A user or a channel that a record names.
#[derive(Clone)]
pub(super) struct Named {
    pub(super) kind: NameKind,
    pub(super) id: Index,
    pub(super) name: String,
}

/// The author of a record, and then the names in its operation. In a backup without ids, a hash of the name stands for one.
pub(super) fn named_in(saved: &mut Saved, has_ids: bool) -> Vec<Named> {
    let ids = saved.provenance.as_ref().filter(|_| has_ids).map_or(&[][..], |provenance| &provenance.ids);
    let author = (NameKind::User, saved.old.author.clone().unwrap_or_default());
    let others = saved.old.operation.fields_mut().into_iter().filter_map(Field::into_name);
    let all = [author].into_iter().chain(others.map(|(kind, name)| (kind, name.display().to_owned())));
    let named = |(position, (kind, name)): (usize, (NameKind, String))| Named {
        kind,
        id: ids.get(position).copied().unwrap_or_else(|| id_of_name(&name)),
        name,
    };
    all.enumerate().map(named).collect()
}

pub(super) fn id_of_name(name: &str) -> Index {
    BuildHasherDefault::<DefaultHasher>::new().hash_one(name)
}

/// The channel to which a record belongs. A batch of markers belongs to none, nor does a link for guests.
pub(super) fn channel_of<'a>(saved: &Saved, named: &'a [Named]) -> Option<&'a Named> {
    let has_several =
        matches!(saved.old.operation, Operation::SaveMarkers(_) | Operation::CreateInvitationLink(_));
    named.iter().find(|it| it.kind == NameKind::Channel && !has_several)
}

#[derive(Default)]
pub(crate) struct Channel {
    /// Its first name, which records have.
    pub(super) name: String,
    /// Its last name.
    pub(crate) title: String,
    /// The keys of all its names.
    keys: Vec<String>,
    pub(super) creation: Option<Saved>,
    pub(crate) messages: u64,
}

impl Channel {
    pub(super) fn id(&self) -> Option<Id> {
        self.creation.as_ref().map(Id::of_saved)
    }

    pub(super) fn is_public(&self) -> bool {
        self.creation.as_ref().is_some_and(|it| {
            matches!(it.old.operation, Operation::CreateChannel(CreateChannel { private: false, .. }))
        })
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
    pub(super) revoked: HashSet<u64>,
    pub(super) guests: Guests,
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

    fn add(&mut self, mut saved: Saved, has_ids: bool) {
        self.guests.add(&saved);
        if let Operation::RevokeToken(token) = &saved.old.operation {
            self.revoked.insert(token.id);
        }
        let named = named_in(&mut saved, has_ids);
        let Some(Named { id, name, .. }) = channel_of(&saved, &named) else { return };
        let channel = self.by_id.entry(*id).or_default();
        if channel.keys.is_empty() {
            channel.name.clone_from(name);
            channel.call(name);
        }
        match &saved.old.operation {
            Operation::CreateChannel(_) | Operation::CreateGroup(_) => {
                _ = channel.creation.get_or_insert(saved);
            }
            Operation::RenameChannel(rename) => {
                rename.title.as_str().into_iter().for_each(|it| channel.call(it));
            }
            Operation::DeleteChannel(_) => _ = self.by_id.remove(id),
            operation => {
                channel.messages += u64::from(operation.text().is_some_and(|it| it.as_str().is_some()));
            }
        }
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
