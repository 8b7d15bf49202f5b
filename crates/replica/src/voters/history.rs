//! The voters that the log defines, at its end and at every position that it may be truncated to.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::{DiskId, ServerId, ServerName, Voter};
use crate::log::{ClusterId, Control, Index, LogEntry};

/// The voters, and the removed disks whose replacement is not a voter yet.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct VoterSet {
    voters: Vec<Voter>,
    pending_replacements: Vec<PendingReplacement>,
}

/// A voter that was removed so that a new disk of the same servidor can take its place.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PendingReplacement {
    /// The name of the servidor.
    pub name: ServerName,
    /// The rank that it had, and will have again.
    pub rank: u64,
    /// The new disk. If it is lost too, another disk of the same servidor may take the place.
    pub disk: DiskId,
}

impl VoterSet {
    /// The voters, by name.
    pub fn voters(&self) -> &[Voter] {
        &self.voters
    }

    /// The removed disks whose replacement is not a voter yet.
    pub fn pending_replacements(&self) -> &[PendingReplacement] {
        &self.pending_replacements
    }

    /// The majority size. 1 for an empty set, which therefore never has a majority.
    pub fn quorum(&self) -> usize {
        self.voters.len() / 2 + 1
    }

    /// Whether this servidor, on this disk, is a voter.
    pub fn contains(&self, id: &ServerId) -> bool {
        self.voters.iter().any(|voter| voter.id == *id)
    }

    /// The voter with that name, on any disk.
    pub fn named(&self, name: &str) -> Option<&Voter> {
        self.voters.iter().find(|voter| voter.id.name == name)
    }

    /// The rank of the servidor with that name, as a voter or as one that is being replaced.
    pub fn rank_of(&self, name: &str) -> Option<u64> {
        let replaced = || self.pending_replacements.iter().find(|replaced| replaced.name == name);
        self.named(name).map(|voter| voter.rank).or_else(|| replaced().map(|replaced| replaced.rank))
    }

    /// The greatest value that a majority has reached, where each voter has reached `value(id)`.
    pub fn quorum_value<T: Ord + Default>(&self, mut value: impl FnMut(&ServerId) -> T) -> T {
        let mut values: Vec<T> = self.voters.iter().map(|voter| value(&voter.id)).collect();
        values.sort_unstable_by(|a, b| b.cmp(a));
        values.into_iter().nth(self.quorum() - 1).unwrap_or_default()
    }

    /// Whether a majority satisfies `holds`.
    pub fn majority(&self, mut holds: impl FnMut(&ServerId) -> bool) -> bool {
        self.quorum_value(|id| holds(id))
    }

    /// Returns the voters after this entry, or `None` if the entry does not change them.
    fn with_change(&self, control: &Control) -> Option<Self> {
        use Control::{AddVoter, Bootstrap, RemoveVoter, ReplaceVoters};
        if !matches!(control, Bootstrap(_) | AddVoter(_) | RemoveVoter { .. } | ReplaceVoters(_)) {
            return None;
        }
        let mut next = self.clone();
        match control {
            Bootstrap(bootstrap) => next.voters.clone_from(&bootstrap.voters),
            ReplaceVoters(voters) => next = Self { voters: voters.clone(), ..Self::default() },
            AddVoter(voter) => {
                next.voters.retain(|old| old.id.name != voter.id.name);
                next.pending_replacements.retain(|replacement| replacement.name != voter.id.name);
                next.voters.push(voter.clone());
            }
            RemoveVoter { voter, replaced_by } => {
                let removed =
                    next.voters.iter().position(|old| old.id == *voter).map(|at| next.voters.remove(at));
                if let (Some(removed), Some(disk)) = (removed, *replaced_by) {
                    let replaced = PendingReplacement { name: removed.id.name, rank: removed.rank, disk };
                    next.pending_replacements.push(replaced);
                }
            }
            _ => {}
        }
        next.voters.sort();
        Some(next)
    }
}

/// All versions of the voters in the log, each with the index from which it is valid. A version takes effect
/// as soon as its entry is *appended*, even before it is on disk, and is undone if that entry is dropped
/// (Ongaro 2014, §4.1).
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct VoterHistory {
    cluster: Option<ClusterId>,
    versions: Vec<(Index, VoterSet)>,
    /// Each entry that has replaced all voters, and the [branch](VoterHistory::branch) that it begins.
    branches: Vec<(Index, ClusterId)>,
    none: VoterSet,
}

