//! A candidate collects votes in a new epoch, copies the most up-to-date log among its voters, and becomes
//! coordinator.
//!
//! A committed entry is on the disks of a majority, and every majority of votes shares a voter with it. So
//! the most up-to-date log (by the epoch of its last entry, then by its index) contains everything that is
//! committed. That log may define a different voter set, whose majority must then vote as well. The candidate
//! coordinates once that log is on its own disk.

use std::collections::{BTreeMap, BTreeSet};
use std::marker::PhantomData;
use std::ops::ControlFlow::{Break, Continue};
use std::sync::Arc;

use super::coordinator::{MAX_LOG_BYTES, MAX_UNAPPLIED};
use super::coordinator_state::Coordinator;
use super::follower::Follower;
use super::{Message, Notice, Replica, RoleChange, RoleState, SharedState, VoteGranted};
use crate::StateMachine;
use crate::clock::{Instant, Now};
use crate::log::{DiskWrite, Epoch, Index, LogEntry, Position, Vote};
use crate::voters::ServerId;

/// The state of a servidor that collects votes in a new epoch.
#[derive(Debug)]
pub(super) struct Candidate<S: StateMachine> {
    epoch: Epoch,
    votes: BTreeMap<ServerId, VoteGranted>,
    /// The servidores that have voted for another candidate in this epoch, or in a later one.
    refusals: BTreeSet<ServerId>,
    own_vote_is_durable: bool,
    has_asked_again: bool,
    /// The voter with the most up-to-date log, while that log is being copied.
    log_source: Option<LogSource>,
    /// Whether this servidor has already deferred once. It then copies as much as its memory holds.
    has_deferred: bool,
    until: Instant,
    ask_again: Instant,
    machine: PhantomData<S>,
}

/// A log that is being copied.
#[derive(Debug)]
struct LogSource {
    from: ServerId,
    /// The index up to which this servidor's log is known to match it.
    match_index: Index,
    fetch_sent_at: Option<Instant>,
}

impl<S: StateMachine> Candidate<S> {
    /// Asks for votes in an epoch above all known ones.
    pub(super) fn campaign(shared: &mut SharedState<S>, now: Now, has_deferred: bool) -> Self {
        let epoch = shared.highest_epoch_seen.max(shared.vote.epoch).max(shared.log.last().epoch) + 1;
        shared.highest_epoch_seen = epoch;
        shared.vote = Vote { epoch, candidate: shared.me.name.clone() };
        shared.notice(Notice::Campaigns(epoch));
        shared.persist_behind_log(now.instant, DiskWrite::Vote(shared.vote.clone()));
        let candidate = Self {
            epoch,
            votes: BTreeMap::new(),
            refusals: BTreeSet::new(),
            own_vote_is_durable: false,
            has_asked_again: false,
            log_source: None,
            has_deferred,
            until: now.instant + shared.settings.timing.candidacy_timeout,
            ask_again: now.instant + shared.settings.timing.retry,
            machine: PhantomData,
        };
        candidate.request_votes(shared);
        candidate
    }

    pub(super) fn deadline(&self) -> Instant {
        self.until.min(self.ask_again)
    }

    pub(super) fn tick(&mut self, shared: &mut SharedState<S>, now: Now) -> RoleChange<S> {
        if now.instant >= self.until {
            return self.abandon_candidacy(shared, now);
        }
        if now.instant >= self.ask_again {
            self.ask_again = now.instant + shared.settings.timing.retry;
            self.has_asked_again = true;
            self.request_votes(shared);
            return self.try_become_coordinator(shared, now);
        }
        Continue(())
    }

    fn request_votes(&self, shared: &mut SharedState<S>) {
        let question = Message::RequestVote { epoch: self.epoch, last: shared.log.last() };
        shared.send_to_voters(&question);
    }

    pub(super) fn on_own_vote_durable(&mut self) {
        self.own_vote_is_durable = true;
    }

