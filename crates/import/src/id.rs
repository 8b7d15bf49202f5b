//! Request ids derived from the content of records, so that the same record always has the same id.

use std::fmt;

use papo_protocol::clock::{Lamport, WallTime};
use papo_protocol::log::Index;
use papo_protocol::{Disguise, FileId, IdOf, Operation, Provenance, Record};
use papo_service::Failure;

use crate::backup::read::Saved;
use crate::scratch::Table;
use crate::send::Import;

const PREFIX: &str = "import-";

/// The id of a record. Compact, since there may be millions.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Id(u128);

impl Id {
    pub(crate) fn of(content: &impl serde::Serialize) -> Self {
        let digest = blake3::hash(&serde_json::to_vec(content).expect("it is plain data"));
        Self(u128::from_be_bytes(*digest.as_bytes().first_chunk().expect("BLAKE3 has 32 bytes")))
    }

    pub(crate) fn random() -> Self {
        Self(uuid::Uuid::new_v4().as_u128())
    }

    /// The id of something that belongs to this record.
    pub(crate) fn child(self, key: impl serde::Serialize) -> Self {
        Self::of(&(self.0, key))
    }

    /// A clock for a record that has none. Links name a message by its time and its clock, and several may have one time.
    pub(crate) const fn clock(self) -> Lamport {
        Lamport::new(self.0 as u64 % 0xffff + 1)
    }

    pub(crate) const fn file(self) -> FileId {
        FileId(self.0 as u64)
    }

    /// The id of a record of a backup. It does not depend on names and texts, which a later backup may show otherwise, and
    /// which must not be guessable once they are erased.
    pub(crate) fn of_saved(saved: &Saved) -> Self {
        let line = (saved.index == 0).then_some((saved.place.file, saved.place.number));
        saved.id.unwrap_or_else(|| Self::of_place(saved.old.time, saved.old.clock, saved.index, line))
    }

    /// The id that a record of the chat has in its backups.
    pub(crate) fn of_record(record: &Record, provenance: &Provenance) -> Self {
        let imported = Self::imported(record.request_id.as_deref(), Some(provenance));
        imported.unwrap_or_else(|| Self::of_place(record.time, record.clock, record.index, None))
    }

    /// The id of a [supplement](papo_chat::Supplements). It is the same in every chat that has its entry.
    pub(crate) fn of_supplement(operation: &Operation, time: WallTime, clock: Lamport) -> Option<Self> {
        let number = operation.supplement_number()?;
        let is_act = matches!(operation, Operation::PastAct(_));
        Some(if is_act {
            Self::of_act(time, clock, number)
        } else {
            Self::at(time, clock).child(("calls", number))
        })
    }

    /// The id of the supplement that stands for an act of the audit trail.
    pub(crate) fn of_act(time: WallTime, clock: Lamport, number: u64) -> Self {
        Self::at(time, clock).child(("act", number))
    }

    /// The id of a record that was first written at this index.
    pub(crate) fn of_place(
        time: WallTime,
        clock: Lamport,
        index: Index,
        line: Option<(&str, usize)>,
    ) -> Self {
        Self::of(&(time.as_nanos(), clock.get(), index, line))
    }

    /// The request id. After the `deletion` of its channel a record needs another, because the chat may remember the last one.
    pub(crate) fn request_id(self, deletion: Option<Index>) -> String {
        deletion.map_or_else(|| self.to_string(), |index| format!("{self}-{index}"))
    }

    /// The id under which a record of an export was imported, unless a client has written the record.
    ///
    /// Up to 0.4.0, an export does not tell every record of a client from those of the old system. So an id never identifies a
    /// record without its time and its clock, neither in a [key](Self::key) nor in the request of a restore.
    pub(crate) fn imported(request_id: Option<&str>, provenance: Option<&Provenance>) -> Option<Self> {
        let stated = provenance.filter(|provenance| !provenance.ids.is_empty());
        // The records of the old system count as authenticated and as read.
        if stated.is_some_and(|of| !of.restored && (of.tracked || !of.authenticated)) {
            return None;
        }
        let Disguise::Import(id) = Disguise::read(IdOf::UncertainRecord(request_id?))? else { return None };
        Some(Self(id))
    }