impl VoterHistory {
    /// The history of a log that belongs to this cluster, before its first entry is read.
    pub(crate) fn of_cluster(cluster: Option<ClusterId>) -> Self {
        Self { cluster, ..Self::default() }
    }

    /// The voters at the end of the log; none before the bootstrap entry.
    pub fn current(&self) -> &VoterSet {
        self.versions.last().map_or(&self.none, |(_, voters)| voters)
    }

    /// The voters as of the entry at `index`.
    pub fn at(&self, index: Index) -> &VoterSet {
        let version = self.versions.iter().rev().find(|(since, _)| *since <= index);
        version.map_or(&self.none, |(_, voters)| voters)
    }

    /// The index of the last entry that changed the voters.
    pub fn last_change_index(&self) -> Index {
        self.versions.last().map_or(0, |(index, _)| *index)
    }

    /// The cluster that the log belongs to.
    pub fn cluster(&self) -> Option<ClusterId> {
        self.cluster
    }

    /// What messages carry as the cluster's id. Replacing all voters changes its upper half, because the earlier voters may
    /// go on with a log of their own.
    pub fn branch(&self) -> Option<ClusterId> {
        self.branches.last().map(|(_, branch)| *branch).or(self.cluster)
    }

    /// Whether `me` must ignore a sender of that branch. A disk that learns the log passes through all earlier branches, so
    /// it hears any branch of its cluster, and is heard by the later ones.
    pub fn is_foreign(&self, me: &ServerId, sender: &ServerId, branch: Option<ClusterId>) -> bool {
        let Some((own, other)) = self.branch().zip(branch).filter(|(own, other)| own != other) else {
            return false;
        };
        let has_voted_before =
            |id, end| self.versions.iter().any(|(index, voters)| *index < end && voters.contains(id));
        let is_earlier = self.cluster == branch || self.branches.iter().any(|(_, earlier)| *earlier == other);
        match self.branches.last() {
            Some((replaced_at, _)) if is_earlier => has_voted_before(sender, *replaced_at),
            _ => own.0 as u32 != other.0 as u32 || has_voted_before(me, Index::MAX),
        }
    }

    /// Updates the voters if the entry changes them.
    pub fn append(&mut self, entry: &impl LogEntry) {
        let Some(control) = entry.control() else { return };
        if let Control::Bootstrap(bootstrap) = &control {
            self.cluster = Some(bootstrap.cluster);
        }
        if let (Control::ReplaceVoters(voters), Some(cluster)) = (&control, self.cluster) {
            let random = voters.first().map_or(0, |voter| voter.id.disk.0) | 1;
            self.branches.push((entry.header().index, ClusterId(cluster.0 ^ random << 32)));
        }
        if let Some(next) = self.current().with_change(&control) {
            self.versions.push((entry.header().index, next));
        }
    }

    /// Updates the voters if the entries change them.
    pub fn extend(&mut self, entries: &[Arc<impl LogEntry>]) {
        for entry in entries {
            self.append(&**entry);
        }
    }

