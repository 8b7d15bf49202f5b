//! Decides which history several logs hold, and how much of each log belongs to it.
//!
//! The most up-to-date log wins, as in an election. An entry of another log counts only where both are known to match. Epochs show that
//! within one history only, because another chat, or disks that were put back, use the same numbers. So the entries are compared too.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Display;
use std::path::PathBuf;

use papo_protocol::ForkStep;
use papo_protocol::log::{Entry, Epoch, Index, Payload, Position};
use papo_protocol::voters::VoterSet;
use papo_service::Failure;
use papo_service::stage::Stage;

use crate::source::{Found, Source, walk};

/// What the logs show together.
#[derive(Default)]
pub(crate) struct History {
    /// The last entry that is known to have existed.
    pub(crate) end: Index,
    pub(crate) committed: Index,
    /// A sentence for each folder that is left out, in whole or in part.
    pub(crate) left_out: Vec<String>,
    /// The folders of which it is known where their log ended.
    pub(crate) certain: BTreeSet<PathBuf>,
    /// For each other folder, why it may have had later entries.
    pub(crate) doubts: BTreeMap<PathBuf, String>,
    /// The sources that are a restored copy, and count up to their fork.
    pub(crate) restored: BTreeSet<usize>,
}

/// What one log has.
#[derive(Default)]
struct Extent {
    /// The last known index of each epoch.
    epochs: BTreeMap<Epoch, Index>,
    /// The last readable entry.
    last: Position,
    committed: Index,
    /// The epoch with which a restore has begun a rehearsal, unless that was promoted.
    rehearsal: Option<Epoch>,
}

/// How two logs compare where both can be read.
#[derive(Clone, Copy, Default)]
struct Overlap {
    /// The last index at which they have the same entry.
    equal: Index,
    conflict: Option<Conflict>,
}

/// The first index at which two logs have different entries.
#[derive(Clone, Copy)]
struct Conflict {
    index: Index,
    is_in_one_epoch: bool,
}

struct Comparison {
    extents: Vec<Extent>,
    /// For each pair of logs.
    overlaps: Vec<Vec<Overlap>>,
}

impl History {
    /// Reads all logs once, and sets how far each one reaches.
    ///
    /// # Errors
    /// If they hold different chats, or histories that have diverged.
    pub(crate) fn find(&mut self, sources: &mut [Source]) -> Result<(), Failure> {
        let mut comparison = Comparison::read(sources)?;
        for (source, extent) in sources.iter_mut().zip(&mut comparison.extents) {
            match source.end(extent.last) {
                _ if source.is_superseded => {}
                Ok(end) if extent.last.index > 0 => {
                    extent.epochs.insert(end.epoch, end.index);
                    self.certain.insert(source.folder.clone());
                }
                Ok(end) if end.index == 0 => {
                    self.left_out.push(format!("{} has an empty log.", source.folder.display()));
                }
                Ok(_) => self.skip(source.folder.clone(), "it has no readable entry"),
                Err(why) => {
                    self.left_out.push(format!("The end of a log cannot be read: {why}."));
                    self.doubt(
                        source,
                        format!("the log in {} may have been longer", source.folder.display()),
                    );
                }
            }
        }
        self.cut_rehearsals(sources, &mut comparison);
        comparison.require_one_history(sources)?;
        let Some(best) = comparison.most_up_to_date() else {
            sources.iter_mut().for_each(|source| source.reach = 0);
            return Ok(());
        };
        self.end = comparison.extents[best].end().index;
        for (at, reach) in comparison.reaches(best).into_iter().enumerate() {
            let (source, extent) = (&mut sources[at], &comparison.extents[at]);
            source.reach = reach;
            self.committed = self.committed.max(extent.committed.min(reach));
            if reach >= extent.last.index || source.is_superseded {
                continue;
            }
            let why = if comparison.overlaps[at][best].conflict.is_some() {
                "A later coordinator has replaced them"
            } else {
                self.doubt(source, format!("{} is left out in part", source.folder.display()));
                "Damage hides whether they belong to the same history"
            };
            let (folder, first, last) = (source.folder.display(), reach + 1, extent.last.index);
            self.left_out.push(format!("{folder}: entries {first} to {last} are left out. {why}."));
        }
        Ok(())
    }

