//! Shows that the thread of the web server gets on.

use std::time::Duration;
use std::{io, thread};

use papo_service::Health;
use tokio::runtime::Runtime;
use tokio::sync::mpsc;

const INTERVAL: Duration = Duration::from_secs(1);
/// A web server that has run no new task for this long is stuck.
const STUCK: Duration = Duration::from_secs(60);

/// Starts a task that beats until the runtime ends.
///
/// Another thread wakes it, because the runtime prefers such tasks. Under overload, a timer would wait behind thousands of others.
pub(crate) fn start(runtime: &Runtime, health: &Health) -> io::Result<()> {
    let pulse = health.watch("web server", STUCK);
    let (wake, mut woken) = mpsc::channel(1);
    runtime.spawn(async move {
        pulse.beat();
        while woken.recv().await.is_some() {
            pulse.beat();
        }
    });
    thread::Builder::new().name("pulse".to_owned()).spawn(move || {
        while wake.blocking_send(()).is_ok() {
            thread::sleep(INTERVAL);
        }
    })?;
    Ok(())
}
