//! Replaces damaged views while the servidor runs.
//!
//! What an entry changes in the views depends on the state before it, so the log is applied to a state of its own. After each step the new
//! file holds whole views of a part of the log, so the next start completes what a crash has interrupted.

use std::time::{Duration, Instant};

use papo_chat::ChatState;
use papo_protocol::log::Index;
use papo_service::Activity;

use super::file::ViewsFile;
use super::open::recreate;
use super::source::ViewsSource;
use crate::error::ReadError;
use crate::log::LogReader;

/// How many entries one step applies. Requests wait meanwhile, and erased texts stay in the log's WAL.
const STEP: Index = 1024;

/// How soon to try again after meeting a damaged entry, a full disk, or a data folder that is gone.
pub(super) const RETRY: Duration = Duration::from_millis(200);

/// A rebuild in progress.
pub(super) struct Rebuild {
    /// `None` until the new file could be created.
    file: Option<ViewsFile>,
    chat: ChatState,
    next_step: Instant,
    /// The damaged entry that was last reported.
    waits_for: Option<Index>,
    /// How many new files were damaged before they were complete.
    pub(super) failures: u32,
}

impl Rebuild {
    pub(super) fn new(failures: u32) -> Self {
        Self { file: None, chat: ChatState::new(), next_step: Instant::now(), waits_for: None, failures }
    }

    /// The time until the next step.
    pub(super) fn pause(&self) -> Duration {
        self.next_step.saturating_duration_since(Instant::now())
    }

    /// Does the next step, if it is due. Returns the new file once it is complete up to `until`.
    pub(super) fn step(
        &mut self,
        source: &ViewsSource,
        log: &LogReader,
        until: Index,
    ) -> Result<Option<ViewsFile>, ReadError> {
        if !self.pause().is_zero() {
            return Ok(None);
        }
        let before = self.chat.last_applied();
        let stepped = self.advance(source, log, until);
        if self.chat.last_applied() == before {
            self.next_step = Instant::now() + RETRY;
        }
        match stepped {
            Err(ReadError::DamagedEntry { index, .. }) if self.waits_for.replace(index) == Some(index) => {
                Ok(None)
            }
            stepped => stepped.map(|()| self.file.take_if(|file| file.applied >= until)),
        }
    }

    fn advance(&mut self, source: &ViewsSource, log: &LogReader, until: Index) -> Result<(), ReadError> {
        let file = match &mut self.file {
            Some(file) => file,
            None if source.dir.is_gone() => return Ok(()),
            None => {
                let path = source.dir.views();
                let file = recreate(&path).and_then(|opened| ViewsFile::start(opened, source));
                self.file.insert(file.map_err(|error| ReadError::new(&path, &error))?)
            }
        };
        let (chat, mut updates) = (&mut self.chat, Vec::new());
        let count = STEP.min(until - chat.last_applied()) as usize;
        if !file.is_saved() || count == 0 {
            return file.save(log);
        }
        let scanned = log.scan_some(chat.last_applied() + 1, count, |entry| {
            let activity = Activity::Entry { index: entry.index, target: "the views" };
            updates.extend(activity.run(|| chat.apply(&entry)).view_update);
        });
        file.submit(updates, chat.last_applied());
        file.save(log)?;
        scanned.map(drop)
    }
}
