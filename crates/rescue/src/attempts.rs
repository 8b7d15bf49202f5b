//! Repeats a replay without the step that panicked or never ended, because such a step leaves the state half changed.

use std::panic::AssertUnwindSafe;
use std::sync::Arc;
use std::sync::atomic::Ordering::Relaxed;
use std::sync::atomic::{AtomicBool, AtomicU64};
use std::sync::mpsc::{self, RecvTimeoutError};
use std::thread;
use std::time::Duration;

use papo_service::stage::Stage;
use papo_service::{Failure, contain_panic};

use crate::replay::{Plan, Replay};
use crate::report::Cause;
use crate::source::Source;

/// Time is counted in these steps, so a suspended machine uses up only one.
const TICK: Duration = Duration::from_millis(100);
/// That of a main thread, on which a servidor applies entries.
const STACK_BYTES: usize = 8 << 20;

/// How far the thread of a replay is.
#[derive(Default)]
pub(crate) struct Progress {
    /// The last entry that is done.
    pub(crate) done: AtomicU64,
    /// Whether the core is applying the next one. It waits for no disk meanwhile.
    pub(crate) is_applying: AtomicBool,
    /// Whether only the deletions are left.
    pub(crate) is_deleting: AtomicBool,
}

pub(crate) fn replay(mut plan: Plan, patience: Duration) -> Result<(Replay, Vec<Source>), Failure> {
    loop {
        let progress = Arc::new(Progress::default());
        let cause = match attempt(plan.clone(), &progress, patience)? {
            Ok(replayed) => return Ok(replayed),
            Err(cause) => cause,
        };
        let failed = progress.done.load(Relaxed) + 1;
        let is_deleting = progress.is_deleting.load(Relaxed);
        if is_deleting && plan.adds_deletions {
            plan.adds_deletions = false;
        } else if !is_deleting && plan.stop.as_ref().is_none_or(|(stop, _)| failed < *stop) {
            plan.stop = Some((failed, cause));
        } else {
            return Err(Failure::broken_invariant(format!(
                "the replay cannot stop before entry {failed}: {cause}"
            )));
        }
    }
}

/// A thread that never ends cannot be stopped, and runs until the process exits.
fn attempt(
    plan: Plan,
    progress: &Arc<Progress>,
    patience: Duration,
) -> Result<Result<(Replay, Vec<Source>), Cause>, Failure> {
    let (sender, result) = mpsc::channel();
    let shared = Arc::clone(progress);
    thread::Builder::new().name("replay".to_owned()).stack_size(STACK_BYTES).spawn(move || {
        let replayed = contain_panic("replay", AssertUnwindSafe(|| Replay::run(plan, shared)));
        drop(sender.send(replayed));
    })?;
    let mut stage = Stage::new("replaying the log", "entries");
    let mut done = 0;
    let mut waited = Duration::ZERO;
    loop {
        match result.recv_timeout(TICK) {
            Ok(Some(replayed)) => return replayed.map(Ok),
            Ok(None) | Err(RecvTimeoutError::Disconnected) => return Ok(Err(Cause::Panic)),
            Err(RecvTimeoutError::Timeout) => {}
        }
        let before = std::mem::replace(&mut done, progress.done.load(Relaxed));
        let is_stuck = done == before && progress.is_applying.load(Relaxed);
        waited = if is_stuck { waited + TICK } else { Duration::ZERO };
        if waited > patience {
            return Ok(Err(Cause::Endless));
        }
        // Until then, the thread shows how it reads the logs.
        if done > 0 {
            stage.reached(done, None);
        }
    }
}