    /// Why there may have been entries after the end. A confirmed entry is on most disks, so a minority may be in doubt.
    pub(crate) fn doubt_about_end(&self) -> Option<String> {
        let reasons: Vec<_> = self.doubts.values().map(String::as_str).collect();
        (!reasons.is_empty() && reasons.len() >= self.certain.len()).then(|| reasons.join("; "))
    }

    /// A disk that has no vote says nothing of what its servidor had confirmed with the disk before.
    pub(crate) fn doubt_new_disks(&mut self, sources: &[Source], voters: &VoterSet) {
        let is_new =
            |disk| !voters.voters().is_empty() && voters.voters().iter().all(|voter| voter.id.disk != disk);
        for source in sources.iter().filter(|source| source.disk().is_some_and(is_new)) {
            if self.certain.contains(&source.folder) && !source.is_superseded {
                self.doubt(source, format!("{} has a disk that does not vote", source.folder.display()));
            }
        }
    }

    /// Notes a folder whose log is not read.
    pub(crate) fn skip(&mut self, folder: PathBuf, why: impl Display) {
        self.left_out.push(format!("The log in {} is left out: {why}.", folder.display()));
        let doubt = format!("{} was not read", folder.display());
        self.doubts.insert(folder, doubt);
    }

    fn doubt(&mut self, source: &Source, why: String) {
        self.certain.remove(&source.folder);
        self.doubts.entry(source.folder.clone()).or_insert(why);
    }

    /// A rehearsal has the highest epoch, and must not win against its original.
    fn cut_rehearsals(&mut self, sources: &[Source], comparison: &mut Comparison) {
        let current = comparison.extents.iter().zip(sources).filter(|(_, source)| !source.is_superseded);
        let ends = current.filter(|(extent, _)| extent.last.index > 0).map(|(extent, _)| extent.end().epoch);
        let Some(lowest) = ends.min() else { return };
        for (at, source) in sources.iter().enumerate() {
            let Some(fork) = comparison.extents[at].rehearsal.filter(|fork| *fork > lowest) else { continue };
            let last = comparison.cut(at, fork);
            self.restored.insert(at);
            self.certain.remove(&source.folder);
            self.left_out.push(format!(
                "{} is a restored copy, and counts up to entry {last}. What was written in the copy is left out.",
                source.folder.display()
            ));
        }
    }
}

impl Extent {
    fn add(&mut self, entry: &Entry) {
        self.last = entry.position();
        self.epochs.insert(entry.epoch, entry.index);
        match entry.payload {
            // A restore appends both, and one may be damaged.
            Payload::Fork(ForkStep::Begin { .. }) | Payload::ReplaceVoters(_) => {
                self.rehearsal = Some(entry.epoch);
            }
            Payload::Fork(ForkStep::Promote) => self.rehearsal = None,
            _ => {}
        }
    }

    fn end(&self) -> Position {
        self.epochs.last_key_value().map(|(&epoch, &index)| Position { epoch, index }).unwrap_or_default()
    }
}

impl Comparison {
    fn read(sources: &mut [Source]) -> Result<Self, Failure> {
        let extents = sources.iter().map(|_| Extent::default()).collect();
        let overlaps = vec![vec![Overlap::default(); sources.len()]; sources.len()];
        let mut comparison = Self { extents, overlaps };
        let mut stage = Stage::new("reading the logs", "entries");
        walk(sources, 1, |index, found| {
            comparison.add(index, found);
            stage.reached(index, None);
            Ok(true)
        })
        .map_err(Failure::disk)?;
        for (extent, source) in comparison.extents.iter_mut().zip(sources) {
            extent.committed = source.committed().min(extent.last.index);
        }
        Ok(comparison)
    }

