use std::collections::BTreeSet;
use std::io;
use std::path::PathBuf;
use std::sync::Arc;
use std::sync::atomic::Ordering::Relaxed;
use std::time::{Duration, Instant};

use papo_protocol::log::{DiskWrite, Index};

use super::batch::{self, Committed, Tail};
use super::inbox::{Inbox, QueuedWrites};
use super::remover::Remover;
use crate::checkpoint::{Checkpoints, passive, tolerate_full};
use crate::directory::DataDir;
use crate::disk_error::DiskError;
use crate::event::{Reporter, StoreEvent};
use crate::log::chunks::has_file;
use crate::log::writable::WritableLog;
use crate::log::{Chunks, Encoder, OpenLog};
use crate::mark::Mark;
use crate::note::{Note, NoteFile, Written};
use crate::presence::FOLDER_CHECK;
use crate::rewrite::Rewriter;
use crate::sqlite;

/// How long to wait for space before trying again.
const ROOM_CHECK: Duration = Duration::from_millis(200);
/// Without any pause, a closed queue would go unnoticed.
const LEAST_PAUSE: Duration = Duration::from_millis(1);

/// The thread's state.
pub(crate) struct WriterThread {
    log: WritableLog,
    pub(super) rewriter: Rewriter,
    encoder: Encoder,
    chunks: Chunks,
    remover: Remover,
    tail: Tail,
    peers: Vec<(String, String)>,
    mark: Mark,
    mark_is_stale: bool,
    note: Note,
    note_file: NoteFile,
    /// The id of the last write.
    up_to: u64,
    reporter: Reporter,
    path: PathBuf,
    /// Keeps the directory locked while the thread is running.
    pub(super) dir: Arc<DataDir>,
}

/// The thread must end, and has reported why.
struct End;

impl WriterThread {
    pub(crate) fn new(
        opened: OpenLog,
        dir: Arc<DataDir>,
        checkpoints: Checkpoints,
        remover: Remover,
        reporter: Reporter,
    ) -> io::Result<Self> {
        let found = &opened.found;
        let note = Note {
            batch: found.stamp.batch,
            disk: found.disk,
            vote: (found.vote.epoch, found.vote.candidate.clone()),
            last: found.last,
            owed: found.damage.owed,
            cluster: found.cluster,
            written: Written::now(),
        };
        Ok(Self {
            note_file: NoteFile::create(dir.note(), &note)?,
            note,
            up_to: 0,
            log: WritableLog::new(checkpoints, opened.connection),
            rewriter: Rewriter::new(Arc::clone(&dir), reporter.clone()),
            encoder: Encoder::default(),
            chunks: dir.chunks(),
            remover,
            tail: Tail { last: opened.found.last, stamp: opened.found.stamp },
            peers: opened.found.peers,
            mark: opened.mark,
            mark_is_stale: false,
            reporter,
            path: dir.log(),
            dir,
        })
    }

    pub(super) fn run(mut self, mut inbox: Inbox) {
        while let Some(mut taken) = inbox.next(self.patience()) {
            self.add_unerased(&mut taken);
            if taken.discards_damaged {
                self.rewriter.discard_damaged_log();
            }
            if let Some(end) = taken.rewrite_until {
                self.rewriter.begin_turn(end);
            }
            let done = if taken.is_empty() {
                self.wait_for_folder(&mut inbox).and_then(|()| self.checkpoint())
            } else {
                self.store(taken, &mut inbox)
            };
            if done.and_then(|()| self.rewrite()).is_err() {
                break;
            }
        }
        self.note.written = Written::AtTheEnd;
        // Without it, a note merely proves less.
        let _ = self.note_file.write_durably(&self.note);
        if !self.reporter.has_failed()
            && let Err(error) = sqlite::checkpoint_on_close(&self.log.get().connection)
        {
            tracing::warn!(error = %error, "no checkpoint on close: the WAL stays");
        }
    }

    /// Adds the erasures that have met a damaged page, once a rewrite may have found their rows.
    fn add_unerased(&mut self, taken: &mut QueuedWrites) {
        if taken.writes.is_empty() {
            taken.up_to = self.up_to;
        }
        self.up_to = taken.up_to;
        if !self.dir.has_damaged_page.load(Relaxed) {
            taken.writes.extend(self.dir.unerased_texts.lock().iter().copied().map(DiskWrite::Erase));
        }
    }

