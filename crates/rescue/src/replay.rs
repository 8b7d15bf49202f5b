//! Applies the entries of a disk, as far as they can be read.

use std::io;
use std::path::PathBuf;
use std::sync::Arc;
use std::sync::atomic::Ordering::Relaxed;

use papo_chat::{ApplyResult, ChatState};
use papo_protocol::Outcome;
use papo_protocol::log::{Entry, Index};
use papo_service::Failure;
use papo_store::{ScratchLog, StoppedLog};

use crate::attempts::Progress;
use crate::folder;
use crate::report::{Cause, Report};

#[derive(Clone)]
pub(crate) struct Plan {
    pub(crate) folder: PathBuf,
    /// The first entry that is left out, and why.
    pub(crate) stop: Option<(Index, Cause)>,
    /// False once such a deletion has failed.
    pub(crate) adds_deletions: bool,
    pub(crate) apply: fn(&mut ChatState, &Entry) -> ApplyResult,
}

pub(crate) struct Replay {
    pub(crate) plan: Plan,
    pub(crate) state: ChatState,
    pub(crate) copy: ScratchLog,
    pub(crate) report: Report,
    /// Whether an entry that is left out has changed who may delete what.
    pub(crate) lacks_rights: bool,
    progress: Arc<Progress>,
}

impl Replay {
    pub(crate) fn run(plan: Plan, progress: Arc<Progress>) -> Result<(Self, StoppedLog), Failure> {
        let mut log = folder::open(&plan.folder)?;
        let copy = ScratchLog::new().map_err(Failure::disk)?;
        let mut replay = Self {
            plan,
            state: ChatState::new(),
            copy,
            report: Report::default(),
            lacks_rights: false,
            progress,
        };
        replay.read(&mut log).map_err(Failure::disk)?;
        replay.report.set_aside = folder::logs_within(&replay.plan.folder);
        if replay.report.last == 0 {
            return Err(Failure::disk(replay.report.why_empty()));
        }
        replay.progress.is_deleting.store(true, Relaxed);
        replay.keep_deleted(&mut log).map_err(Failure::disk)?;
        replay.report.committed = replay.report.committed.max(log.committed());
        Ok((replay, log))
    }

    fn read(&mut self, log: &mut StoppedLog) -> io::Result<()> {
        let folder = self.plan.folder.clone();
        let stop = self.plan.stop.clone();
        let is_wanted = |index| stop.as_ref().is_none_or(|(stop, _)| index < *stop);
        let mut has_stopped = false;
        let mut copied = Ok(());
        let mut goes_on = |index| {
            has_stopped = !is_wanted(index);
            !has_stopped
        };
        let mut take = |entry: Entry| {
            copied = self.apply(&entry).map(drop);
            copied.is_ok()
        };
        let committed =
            papo_migrate::disk::scan(log, &folder, &mut goes_on, &mut take).unwrap_or_else(|| {
                let scanned = log.scan(1, |entry| goes_on(entry.index) && take(entry));
                scanned
                    .and_then(|()| log.check_end())
                    .map(|()| log.committed())
                    .map_err(|error| error.to_string())
            });
        copied?;
        self.report.last = self.state.last_applied();
        self.report.time = self.state.time();
        match committed {
            _ if has_stopped => self.report.cause = stop.map(|(_, cause)| cause),
            Ok(committed) => self.report.committed = committed,
            Err(damage) => self.report.cause = Some(Cause::Unreadable(damage)),
        }
        Ok(())
    }

    /// Returns whether the entry was accepted.
    pub(crate) fn apply(&mut self, entry: &Entry) -> io::Result<bool> {
        self.progress.is_applying.store(true, Relaxed);
        let result = (self.plan.apply)(&mut self.state, entry);
        self.progress.is_applying.store(false, Relaxed);
        self.copy.append(entry, &result)?;
        self.progress.done.store(entry.index, Relaxed);
        Ok(result.outcome == Outcome::Done)
    }
}
