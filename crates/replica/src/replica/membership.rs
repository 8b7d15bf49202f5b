//! Reconciles the voters with the desired members.
//!
//! There are two layers. The *desired* members are ordinary state ([`crate::Summary::desired_members`]):
//! operators admit and dismiss servidores by name. The *voters* are defined by entries that only the
//! coordinator appends, and that take effect as soon as they are appended, even before they are on disk. A
//! servidor *has caught up* if it lacks at most [`MAX_VOTER_LAG`] committed entries. The coordinator works
//! towards the desired members:
//!
//! * A desired servidor that is no voter is added once it is alive and has caught up. Until then it is in no
//!   majority, so nothing waits for it.
//! * A servidor that comes back with a new disk first learns the log. Once it has caught up, and the old disk
//!   has been silent for a while, the old disk is removed. When that is committed, the new one is added.
//! * A voter that is not desired is removed, if the remaining ones have a majority that is alive and has
//!   caught up. A coordinator that is not desired first transfers leadership to one that stays.
//!
//! The voters change one at a time, and never before the epoch's first entry is committed (Ongaro 2014, §4.1,
//! and his correction of 2015). Majorities before and after a single change always overlap.
//!
//! A removed servidor continues to learn for as long as it runs, so that it can be admitted again.

use super::coordinator_state::Coordinator;
use super::{Notice, Peer, SharedState};
use crate::StateMachine;
use crate::clock::{Instant, Now};
use crate::log::{Control, Index, LogEntry};
use crate::voters::{MAX_MEMBERS, ServerId, Voter};

/// How many committed entries a learner may lack when it becomes a voter, and a remaining voter when another
/// one is removed: about as many as one or two batches usually contain.
const MAX_VOTER_LAG: Index = 256;

impl<S: StateMachine> Coordinator<S> {
    /// Appends the next change of the voters, if one is due and none is in progress.
    pub(super) fn reconcile_voters(&mut self, shared: &mut SharedState<S>, now: Now) {
        if !self.may_reconfigure(shared) {
            return;
        }
        self.note_leaving(shared, now.instant);
        if let Some(change) = self.next_voter_change(shared, now.instant) {
            let entry = self.append_internal(shared, now, change);
            shared.notice(Notice::ConfigurationChanged(entry));
        } else {
            self.transfer_if_leaving(shared, now);
        }
        self.commit_at_last_membership_check = shared.commit;
    }

    /// Whether the epoch has begun, and no change of the voters or of the version is in progress.
    pub(super) fn may_reconfigure(&self, shared: &SharedState<S>) -> bool {
        let last_change = shared.voter_history.last_change_index();
        let is_committed = self.noop_is_committed(shared) && last_change <= shared.commit;
        self.accepts_writes() && is_committed && !shared.membership_is_pending()
    }

    /// Records when each voter became undesired. Only voters that answered after that time count as alive.
    fn note_leaving(&mut self, shared: &SharedState<S>, now: Instant) {
        let undesired = shared.voters().iter().filter(|voter| !shared.is_desired(&voter.id.name));
        let leaving: Vec<ServerId> = undesired.map(|voter| voter.id.clone()).collect();
        self.leaving.retain(|id, _| leaving.contains(id));
        for id in leaving {
            self.leaving.entry(id).or_insert(now);
        }
    }

    fn next_voter_change(&self, shared: &SharedState<S>, now: Instant) -> Option<Control> {
        self.voter_to_add(shared, now)
            .or_else(|| self.disk_to_replace(shared, now))
            .or_else(|| self.voter_to_remove(shared, now))
    }

    fn voter_to_add(&self, shared: &SharedState<S>, now: Instant) -> Option<Control> {
        if shared.voters().len() >= MAX_MEMBERS {
            return None;
        }
        let desired = shared.state.summary().desired_members.iter();
        desired.filter(|name| shared.voter_set().named(name).is_none()).find_map(|name| {
            let id = self.promotable_learner(shared, now, name)?;
            let rank = shared.rank_for(&id);
            Some(Control::AddVoter(Voter { id, rank }))
        })
    }

    fn disk_to_replace(&self, shared: &SharedState<S>, now: Instant) -> Option<Control> {
        let desired = shared.voters().iter().filter(|voter| shared.is_desired(&voter.id.name));
        desired.filter(|voter| voter.id != shared.me && self.is_silent(shared, now, &voter.id)).find_map(
            |voter| {
                let learner = self.promotable_learner(shared, now, &voter.id.name)?;
                self.has_quorum_without(shared, now, &voter.id).then(|| Control::RemoveVoter {
                    voter: voter.id.clone(),
                    replaced_by: Some(learner.disk),
                })
            },
        )
    }

    /// Returns the removal of a voter that is not desired. Silent voters are removed first.
    fn voter_to_remove(&self, shared: &SharedState<S>, now: Instant) -> Option<Control> {
        let undesired = shared.voters().iter().filter(|voter| !shared.is_desired(&voter.id.name));
        let removable = undesired
            .filter(|voter| voter.id != shared.me && self.has_quorum_without(shared, now, &voter.id))
            .max_by_key(|voter| (self.is_silent(shared, now, &voter.id), voter.rank))?;
        Some(Control::RemoveVoter { voter: removable.id.clone(), replaced_by: None })
    }

