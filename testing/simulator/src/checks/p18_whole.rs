//! P18: an entry of which any servidor has a good copy is repaired everywhere. A text that nobody has costs only that text, and is named.

use std::collections::{BTreeMap, BTreeSet};

use papo_chat::replica::DamageStatus;
use papo_protocol::log::{Entry, Epoch, Index, Position};
use papo_protocol::voters::DiskId;

use super::p3_convergence::at;
use super::{Check, broken};

const P: &str = "P18 whole";

/// How much of an entry a disk can read, from the worst to the best.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum RowState {
    /// Nothing.
    Unreadable,
    /// All but its texts.
    TextDamaged,
    /// All of it.
    Whole,
}

/// The log on one disk.
#[derive(Clone, Debug)]
pub struct StoredLog {
    /// The disk.
    pub disk: DiskId,
    /// Its entries, from the first.
    pub rows: Vec<(Position, RowState)>,
    /// Where it ended before its end was lost.
    pub owed: Position,
}

impl StoredLog {
    /// Whether it has this entry, at least in the state `needed`.
    pub fn has(&self, position: Position, needed: RowState) -> bool {
        self.rows.get(at(position.index)).is_some_and(|(own, state)| *own == position && *state >= needed)
    }

    fn last(&self) -> Position {
        self.rows.last().map(|(position, _)| *position).unwrap_or_default()
    }

    fn epochs_from(&self, index: Index) -> BTreeSet<Epoch> {
        let readable = self.rows.iter().skip(at(index)).filter(|(_, state)| *state > RowState::Unreadable);
        readable.map(|(position, _)| position.epoch).collect()
    }

    /// Whether it can be repaired up to its last row without a coordinator. A copy is only known to belong to it if both logs
    /// show the same epoch there or later.
    fn can_be_restored(&self, lenders: &[Self], needed: RowState) -> bool {
        let can_be_repaired = |position: Position| {
            let epochs = self.epochs_from(position.index);
            let mut holders = lenders.iter().filter(|lender| lender.has(position, needed));
            holders.any(|lender| !lender.epochs_from(position.index).is_disjoint(&epochs))
        };
        self.rows.iter().all(|(position, state)| *state >= needed || can_be_repaired(*position))
    }
}

/// Whether the chat must work again with these disks alone, and get each entry back in the state `needed`.
///
/// A copy of each committed entry is not enough. A voter that has lost its end may have acknowledged it, so a majority of each
/// list of voters must have had no more than one voter can be restored to.
pub fn can_recover(
    logs: &[StoredLog],
    committed: &[Position],
    lists: &[Vec<DiskId>],
    needed: RowState,
) -> bool {
    let can_elect = |list: &Vec<DiskId>| {
        let voters = || logs.iter().filter(|log| list.contains(&log.disk));
        let best = voters().filter(|log| log.can_be_restored(logs, needed)).map(StoredLog::last).max();
        voters().filter(|log| Some(log.last().max(log.owed)) <= best).count() > list.len() / 2
    };
    committed.iter().all(|position| logs.iter().any(|log| log.has(*position, needed)))
        && lists.iter().all(can_elect)
}

/// What faults have done to the logs, and what servidores have said about it.
#[derive(Clone, Debug, Default)]
pub struct DamageHistory {
    /// For each entry of which a copy was damaged, the disks that have had a good one ever since.
    keepers: BTreeMap<Position, BTreeSet<DiskId>>,
    /// The entries whose texts were named as lost.
    named: BTreeSet<Index>,
}

impl DamageHistory {
    /// Records a fault that has turned the log `before` into one of `after`.
    pub fn damaged(&mut self, before: &StoredLog, after: &[StoredLog]) {
        for (position, _) in before.rows.iter().filter(|(_, state)| *state == RowState::Whole) {
            let holders = after.iter().filter(|log| log.has(*position, RowState::Whole));
            let holders: BTreeSet<DiskId> = holders.map(|log| log.disk).collect();
            if !holders.contains(&before.disk) {
                self.keepers.entry(*position).or_insert(holders).remove(&before.disk);
            }
        }
    }

    /// Whether no log was ever damaged.
    pub fn is_empty(&self) -> bool {
        self.keepers.is_empty()
    }

    /// Records that these texts are named as lost.
    pub fn name(&mut self, lost_texts: &BTreeSet<Index>) {
        self.named.extend(lost_texts);
    }

    /// Checks that an entry or its text may be gone, although these disks were there to be asked.
    ///
    /// # Errors
    /// If no fault has struck it, or one of the disks was spared.
    pub fn may_be_lost(&self, position: Position, disks: &[DiskId]) -> Check {
        match self.keepers.get(&position).map(|keepers| disks.iter().find(|disk| keepers.contains(disk))) {
            Some(None) => Ok(()),
            Some(Some(disk)) => broken(
                P,
                format!("{position:?} counts as lost, although no fault has struck it on disk {disk}"),
            ),
            None => broken(P, format!("{position:?} counts as lost, although no fault has struck it")),
        }
    }

    /// Checks an entry from which `who` lacks a text that nobody has erased.
    ///
    /// # Errors
    /// Unless it was named as lost.
    pub fn may_lack_text(&self, who: &str, index: Index) -> Check {
        if self.named.contains(&index) {
            return Ok(());
        }
        broken(P, format!("{who} lacks a text of entry {index}, which was neither erased nor named as lost"))
    }
}

