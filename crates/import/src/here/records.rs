//! Which records the chat has.
//!
//! They may be from earlier imports, or have been written here, since a backup may return to the chat that it is from. The
//! servidores themselves remember request ids for a day at most, and only the latest of imports.

use papo_protocol::clock::{Lamport, WallTime};
use papo_protocol::log::Index;
use papo_protocol::operation::{CreateReadToken, Requester};
use papo_protocol::{Operation, Provenance, Record};
use papo_service::Failure;

use super::decisions::Moment;
use crate::backup::read::Saved;
use crate::id::Id;
use crate::scratch::Table;
use crate::send::Import;

/// A record of the chat.
#[derive(Clone, Copy, Default)]
pub(crate) struct Found {
    pub(crate) index: Index,
    /// Whether it is a message without a text, a scheduled one that waits no longer, or a person's token that has ended.
    pub(crate) is_erased: bool,
    /// Whether that text was erased without a record that deletes the message.
    pub(crate) has_expired: bool,
    pub(crate) is_reply: bool,
}

impl Found {
    fn of(record: &Record) -> Self {
        Self {
            index: record.index,
            is_erased: record.operation.text().is_some() && record.text().is_none()
                || matches!(&record.operation, Operation::ScheduleMessage(scheduled) if scheduled.0.message.is_none())
                || ended_token(&record.operation).is_some(),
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

/// The id of the token that the operation has made for its author, if that token has ended.
pub(crate) fn ended_token(operation: &Operation) -> Option<u64> {
    let (Operation::CreateToken(token) | Operation::CreateReadToken(CreateReadToken { keys: token, .. })) =
        operation
    else {
        return None;
    };
    (token.bot.is_none() && token.name.as_str().is_none()).then(|| token.digest.id())
}

#[derive(Default)]
pub(crate) struct Records {
    /// Imported records by their ids, and all others by [`Id::at`].
    by_id: Table,
    /// By [`Id::at`], the records that were imported under an id of their content, as earlier releases restored backups.
    /// It also has all imported records by their [`likeness`].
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
        let Record { time, clock, .. } = *record;
        let (at, operation) = (Id::at(time, clock), &record.operation);
        if operation.supplement_number().is_some() {
            return self.add_ids(record, None).map(drop);
        }
        // If a later backup has only the act of this record, the audit trail must not get that twice.
        let may_be_act = operation.text().is_none() && operation.handler().target_entry().is_none();
        // These may have brought no act when they were restored, so only a supplement shows that.
        let may_be_act =
            may_be_act && !matches!(operation, Operation::RevokeToken(_) | Operation::SsoEmail(_));
        if is_for_backup && may_be_act && clock.get() > 0 {
            self.remember(&Id::of_act(time, clock, 0).key(time, clock), Found::of(record))?;
        }
        if !self.add_ids(record, Some(provenance))? {
            // Another program may have imported it without a clock.
            let id = if clock.get() > 0 { at } else { Id::of_record(record, provenance) };
            self.remember(&id.key(time, clock), Found::of(record))?;
        } else if is_for_backup {
            let likeness = likeness(&record.from, &record.operation, Some(provenance), (time, clock));
            for id in likeness.into_iter().chain((!provenance.restored).then_some(at)) {
                self.by_moment.set(&id.key(time, clock), Found::of(record).pack())?;
            }
        }
        Ok(())
    }

    /// Adds what an import may have written. Returns whether the record has the id of an import.
    pub(crate) fn add_ids(
        &mut self,
        record: &Record,
        provenance: Option<&Provenance>,
    ) -> Result<bool, Failure> {
        let Record { time, clock, .. } = *record;
        let id = Id::of_supplement(&record.operation, time, clock)
            .or_else(|| Id::imported(record.request_id.as_deref(), provenance));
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
        if let Some(id) = Id::of_supplement(&saved.old.operation, time, clock) {
            return self.get(&id.key(time, clock));
        }
        let user = saved.old.author.as_deref().filter(|_| matches!(saved.old.operation, Operation::Login(_)));
        let written = (clock.get() > 0).then(|| Id::at(time, clock));
        // If a client has chosen the id, a later backup has the record without it.
        let other_id =
            saved.mistaken_id.or_else(|| saved.id.map(|_| Id::of_place(time, clock, saved.index, None)));
        let ids =
            [Some(Id::of_saved(saved)), written, user.map(|user| login_id(user, time, clock)), other_id];
        if let Some(found) = self.first_of(ids, time, clock)? {
            return Ok(Some(found));
        }
        let author = saved.old.author.as_deref().unwrap_or_default();
        let likeness = likeness(author, &saved.old.operation, saved.provenance.as_ref(), (time, clock));
        let mut ids = written.filter(|_| saved.id.is_none()).into_iter().chain(likeness);
        let found = ids.find_map(|id| self.by_moment.get(&id.key(time, clock)).transpose()).transpose()?;
        Ok(found.map(Found::unpack))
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

/// Matches two copies of a record of which one has a [mistaken id](Saved::mistaken_id) from an earlier restore.
///
/// The records of other systems may share their time and clock. Their messages are never tracked, and the rest differ in content.
fn likeness(
    author: &str,
    operation: &Operation,
    provenance: Option<&Provenance>,
    (time, clock): Moment,
) -> Option<Id> {
    if clock.get() == 0 || operation.facts().requester == Requester::Servidor {
        return None;
    }
    let at = Id::at(time, clock);
    if operation.text().is_some() {
        return provenance?.tracked.then(|| at.child("message"));
    }
    let mut operation = operation.clone();
    operation.handler_mut().references_mut().into_iter().for_each(|index| *index = 0);
    Some(at.child((author, operation)))
}

/// Earlier releases exported no id of a login, and those of another system may have neither a time nor a clock.
fn login_id(user: &str, time: WallTime, clock: Lamport) -> Id {
    Id::of(&("login", user, Id::at(time, clock).to_string()))
}
