use std::collections::BTreeSet;
use std::sync::Arc;
use std::sync::mpsc::{Receiver, RecvTimeoutError, SyncSender};
use std::time::{Duration, Instant};

use papo_chat::ViewUpdate;
use papo_protocol::log::{ErasableData, Index};
use papo_service::Activity;

use super::file::ViewsFile;
use super::open::OpenedViews;
use super::query::{PageQuery, Records, RecordsQuery, Since, SinceQuery, TimelinePage};
use super::read::ReadContext;
use super::rebuild::{RETRY, Rebuild};
use super::source::{SavedViews, ViewsSource};
use crate::disk_error::DiskError;
use crate::error::ReadError;
use crate::event::Reporter;
use crate::log::LogReader;

/// How many jobs are taken together, so that one transaction can index them all.
const TOGETHER: usize = 1024;

/// How often an idle thread looks for damage that other threads have found.
const IDLE: Duration = Duration::from_secs(1);

/// How long requests wait for a rebuild before they are refused. That is enough for a small chat, and a broker waits for a second.
const PATIENCE: Duration = Duration::from_millis(500);

/// After this many new files in a row were damaged, the disk is taken to be broken.
const MAX_FAILURES: u32 = 3;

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
    stage: Stage,
    log: LogReader,
    /// The index up to which the views must be complete before they answer.
    submitted: Index,
    /// Data that must not be shown any more, but may still be on the disk.
    erased: BTreeSet<ErasableData>,
    pub(super) source: ViewsSource,
}

enum Stage {
    Serving(Box<ViewsFile>),
    Rebuilding(Box<Rebuild>),
}

impl ViewsThread {
    pub(crate) fn new(opened: OpenedViews, log: LogReader, reporter: Reporter) -> Result<Self, DiskError> {
        let (source, submitted) = (ViewsSource::new(Arc::clone(log.dir()), reporter), opened.applied);
        let stage = Stage::Serving(Box::new(ViewsFile::start(opened, &source)?));
        let thread = Self { stage, log, submitted, erased: BTreeSet::new(), source };
        thread.publish();
        Ok(thread)
    }

    pub(super) fn run(mut self, jobs: &Receiver<Job>) {
        loop {
            let first = match jobs.recv_timeout(self.pause()) {
                Ok(job) => Some(job),
                Err(RecvTimeoutError::Timeout) => None,
                Err(RecvTimeoutError::Disconnected) => break,
            };
            for job in first.into_iter().chain(jobs.try_iter().take(TOGETHER)) {
                self.rebuild_if_damaged();
                if self.has_failed() {
                    job.refuse();
                } else {
                    self.carry_out(job);
                }
            }
            if !self.has_failed() {
                self.save();
                self.rebuild_if_damaged();
                self.continue_rebuild();
                self.forget_erased();
                self.publish();
            }
        }
        if !self.has_failed() {
            self.save();
            if let Stage::Serving(file) = self.stage {
                file.close();
            }
        }
    }

    /// How long to wait for a job.
    fn pause(&self) -> Duration {
        match &self.stage {
            _ if self.has_failed() => Duration::MAX,
            Stage::Serving(file) if file.is_saved() => IDLE,
            Stage::Serving(_) => RETRY,
            Stage::Rebuilding(rebuild) => rebuild.pause(),
        }
    }

    fn carry_out(&mut self, job: Job) {
        match job {
            Job::Index { updates, applied } => {
                self.erased.extend(updates.iter().flat_map(|update| &update.erases));
                self.submitted = self.submitted.max(applied);
                // A rebuild gets these from the log, so they need not wait in memory.
                if let Stage::Serving(file) = &mut self.stage {
                    file.submit(updates, applied);
                }
            }
            Job::Page(query, reply) => reply(self.answer(|reading| reading.page(&query))),
            Job::Since(query, reply) => reply(self.answer(|reading| reading.since(&query))),
            Job::Records(query, reply) => reply(self.answer(|reading| reading.records(query))),
            Job::Tables(job) => job(Ok(self)),
            Job::Settle(done) => {
                self.save();
                // The caller may have stopped waiting.
                let _ = done.send(());
            }
        }
    }