    /// Records that everything after `after` was dropped.
    pub fn truncate(&mut self, after: Index) {
        self.versions.retain(|(index, _)| *index <= after);
        self.branches.retain(|(index, _)| *index <= after);
        if after == 0 {
            self.cluster = None;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::clock::{Lamport, WallTime};
    use crate::key_value::Entry;
    use crate::log::{Bootstrap, Header};

    fn voter(name: &str, disk: u64, rank: u64) -> Voter {
        Voter { id: ServerId { name: name.to_owned(), disk: DiskId(disk) }, rank }
    }

    fn entry(index: Index, control: Control) -> Entry {
        let header = Header { index, epoch: 1, lamport: Lamport::new(index), time: WallTime::UNIX_EPOCH };
        Entry::from_control(header, control)
    }

    fn founded(names: &[&str]) -> VoterHistory {
        let voters = (1..).zip(names).map(|(n, name)| voter(name, n, n)).collect();
        let bootstrap =
            Bootstrap { cluster: ClusterId(9), voters, session_key: vec![0; 32], cluster_version: 1 };
        let mut history = VoterHistory::default();
        history.append(&entry(1, Control::Bootstrap(bootstrap)));
        history
    }

    #[test]
    fn a_majority_is_more_than_half() {
        for (count, quorum) in [(1, 1), (2, 2), (3, 2), (4, 3), (5, 3), (6, 4), (7, 4)] {
            let names: Vec<String> = (0..count).map(|n| format!("s{n}")).collect();
            let names: Vec<&str> = names.iter().map(String::as_str).collect();
            assert_eq!(founded(&names).current().quorum(), quorum);
        }
    }

    /// Whether some majority of `one` and some majority of `other` have no voter in common.
    fn have_disjoint_majorities(one: &VoterSet, other: &VoterSet) -> bool {
        let mut names: Vec<&str> =
            one.voters().iter().chain(other.voters()).map(|voter| voter.id.name.as_str()).collect();
        names.sort_unstable();
        names.dedup();
        let decides = |voters: &VoterSet, set: usize| {
            voters.majority(|id| {
                names.iter().position(|name| *name == id.name).is_some_and(|at| set >> at & 1 == 1)
            })
        };
        (0..1_usize << names.len()).any(|set| decides(one, set) && decides(other, !set))
    }

    fn numbered(count: u64) -> Vec<String> {
        (1..=count).map(|n| format!("s{n}")).collect()
    }

    fn of(names: &[String]) -> VoterSet {
        founded(&names.iter().map(String::as_str).collect::<Vec<_>>()).current().clone()
    }

    /// Changing one voter at a time is safe because of this.
    #[test]
    fn majorities_before_and_after_one_change_always_overlap() {
        for count in 1..=7 {
            let before = of(&numbered(count));
            let add = Control::AddVoter(voter("new", 99, 99));
            let after = before.with_change(&add).expect("a change");
            assert!(!have_disjoint_majorities(&before, &after), "{count} and one more");
            let first = before.voters()[0].id.clone();
            let remove = Control::RemoveVoter { voter: first, replaced_by: None };
            let after = before.with_change(&remove).expect("a change");
            assert!(count == 1 || !have_disjoint_majorities(&before, &after), "{count} and one less");
        }
    }

    /// This is why voters change one at a time.
    #[test]
    fn majorities_before_and_after_two_changes_may_be_disjoint() {
        for count in [1, 3, 5] {
            let (before, after) = (of(&numbered(count)), of(&numbered(count + 2)));
            assert!(have_disjoint_majorities(&before, &after), "{count} and two more");
        }
    }

    #[test]
    fn quorum_value_is_what_a_majority_has_reached() {
        let history = founded(&["a", "b", "c"]);
        let reached = |id: &ServerId| match id.name.as_str() {
            "a" => 10,
            "b" => 7,
            _ => 3,
        };
        assert_eq!(history.current().quorum_value(reached), 7);
    }

    #[test]
    fn an_original_and_its_copies_ignore_each_other_but_not_their_learners() {
        let original = founded(&["a", "b"]);
        let [copy, sibling] = [10, 20].map(|disk| {
            let mut copy = original.clone();
            copy.append(&entry(
                2,
                Control::ReplaceVoters(vec![voter("a", disk, 1), voter("b", disk + 1, 2)]),
            ));
            copy
        });
        let ignores = |(own, me): (&VoterHistory, u64), (other, sender): (&VoterHistory, u64)| {
            let (me, sender) = (voter("a", me, 1).id, voter("b", sender, 2).id);
            [own.is_foreign(&me, &sender, other.branch()), other.is_foreign(&sender, &me, own.branch())]
        };
        assert_eq!(ignores((&copy, 10), (&original, 2)), [true; 2]);
        assert_eq!(ignores((&copy, 10), (&sibling, 21)), [true; 2]);
        assert_eq!(ignores((&copy, 10), (&copy, 11)), [false; 2]);
        // These disks have learnt the first entry so far.
        assert_eq!([11, 77].map(|disk| ignores((&copy, 10), (&original, disk))), [[false; 2]; 2]);
    }

    #[test]
    fn an_empty_set_has_no_majority() {
        assert!(!VoterSet::default().majority(|_| true));
    }

    #[test]
    fn a_new_disk_votes_only_once_added_and_keeps_the_rank() {
        let mut history = founded(&["a", "b", "c"]);
        let old = voter("b", 2, 2).id;
        let new = voter("b", 77, 2);
        history.append(&entry(2, Control::RemoveVoter { voter: old.clone(), replaced_by: Some(DiskId(77)) }));
        assert!(!history.current().contains(&old) && !history.current().contains(&new.id));
        assert_eq!(history.current().rank_of("b"), Some(2));
        history.append(&entry(3, Control::AddVoter(new.clone())));
        assert!(history.current().contains(&new.id));
        assert_eq!(history.current().voters().len(), 3);
        assert!(
            history.at(1).contains(&old) && !history.at(2).contains(&old) && history.at(3).contains(&new.id)
        );
        history.truncate(1);
        assert!(history.current().contains(&old), "a dropped change is undone");
    }
}
