use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::mpsc::{Receiver, RecvTimeoutError, SyncSender};
use std::time::Duration;

use papo_chat::ViewUpdate;
use papo_protocol::log::{ErasableData, Index};
use papo_service::Activity;
use rusqlite::{Connection, Transaction};

use super::index::Lists;
use super::open::{OpenedViews, note_applied};
use super::query::{PageQuery, Records, RecordsQuery, Since, SinceQuery, TimelinePage};
use super::read::ReadContext;
use super::reader::{SavedViews, ViewsSource};
use crate::checkpoint::Checkpoints;
use crate::disk_error::DiskError;
use crate::error::ReadError;
use crate::event::Reporter;
use crate::log::LogReader;
use crate::sqlite;

/// How many jobs are taken together, so that one transaction can index them all.
const TOGETHER: usize = 1024;

/// How soon to try again to index what a full disk had no room for, if nothing else happens.
const RETRY: Duration = Duration::from_millis(200);

/// Receives the answer.
pub(super) type Reply<T> = Box<dyn FnOnce(Result<T, ReadError>) + Send>;

/// Reads and replies. It gets an error instead of the thread if the store is closed.
pub(super) type TablesJob = Box<dyn FnOnce(Result<&mut ViewsThread, ReadError>) + Send>;

/// A request to the thread.
pub(super) enum Job {
    Index { updates: Vec<ViewUpdate>, applied: Index },
    Page(PageQuery, Reply<TimelinePage>),
    Since(SinceQuery, Reply<Since>),
    Records(RecordsQuery, Reply<Records>),
    Tables(TablesJob),
    Settle(SyncSender<()>),
}

impl Job {
    /// Answers that the store is closed.
    pub(super) fn refuse(self) {
        match self {
            Self::Index { .. } | Self::Settle(_) => {}
            Self::Page(_, reply) => reply(Err(ReadError::Stopped)),
            Self::Since(_, reply) => reply(Err(ReadError::Stopped)),
            Self::Records(_, reply) => reply(Err(ReadError::Stopped)),
            Self::Tables(job) => job(Err(ReadError::Stopped)),
        }
    }
}

/// The thread's state.
pub(crate) struct ViewsThread {
    /// Declared before the connection, which must be the last one to close.
    checkpoints: Checkpoints,
    connection: Connection,
    path: PathBuf,
    log: LogReader,
    applied: Index,
    /// Submitted, but not indexed yet: they share a transaction with what follows, or wait for space.
    unsaved: Vec<(Vec<ViewUpdate>, Index)>,
    /// Data that must not be shown any more, but may still be on the disk.
    erased: BTreeSet<ErasableData>,
    reporter: Reporter,
    pub(super) source: ViewsSource,
}

impl ViewsThread {
    pub(crate) fn new(
        opened: OpenedViews,
        path: PathBuf,
        log: LogReader,
        checkpoints: Checkpoints,
        reporter: Reporter,
    ) -> Self {
        let OpenedViews { connection, applied, .. } = opened;
        let source =
            ViewsSource { dir: Arc::clone(log.dir()), saved: Arc::default(), reporter: reporter.clone() };
        source.publish(SavedViews { applied, ..SavedViews::default() });
        Self {
            connection,
            checkpoints,
            path,
            log,
            applied,
            unsaved: Vec::new(),
            erased: BTreeSet::new(),
            reporter,
            source,
        }
    }

    pub(super) fn run(mut self, jobs: &Receiver<Job>) {
        self.checkpoints.watch(&mut self.connection);
        loop {
            let first = match self.receive(jobs) {
                Ok(job) => Some(job),
                Err(RecvTimeoutError::Timeout) => None,
                Err(RecvTimeoutError::Disconnected) => break,
            };
            for job in first.into_iter().chain(jobs.try_iter().take(TOGETHER)) {
                if self.reporter.has_failed() {
                    job.refuse();
                } else {
                    self.carry_out(job);
                }
            }
            if let Err(error) = self.save().and_then(|()| self.forget_erased()) {
                self.give_up(&error);
            }
            self.publish();
        }
        if !self.reporter.has_failed()
            && let Err(error) = sqlite::checkpoint_on_close(&self.connection)
        {
            tracing::warn!(error = %error, "no checkpoint on close: the WAL stays");
        }
    }

    fn receive(&self, jobs: &Receiver<Job>) -> Result<Job, RecvTimeoutError> {
        if self.unsaved.is_empty() {
            jobs.recv().map_err(|_| RecvTimeoutError::Disconnected)
        } else {
            jobs.recv_timeout(RETRY)
        }
    }

