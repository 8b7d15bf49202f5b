//! Removes the objects that were replaced or erased, and leftovers, once no restore and no copy of the archive needs them.

use std::collections::BTreeMap;
use std::io;
use std::time::Duration;

use papo_protocol::clock::WallTime;

use super::head::Need;
use super::{Archiver, RETRY_PAUSE};
use crate::format::{Head, PieceRef, parse_chunk_name};
use crate::objects::or_damage;
use crate::{Archive, Error, PARALLEL, in_parallel};

/// How long an object stays at least. A second archiver that is about to name it is noticed by then.
const LEAST_GRACE: Duration = Duration::from_secs(2);
/// The longest pause after a removal has failed. A bucket with a lock may refuse thousands for weeks.
const LONGEST_PAUSE: Duration = Duration::from_mins(5);
const JOB_OBJECTS: usize = 1024;

struct Discarded {
    since: WallTime,
    retry_at: WallTime,
    attempts: u32,
    /// Whether it is an unusable piece after the archive's end, which makes a restore fail.
    is_stray: bool,
    failure: Option<String>,
}

#[derive(Default)]
pub(super) struct Garbage(BTreeMap<String, Discarded>);

impl Garbage {
    pub(super) fn problem(&self) -> Option<&str> {
        let has_stray = self.0.values().any(|object| object.is_stray);
        let failure = self.0.values().find_map(|object| object.failure.as_deref());
        failure.or(has_stray.then_some("its newest pieces are damaged, and are being replaced"))
    }

    pub(super) fn contains(&self, name: &str) -> bool {
        self.0.contains_key(name)
    }
}

/// Some objects to remove.
pub(super) struct Removal {
    names: Vec<String>,
    /// The revision of the stored head.
    revision: Option<(u64, u64)>,
    /// The pieces that have replaced these objects.
    pieces: Vec<PieceRef>,
    may_outrun_head: bool,
}

/// For each object, whether it was removed or is still needed.
pub(super) type Removed = Vec<(String, io::Result<bool>)>;

impl Removal {
    pub(super) fn run(self, archive: &Archive) -> Removed {
        let mut results = Removed::new();
        let outcome = self.remove(archive, &mut results).map_err(|error| error.to_string());
        let untried = self.names.into_iter().skip(results.len());
        results.extend(untried.map(|name| (name, outcome.clone().map(|()| false).map_err(io::Error::other))));
        results
    }

    fn remove(&self, archive: &Archive, results: &mut Removed) -> Result<(), Error> {
        let lost = PieceRef::unlisted(&self.pieces, &archive.list_pieces()?);
        for batch in self.names.chunks(PARALLEL) {
            // Storage that has come back older needs its old objects.
            let head = or_damage(archive.head())?.ok();
            if !self.is_expected(head.as_ref()) {
                break;
            }
            let is_needed = |piece: PieceRef| {
                head.as_ref().is_none_or(|it| it.names(&piece) && !self.may_outrun_head)
                    || lost.iter().any(|it| it.overlaps(&piece))
            };
            results.extend(in_parallel(batch, |name| {
                let is_kept = PieceRef::parse(name).is_some_and(is_needed);
                (name.clone(), if is_kept { Ok(false) } else { archive.place.remove(name).map(|()| true) })
            }));
        }
        Ok(())
    }

    fn is_expected(&self, head: Option<&Head>) -> bool {
        match (head.map(|head| head.revision), self.revision) {
            (Some(found), Some(known)) => found.0 == known.0 && found.1 >= known.1,
            (found, known) => found == known,
        }
    }
}

impl Archiver {
    pub(super) fn discard(&mut self, name: String) {
        self.inventory.forget(&name);
        let discarded =
            Discarded { since: self.now, retry_at: self.now, attempts: 0, is_stray: false, failure: None };
        self.garbage.0.entry(name).or_insert(discarded);
    }

    pub(super) fn discard_strays(&mut self, listed: &[PieceRef]) {
        for piece in listed.iter().filter(|piece| piece.first > self.head.last.index) {
            let long_ago = WallTime::UNIX_EPOCH;
            let stray =
                Discarded { since: long_ago, retry_at: long_ago, attempts: 0, is_stray: true, failure: None };
            self.garbage.0.insert(piece.name(), stray);
        }
    }

    pub(super) fn removal(&self) -> Option<Removal> {
        let grace = if self.seems_full() { LEAST_GRACE } else { self.policy.grace().max(LEAST_GRACE) };
        let is_due =
            |it: &Discarded| self.now >= it.retry_at && (it.attempts > 0 || self.now >= it.since.plus(grace));
        let mut due: Vec<_> =
            self.garbage.0.iter().filter(|(name, it)| is_due(it) && self.can_spare(name, it)).collect();
        // Each job lists the place, so it waits for more objects.
        if !due.iter().any(|(_, it)| it.attempts > 0 || self.now >= it.since.plus(grace + grace / 2)) {
            return None;
        }
        due.sort_by_key(|(_, object)| object.retry_at);
        Some(Removal {
            names: due.into_iter().take(JOB_OBJECTS).map(|(name, _)| name.clone()).collect(),
            revision: self.writer.stored.as_ref().map(|head| head.revision),
            pieces: self.head.pieces.clone(),
            may_outrun_head: self.may_outrun_head(),
        })
    }

    /// Whether a restore does without an object. A full place takes no new head, so there less is asked.
    fn can_spare(&self, name: &str, object: &Discarded) -> bool {
        let Some(piece) = PieceRef::parse(name) else {
            return parse_chunk_name(name).is_none() || self.writer.need < Need::Soon || self.seems_full();
        };
        let Some(stored) = &self.writer.stored else { return false };
        let is_replaced = if object.is_stray {
            self.entries_behind() == 0
        } else {
            piece.first <= stored.last.index || self.seems_full() && piece.last <= self.index()
        };
        let may_serve_repair = self.chores.bad_pieces.iter().any(|it| it.overlaps(&piece));
        is_replaced && !may_serve_repair && (!stored.names(&piece) || self.may_outrun_head())
    }

    /// Whether replaced pieces must go before a new head can come. A restore then finds their successors by listing.
    fn may_outrun_head(&self) -> bool {
        self.is_stuck && self.seems_full() && self.writer.failure.is_some()
    }

    pub(super) fn removed(&mut self, results: Removed) {
        for (name, result) in results {
            if matches!(result, Ok(true)) {
                self.garbage.0.remove(&name);
            } else if let Some(object) = self.garbage.0.get_mut(&name) {
                object.attempts += 1;
                object.retry_at = self.now.plus((RETRY_PAUSE * object.attempts).min(LONGEST_PAUSE));
                object.failure =
                    result.err().map(|error| format!("a replaced object cannot be removed: {error}"));
                self.writer.must_check = true;
            }
        }
    }
}