    fn add(&mut self, index: Index, found: &[Found]) {
        for one in found {
            self.extents[one.source].add(&one.copy.entry);
            for other in found.iter().filter(|other| other.source != one.source) {
                let (ours, theirs) = (&one.copy.entry, &other.copy.entry);
                let overlap = &mut self.overlaps[one.source][other.source];
                if ours == theirs || ours.fingerprint() == theirs.fingerprint() {
                    overlap.equal = index;
                } else {
                    let is_in_one_epoch = ours.epoch == theirs.epoch;
                    overlap.conflict.get_or_insert(Conflict { index, is_in_one_epoch });
                }
            }
        }
    }

    /// Forgets what a log has from an epoch on, and returns the last index that is left.
    fn cut(&mut self, at: usize, epoch: Epoch) -> Index {
        let extent = &mut self.extents[at];
        extent.epochs.retain(|earlier, _| *earlier < epoch);
        extent.last = extent.end();
        let last = extent.last.index;
        extent.committed = extent.committed.min(last);
        for other in 0..self.extents.len() {
            let Overlap { equal, conflict } = self.overlaps[at][other];
            let overlap =
                Overlap { equal: equal.min(last), conflict: conflict.filter(|it| it.index <= last) };
            self.overlaps[at][other] = overlap;
            self.overlaps[other][at] = overlap;
        }
        last
    }

    fn conflicts(&self, at: usize) -> impl Iterator<Item = (usize, Conflict)> {
        self.overlaps[at].iter().enumerate().filter_map(|(other, overlap)| Some((other, overlap.conflict?)))
    }

    fn has_committed(&self, at: usize, conflict: Conflict) -> bool {
        self.extents[at].committed >= conflict.index
    }

    /// In one history, logs differ only where a later coordinator has replaced entries that were not committed.
    fn require_one_history(&self, sources: &[Source]) -> Result<(), Failure> {
        for at in 0..sources.len() {
            for (other, conflict) in self.conflicts(at) {
                let is_committed_twice =
                    self.has_committed(at, conflict) && self.has_committed(other, conflict);
                let what = if self.overlaps[at][other].equal == 0 {
                    "belong to different chats".to_owned()
                } else if conflict.is_in_one_epoch || is_committed_twice {
                    format!(
                        "have different histories from entry {} on, as after a restore or after disks were put back",
                        conflict.index
                    )
                } else {
                    continue;
                };
                let [one, other] = [at, other].map(|at| sources[at].folder.display());
                return Err(Failure::usage(format!(
                    "{one} and {other} {what}. Export each of them by itself"
                )));
            }
        }
        Ok(())
    }

    /// A log that contradicts a committed entry cannot win, whatever its epoch is.
    fn most_up_to_date(&self) -> Option<usize> {
        let may_win = |at: &usize| {
            self.extents[*at].last.index > 0
                && !self.conflicts(*at).any(|(other, conflict)| self.has_committed(other, conflict))
        };
        (0..self.extents.len()).filter(may_win).max_by_key(|at| self.extents[*at].end())
    }

    /// How far each log is known to match the best one, also by way of a third.
    fn reaches(&self, best: usize) -> Vec<Index> {
        let count = self.extents.len();
        let mut reaches = vec![0; count];
        reaches[best] = self.extents[best].end().index;
        for _ in 1..count {
            for at in (0..count).filter(|at| *at != best) {
                for other in 0..count {
                    if reaches[other] > 0 && self.overlaps[at][other].equal > 0 {
                        let matched = self.matched(at, other).min(reaches[other]);
                        reaches[at] = reaches[at].max(matched).max(self.extents[at].committed);
                    }
                }
            }
        }
        reaches
    }

    /// Two logs of one history that have entries of an epoch at `i` and `j` are equal up to the lower of the two.
    fn matched(&self, at: usize, other: usize) -> Index {
        let theirs = &self.extents[other].epochs;
        let shared = self.extents[at].epochs.iter().filter_map(|(epoch, i)| Some(*i.min(theirs.get(epoch)?)));
        let before_conflict = self.overlaps[at][other].conflict.map_or(Index::MAX, |it| it.index - 1);
        shared.max().unwrap_or(0).min(before_conflict)
    }
}