    /// If this servidor has to leave, and is the only one left to remove, transfers leadership to one that
    /// stays.
    fn transfer_if_leaving(&mut self, shared: &mut SharedState<S>, now: Now) {
        if shared.is_desired(&shared.me.name) || !self.has_quorum_without(shared, now.instant, &shared.me) {
            return;
        }
        let next = now.instant + shared.settings.timing.min_follow_time_before_transfer;
        if now.instant >= self.next_transfer {
            self.next_transfer = next;
            self.transfer_to_remaining(shared, now);
        }
    }

    /// Whether the voters without `removed` have a majority that is alive and has caught up. Without one,
    /// nothing could be committed any more, not even an entry that undoes the change.
    fn has_quorum_without(&self, shared: &SharedState<S>, now: Instant, removed: &ServerId) -> bool {
        let undesired_since = self.leaving.get(removed).copied().unwrap_or(self.since);
        let rest = shared.voters().iter().filter(|voter| voter.id != *removed);
        let able =
            rest.clone().filter(|voter| self.keeps_up(shared, now, &voter.id, undesired_since)).count();
        able > rest.count() / 2
    }

    /// Whether a voter is alive, has answered after `since`, and has caught up. For this servidor only its
    /// disk is checked, which may be the one that is unavailable.
    fn keeps_up(&self, shared: &SharedState<S>, now: Instant, id: &ServerId, since: Instant) -> bool {
        if *id == shared.me {
            return self.has_caught_up_to_vote(shared, shared.durable_index());
        }
        let limit = shared.settings.timing.election_timeout;
        self.progress(id).is_some_and(|progress| {
            let heartbeat = progress.last_acked_heartbeat;
            let is_alive = heartbeat >= since && now.duration_since(heartbeat) < limit;
            is_alive && self.has_caught_up_to_vote(shared, progress.match_index)
        })
    }

    /// Whether a disk that has stored entries up to `stored` lacks at most [`MAX_VOTER_LAG`] committed
    /// entries. It must also have stored what was committed at the previous check. Otherwise a stuck disk
    /// would look caught up in a quiet cluster.
    fn has_caught_up_to_vote(&self, shared: &SharedState<S>, stored: Index) -> bool {
        stored + MAX_VOTER_LAG >= shared.commit && stored >= self.commit_at_last_membership_check
    }

    /// Returns a disk of the servidor `name` that does not vote, is alive, has caught up, and belongs to a
    /// process that can apply the log.
    fn promotable_learner(&self, shared: &SharedState<S>, now: Instant, name: &str) -> Option<ServerId> {
        let version = shared.cluster_version();
        let limit = shared.settings.timing.election_timeout * 2;
        let is_recent =
            |peer: &Peer| peer.hello.as_ref().is_some_and(|hello| hello.cluster_version >= version);
        shared
            .peers
            .iter()
            .filter(|(id, _)| id.name == name && !shared.voter_set().contains(id))
            .filter(|(_, peer)| peer.heard_within(now, limit) && is_recent(peer))
            .find(|(id, _)| self.has_caught_up_to_vote(shared, self.match_index(id)))
            .map(|(id, _)| id.clone())
    }

    fn is_silent(&self, shared: &SharedState<S>, now: Instant, id: &ServerId) -> bool {
        let heard = shared.peers.get(id).map_or(self.since, |peer| peer.heard.max(self.since));
        now.duration_since(heard) >= shared.settings.timing.disk_silence
    }
}

impl<S: StateMachine> SharedState<S> {
    /// Whether the log contains an unapplied change of the desired members or of the version.
    fn membership_is_pending(&self) -> bool {
        use Control::{AddDesiredMember, RaiseClusterVersion, RemoveDesiredMember};
        let unapplied = self.last_applied() + 1..=self.log.last().index;
        unapplied.filter_map(|index| self.log.get(index)).filter_map(|entry| entry.control()).any(|control| {
            matches!(control, AddDesiredMember { .. } | RemoveDesiredMember { .. } | RaiseClusterVersion(_))
        })
    }

    /// The rank of a new voter: its old rank or, if it never had one, the one it reports. If that is taken,
    /// one more than the highest.
    fn rank_for(&self, id: &ServerId) -> u64 {
        let replaced = self.voter_set().pending_replacements().iter();
        let reserved =
            replaced.filter(|replaced| replaced.name != id.name && self.is_desired(&replaced.name));
        let reserved = reserved.map(|replaced| replaced.rank);
        let taken: Vec<u64> = self.voters().iter().map(|voter| voter.rank).chain(reserved).collect();
        let reported = self.peers.get(id).and_then(|peer| peer.hello.as_ref()).map(|hello| hello.rank);
        let own = self.voter_set().rank_of(&id.name).or(reported);
        let free = own.filter(|rank| *rank > 0 && !taken.contains(rank));
        free.unwrap_or_else(|| taken.iter().max().map_or(1, |greatest| greatest + 1))
    }
}
