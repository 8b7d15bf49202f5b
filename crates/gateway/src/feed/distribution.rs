//! Puts each event into its connection's [`Backlog`], on the client's thread.
//!
//! Queueing an event is far quicker than sending it. So that thread waits when it is ahead of the web server's, or a few messages to
//! everybody would fill the memory. It never waits for a slow reader.

use std::collections::HashMap;
use std::io::{self, Write};
use std::sync::{Arc, Mutex, PoisonError, Weak};
use std::time::Instant;

use papo_client::{Answer, Event, Record, RequestOutcome, SessionId, Signal};
use papo_protocol::wire::reply::size_bound;
use prometheus_client::metrics::counter::Counter;
use serde::Serialize;
use tokio::sync::oneshot;

use super::backlog::{Backlog, shared_message};
use super::wakes::Wakes;
use crate::memory::figures::BATCH;

/// A channel's name and index in the positions of a session.
const POSITION: usize = 100;

/// The backlog of each session.
pub(crate) type Backlogs = Arc<Mutex<HashMap<SessionId, Arc<Backlog>>>>;

pub(crate) struct Distribution {
    backlogs: Backlogs,
    too_slow: Counter,
    wakes: Wakes,
    /// The bytes of the current batch.
    bytes: usize,
    /// Ends when the connections of the previous batch have had their turn.
    previous: Option<oneshot::Receiver<()>>,
    /// The latest record with its size, which is measured once for all its readers.
    measured: (Weak<Record>, usize),
}

impl Distribution {
    pub(crate) fn new(backlogs: Backlogs, too_slow: Counter, wakes: Wakes) -> Self {
        Self { backlogs, too_slow, wakes, bytes: 0, previous: None, measured: Default::default() }
    }

    pub(crate) fn deliver(&mut self, session: SessionId, event: Event) {
        let (size, message) = (self.size_of(&event), shared_message(&event));
        let backlogs = || self.backlogs.lock().unwrap_or_else(PoisonError::into_inner);
        let Some(backlog) = backlogs().get(&session).cloned() else { return };
        if let Some((bytes, reader)) = backlog.push(event, size, Instant::now()) {
            self.bytes += bytes;
            if let Some(reader) = reader {
                self.wakes.wake(message, reader);
            }
        } else {
            backlogs().remove(&session);
            self.too_slow.inc();
        }
        if self.bytes >= BATCH {
            self.end_batch();
        }
    }

    fn end_batch(&mut self) {
        self.bytes = 0;
        if let Some(previous) = self.previous.replace(self.wakes.mark()) {
            let _closed = previous.blocking_recv();
        }
    }

    fn size_of(&mut self, event: &Event) -> usize {
        let content = match event {
            Event::Message(shown) => {
                if self.measured.0.as_ptr() != Arc::as_ptr(&shown.record) {
                    self.measured = (Arc::downgrade(&shown.record), size_bound(&shown.record));
                }
                return self.measured.1;
            }
            Event::Answered(answered) => size_of_answer(&answered.outcome),
            Event::Progress(saved) => (saved.channels.len() + saved.delivered.len()) * POSITION,
            Event::Signal(signal @ (Signal::Ephemeral { .. } | Signal::CallChanged(_))) => {
                size_as_json(signal)
            }
            _ => 0,
        };
        size_of::<Event>() + content
    }
}

fn size_of_answer(outcome: &RequestOutcome) -> usize {
    let RequestOutcome::Stored(answer) = outcome else { return 0 };
    let names = |names: &[String]| names.iter().map(|name| size_of::<String>() + name.len()).sum();
    match answer {
        Answer::Users(all) | Answer::Channels(all) => names(all),
        Answer::About(channel) => names(&channel.users),
        Answer::History(page) => page.messages.iter().map(|message| size_bound(&message.record)).sum(),
        Answer::Read(reply) => size_as_json(reply),
        _ => 0,
    }
}

pub(crate) fn size_as_json(value: &impl Serialize) -> usize {
    struct Length(usize);
    impl Write for Length {
        fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
            self.0 += bytes.len();
            Ok(bytes.len())
        }

        fn flush(&mut self) -> io::Result<()> {
            Ok(())
        }
    }
    let mut length = Length(0);
    serde_json::to_writer(&mut length, value).map_or(0, |()| length.0)
}
