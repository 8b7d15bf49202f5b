use std::collections::VecDeque;
use std::sync::Arc;
use std::time::Duration;

use papo_protocol::clock::Now;
use papo_protocol::log::{ClusterId, DamageRecord, Entry, Index, Position};
use papo_protocol::{CLUSTER_VERSION, OLDEST_SERVED_VERSION};
use papo_replica::replica::{AroundApply, HardState, Settings};

use super::Replica;
use super::clock_watch::ClockWatch;
use crate::replica::Chat;
use crate::{ApplyResult, ChatState};

/// Rebuilds a [`Replica`] from its stored log, entry by entry.
#[derive(Debug)]
pub struct Recovery {
    pub(super) inner: papo_replica::replica::Recovery<Chat>,
    pub(super) committed: Index,
    activity_window: Duration,
}

impl Recovery {
    /// Starts with an empty log. [`Recovery::replay`] adds the entries.
    pub fn new(settings: Settings, hard_state: HardState) -> Self {
        let (committed, activity_window) = (hard_state.committed, settings.timing.recent_activity_window);
        let versions = OLDEST_SERVED_VERSION..=CLUSTER_VERSION;
        let inner = papo_replica::replica::Recovery::new(settings, hard_state, Chat::default(), versions);
        Self { inner, committed, activity_window }
    }

    /// Makes the replica greet, found and upgrade like an older build. Simulations mix releases with it.
    #[must_use]
    pub fn supporting_at_most(self, version: u32) -> Self {
        Self { inner: self.inner.supporting_at_most(version), ..self }
    }

    /// See [`papo_replica::replica::Recovery::applying_within`].
    #[must_use]
    pub fn applying_within(self, around_apply: AroundApply<Entry>) -> Self {
        Self { inner: self.inner.applying_within(around_apply), ..self }
    }

    /// See [`papo_replica::replica::Recovery::remembering`].
    #[must_use]
    pub fn remembering(self, damage: DamageRecord, cluster: Option<ClusterId>) -> Self {
        Self { inner: self.inner.remembering(damage, cluster), ..self }
    }

    /// See [`papo_replica::replica::Recovery::end_at`].
    pub fn end_at(&mut self, end: Position) {
        self.inner.end_at(end);
    }

    /// See [`papo_replica::replica::Recovery::replay`].
    pub fn replay(&mut self, entry: Arc<Entry>) -> Option<ApplyResult> {
        self.inner
            .replay(entry)
            .map(|applied| ApplyResult { delivery: applied.publication, ..applied.effect })
    }

    /// The chat after the entries that were applied so far.
    pub const fn chat(&self) -> &ChatState {
        &self.inner.state().state
    }

    /// Completes the entries that stay in memory, if they were replayed without the bytes of their chunks. `read` returns
    /// the entry at an index, with its bytes if the disk has them, or `None` if it is damaged.
    ///
    /// # Errors
    /// The first one of `read`.
    pub fn load_bytes<E>(
        &mut self,
        mut read: impl FnMut(Index) -> Result<Option<Entry>, E>,
    ) -> Result<(), E> {
        self.inner.reload(|entry| if entry.lacks_bytes() { read(entry.index) } else { Ok(None) })
    }

    /// Returns the replica as a follower, with the recovered log and chat state.
    pub fn finish(self, now: Now) -> Replica {
        let Self { inner, activity_window, .. } = self;
        let (outputs, applied_history) = (VecDeque::new(), VecDeque::new());
        let clock_watch = ClockWatch::default();
        Replica {
            inner: inner.finish(now),
            outputs,
            announced: 0,
            applied_history,
            activity_window,
            clock_watch,
        }
    }
}