    fn on_vote_granted(
        &mut self,
        shared: &mut SharedState<S>,
        now: Now,
        from: &ServerId,
        vote: VoteGranted,
    ) -> RoleChange<S> {
        if self.epoch != vote.epoch || shared.notify_if_rolled_back(from, vote.last.index) {
            return Continue(());
        }
        if let Some(peer) = shared.peers.get_mut(from) {
            peer.wall = Some((vote.wall, now.instant));
        }
        if vote.last.epoch >= self.epoch {
            // Another candidate has won this epoch, and has appended entries in it.
            return self.abandon_candidacy(shared, now);
        }
        let had_majority = self.has_majority(shared);
        self.votes.insert(from.clone(), vote);
        if !had_majority && self.has_majority(shared) {
            // Start the timeout again, even if a competitor has shortened it: this servidor's disk may still
            // need time to store its own vote, and the most up-to-date log has to arrive.
            self.until = now.instant + shared.settings.timing.candidacy_timeout;
        }
        self.try_become_coordinator(shared, now)
    }

    fn on_epoch_rejected(
        &mut self,
        shared: &mut SharedState<S>,
        now: Now,
        from: &ServerId,
        epoch: Epoch,
    ) -> RoleChange<S> {
        if epoch < self.epoch {
            return Continue(());
        }
        self.refusals.insert(from.clone());
        self.shorten_timeout(shared, now);
        if shared.voter_set().majority(|id| !self.refusals.contains(id)) {
            return Continue(());
        }
        // A majority is out of reach. A competitor may have it.
        self.abandon_candidacy(shared, now)
    }

    /// Shortens the timeout when votes are split. The random part makes another split unlikely.
    fn shorten_timeout(&mut self, shared: &mut SharedState<S>, now: Now) {
        if !self.has_majority(shared) {
            let soon = now.instant + shared.settings.timing.election_timeout + shared.random_backoff();
            self.until = self.until.min(soon);
        }
    }

    /// Whether a majority votes for this candidate. Its own vote counts here even if it is not durable yet, but not while it owes an end.
    fn has_majority(&self, shared: &SharedState<S>) -> bool {
        let counts_itself = shared.former_end().is_none();
        shared.voter_set().majority(|id| *id == shared.me && counts_itself || self.votes.contains_key(id))
    }

    /// Whether the missing votes may only come once this candidate has copied a voter's log. A servidor that [owes](super::holes) an
    /// end votes for no shorter log, and the voter that has that end does not campaign while it hears this candidate.
    fn is_held_back_by_its_log(&self, shared: &SharedState<S>, now: Now) -> bool {
        let (own, best) = (shared.log.last(), self.votes.values().map(|vote| vote.last).max());
        let waits = |id: &ServerId| {
            let peer = shared
                .peers
                .get(id)
                .filter(|it| it.heard_within(now.instant, shared.settings.timing.alive_within()));
            let last = peer.and_then(|peer| peer.hello.as_ref()).map(|hello| hello.last);
            last > Some(own) && last <= best && !self.refusals.contains(id)
        };
        self.has_asked_again
            && best > Some(own)
            && shared.voter_set().majority(|id| *id == shared.me || self.votes.contains_key(id) || waits(id))
    }

    fn abandon_candidacy(&self, shared: &mut SharedState<S>, now: Now) -> RoleChange<S> {
        let election_due_at = now.instant + shared.random_backoff();
        become_follower(shared, now, election_due_at, self.has_deferred)
    }

    /// Takes the next step that is possible. The candidate needs a majority of votes, then the most
    /// up-to-date log, and all of it on its own disk.
    pub(super) fn try_become_coordinator(&mut self, shared: &mut SharedState<S>, now: Now) -> RoleChange<S> {
        if !self.own_vote_is_durable
            || !self.has_majority(shared) && !self.is_held_back_by_its_log(shared, now)
        {
            return Continue(());
        }
        // `has_majority` counts the voters that the log in memory defines. If the copied log defines others,
        // they are asked as well.
        let most_up_to_date = self.votes.iter().max_by_key(|(_, vote)| vote.last);
        if let Some((id, vote)) = most_up_to_date
            && vote.last > shared.log.last()
        {
            // Only copying shows how large the entries are.
            let copied = shared.log.bytes_in_memory();
            let is_long = vote.last.index > shared.log.last().index + MAX_UNAPPLIED || copied > MAX_LOG_BYTES;
            if is_long && !self.has_deferred || copied > 3 * MAX_LOG_BYTES {
                return defer_to_longer_log(shared, now);
            }
            let id = id.clone();
            self.fetch_log(shared, now, id);
            return Continue(());
        }
        if shared.durable_index() < shared.log.last().index {
            return Continue(());
        }
        if !shared.is_voter() {
            return self.abandon_candidacy(shared, now);
        }
        Break(RoleState::Coordinator(Coordinator::begin(shared, now, self.epoch)))
    }

