//! Raises the cluster version.
//!
//! An operator *finishes* an upgrade, which raises the version to the newest that all servidores support. Until then, the build before
//! can run on the same disks.
//!
//! A log that is older than the oldest version served is raised to that one by the first coordinator. That too ends a way back, so it
//! does not happen while a voter runs an earlier build: this servidor then only follows, and serves nobody.

use std::time::Duration;

use super::coordinator_state::Coordinator;
use super::{Notice, Replica, SharedState};
use crate::StateMachine;
use crate::clock::{Instant, Now};
use crate::log::{Control, LogEntry};
use crate::voters::ServerId;

impl<S: StateMachine> Coordinator<S> {
    /// Raises the cluster version, if that is possible now.
    pub(super) fn finish_upgrade(&self, shared: &mut SharedState<S>, now: Now) {
        if self.may_reconfigure(shared)
            && let Some(version) = shared.version_to_raise(now.instant)
        {
            self.raise_version(shared, now, version);
        }
    }

    /// Call it when an epoch begins, so that nothing else is written under the old version.
    pub(super) fn raise_to_served_version(&self, shared: &mut SharedState<S>, now: Now) {
        let oldest = shared.oldest_served_version;
        if shared.logged_version() < oldest {
            self.raise_version(shared, now, oldest);
        }
    }

    fn raise_version(&self, shared: &mut SharedState<S>, now: Now, version: u32) {
        let entry = self.append_internal(shared, now, Control::RaiseClusterVersion(version));
        shared.notice(Notice::ConfigurationChanged(entry));
    }
}

impl<S: StateMachine> Replica<S> {
    /// Whether the version is too old to be served, and a voter with an earlier build has yet to finish its own upgrade.
    #[must_use]
    pub fn awaits_finish(&self, now: Now) -> bool {
        self.shared.awaits_finish(now.instant)
    }
}

impl<S: StateMachine> SharedState<S> {
    pub(super) fn has_served_version(&self) -> bool {
        self.cluster_version() >= self.oldest_served_version
    }

    /// Whether this servidor must not coordinate, because it would raise the version. Just after its start, it cannot tell a voter
    /// that is down from one whose greeting has yet to come.
    pub(super) fn must_not_raise(&self, now: Instant) -> bool {
        let is_starting = now.duration_since(self.founding.since) < self.greeting_lifetime();
        self.would_raise_against(now, |version| version.map_or(is_starting, |it| it < self.supported_version))
    }

    fn awaits_finish(&self, now: Instant) -> bool {
        self.would_raise_against(now, |version| version.is_some_and(|it| it < self.supported_version))
    }

    /// Whether the log needs the raise, and another voter `objects` by the version that it supports.
    fn would_raise_against(&self, now: Instant, objects: impl Fn(Option<u32>) -> bool) -> bool {
        let mut others = self.voters().iter().filter(|voter| voter.id != self.me);
        !self.has_served_version()
            && others.any(|voter| objects(self.version_of_peer(&voter.id, now)))
            && self.logged_version() < self.oldest_served_version
    }

    /// The cluster version at the end of the log, which may not be applied yet.
    fn logged_version(&self) -> u32 {
        let unapplied = self.last_applied() + 1..=self.log.last().index;
        let versions = unapplied.filter_map(|index| match self.log.get(index)?.control()? {
            Control::Bootstrap(bootstrap) => Some(bootstrap.cluster_version),
            Control::RaiseClusterVersion(version) => Some(version),
            _ => None,
        });
        versions.fold(self.cluster_version(), u32::max)
    }

    /// Returns a newer cluster version, once every voter and every other live servidor can apply it.
    fn version_to_raise(&self, now: Instant) -> Option<u32> {
        let others = self.voters().iter().filter(|voter| voter.id != self.me);
        let voters: Option<Vec<u32>> = others.map(|voter| self.version_of_peer(&voter.id, now)).collect();
        let learners = self.peers.keys().filter_map(|id| self.version_of_peer(id, now));
        let known_to_all = voters?.into_iter().chain(learners).fold(self.supported_version, u32::min);
        (known_to_all > self.cluster_version()).then_some(known_to_all)
    }

    /// The newest version that a servidor supports, while it is alive.
    fn version_of_peer(&self, id: &ServerId, now: Instant) -> Option<u32> {
        let peer = self.peers.get(id).filter(|peer| peer.heard_within(now, self.greeting_lifetime()))?;
        peer.hello.as_ref().map(|hello| hello.cluster_version)
    }

    fn greeting_lifetime(&self) -> Duration {
        self.settings.timing.hello * 3
    }
}
