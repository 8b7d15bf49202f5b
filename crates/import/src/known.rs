//! What the chat has already.
//!
//! That may be records of earlier imports, and records that were written here, since a backup may return to the chat that
//! it is from. The servidores themselves remember request ids for a day at most, and only the latest of imports.

use std::collections::{BTreeMap, HashMap, HashSet};

use papo_core::chat::operation::{
    CreateBot, CreateChannel, CreateGroup, CreateHook, Login, Provision, RenameChannel,
};
use papo_core::chat::{Operation, Provenance, Record};
use papo_core::clock::{Lamport, WallTime};
use papo_core::log::Index;
use papo_service::Failure;
use papo_wire::names;

use crate::backup::read::Saved;
use crate::chat::{Chat, Pages, each_page};
use crate::decisions::Decisions;
use crate::id::Id;
use crate::old_system::fit::Import;
use crate::scratch::Table;

/// A login in the chat.
pub(crate) struct KnownLogin {
    pub(crate) user: String,
    /// Whether an operator or administrator chose who logs in.
    pub(crate) is_invited: bool,
}

#[derive(Default)]
pub(crate) struct Known {
    /// Imported records by their ids, and all others by [`Id::at`].
    indices: Table,
    /// By [`Id::at`], the records that were imported under an id of their content, as earlier releases restored backups.
    imported: Table,
    /// Without repeated single sign-ons, which grow with the years.
    pub(crate) logins: BTreeMap<Index, KnownLogin>,
    /// By the key of each name of a channel, whether no channel of a backup may be merged with it.
    pub(crate) channels: HashMap<String, bool>,
    pub(crate) decisions: Decisions,
    /// The ids of the users of whom `logins` has a single sign-on.
    signed_on: HashSet<Index>,
    /// The ids of the records that made the channels which it has deleted.
    pub(crate) deleted_channels: HashSet<Id>,
    has_deletions: bool,
    has_remnants: bool,
    /// The keys of the bots that restores have made.
    pub(crate) restored_bots: HashSet<String>,
    /// The index of its last record before the import.
    pub(crate) last: Index,
}

impl Known {
    /// For an importer that knows the chat up to this index by other means.
    pub(crate) fn after(last: Index) -> Self {
        Self { last, ..Self::default() }
    }

    /// Reads the whole chat. Only a backup needs `imported`, which is as large as the rest.
    pub(crate) fn read(chat: &mut dyn Chat, is_for_backup: bool) -> Result<Self, Failure> {
        let mut known = Self::default();
        known.last = each_page(chat, Pages::new(0, 0), "reading the chat", |page| {
            known.has_remnants |= !page.remnants.is_empty();
            let remnants = page.remnants.iter().map(|(record, _)| record);
            known.deleted_channels.extend(remnants.filter(|it| makes_a_channel(it)).map(Id::of_record));
            for (position, record) in page.entries.iter().enumerate() {
                let provenance = page.provenance.get(position);
                let Record { index, time, clock, .. } = *record;
                let at = Id::at(time, clock).key(time, clock);
                if !known.add_ids(record)? {
                    known.indices.set(&at, index)?;
                } else if is_for_backup && !provenance.is_some_and(|provenance| provenance.restored) {
                    known.imported.set(&at, index)?;
                }
                known.add(record, provenance);
            }
            Ok(())
        })?;
        Ok(known)
    }

    /// Adds what an import may have written. Returns whether the record has the id of an import.
    pub(crate) fn add_ids(&mut self, record: &Record) -> Result<bool, Failure> {
        let Record { index, time, clock, .. } = *record;
        let id = record.request_id.as_deref().and_then(Id::read);
        let login =
            matches!(record.operation, Operation::Login(_)).then(|| login_id(&record.from, time, clock));
        for id in id.into_iter().chain(login) {
            self.indices.set(&id.key(time, clock), index)?;
        }
        Ok(id.is_some())
    }