    fn patience(&mut self) -> Duration {
        self.log
            .get()
            .checkpoints
            .patience()
            .into_iter()
            .chain(self.rewriter.patience())
            .fold(FOLDER_CHECK, Duration::min)
    }

    /// Returns once the path leads to the open log.
    fn wait_for_folder(&mut self, inbox: &mut Inbox) -> Result<(), End> {
        if !self.dir.is_gone() {
            return Ok(());
        }
        let error = format!("{} or its WAL was deleted, moved or replaced", self.path.display());
        self.reporter.tell(StoreEvent::FolderGone { error });
        // If only the WAL is gone, this saves its content for the next start.
        if let Err(error) = tolerate_full(passive(&self.log.get().connection)) {
            self.reporter.fail(&self.path, &error);
            return Err(End);
        }
        while self.dir.is_gone() {
            if !inbox.pause(FOLDER_CHECK) {
                return Err(End);
            }
        }
        self.reporter.tell(StoreEvent::FolderBack);
        Ok(())
    }

    fn rewrite(&mut self) -> Result<(), End> {
        if self.reporter.has_failed() {
            return Err(End);
        }
        let Err(mut error) = self.rewriter.work(&mut self.log, self.tail.last.index) else { return Ok(()) };
        if error.is_full() {
            // The log could not be opened again, so waiting for room is left to the next start.
            error = io::Error::other(error).into();
        }
        Err(self.fail(error))
    }

    fn fail(&self, error: DiskError) -> End {
        if error.is_corrupt() {
            // The next start then checks the whole file, and salvages it.
            self.dir.snapshot().discard();
        }
        let error = if let DiskError::DamagedEntry(..) = error {
            DiskError::damaged(error.to_string())
        } else {
            error
        };
        self.reporter.fail(&self.path, &error);
        End
    }

    fn store(&mut self, mut taken: QueuedWrites, inbox: &mut Inbox) -> Result<(), End> {
        taken.peers = taken.peers.filter(|peers| *peers != self.peers);
        let (mut stalled, mut has_emptied_wal) = (false, false);
        while !self.reporter.has_failed() {
            let began = Instant::now();
            let committed = self.write_chunks(&taken, inbox)?.and_then(|()| self.commit(&taken));
            let took = began.elapsed();
            // Any other error must end the process, whatever has become of the folder.
            if committed.as_ref().err().is_none_or(DiskError::is_full) {
                self.wait_for_folder(inbox)?;
            }
            let Committed { tail, dropped, erased, zeroed, damaged, hindered, missing } = match committed {
                Ok(committed) => committed,
                Err(error) if error.is_full() && self.rewriter.has_copy() => {
                    self.rewriter.abandon(&error);
                    continue;
                }
                Err(error) if error.is_full() && taken.writes.is_empty() => {
                    tracing::warn!("the disk is full: addresses of other servidores are not remembered");
                    return Ok(());
                }
                Err(error) if error.is_full() => {
                    // Erasures lead to more room than they take, and would wait behind this batch for ever.
                    let may_spend = self.dir.ballast.is_needed() || taken.erases() || inbox.has_erasures();
                    if !may_spend || !self.make_room(&mut has_emptied_wal)? {
                        self.stall(&mut stalled, &error);
                        self.wait_for_room(inbox)?;
                    }
                    continue;
                }
                Err(error) => return Err(self.fail(error)),
            };
            if stalled {
                self.reporter.tell(StoreEvent::Recovered);
            }
            self.tail = tail;
            self.report_damage(&taken.writes, damaged, &hindered, &missing);
            self.remover.remove(erased);
            // At once, because a later write may bring the same entries back.
            if let Err(error) = self.chunks.remove(dropped)
                && !self.dir.is_gone()
            {
                self.reporter.fail(&self.chunks.0, &error.into());
            }
            return self.stored(taken, &zeroed, took);
        }
        Err(End)
    }

    /// Frees the room of erased texts meanwhile. That needs no turn, because no write waits for a servidor that has stalled.
    fn wait_for_room(&mut self, inbox: &mut Inbox) -> Result<(), End> {
        self.rewriter.begin_turn(Instant::now() + ROOM_CHECK);
        self.rewrite()?;
        let pause = self.rewriter.patience().map_or(ROOM_CHECK, |step| step.clamp(LEAST_PAUSE, ROOM_CHECK));
        if inbox.pause(pause) { Ok(()) } else { Err(End) }
    }