    /// Parses a text that an import has taken for an id.
    pub(crate) fn read(id: &str) -> Option<Self> {
        Record::import_id(id).map(Self)
    }

    /// The id of the record that was written in the chat itself at this time. No two have the time and the clock in common.
    /// Exports have microseconds.
    pub(crate) fn at(time: WallTime, clock: Lamport) -> Self {
        let micros = u128::from(time.as_nanos().unsigned_abs() / 1000);
        Self(u128::from(clock.get()) << 64 | micros)
    }

    /// The keys under which a record is matched with what is left of it in a deleted channel. The second does without the id, which
    /// releases up to 0.4.0 may have made of a client's request id.
    pub(crate) fn keys_of_copies(self, service: &str, time: WallTime, clock: Lamport) -> Vec<[u8; 24]> {
        let has_moment = clock.get() > 0 && time > WallTime::UNIX_EPOCH;
        let by_moment = has_moment.then(|| Self::at(time, clock).child(service));
        [self].into_iter().chain(by_moment).map(|id| id.key(time, clock)).collect()
    }

    /// Its key in a [`Table`]. It begins with the record's second and clock, because records come in about that order.
    pub(crate) fn key(self, time: WallTime, clock: Lamport) -> [u8; 24] {
        let mut key = [0; 24];
        key[..4].copy_from_slice(&((time.as_micros() / 1_000_000) as u32).to_be_bytes());
        key[4..8].copy_from_slice(&(clock.get() as u32).to_be_bytes());
        key[8..].copy_from_slice(&self.0.to_be_bytes());
        key
    }
}

impl fmt::Display for Id {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{PREFIX}{:032x}", self.0)
    }
}

/// Generates ids. Identical records are distinguished by how many came before.
#[derive(Debug, Default)]
pub(crate) struct Ids {
    seen: Table,
}

impl Ids {
    pub(crate) fn next(&mut self, import: &Import) -> Result<Id, Failure> {
        let content = digest(import, 0);
        let key = content.key(import.time, import.clock);
        let seen = self.seen.get(&key)?.unwrap_or(0);
        self.seen.set(&key, seen + 1)?;
        Ok(if seen == 0 { content } else { digest(import, seen) })
    }
}

fn digest(import: &Import, occurrence: u64) -> Id {
    let Import { author, operation, time, clock } = import;
    let author = author.as_ref().map(|name| &name.display);
    Id::of(&(author, operation, time.as_nanos(), clock.get(), occurrence))
}

#[cfg(test)]
mod tests {
    use papo_protocol::clock::{Lamport, WallTime};
    use papo_protocol::log::Name;
    use papo_protocol::operation::SendToChannel;

    use super::*;

    fn said(user: &str, channel: &str, clock: u64) -> Import {
        let operation = SendToChannel::new(channel.into(), "oi".into()).into();
        let author = Some(Name { display: user.to_owned(), key: user.to_owned() });
        Import { author, operation, time: WallTime::UNIX_EPOCH, clock: Lamport::new(clock) }
    }

    #[test]
    fn the_same_records_get_the_same_ids_each_time() {
        let records = [said("ana", "geral", 1), said("ana", "geral", 1), said("ana", "geral", 2)];
        let give = || {
            let mut ids = Ids::default();
            records.iter().map(|record| ids.next(record).expect("there is room")).collect::<Vec<_>>()
        };
        let given = give();
        assert_eq!(given, give());
        assert_eq!(given.iter().collect::<std::collections::HashSet<_>>().len(), 3, "{given:?}");
        for id in given {
            let text = id.to_string();
            assert!(text.len() <= papo_protocol::wire::limits::REQUEST_ID_BYTES, "{text}");
            assert_eq!(Id::read(&text), Some(id));
        }
        assert_eq!(Id::read("r7"), None);
    }

    #[test]
    fn moving_a_letter_from_one_field_to_the_next_changes_the_id() {
        assert_ne!(digest(&said("ab", "c", 1), 0), digest(&said("a", "bc", 1), 0));
    }
}