/// Checks a repair.
///
/// # Errors
/// If the copy is not the entry that the disk had.
pub fn is_copy(copy: &Entry, original: &Entry) -> Check {
    if copy.position() == original.position() && copy.fingerprint() == original.fingerprint() {
        return Ok(());
    }
    broken(P, format!("{:?} is repaired with another entry, {:?}", original.position(), copy.position()))
}

/// Checks the status of a servidor whose log stays damaged.
///
/// # Errors
/// If it leaves out an entry that the servidor cannot read, or has lost with its end.
pub fn is_named(who: &str, log: &StoredLog, status: &DamageStatus) -> Check {
    let is_named = |index: &Index| {
        let mut runs = status.runs.iter().map(|(run, _)| run).chain(&status.waits_for);
        runs.any(|run| run.contains(index)) || status.lost_texts.contains(index)
    };
    let damaged = log.rows.iter().filter(|(_, state)| *state < RowState::Whole);
    let owed = (log.owed > log.last()).then(|| log.last().index + 1);
    match damaged.map(|(position, _)| position.index).chain(owed).find(|index| !is_named(index)) {
        Some(index) => broken(P, format!("{who} lacks entry {index}, and does not name it: {status:?}")),
        None => Ok(()),
    }
}

/// Reports damage that could have been repaired by now.
///
/// # Errors
/// Always.
pub fn unrepaired(state: &str) -> Check {
    broken(P, format!("a log stays damaged, although there are good copies\n{state}"))
}

#[cfg(test)]
mod tests {
    use super::super::testing::{entry, sentence};
    use super::RowState::{TextDamaged, Unreadable, Whole};
    use super::*;

    fn position(index: Index) -> Position {
        Position { epoch: 1, index }
    }

    /// One letter for each entry: `w` is whole, `t` has a damaged text, `u` is unreadable, and `-` was lost with the end.
    fn logs<const N: usize>(rows: [&str; N]) -> Vec<StoredLog> {
        let state = |letter| {
            [('w', Whole), ('t', TextDamaged), ('u', Unreadable)].into_iter().find(|it| it.0 == letter)
        };
        let log = |(disk, letters): (u64, &str)| StoredLog {
            disk: DiskId(disk),
            rows: (1..).map(position).zip(letters.chars().filter_map(state).map(|it| it.1)).collect(),
            owed: position(letters.len() as Index),
        };
        (1..).zip(rows).map(log).collect()
    }

    fn recovers(rows: [&str; 3], needed: RowState) -> bool {
        can_recover(&logs(rows), &[1, 2, 3].map(position), &[[1, 2, 3].map(DiskId).into()], needed)
    }

    #[test]
    fn one_good_copy_of_each_entry_must_be_enough() {
        assert!(recovers(["uuw", "uww", "wuu"], Whole));
        assert!(recovers(["w--", "ww-", "www"], Whole));
        assert!(!recovers(["wuw", "wuw", "w--"], TextDamaged));
        assert!(recovers(["wuw", "wuw", "wtw"], TextDamaged));
        assert!(!recovers(["wuw", "wuw", "wtw"], Whole));
    }

    #[test]
    fn a_lost_end_that_a_majority_had_may_stop_the_chat() {
        assert!(recovers(["www-", "www", "www"], Whole));
        assert!(!recovers(["www-", "www-", "www"], Whole));
        assert!(recovers(["www-", "w--", "ww"], Whole));
    }

    #[test]
    fn a_loss_is_found_unless_faults_have_struck_every_copy() {
        let (disks, mut history) = ([1, 2].map(DiskId), DamageHistory::default());
        assert!(history.may_be_lost(position(2), &disks).is_err());
        let before = logs(["ww", "ww"]);
        history.damaged(&before[0], &logs(["wt", "ww"]));
        assert!(sentence(history.may_be_lost(position(2), &disks)).contains("on disk"));
        assert_eq!(history.may_be_lost(position(2), &disks[..1]), Ok(()));
        history.damaged(&before[1], &logs(["wt", "w-"]));
        assert_eq!(history.may_be_lost(position(2), &disks), Ok(()));
        assert!(history.may_be_lost(position(1), &disks).is_err());
    }

    #[test]
    fn a_loss_that_is_not_named_is_found() {
        let mut history = DamageHistory::default();
        history.name(&[4].into());
        assert_eq!(history.may_lack_text("s1", 4), Ok(()));
        assert!(history.may_lack_text("s1", 5).is_err());

        let (log, mut status) = (&logs(["wtw-"])[0], DamageStatus::default());
        assert!(sentence(is_named("s1", log, &status)).contains("entry 2"));
        status.lost_texts.push(2);
        assert!(sentence(is_named("s1", log, &status)).contains("entry 4"));
        status.waits_for = Some(4..=4);
        assert_eq!(is_named("s1", log, &status), Ok(()));
    }

    #[test]
    fn a_repair_with_another_entry_is_found() {
        assert_eq!(is_copy(&entry(3, 1, 3, 3), &entry(3, 1, 3, 3)), Ok(()));
        assert!(is_copy(&entry(3, 2, 3, 3), &entry(3, 1, 3, 3)).is_err());
    }
}
