//! The bytes of the answers that a connection has asked for and not read. One short request can bring half a megabyte.

use std::io::{self, Write};
use std::sync::{Arc, Mutex, OnceLock, PoisonError};

use papo_client::{Answer, Event, RequestOutcome};
use papo_wire::reply::size_bound;

/// So much is part of what every connection may take.
const FREE: usize = 32 * 1024;

type Watcher = Box<dyn Fn(usize) + Send + Sync>;

/// The count of one connection.
#[derive(Default)]
pub(crate) struct Backlog {
    bytes: Mutex<usize>,
    watcher: OnceLock<Watcher>,
}

impl std::fmt::Debug for Backlog {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_tuple("Backlog").field(&self.bytes).finish()
    }
}

/// The bytes of one answer. They count until this is dropped.
#[derive(Debug)]
pub(crate) struct Held(Arc<Backlog>, usize);

impl Backlog {
    /// From now on, tells `watcher` how far the count is beyond what is free.
    pub(crate) fn watch(&self, watcher: impl Fn(usize) + Send + Sync + 'static) {
        self.watcher.get_or_init(|| Box::new(watcher));
    }

    /// Counts an event, if it is an answer that can be long.
    pub(crate) fn hold(self: &Arc<Self>, event: &Event) -> Option<Held> {
        let Event::Answered(answered) = event else { return None };
        let RequestOutcome::Stored(answer) = &answered.outcome else { return None };
        let mut held = Held(Arc::clone(self), 0);
        held.add(size_of_answer(answer)?);
        Some(held)
    }

    fn change(&self, change: impl FnOnce(usize) -> usize) {
        let mut bytes = self.bytes.lock().unwrap_or_else(PoisonError::into_inner);
        let before = *bytes;
        *bytes = change(before);
        if let Some(watcher) = self.watcher.get().filter(|_| before.max(*bytes) > FREE) {
            watcher(bytes.saturating_sub(FREE));
        }
    }
}

impl Held {
    /// Counts more bytes for the same answer.
    pub(crate) fn add(&mut self, bytes: usize) {
        self.1 += bytes;
        self.0.change(|before| before + bytes);
    }
}

impl Drop for Held {
    fn drop(&mut self) {
        self.0.change(|before| before - self.1);
    }
}

fn size_of_answer(answer: &Answer) -> Option<usize> {
    struct Counter(usize);
    impl Write for Counter {
        fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
            self.0 += bytes.len();
            Ok(bytes.len())
        }

        fn flush(&mut self) -> io::Result<()> {
            Ok(())
        }
    }
    let names = |names: &[String]| names.iter().map(|name| size_of::<String>() + name.len()).sum();
    match answer {
        Answer::Users(all) | Answer::Channels(all) => Some(names(all)),
        Answer::About(channel) => Some(names(&channel.users)),
        Answer::History(page) => Some(page.messages.iter().map(|message| size_bound(&message.record)).sum()),
        Answer::Read(reply) => {
            let mut counter = Counter(0);
            serde_json::to_writer(&mut counter, reply).ok().map(|()| counter.0)
        }
        _ => None,
    }
}
