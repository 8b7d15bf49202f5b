//! The state behind the Kubernetes probes: whether a process has started, is ready, and is alive.

use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use crate::activity;

/// The health of this process. Clones share it. Reading and writing never block for long.
#[derive(Clone, Debug)]
pub struct Health {
    shared: Arc<Shared>,
}

#[derive(Debug)]
struct Shared {
    born: Instant,
    started: AtomicBool,
    /// Why the process is not ready; `None` if it is.
    obstacle: Mutex<Option<String>>,
    watched: Mutex<Vec<Arc<WatchedLoop>>>,
}

/// A loop that must report regularly.
#[derive(Debug)]
struct WatchedLoop {
    name: &'static str,
    limit: Duration,
    /// Milliseconds from the start of the process to the last beat; `u64::MAX` once the loop has ended normally.
    last: AtomicU64,
}

/// Lets a loop report that it still turns. Dropping it ends the supervision.
///
/// The thread that beats is watched too, and must be the one that drops this. Once the service has started, it exits if that
/// thread uses ten seconds of processor time without progress.
#[derive(Debug)]
pub struct Pulse {
    born: Instant,
    watched: Arc<WatchedLoop>,
}

impl Pulse {
    /// Reports that the loop has turned. Costs one clock reading, and no system call.
    pub fn beat(&self) {
        self.watched.last.store(millis(self.born.elapsed()), Ordering::Relaxed);
        self.note_progress();
    }

    /// Reports progress within a turn, which may be long under overload.
    pub fn note_progress(&self) {
        activity::update(|state| {
            state.is_loop = true;
            state.progress += 1;
        });
    }
}

impl Drop for Pulse {
    fn drop(&mut self) {
        self.watched.last.store(u64::MAX, Ordering::Relaxed);
        activity::update(|state| state.is_loop = false);
    }
}

impl Default for Health {
    fn default() -> Self {
        Self::new()
    }
}

impl Health {
    /// Creates the state of a process that has not started and is not ready.
    pub fn new() -> Self {
        let shared = Shared {
            born: Instant::now(),
            started: AtomicBool::new(false),
            obstacle: Mutex::new(Some("starting".to_owned())),
            watched: Mutex::new(Vec::new()),
        };
        Self { shared: Arc::new(shared) }
    }

    /// Marks the process as started: `/startupz` succeeds from now on.
    pub fn set_started(&self) {
        self.shared.started.store(true, Ordering::Relaxed);
    }

    /// Marks the process as ready.
    pub fn set_ready(&self) {
        *self.obstacle() = None;
    }

    /// Marks the process as not ready, with the reason.
    pub fn set_not_ready(&self, why: impl Into<String>) {
        *self.obstacle() = Some(why.into());
    }

    /// Watches a loop called `name`. `/livez` fails while the loop has not called [`Pulse::beat`] for `limit`. An idle loop
    /// must wake up for it, so choose seconds rather than milliseconds.
    pub fn watch(&self, name: &'static str, limit: Duration) -> Pulse {
        let last = AtomicU64::new(millis(self.shared.born.elapsed()));
        let watched = Arc::new(WatchedLoop { name, limit, last });
        self.shared.watched.lock().unwrap_or_else(PoisonError::into_inner).push(Arc::clone(&watched));
        Pulse { born: self.shared.born, watched }
    }

    /// Returns whether the process has started.
    pub fn is_started(&self) -> bool {
        self.shared.started.load(Ordering::Relaxed)
    }

    /// Returns whether the process is ready, or the reason why not.
    pub fn ready(&self) -> Result<(), String> {
        self.obstacle().clone().map_or(Ok(()), Err)
    }

    /// Returns the names of the watched loops that are stuck, as an error if there are any.
    pub fn live(&self) -> Result<(), String> {
        self.live_at(self.shared.born.elapsed())
    }

    fn live_at(&self, now: Duration) -> Result<(), String> {
        let mut watched = self.shared.watched.lock().unwrap_or_else(PoisonError::into_inner);
        watched.retain(|watched| watched.last.load(Ordering::Relaxed) != u64::MAX);
        let silent: Vec<String> = watched
            .iter()
            .filter_map(|watched| {
                let last = watched.last.load(Ordering::Relaxed);
                let silence = Duration::from_millis(millis(now).saturating_sub(last));
                (silence > watched.limit).then(|| format!("{} has not turned for {silence:?}", watched.name))
            })
            .collect();
        if silent.is_empty() { Ok(()) } else { Err(silent.join(", ")) }
    }

    fn obstacle(&self) -> MutexGuard<'_, Option<String>> {
        self.shared.obstacle.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

fn millis(span: Duration) -> u64 {
    u64::try_from(span.as_millis()).expect("a process does not run for half a billion years")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_process_becomes_ready_and_reports_why_it_is_unready() {
        let health = Health::new();
        assert!(!health.is_started());
        assert_eq!(health.ready(), Err("starting".to_owned()));
        health.set_started();
        health.set_ready();
        assert!(health.is_started());
        assert_eq!(health.ready(), Ok(()));
        health.set_not_ready("no coordinator");
        assert_eq!(health.ready(), Err("no coordinator".to_owned()));
    }

    #[test]
    fn a_stalled_loop_is_reported() {
        let health = Health::new();
        let pulse = health.watch("ordering", Duration::from_secs(2));
        let calm = health.watch("calm", Duration::from_secs(3600));
        pulse.beat();
        assert_eq!(health.live(), Ok(()));
        let later = health.live_at(Duration::from_secs(10)).expect_err("ten seconds of silence");
        assert!(later.contains("ordering has not turned for"), "{later}");
        assert!(!later.contains("calm"), "{later}");
        drop(calm);
    }

    #[test]
    fn a_loop_that_ended_is_no_longer_watched() {
        let health = Health::new();
        drop(health.watch("short", Duration::from_millis(1)));
        assert_eq!(health.live_at(Duration::from_secs(10)), Ok(()));
    }
}
