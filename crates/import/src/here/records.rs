//! Which records the chat has.
//!
//! They may be from earlier imports, or have been written here, since a backup may return to the chat that it is from. The
//! servidores themselves remember request ids for a day at most, and only the latest of imports.

use papo_core::chat::{Operation, Provenance, Record};
use papo_core::clock::{Lamport, WallTime};
use papo_core::log::Index;
use papo_service::Failure;

use crate::backup::read::Saved;
use crate::id::Id;
use crate::scratch::Table;
use crate::send::Import;

/// A record of the chat.
#[derive(Clone, Copy, Default)]
pub(crate) struct Found {
    pub(crate) index: Index,
    /// Whether it is a message without a text.
    pub(crate) is_erased: bool,
    /// Whether that text was erased without a record that deletes the message.
    pub(crate) has_expired: bool,
    pub(crate) is_reply: bool,
}

impl Found {
    fn of(record: &Record) -> Self {
        Self {
            index: record.index,
            is_erased: record.operation.text().is_some() && record.text().is_none(),
            has_expired: record.operation.extensions().is_some_and(|it| it.expired),
            is_reply: record.thread().is_some(),
        }
    }

    pub(crate) fn pack(self) -> u64 {
        self.index << 3
            | u64::from(self.has_expired) << 2
            | u64::from(self.is_erased) << 1
            | u64::from(self.is_reply)
    }

    pub(crate) const fn unpack(bits: u64) -> Self {
        Self {
            index: bits >> 3,
            has_expired: bits & 4 != 0,
            is_erased: bits & 2 != 0,
            is_reply: bits & 1 != 0,
        }
    }
}

#[derive(Default)]
pub(crate) struct Records {
    /// Imported records by their ids, and all others by [`Id::at`].
    by_id: Table,
    /// By [`Id::at`], the records that were imported under an id of their content, as earlier releases restored backups.
    by_moment: Table,
}

impl Records {
    /// Adds any record. Only a backup needs `by_moment`, which is as large as the rest.
    pub(super) fn add(
        &mut self,
        record: &Record,
        provenance: &Provenance,
        is_for_backup: bool,
    ) -> Result<(), Failure> {
        let at = Id::at(record.time, record.clock).key(record.time, record.clock);
        if !self.add_ids(record)? {
            self.remember(&at, Found::of(record))?;
        } else if is_for_backup && !provenance.restored {
            self.by_moment.set(&at, Found::of(record).pack())?;
        }
        Ok(())
    }

    /// Adds what an import may have written. Returns whether the record has the id of an import.
    pub(crate) fn add_ids(&mut self, record: &Record) -> Result<bool, Failure> {
        let Record { time, clock, .. } = *record;
        let id = record.request_id.as_deref().and_then(Id::read);
        let login =
            matches!(record.operation, Operation::Login(_)).then(|| login_id(&record.from, time, clock));
        for id in id.into_iter().chain(login) {
            self.remember(&id.key(time, clock), Found::of(record))?;
        }
        Ok(id.is_some())
    }

    /// Adds a record under its [key](Id::key).
    pub(crate) fn remember(&mut self, key: &[u8], found: Found) -> Result<(), Failure> {
        self.by_id.set(key, found.pack())
    }

    pub(crate) fn get(&self, key: &[u8]) -> Result<Option<Found>, Failure> {
        Ok(self.by_id.get(key)?.map(Found::unpack))
    }

    /// The record that was imported under `id`, or written here at that time.
    pub(crate) fn find(&self, id: Id, time: WallTime, clock: Lamport) -> Result<Option<Found>, Failure> {
        self.first_of([Some(id), (clock.get() > 0).then(|| Id::at(time, clock))], time, clock)
    }

    /// A record that is ready to be sent under `id`, if an import has written it.
    pub(crate) fn find_imported(&self, id: Id, import: &Import) -> Result<Option<Found>, Failure> {
        let Import { author, operation, time, clock } = import;
        let user = author.as_ref().filter(|_| matches!(operation, Operation::Login(_)));
        self.first_of([Some(id), user.map(|user| login_id(&user.display, *time, *clock))], *time, *clock)
    }

    /// The chat's copy of a record of a backup.
    pub(crate) fn find_saved(&self, saved: &Saved) -> Result<Option<Found>, Failure> {
        let (time, clock) = (saved.old.time, saved.old.clock);
        let user = saved.old.author.as_deref().filter(|_| matches!(saved.old.operation, Operation::Login(_)));
        let written = (clock.get() > 0).then(|| Id::at(time, clock));
        let ids = [Some(Id::of_saved(saved)), written, user.map(|user| login_id(user, time, clock))];
        match (self.first_of(ids, time, clock)?, written) {
            (None, Some(at)) if saved.id.is_none() => {
                Ok(self.by_moment.get(&at.key(time, clock))?.map(Found::unpack))
            }
            (found, _) => Ok(found),
        }
    }

    fn first_of(
        &self,
        ids: impl IntoIterator<Item = Option<Id>>,
        time: WallTime,
        clock: Lamport,
    ) -> Result<Option<Found>, Failure> {
        ids.into_iter().flatten().find_map(|id| self.get(&id.key(time, clock)).transpose()).transpose()
    }
}

/// Earlier releases exported no id of a login, and those of another system may have neither a time nor a clock.
fn login_id(user: &str, time: WallTime, clock: Lamport) -> Id {
    Id::of(&("login", user, Id::at(time, clock).to_string()))
}