    /// Fetches the next missing entries of the most up-to-date log, unless a recent request may still be
    /// answered.
    fn fetch_log(&mut self, shared: &mut SharedState<S>, now: Now, from: ServerId) {
        let source = match &mut self.log_source {
            Some(source) if source.from == from => source,
            other => other.insert(LogSource { from, match_index: shared.commit, fetch_sent_at: None }),
        };
        let retry = shared.settings.timing.retry;
        if source.fetch_sent_at.is_none_or(|sent| now.instant.duration_since(sent) >= retry) {
            source.fetch_sent_at = Some(now.instant);
            let fetch = Message::Fetch { epoch: self.epoch, after: source.match_index };
            shared.send(&source.from.name, fetch);
        }
    }

    /// Copies entries from the voter with the most up-to-date log.
    pub(super) fn copy_entries(
        &mut self,
        shared: &mut SharedState<S>,
        now: Now,
        from: &ServerId,
        previous: Position,
        entries: &[Arc<S::Entry>],
    ) -> RoleChange<S> {
        if entries.iter().any(|entry| entry.header().epoch >= self.epoch) {
            return self.abandon_candidacy(shared, now);
        }
        let end = previous.index + entries.len() as Index;
        let is_expected = |source: &&mut LogSource| source.from == *from && source.match_index < end;
        let Some(source) = self.log_source.as_mut().filter(is_expected) else { return Continue(()) };
        source.match_index = end;
        source.fetch_sent_at = None;
        self.until = now.instant + shared.settings.timing.candidacy_timeout;
        let voters = shared.voter_set().clone();
        shared.truncate_and_append(now.instant, previous, entries);
        if *shared.voter_set() != voters {
            self.request_votes(shared);
        }
        self.try_become_coordinator(shared, now)
    }
}

impl<S: StateMachine> Replica<S> {
    pub(super) fn on_vote_granted(&mut self, now: Now, from: &ServerId, vote: VoteGranted) -> RoleChange<S> {
        self.shared.publishing.published_elsewhere(vote.published);
        match &mut self.role {
            RoleState::Candidate(candidate) => candidate.on_vote_granted(&mut self.shared, now, from, vote),
            RoleState::Follower(_) | RoleState::Coordinator(_) => Continue(()),
        }
    }

    pub(super) fn on_epoch_rejected(&mut self, now: Now, from: &ServerId, epoch: Epoch) -> RoleChange<S> {
        let shared = &mut self.shared;
        shared.highest_epoch_seen = shared.highest_epoch_seen.max(epoch);
        match &mut self.role {
            RoleState::Candidate(candidate) => candidate.on_epoch_rejected(shared, now, from, epoch),
            RoleState::Coordinator(coordinator) => coordinator.on_epoch_rejected(shared, now, epoch),
            RoleState::Follower(_) => Continue(()),
        }
    }
}

/// Defers to a voter that is far ahead. It can start at once, while copying its log takes long and fills
/// memory.
fn defer_to_longer_log<S: StateMachine>(shared: &mut SharedState<S>, now: Now) -> RoleChange<S> {
    let election_due_at = now.instant + shared.settings.timing.election_timeout * 2 + shared.random_backoff();
    become_follower(shared, now, election_due_at, true)
}

fn become_follower<S: StateMachine>(
    shared: &mut SharedState<S>,
    now: Now,
    election_due_at: Instant,
    has_deferred: bool,
) -> RoleChange<S> {
    shared.postpone_leadership_request(now);
    let mut follower = Follower::new(election_due_at, shared.commit);
    follower.has_deferred = has_deferred;
    Break(RoleState::Follower(follower))
}
