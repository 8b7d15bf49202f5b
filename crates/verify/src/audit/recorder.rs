use std::fs::File;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Instant;

use crate::audit::event::{Entry, Event};
use crate::audit::ledger::{Ledger, line};

/// Records a ledger while things happen. Clones write to the same ledger, from any thread.
///
/// With a journal, every entry is handed to the operating system before `record` returns, so the death of the process loses
/// nothing.
#[derive(Clone, Debug)]
pub struct Recorder {
    began: Instant,
    inner: Arc<Mutex<Inner>>,
}

/// The journal could not be written, so the ledger on disk is incomplete.
#[derive(Debug, thiserror::Error)]
#[error("cannot write the ledger to {}", path.display())]
pub struct JournalError {
    path: PathBuf,
    source: std::io::Error,
}

#[derive(Debug, Default)]
struct Inner {
    ledger: Ledger,
    journal: Option<LedgerFile>,
    failure: Option<JournalError>,
}

#[derive(Debug)]
struct LedgerFile {
    path: PathBuf,
    file: File,
}

impl Default for Recorder {
    fn default() -> Self {
        Self::new()
    }
}

impl Recorder {
    /// Starts a ledger in memory.
    pub fn new() -> Self {
        Self { began: Instant::now(), inner: Arc::default() }
    }

    /// Starts a ledger that is also written to `path`. The file must not exist yet, because evidence is never overwritten.
    ///
    /// # Errors
    /// If the file exists or cannot be created.
    pub fn with_journal(path: &Path) -> Result<Self, JournalError> {
        let file = File::create_new(path).map_err(|source| JournalError { path: path.into(), source })?;
        let recorder = Self::new();
        recorder.inner().journal = Some(LedgerFile { path: path.into(), file });
        Ok(recorder)
    }

    /// Returns the microseconds since the ledger began.
    pub fn now(&self) -> u64 {
        u64::try_from(self.began.elapsed().as_micros()).expect("no test runs for 500 000 years")
    }

    /// Records that `event` happens to `client` now.
    ///
    /// A failing journal does not stop the observer. The error is kept, and [`Recorder::finish`] returns it.
    pub fn record(&self, client: &str, event: Event) {
        let mut inner = self.inner();
        // Read under the lock, so that times never decrease along the ledger.
        inner.append(Entry { at: self.now(), client: client.to_owned(), event });
    }

    /// Puts an event that was recorded and taken out before back into the ledger, with the current time. It is not written to the
    /// journal again.
    pub fn recall(&self, client: &str, event: Event) {
        let mut inner = self.inner();
        inner.ledger.push(Entry { at: self.now(), client: client.to_owned(), event });
    }

    /// Takes everything recorded so far out of memory, and continues. The journal keeps its content.
    ///
    /// # Errors
    /// If the journal has failed, so that the file is incomplete.
    pub fn take(&self) -> Result<Ledger, JournalError> {
        let mut inner = self.inner();
        match inner.failure.take() {
            Some(failure) => Err(failure),
            None => Ok(std::mem::take(&mut inner.ledger)),
        }
    }

    /// Syncs the journal to the disk and ends the recording.
    ///
    /// # Errors
    /// If the journal has failed, so that the file is incomplete.
    pub fn finish(self) -> Result<Ledger, JournalError> {
        if let Some(LedgerFile { path, file }) = self.inner().journal.take() {
            file.sync_all().map_err(|source| JournalError { path, source })?;
        }
        self.take()
    }

    fn inner(&self) -> MutexGuard<'_, Inner> {
        self.inner.lock().expect("nothing panics while it holds the ledger")
    }
}

impl Inner {
    fn append(&mut self, entry: Entry) {
        if let Some(LedgerFile { path, file }) = &mut self.journal
            && let Err(source) = file.write_all(&line(&entry))
        {
            self.failure.get_or_insert(JournalError { path: path.clone(), source });
            self.journal = None;
        }
        self.ledger.push(entry);
    }
}

#[cfg(test)]
mod tests {
    use super::{Event, File, LedgerFile, Recorder};

    #[test]
    fn a_failing_journal_is_reported_and_does_not_stop_the_load() {
        let file = tempfile::NamedTempFile::new().expect("a file can be made");
        let recorder = Recorder::new();
        let unwritable = File::open(file.path()).expect("it exists");
        recorder.inner().journal = Some(LedgerFile { path: file.path().into(), file: unwritable });
        recorder.record("ana", Event::CaughtUp { index: 1 });
        recorder.record("ana", Event::CaughtUp { index: 2 });
        let error = recorder.take().expect_err("nothing could be written");
        assert!(error.to_string().contains("cannot write the ledger"), "{error}");
        assert_eq!(recorder.take().expect("it was told once").entries().len(), 2);
    }
}