    fn carry_out(&mut self, job: Job) {
        match job {
            Job::Index { updates, applied } => {
                self.erased.extend(updates.iter().flat_map(|update| &update.erases));
                self.unsaved.push((updates, applied));
            }
            Job::Page(query, reply) => reply(self.answer(|reading| reading.page(&query))),
            Job::Since(query, reply) => reply(self.answer(|reading| reading.since(&query))),
            Job::Records(query, reply) => reply(self.answer(|reading| reading.records(query))),
            Job::Tables(job) => job(Ok(self)),
            Job::Settle(done) => {
                if let Err(error) = self.save() {
                    self.give_up(&error);
                }
                // The caller may have stopped waiting.
                let _ = done.send(());
            }
        }
    }

    /// Answers from views that include everything submitted so far. What a full disk has no room for is indexed for this read only.
    pub(super) fn answer<T>(
        &mut self,
        read: impl FnOnce(&ReadContext<'_>) -> Result<T, ReadError>,
    ) -> Result<T, ReadError> {
        let answer = self.save().and_then(|()| {
            let explain = |error: DiskError| ReadError::new(&self.path, &error);
            let (transaction, applied) =
                index_all(&mut self.connection, &self.unsaved, self.applied).map_err(explain)?;
            let context = ReadContext {
                connection: &transaction,
                path: &self.path,
                log: &self.log,
                erased: &self.erased,
                applied,
            };
            contain_read(|| read(&context))
        });
        if let Err(error) = &answer {
            self.give_up(error);
        }
        answer
    }

    /// Saves what was submitted, and returns whether other connections can now read all of it.
    pub(super) fn share(&mut self) -> bool {
        if let Err(error) = self.save() {
            self.give_up(&error);
        }
        self.publish();
        self.unsaved.is_empty() && !self.reporter.has_failed()
    }

    fn publish(&self) {
        self.source.publish(SavedViews { applied: self.applied, erased: self.erased.clone() });
    }

    /// Indexes what was submitted. If the disk is full, it stays queued.
    fn save(&mut self) -> Result<(), ReadError> {
        if self.unsaved.is_empty() {
            return Ok(());
        }
        match self.save_all() {
            Ok(applied) => {
                self.applied = applied;
                self.unsaved.clear();
                let checkpointed = self.checkpoints.turn(&self.connection);
                checkpointed.map_err(|error| ReadError::new(&self.path, &error))
            }
            Err(error) if error.is_full() => Ok(()),
            Err(error) => Err(ReadError::new(&self.path, &error)),
        }
    }

    fn save_all(&mut self) -> Result<Index, DiskError> {
        let (transaction, applied) = index_all(&mut self.connection, &self.unsaved, self.applied)?;
        if applied > self.applied {
            note_applied(&transaction, &self.log, applied)?;
        }
        transaction.commit()?;
        Ok(applied)
    }

    /// Forgets erasures that the log has carried out meanwhile.
    fn forget_erased(&mut self) -> Result<(), ReadError> {
        while let Some(first) = self.erased.first() {
            let entry = self.log.entry(first.index());
            let entry = entry.map_err(|error| ReadError::new(self.log.path(), &error))?;
            if entry.is_some_and(|entry| entry.holds(*first)) {
                break;
            }
            self.erased.pop_first();
        }
        Ok(())
    }

    fn give_up(&mut self, error: &ReadError) {
        report(&self.reporter, &self.path, error);
        if self.reporter.has_failed() {
            self.unsaved.clear();
        }
    }
}

/// Turns a panic into an error. A read changes nothing, and unwinding ends its statements and transactions, and frees its locks.
pub(super) fn contain_read<T>(read: impl FnOnce() -> Result<T, ReadError>) -> Result<T, ReadError> {
    Activity::Job("read").contain_panic(read).unwrap_or(Err(ReadError::Bug))
}

/// Reports a failure, and deletes damaged views so that the next start creates them again.
pub(super) fn report(reporter: &Reporter, views: &Path, error: &ReadError) {
    if let ReadError::Corrupt { path, .. } = error
        && path == views
        && let Err(error) = sqlite::remove(views)
    {
        tracing::warn!(path = %views.display(), %error, "damaged, and cannot be deleted");
    }
    reporter.fail_read(error);
}

/// Indexes updates after `applied` in a new transaction, and returns the index up to which that is complete.
fn index_all<'a>(
    connection: &'a mut Connection,
    updates: &[(Vec<ViewUpdate>, Index)],
    mut applied: Index,
) -> Result<(Transaction<'a>, Index), DiskError> {
    let transaction = connection.transaction()?;
    let mut lists = Lists::new(&transaction);
    for (updates, up_to) in updates {
        for update in updates.iter().filter(|update| update.index > applied) {
            Activity::Entry { index: update.index, target: "the views" }.run(|| {
                #[cfg(feature = "sabotage")]
                crate::sabotage::strike("views", &update.index.to_string());
                lists.add(update)
            })?;
        }
        applied = applied.max(*up_to);
    }
    drop(lists);
    Ok((transaction, applied))
}