    /// Answers from views that include everything submitted so far.
    pub(super) fn answer<T>(
        &mut self,
        read: impl FnOnce(&ReadContext<'_>) -> Result<T, ReadError>,
    ) -> Result<T, ReadError> {
        let Stage::Serving(file) = &mut self.stage else { return Err(ReadError::Rebuilding) };
        let answer = file.read(&self.log, &self.erased, |context| {
            let found = contain_read(|| read(context))?;
            if self.source.is_erased_after(&context.used.borrow(), context.applied) {
                return Err(ReadError::Overtaken);
            }
            Ok(found)
        });
        answer.map_err(|error| self.report(error))
    }

    /// Saves what was submitted, and returns whether other connections can now read all of it.
    pub(super) fn share(&mut self) -> bool {
        self.save();
        self.publish();
        matches!(&self.stage, Stage::Serving(file) if file.is_saved()) && !self.has_failed()
    }

    fn publish(&self) {
        if let Stage::Serving(file) = &self.stage {
            let erased = self.erased.clone();
            self.source.publish(SavedViews { applied: file.applied, log: file.identity, erased });
        }
    }

    fn save(&mut self) {
        if let Stage::Serving(file) = &mut self.stage
            && let Err(error) = file.save(&self.log)
        {
            self.report(error);
        }
    }

    /// Begins a rebuild if any thread has found damage.
    fn rebuild_if_damaged(&mut self) {
        let Some(reason) = self.source.begin_rebuild() else { return };
        let path = self.source.dir.views();
        let failures = match &self.stage {
            Stage::Serving(_) => 0,
            Stage::Rebuilding(rebuild) => rebuild.failures + 1,
        };
        self.stage = Stage::Rebuilding(Box::new(Rebuild::new(failures)));
        if failures >= MAX_FAILURES {
            return self.source.reporter.fail(&path, &DiskError::damaged(reason));
        }
        tracing::warn!(path = %path.display(), reason, "the views are damaged: rebuilding them from the log");
        let began = Instant::now();
        while began.elapsed() < PATIENCE
            && matches!(&self.stage, Stage::Rebuilding(rebuild) if rebuild.pause().is_zero())
        {
            self.continue_rebuild();
        }
    }

    fn continue_rebuild(&mut self) {
        let Stage::Rebuilding(rebuild) = &mut self.stage else { return };
        match rebuild.step(&self.source, &self.log, self.submitted) {
            Ok(Some(file)) => {
                tracing::info!(entries = file.applied, "the views are rebuilt");
                self.stage = Stage::Serving(Box::new(file));
                self.publish();
            }
            Ok(None) => {}
            Err(error) => drop(self.report(error)),
        }
    }

    /// Forgets erasures that the log has carried out meanwhile. It stops at the first that is left, but not at a damaged entry.
    fn forget_erased(&mut self) {
        let mut done = Vec::new();
        for &what in &self.erased {
            match self.log.entry(what.index()) {
                Ok(Some(entry)) if entry.holds(what) => break,
                Ok(_) => done.push(what),
                // The erasure itself reports it.
                Err(DiskError::DamagedEntry(..)) => {}
                Err(error) => return self.source.reporter.fail(self.log.path(), &error),
            }
        }
        for what in done {
            self.erased.remove(&what);
        }
    }

    fn report(&self, error: ReadError) -> ReadError {
        self.source.report(self.source.generation(), error)
    }

    fn has_failed(&self) -> bool {
        self.source.reporter.has_failed()
    }
}

/// Turns a panic into an error. A read changes nothing, and unwinding ends its statements and transactions, and frees its locks.
pub(super) fn contain_read<T>(read: impl FnOnce() -> Result<T, ReadError>) -> Result<T, ReadError> {
    Activity::Job("read").contain_panic(read).unwrap_or(Err(ReadError::Bug))
}
