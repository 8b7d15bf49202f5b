//! Tells how much of an earlier backup a later one still has.
//!
//! Only logins and messages count, and those of deleted channels do not: other records may leave an export, or are
//! left out of a restore. They are recognized by their time, which a restore keeps. Of a large backup only a sample is compared.

use std::collections::HashSet;
use std::fmt;

use papo_protocol::log::Index;
use papo_protocol::{Operation, Provenance, Record};
use papo_service::Failure;
use papo_service::stage::Stage;

use super::downloads::files_in;
use super::read::{announces_files, records, verify};
use crate::input::source::Source;

/// The most records in a sample.
const SAMPLE: usize = 1 << 15;

/// An earlier backup, and what of it has been seen again.
pub struct Overlap {
    earlier: Source,
    all: Sample,
    with_files: Sample,
    deleted_channels: HashSet<Index>,
}

/// How many things are missing, of how many that should be there.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub struct Loss {
    /// How many are missing.
    pub missing: u64,
    pub(crate) total: u64,
    pub(crate) is_estimate: bool,
}

impl Loss {
    /// Whether more than half are missing.
    pub const fn is_most(self) -> bool {
        self.missing > self.total / 2
    }
}

impl fmt::Display for Loss {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}{} of the {}", if self.is_estimate { "about " } else { "" }, self.missing, self.total)
    }
}

/// Keeps one in 2^`halvings` records.
#[derive(Default)]
struct Sample {
    records: Vec<Sampled>,
    halvings: u32,
}

/// Where a record is in its log. An import gives it another place.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
struct Place {
    index: Index,
    is_restored: bool,
}

impl Place {
    fn new(index: Index, provenance: Option<&Provenance>) -> Self {
        Self { index, is_restored: provenance.is_some_and(|provenance| provenance.restored) }
    }
}

#[derive(Clone, Copy)]
struct Sampled {
    micros: u64,
    place: Place,
    /// The id of the channel or the recipient.
    conversation: Option<Index>,
    /// A random number that decides whether it is kept.
    lot: u32,
    /// Whether it was seen again in another place, as a message that is not deleted and has no files.
    is_seen_plain: bool,
    /// Whether it was seen again in any other form.
    is_seen_otherwise: bool,
}

impl Sample {
    fn add(&mut self, record: Sampled) {
        if self.records.len() >= SAMPLE {
            self.halvings += 1;
            self.records.retain(|it| it.lot.trailing_zeros() >= self.halvings);
        }
        if record.lot.trailing_zeros() >= self.halvings {
            self.records.push(record);
        }
    }

    /// Marks the records of this time. They must be sorted.
    fn see(&mut self, micros: u64, place: Place, is_plain: bool) {
        let first = self.records.partition_point(|it| it.micros < micros);
        let same_time = self.records[first..].partition_point(|record| record.micros == micros);
        let records = &mut self.records[first..first + same_time];
        // A message that is still in its place lacks only the files that somebody has removed.
        let own = records.binary_search_by_key(&place.index, |record| record.place.index);
        let is_plain = is_plain && !own.is_ok_and(|at| records[at].place == place);
        for record in records {
            let is_seen = if is_plain { &mut record.is_seen_plain } else { &mut record.is_seen_otherwise };
            // Then all of this time are marked, and those of another system may all have the same.
            if std::mem::replace(is_seen, true) {
                break;
            }
        }
    }

    fn loss(&self, deleted: &HashSet<Index>, is_missing: impl Fn(&Sampled) -> bool) -> Loss {
        let kept =
            || self.records.iter().filter(|it| it.conversation.is_none_or(|id| !deleted.contains(&id)));
        let [missing, total] = [kept().filter(|it| is_missing(it)).count(), kept().count()]
            .map(|count| (count as u64) << self.halvings);
        Loss { missing, total, is_estimate: self.halvings > 0 }
    }
}

