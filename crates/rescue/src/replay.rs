//! Applies the entries of the disks, as far as they can be read.

use std::io;
use std::path::PathBuf;
use std::sync::Arc;
use std::sync::atomic::Ordering::Relaxed;

use papo_chat::{ApplyResult, ChatState};
use papo_protocol::Outcome;
use papo_protocol::clock::timestamp;
use papo_protocol::log::{Entry, ErasableData, Index, NameRef, Payload};
use papo_protocol::voters::VoterHistory;
use papo_service::Failure;
use papo_store::ScratchLog;

use crate::attempts::Progress;
use crate::folder;
use crate::history::History;
use crate::report::{Cause, Report};
use crate::source::{Found, Source, walk};
use crate::texts::{Merged, absent, merge, replace_lost};

#[derive(Clone)]
pub(crate) struct Plan {
    pub(crate) folders: Vec<PathBuf>,
    /// The first entry that is left out, and why.
    pub(crate) stop: Option<(Index, Cause)>,
    /// Whether the replay goes on after an entry that no folder has.
    pub(crate) skips_lost: bool,
    /// False once such a deletion has failed.
    pub(crate) adds_deletions: bool,
    pub(crate) apply: fn(&mut ChatState, &Entry) -> ApplyResult,
}

impl Plan {
    fn stop_index(&self) -> Index {
        self.stop.as_ref().map_or(Index::MAX, |(index, _)| *index)
    }
}

pub(crate) struct Replay {
    pub(crate) plan: Plan,
    pub(crate) state: ChatState,
    pub(crate) copy: ScratchLog,
    pub(crate) report: Report,
    /// Whether an entry that is left out has changed who may delete what.
    pub(crate) lacks_rights: bool,
    voters: VoterHistory,
    progress: Arc<Progress>,
}

impl Replay {
    pub(crate) fn run(plan: Plan, progress: Arc<Progress>) -> Result<(Self, Vec<Source>), Failure> {
        let mut history = History::default();
        let translated = |index| progress.done.store(index, Relaxed);
        let mut sources = folder::open_all(&plan.folders, plan.stop_index(), translated, &mut history)?;
        progress.done.store(0, Relaxed);
        history.find(&mut sources)?;
        let copy = ScratchLog::new().map_err(Failure::disk)?;
        let mut replay = Self {
            plan,
            state: ChatState::new(),
            copy,
            report: Report::default(),
            lacks_rights: false,
            voters: VoterHistory::default(),
            progress,
        };
        replay.read(&mut sources, &history).map_err(Failure::disk)?;
        history.doubt_new_disks(&sources, replay.voters.current());
        replay.describe_end(history);
        if replay.report.last == 0 {
            return Err(Failure::disk(replay.report.why_empty()));
        }
        replay.progress.is_deleting.store(true, Relaxed);
        replay.keep_deleted(&mut sources).map_err(Failure::disk)?;
        Ok((replay, sources))
    }

    fn read(&mut self, sources: &mut [Source], history: &History) -> io::Result<()> {
        let stop = self.plan.stop_index();
        walk(sources, 1, |index, found| {
            // The first entry says by which rules the others are applied.
            if self.plan.skips_lost && self.state.last_applied() > 0 {
                self.skip_until(index.min(stop))?;
            }
            let is_next = index < stop && index == self.state.last_applied() + 1;
            if is_next {
                self.take(found, history)?;
            }
            Ok(is_next)
        })
    }

    /// Puts empty entries in the place of the lost ones before `index`.
    fn skip_until(&mut self, index: Index) -> io::Result<()> {
        let (first, last) = (self.state.last_applied() + 1, index - 1);
        if first <= last {
            let entries = if first == last { first.to_string() } else { format!("{first} to {last}") };
            self.report.skipped.add(format!("{entries}, after {}", timestamp::format(self.state.time())));
        }
        (first..=last).try_for_each(|_| self.apply(&self.next_entry(None, Payload::Noop)).map(drop))
    }

