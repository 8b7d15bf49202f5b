//! Clients that talk while things break, and record what they are answered and shown.
//!
//! [`Load`] has clients with sessions, plain ones that behave like clients of the old system, and one that uploads files.
//! [`Sessions`] has only the clients with sessions, and can pause them. `workload` decides what they do, without I/O.

mod client;
mod plain;
mod record;
mod sessions;
mod settings;
mod shared;
mod uploader;
mod words;
mod workload;

use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::thread::{self, JoinHandle};
use std::time::{Duration, Instant};

use papo_client::StartError;
use papo_transport::OpenError;

use crate::audit::JournalError;
use crate::{Reach, Timeline};
use plain::Plain;
use uploader::Uploader;

pub use record::{FailedRequest, LoadRecord};
pub use sessions::{Rest, Sessions};
pub(crate) use settings::Bot;
pub use settings::{Bots, LoadSettings};
pub use shared::Counters;
pub use workload::Conversation;

const BETWEEN_LOOKS: Duration = Duration::from_millis(20);

/// Clients that work on their own threads until [`Load::finish`]. If this is dropped, they stop without waiting for anything.
#[derive(Debug)]
pub struct Load {
    sessions: Sessions,
    /// The clients outside of the client library.
    plain: Vec<JoinHandle<()>>,
    timeline: Timeline,
    began: Duration,
    settings: LoadSettings,
}

/// Why a load could not be started or recorded.
#[derive(Debug, thiserror::Error)]
pub enum LoadError {
    /// The client library could not be started.
    #[error(transparent)]
    Client(#[from] StartError),
    /// There are no sockets left.
    #[error(transparent)]
    Socket(#[from] OpenError),
    /// A thread could not be started.
    #[error("cannot start a thread: {0}")]
    Thread(#[from] std::io::Error),
    /// The ledger cannot be written. No conclusions can be drawn from the incomplete file.
    #[error(transparent)]
    Journal(#[from] JournalError),
    /// A thread of the load panicked. Its message is in the log.
    #[error("a client of the load panicked")]
    Panicked,
}

/// Too few messages were acknowledged in time.
#[derive(Debug, thiserror::Error)]
#[error("{acknowledged} messages were acknowledged within {within:?}, and {expected} were waited for{}", trouble.as_ref().map_or_else(String::new, |trouble| format!(": {trouble}")))]
pub struct NotServed {
    expected: u64,
    acknowledged: u64,
    within: Duration,
    /// The first problem of a client, if any.
    trouble: Option<String>,
}

impl Load {
    /// Starts the clients. Each logs in, and talks as soon as the channels exist.
    ///
    /// # Errors
    /// If the system has no sockets or threads left, or the ledger cannot be created.
    pub fn start(reach: &Reach, settings: &LoadSettings, timeline: &Timeline) -> Result<Self, LoadError> {
        let began = timeline.now();
        let sessions = Sessions::start(
            &reach.context,
            &reach.client_settings(),
            settings,
            timeline,
            Counters::default(),
        )?;
        let mut plain = Vec::new();
        for number in 0..settings.plain {
            let shared = Arc::clone(&sessions.shared);
            let client = Plain::new(number, &reach.context, &reach.brokers, settings, shared)?;
            let thread = thread::Builder::new().name(format!("plain-{number}"));
            plain.push(thread.spawn(move || client.talk())?);
        }
        if settings.files > 0.0 {
            let shared = Arc::clone(&sessions.shared);
            let uploader = Uploader::new(&reach.context, &reach.brokers, settings, shared)?;
            plain.push(thread::Builder::new().name("uploader".to_owned()).spawn(move || uploader.run())?);
        }
        Ok(Self { sessions, plain, timeline: timeline.clone(), began, settings: settings.clone() })
    }

    /// Returns the number of messages that were acknowledged so far.
    pub fn acknowledged(&self) -> u64 {
        self.sessions.counters().acknowledged.get()
    }

    /// Returns the number of files that were confirmed so far.
    pub fn confirmed_files(&self) -> u64 {
        self.sessions.counters().files.get()
    }

    /// Lets the upload in progress fail, since the chat will come back without its last writes. Other clients are not told.
    pub fn expect_restore(&self) {
        self.sessions.shared.restoring.store(true, Ordering::Relaxed);
    }

    /// Waits until `count` more messages were acknowledged.
    ///
    /// # Errors
    /// If that takes longer than `limit`.
    pub fn wait_for_more(&self, count: u64, limit: Duration) -> Result<(), NotServed> {
        let (before, began) = (self.acknowledged(), Instant::now());
        while self.acknowledged() < before + count {
            if began.elapsed() >= limit {
                let acknowledged = self.acknowledged() - before;
                let trouble = self.sessions.shared.first_trouble();
                return Err(NotServed { expected: count, acknowledged, within: limit, trouble });
            }
            thread::sleep(BETWEEN_LOOKS);
        }
        Ok(())
    }

    /// Ends the load. Clients say nothing new, and retry their open requests until they are answered, for at most `patience`.
    /// Then they have the same time again to be shown what they missed.
    ///
    /// # Errors
    /// If the ledger's file is incomplete, or a thread of the load panicked.
    pub fn finish(mut self, patience: Duration) -> Result<LoadRecord, LoadError> {
        let stopped = self.timeline.now();
        let shared = Arc::clone(&self.sessions.shared);
        shared.stop.store(true, Ordering::Relaxed);
        let rest = self.sessions.rest(patience)?;
        shared.give_up.store(true, Ordering::Relaxed);
        for thread in self.plain.drain(..) {
            thread.join().map_err(|_| LoadError::Panicked)?;
        }
        let ledger = shared.recorder.clone().finish()?;
        Ok(LoadRecord {
            seed: self.settings.seed,
            began: self.began,
            stopped,
            period: self.settings.period(),
            speakers: rest.names.into_iter().collect(),
            failures: shared.take_failures(),
            troubles: [rest.troubles, shared.take_troubles()].concat(),
            ledger,
        })
    }
}

impl Drop for Load {
    fn drop(&mut self) {
        self.sessions.shared.stop.store(true, Ordering::Relaxed);
        self.sessions.shared.give_up.store(true, Ordering::Relaxed);
    }
}