impl Overlap {
    /// Reads a sample of the earlier backup.
    pub fn with(earlier: Source) -> Result<Self, Failure> {
        let (mut all, mut with_files, mut random) =
            (Sample::default(), Sample::default(), fastrand::Rng::with_seed(0));
        let mut stage = Stage::new("reading the last backup", "records");
        for saved in
            records(&earlier)?.inspect(|_| stage.advance()).filter(|saved| counts(&saved.old.operation))
        {
            let record = Sampled {
                micros: saved.old.time.as_micros(),
                place: Place::new(saved.index, saved.provenance.as_ref()),
                conversation: named_ids(saved.provenance.as_ref()).first().copied(),
                lot: random.u32(..),
                is_seen_plain: false,
                is_seen_otherwise: false,
            };
            all.add(record);
            if !files_in(&saved.old.operation).is_empty() {
                with_files.add(record);
            }
        }
        earlier.require_read()?;
        for sample in [&mut all, &mut with_files] {
            sample.records.sort_unstable_by_key(|record| (record.micros, record.place.index));
        }
        Ok(Self { earlier, all, with_files, deleted_channels: HashSet::new() })
    }

    /// Whether the earlier backup has nothing to compare.
    pub const fn is_empty(&self) -> bool {
        self.all.records.is_empty()
    }

    /// Notes a record of the later backup.
    pub fn see(&mut self, Record { index, operation, time, .. }: &Record, provenance: Option<&Provenance>) {
        if matches!(operation, Operation::DeleteChannel(_)) {
            self.deleted_channels.extend(named_ids(provenance));
        }
        if counts(operation) {
            let has_text = operation.text().is_some_and(|text| text.as_str().is_some());
            let place = Place::new(*index, provenance);
            for sample in [&mut self.all, &mut self.with_files] {
                sample.see(time.as_micros(), place, has_text && files_in(operation).is_empty());
            }
        }
    }

    /// Returns which records of the earlier backup were not seen, and which of its messages were seen without their files.
    pub fn missing(&self) -> Result<(Loss, Loss), Failure> {
        let all = self.all.loss(&self.deleted_channels, |it| !it.is_seen_plain && !it.is_seen_otherwise);
        let lacks_files = |record: &Sampled| record.is_seen_plain && !record.is_seen_otherwise;
        let mut with_files = self.with_files.loss(&self.deleted_channels, lacks_files);
        if with_files.missing > 0 && !announces_files(&self.earlier)? {
            with_files = Loss::default();
        } else if with_files.is_most() {
            // The earlier backup is not needed for files that it lacks too.
            let lost: HashSet<_> = verify(&self.earlier)?.lost_files.iter().map(|file| file.index).collect();
            let is_missing = |record: &Sampled| lacks_files(record) && !lost.contains(&record.place.index);
            with_files = self.with_files.loss(&self.deleted_channels, is_missing);
        }
        self.earlier.require_read()?;
        Ok((all, with_files))
    }
}

fn counts(operation: &Operation) -> bool {
    matches!(operation, Operation::Login(_) | Operation::SendToChannel(_) | Operation::SendMessage(_))
}

/// The ids of the names in the operation, without its author.
fn named_ids(provenance: Option<&Provenance>) -> &[Index] {
    provenance.and_then(|provenance| provenance.ids.get(1..)).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_sample_stays_small_and_estimates_the_loss() {
        let (mut sample, mut random) = (Sample::default(), fastrand::Rng::with_seed(1));
        for micros in 0..300_000 {
            let lot = random.u32(..);
            sample.add(Sampled {
                micros,
                place: Place::default(),
                conversation: None,
                lot,
                is_seen_plain: false,
                is_seen_otherwise: false,
            });
        }
        assert!(sample.records.len() <= SAMPLE);
        (0..100_000).for_each(|micros| sample.see(micros, Place::new(1, None), true));
        let Loss { missing, total, is_estimate } = sample.loss(&HashSet::new(), |it| !it.is_seen_plain);
        assert!(
            is_estimate && missing.abs_diff(200_000) < 10_000 && total.abs_diff(300_000) < 10_000,
            "{missing} of {total}"
        );
    }
}