    fn add(&mut self, record: &Record, provenance: Option<&Provenance>) {
        let (index, id) = (record.index, record.request_id.as_deref().and_then(Id::read));
        // A login is exported without its id.
        self.decisions.add(record, id.is_some() || provenance.is_some_and(|it| it.restored));
        // An earlier release has brought it back without its sequel, which must not overrule what has happened since.
        if let Some(id) =
            id.filter(|id| makes_a_channel(record) && record.request_id == Some(id.request_id(None)))
        {
            self.deleted_channels.remove(&id);
        }
        if let Operation::CreateBot(bot) = &record.operation
            && provenance.is_some_and(|it| it.restored)
        {
            self.restored_bots.insert(names::key(bot.name.display()));
        }
        match &record.operation {
            Operation::DeleteChannel(_) => self.has_deletions = true,
            Operation::Login(Login { grant, .. }) => {
                let is_invited = grant.is_some_and(|grant| grant.is_named());
                self.logins.insert(index, KnownLogin { user: record.from.clone(), is_invited });
            }
            Operation::SingleSignOn(_) => {
                let author = provenance.and_then(|provenance| provenance.ids.first());
                if author.is_none_or(|author| self.signed_on.insert(*author)) {
                    self.logins.insert(index, KnownLogin { user: record.from.clone(), is_invited: true });
                }
            }
            Operation::CreateBot(CreateBot { name })
            | Operation::CreateHook(CreateHook { name, .. })
            | Operation::Provision(Provision { name, .. }) => {
                self.logins.insert(index, KnownLogin { user: name.display().to_owned(), is_invited: true });
            }
            Operation::CreateChannel(CreateChannel { channel, private, .. }) => {
                self.channels.insert(names::key(channel.display()), *private);
            }
            Operation::CreateGroup(CreateGroup { channel: Some(channel), .. }) => {
                self.channels.insert(names::key(channel.display()), true);
            }
            Operation::RenameChannel(RenameChannel { name: Some(name), .. }) => {
                self.channels.entry(names::key(name.display())).or_insert(true);
            }
            _ => {}
        }
    }

    /// Whether it has deleted channels, and its servidores are too old to say what happened in them.
    pub(crate) const fn hides_remnants(&self) -> bool {
        self.has_deletions && !self.has_remnants
    }

    /// The index of the record that was imported under `id`, or written here at that time.
    pub(crate) fn find(&self, id: Id, time: WallTime, clock: Lamport) -> Result<Option<Index>, Failure> {
        self.first_of([Some(id), (clock.get() > 0).then(|| Id::at(time, clock))], time, clock)
    }

    /// The index of a record that is ready to be sent under `id`, if an import has written it.
    pub(crate) fn find_imported(&self, id: Id, import: &Import) -> Result<Option<Index>, Failure> {
        let Import { author, operation, time, clock } = import;
        let user = author.as_ref().filter(|_| matches!(operation, Operation::Login(_)));
        self.first_of([Some(id), user.map(|user| login_id(&user.display, *time, *clock))], *time, *clock)
    }

    /// The index that a record of a backup has here.
    pub(crate) fn find_saved(&self, saved: &Saved) -> Result<Option<Index>, Failure> {
        let (time, clock) = (saved.old.time, saved.old.clock);
        let user = saved.old.author.as_deref().filter(|_| matches!(saved.old.operation, Operation::Login(_)));
        let written = (clock.get() > 0).then(|| Id::at(time, clock));
        let ids = [Some(Id::of_saved(saved)), written, user.map(|user| login_id(user, time, clock))];
        match (self.first_of(ids, time, clock)?, written) {
            (None, Some(at)) if saved.id.is_none() => self.imported.get(&at.key(time, clock)),
            (found, _) => Ok(found),
        }
    }

    fn first_of(
        &self,
        ids: impl IntoIterator<Item = Option<Id>>,
        time: WallTime,
        clock: Lamport,
    ) -> Result<Option<Index>, Failure> {
        ids.into_iter()
            .flatten()
            .find_map(|id| self.indices.get(&id.key(time, clock)).transpose())
            .transpose()
    }
}

fn makes_a_channel(record: &Record) -> bool {
    matches!(record.operation, Operation::CreateChannel(_) | Operation::CreateGroup(_))
}

/// Earlier releases exported no id of a login, and those of another system may have neither a time nor a clock.
fn login_id(user: &str, time: WallTime, clock: Lamport) -> Id {
    Id::of(&("login", user, Id::at(time, clock).to_string()))
}
