//! Polls the servidores all the time, and records changes on the timeline.

mod newcomer;
mod observer;

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::thread::{self, JoinHandle};
use std::time::Duration;

use papo_transport::OpenError;

use crate::status_poller::StatusPoller;
use crate::view::{Leadership, View};
use crate::{Reach, Timeline};
use observer::Observer;

/// The interval at which each servidor is polled.
const EVERY: Duration = Duration::from_millis(50);
/// A servidor that does not answer for this long counts as lost.
const PATIENCE: Duration = Duration::from_millis(400);

/// Polls the status of every servidor directly, 20 times a second, until [`Watch::finish`]. Records changes on the timeline.
#[derive(Debug)]
pub struct Watch {
    shared: Arc<Shared>,
    thread: Option<JoinHandle<()>>,
}

/// What a watch has observed. Times are relative to the timeline's start. They can be late by one polling interval and the delay
/// of an answer.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct WatchReport {
    /// Each coordinator, and when it was first observed.
    pub leaderships: Vec<(Duration, Leadership)>,
    /// The times at which the cluster became healthy again: all expected servidores follow one coordinator and have caught up.
    pub recovered: Vec<Duration>,
    /// Whether the cluster is healthy now.
    pub is_whole: bool,
    /// Violations that no fault excuses, in one sentence each: two coordinators of one epoch.
    pub conflicts: Vec<String>,
    /// New disks that became voters before they had caught up, in one sentence each. They could have helped to elect a
    /// coordinator that lacks committed entries.
    pub premature: Vec<String>,
    /// The latest status of each servidor.
    pub view: View,
}

#[derive(Debug, Default)]
struct Shared {
    watched: Mutex<WatchReport>,
    stop: AtomicBool,
}

/// Why a watch could not be started.
#[derive(Debug, thiserror::Error)]
pub enum WatchError {
    /// There are no sockets left.
    #[error(transparent)]
    Socket(#[from] OpenError),
    /// A thread could not be started.
    #[error("cannot start a thread: {0}")]
    Thread(#[from] std::io::Error),
}

impl Watch {
    /// Starts a watch. Faults are recorded only after the cluster has been healthy for the first time.
    ///
    /// # Errors
    /// If the system has no sockets or threads left.
    pub fn start(reach: &Reach, timeline: &Timeline) -> Result<Self, WatchError> {
        Self::start_with_optional(reach, &BTreeMap::new(), timeline)
    }

    /// Like [`Watch::start`], but also polls servidores that may come and go (see [`View::optional`]).
    ///
    /// # Errors
    /// If the system has no sockets or threads left.
    pub fn start_with_optional(
        reach: &Reach,
        optional: &BTreeMap<String, SocketAddr>,
        timeline: &Timeline,
    ) -> Result<Self, WatchError> {
        let shared = Arc::new(Shared::default());
        let mut poller = StatusPoller::of(&reach.context, reach.servidores.iter().chain(optional))?;
        let mut observer = Observer::new(reach.servidores.keys().cloned());
        let (seen, timeline) = (Arc::clone(&shared), timeline.clone());
        let watch = move || {
            while !seen.stop.load(Ordering::Relaxed) {
                for (name, status) in poller.turn(EVERY, PATIENCE, EVERY) {
                    let mut watched = seen.watched();
                    observer.saw(&name, status, &mut watched, &timeline);
                }
            }
        };
        let thread = thread::Builder::new().name("watch".to_owned()).spawn(watch)?;
        Ok(Self { shared, thread: Some(thread) })
    }

    /// Returns what was observed so far.
    pub fn seen(&self) -> WatchReport {
        self.shared.watched().clone()
    }

    /// Ends the watch, and returns what it observed.
    pub fn finish(self) -> WatchReport {
        self.seen()
    }
}

impl Drop for Watch {
    fn drop(&mut self) {
        self.shared.stop.store(true, Ordering::Relaxed);
        if let Some(thread) = self.thread.take()
            && thread.join().is_err()
        {
            tracing::error!("the watch has panicked");
        }
    }
}

impl Shared {
    fn watched(&self) -> MutexGuard<'_, WatchReport> {
        self.watched.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
