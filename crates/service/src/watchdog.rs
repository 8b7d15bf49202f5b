//! Ends a service in which a thread spins, so that whoever runs the service replaces it.
//!
//! Only the thread's own processor time counts. So a thread that waits for a disk, for a processor or for a suspended machine is
//! left alone. That time comes from `/proc`, so other systems than Linux have no watchdog.

use std::collections::HashMap;
use std::io;
use std::thread::{self, ThreadId};
use std::time::Duration;

use crate::Health;
use crate::activity::{self, KnownThread, ThreadState, lock};
use crate::panics::end_with_bug;
use crate::process::processor_time;

/// How much processor time a loop may use without progress.
const LOOP_LIMIT: Duration = Duration::from_secs(10);
/// The same for one job of another thread. Checking an imported password or reading a huge list may rightly take many seconds.
const JOB_LIMIT: Duration = Duration::from_secs(60);
/// How often the threads are looked at.
const INTERVAL: Duration = Duration::from_secs(1);

/// Starts the watchdog. It acts once the service has started, and ends with the process.
pub(crate) fn start(health: Health) -> io::Result<()> {
    thread::Builder::new().name("watchdog".to_owned()).spawn(move || {
        let mut samples = HashMap::new();
        loop {
            thread::sleep(INTERVAL);
            if health.is_started() {
                samples = activity::threads().iter().filter_map(|thread| examine(thread, &samples)).collect();
            }
        }
    })?;
    Ok(())
}

/// Ends the process if the thread has stalled. Returns nothing for a thread that is not watched now.
fn examine(thread: &KnownThread, earlier: &HashMap<ThreadId, Sample>) -> Option<(ThreadId, Sample)> {
    let state = *lock(&thread.state);
    let limit = limit_of(state)?;
    let used = processor_time(thread.stat.as_ref()?)?;
    let id = thread.handle.id();
    let sample = Sample::after(earlier.get(&id).copied(), state.progress, used);
    if sample.wasted >= limit {
        let name = thread.handle.name().unwrap_or("?");
        end_with_bug(
            &format!("the thread `{name}` has used {limit:?} of processor time without progress"),
            state.activity,
        );
    }
    Some((id, sample))
}

fn limit_of(state: ThreadState) -> Option<Duration> {
    if state.is_loop { Some(LOOP_LIMIT) } else { state.activity.map(|_| JOB_LIMIT) }
}

/// One look at a thread.
#[derive(Clone, Copy, Debug)]
struct Sample {
    progress: u64,
    /// All its processor time.
    used: Duration,
    /// Its processor time since progress was last seen.
    wasted: Duration,
}

impl Sample {
    fn after(earlier: Option<Self>, progress: u64, used: Duration) -> Self {
        let wasted = match earlier.filter(|earlier| earlier.progress == progress) {
            // A virtual machine may charge its whole suspension to the thread that was running.
            Some(earlier) => earlier.wasted + used.saturating_sub(earlier.used).min(2 * INTERVAL),
            None => Duration::ZERO,
        };
        Self { progress, used, wasted }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Activity;

    /// Each look finds a count of progress, and seconds of processor time.
    fn stalls(looks: impl IntoIterator<Item = (u64, u64)>) -> bool {
        let mut last = None;
        looks.into_iter().any(|(progress, used)| {
            let sample = Sample::after(last, progress, Duration::from_secs(used));
            last.insert(sample).wasted >= LOOP_LIMIT
        })
    }

    fn state() -> ThreadState {
        activity::update(|state| *state)
    }

    #[test]
    fn only_processor_time_without_progress_is_a_stall() {
        assert!(stalls((500..=510).map(|second| (7, second))));
        assert!(!stalls((500..510).map(|second| (7, second))));
        assert!(stalls((0..=100).map(|second| (7, second / 10))), "it spins on a crowded machine");
        assert!(!stalls((0..1000).map(|_| (7, 500))), "it waits for a disk");
        assert!(!stalls((0..1000).map(|second| (second / 9, second))), "it is busy, and gets on");
        assert!(!stalls([(7, 1), (7, 3600), (7, 3601)]), "its machine was suspended");
    }

    #[test]
    fn a_loop_gets_on_with_beats_and_entries_but_not_with_the_steps_of_a_request() {
        let pulse = Health::new().watch("loop", LOOP_LIMIT);
        pulse.beat();
        let before = state().progress;
        Activity::Request("login").run(|| assert_eq!(limit_of(state()), Some(LOOP_LIMIT)));
        assert_eq!(state().progress, before);
        Activity::Entry { index: 1, target: "the state" }.run(|| ());
        pulse.beat();
        assert_eq!(state().progress, before + 2);
        drop(pulse);
        assert_eq!(limit_of(state()), None);
    }

    #[test]
    fn another_thread_is_watched_during_each_job() {
        let job = || Activity::Job("read").run(state);
        assert_ne!(job().progress, job().progress);
        assert_eq!(limit_of(job()), Some(JOB_LIMIT));
        assert_eq!(crate::contain_panic("read", || panic!("a bug")), None::<()>);
        assert_eq!(limit_of(state()), None);
    }
}