    /// Gives up room that this servidor holds. Returns whether another attempt is worthwhile at once.
    fn make_room(&mut self, has_emptied_wal: &mut bool) -> Result<bool, End> {
        let log = self.log.get();
        let emptied = log.checkpoints.give_room_back_with(&log.connection, &self.dir.ballast);
        emptied.map_err(|error| self.fail(error))?;
        Ok(!std::mem::replace(has_emptied_wal, true) || self.dir.ballast.give_way())
    }

    fn report_damage(
        &self,
        writes: &[DiskWrite],
        mut damaged: Vec<Index>,
        hindered: &BTreeSet<usize>,
        missing: &BTreeSet<Index>,
    ) {
        let is_rewritten = !self.dir.has_damaged_page.load(Relaxed);
        let mut unerased = self.dir.unerased_texts.lock();
        for (place, write) in writes.iter().enumerate() {
            let DiskWrite::Erase(what) = write else { continue };
            // A row that a rewrite has not found either is really gone, and its copy will come without the text.
            let may_be_hidden = missing.contains(&what.index()) && !(is_rewritten && unerased.contains(what));
            if hindered.contains(&place) || may_be_hidden {
                damaged.extend(unerased.insert(*what).then_some(what.index()));
            } else {
                unerased.remove(what);
            }
        }
        self.dir.has_damaged_page.fetch_or(!hindered.is_empty() || !unerased.is_empty(), Relaxed);
        for index in damaged {
            self.reporter
                .fail(&self.path, &DiskError::DamagedEntry(index, "an erasure has met it".to_owned()));
        }
    }

    /// Stores the bytes of chunks, and does so again if the folder was gone meanwhile.
    fn write_chunks(
        &mut self,
        taken: &QueuedWrites,
        inbox: &mut Inbox,
    ) -> Result<Result<(), DiskError>, End> {
        let appended = taken.writes.iter().flat_map(|write| match write {
            DiskWrite::Append { entries, .. } => &entries[..],
            _ => &[],
        });
        let entries: Vec<_> = appended.map(|entry| &**entry).filter(|entry| has_file(entry)).collect();
        if entries.is_empty() {
            return Ok(Ok(()));
        }
        loop {
            match self.dir.while_present(|| self.chunks.write(entries.iter().copied())) {
                Some(written) => return Ok(written.map_err(DiskError::from)),
                None => self.wait_for_folder(inbox)?,
            }
        }
    }

    fn commit(&mut self, taken: &QueuedWrites) -> Result<Committed, DiskError> {
        batch::commit(
            &mut self.log.get().connection,
            &mut self.encoder,
            self.tail,
            &taken.writes,
            taken.peers.as_deref(),
        )
    }

    fn stall(&self, stalled: &mut bool, error: &DiskError) {
        if !*stalled {
            *stalled = true;
            self.reporter.tell(StoreEvent::Stalled { error: format!("{}: {error}", self.path.display()) });
        }
    }

    /// Follows up on a commit, beginning with what others wait for.
    fn stored(&mut self, taken: QueuedWrites, zeroed: &[(Index, u64)], took: Duration) -> Result<(), End> {
        taken.writes.iter().for_each(|write| self.note.follow(write));
        (self.note.batch, self.note.last) = (self.tail.stamp.batch, self.tail.last);
        self.note_file.write(&self.note).map_err(|error| self.fail(error.into()))?;
        self.mark();
        if !taken.writes.is_empty() {
            self.reporter.tell(StoreEvent::Durable { up_to: taken.up_to, took });
        }
        self.rewriter.follow(&taken.writes, zeroed);
        if taken.erases() {
            self.log.get().checkpoints.erased();
        }
        if let Some(peers) = taken.peers {
            self.peers = peers;
        }
        self.checkpoint()
    }

    fn checkpoint(&mut self) -> Result<(), End> {
        let log = self.log.get();
        log.checkpoints.turn(&log.connection).map_err(|error| self.fail(error))
    }

    fn mark(&mut self) {
        match self.mark.note(self.tail.stamp.batch, self.note.owed > self.tail.last) {
            Ok(()) => self.mark_is_stale = false,
            // An old mark merely proves less.
            Err(error) if !self.mark_is_stale => {
                self.mark_is_stale = true;
                tracing::warn!(%error, "cannot record how far the log is durable");
            }
            Err(_) => {}
        }
    }
}