    fn take(&mut self, found: &[Found], history: &History) -> io::Result<()> {
        let Some(Merged { mut entry, lost }) = merge(found.iter().map(|it| &it.copy)) else { return Ok(()) };
        let (index, time) = (entry.index, entry.time);
        let place = || format!("entry {index}, of {}", timestamp::format(time));
        for what in erased_by_copy(&entry, found, history) {
            let why = "only the restored copy has erased it";
            let words = replace_lost(&mut entry, what);
            self.report.lost_texts.insert(what, format!("{}: {words}; {why}", place()));
        }
        for what in lost {
            let words = replace_lost(&mut entry, what);
            self.report.lost_texts.insert(what, format!("{}: {words}", place()));
        }
        self.voters.append(&entry);
        let has_skipped = !self.report.skipped.is_empty();
        let withdrawal = has_skipped.then(|| self.state.withdrawal(&entry)).flatten();
        if self.apply(&entry)? || !has_skipped {
            return Ok(());
        }
        if let Some(withdrawal) = withdrawal {
            self.report.withdrawals.add(withdrawal);
        } else if entry.holds(ErasableData::Text(index)) {
            // An entry that the chat had refused has no text any more.
            self.report.dependent.add(place());
        }
        Ok(())
    }

    fn describe_end(&mut self, history: History) {
        let (report, last) = (&mut self.report, self.state.last_applied());
        let damage = if last < history.end {
            Some(Cause::Lost)
        } else {
            history.doubt_about_end().map(Cause::UnknownEnd)
        };
        let stop = self.plan.stop.clone().filter(|(index, _)| *index == last + 1);
        report.cause = damage.map(|damage| stop.map_or(damage, |(_, cause)| cause));
        report.last = last;
        report.time = self.state.time();
        report.end = history.end;
        report.committed = history.committed;
        report.left_out = history.left_out;
        report.has_one_folder = self.plan.folders.len() == 1;
        let earlier: Vec<_> = self.plan.folders.iter().filter_map(|it| folder::logs_within(it)).collect();
        report.set_aside = (!earlier.is_empty()).then(|| earlier.join(" or "));
    }

    /// An entry that the rescue adds by itself.
    pub(crate) fn next_entry(&self, author: Option<Index>, payload: Payload) -> Entry {
        Entry {
            index: self.state.last_applied() + 1,
            epoch: 0,
            lamport: self.state.lamport().tick(),
            time: self.state.time(),
            author: author.map_or(NameRef::NONE, NameRef::ById),
            is_authenticated: author.is_some(),
            request_id: None,
            payload,
        }
    }

    /// Returns whether the entry was accepted.
    pub(crate) fn apply(&mut self, entry: &Entry) -> io::Result<bool> {
        self.progress.is_applying.store(true, Relaxed);
        let result = (self.plan.apply)(&mut self.state, entry);
        self.progress.is_applying.store(false, Relaxed);
        self.copy.append(entry, &result)?;
        for what in result.erasures() {
            self.report.lost_texts.remove(&what);
        }
        self.progress.done.store(entry.index, Relaxed);
        Ok(result.outcome == Outcome::Done)
    }
}

/// What a merged entry lacks only because of a restored copy. Somebody may have deleted it there, to try the copy.
fn erased_by_copy(entry: &Entry, found: &[Found], history: &History) -> Vec<ErasableData> {
    let is_original = |it: &&Found| !history.restored.contains(&it.source);
    if found.iter().all(|it| is_original(&it)) {
        return Vec::new();
    }
    let Some(original) = merge(found.iter().filter(is_original).map(|it| &it.copy)) else {
        return Vec::new();
    };
    let is_erased_in_original =
        |what: &_| absent(&original.entry).contains(what) && !original.lost.contains(what);
    absent(entry).into_iter().filter(|what| !is_erased_in_original(what)).collect()
}
