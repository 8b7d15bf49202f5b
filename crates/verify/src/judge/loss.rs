//! P15: what a chat may lose when it is restored from its archive.
//!
//! The restored log ends at some index, and later indices are used a second time. So what the old chat said about them is taken
//! out of the ledger and judged by its age. The rest gets the usual audit, in which any gap before that index breaks P1.

use std::collections::{BTreeSet, HashMap};
use std::time::Duration;

use papo_protocol::FileId;

use super::answers::Answers;
use super::trial::Trial;
use crate::audit::{Entry, Event, Fate, FileContent, Ledger, Report};
use crate::evidence::{Broken, FileCounts, MessageCounts};
use crate::timeline::milliseconds;

/// Whatever was confirmed longer ago than this is in the archive (P15).
pub const ARCHIVED_WITHIN: Duration = Duration::from_secs(5);

/// A restore from the archive, after the fault had destroyed every disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Restore {
    /// The last entry that came from the archive.
    pub index: u64,
    /// A time after the last answer of the old chat, and before the first of the restored one.
    pub between: Duration,
}

/// The confirmed writes that the archive lacked.
pub(super) struct Loss<'a> {
    trial: &'a Trial<'a>,
    restore: Restore,
    /// The ledger's entries from the old chat, and from the restored one.
    old: &'a [Entry],
    new: &'a [Entry],
    /// The requests that were acknowledged or shown, and not restored.
    requests: BTreeSet<&'a str>,
    files: BTreeSet<FileId>,
}

impl<'a> Loss<'a> {
    pub(super) fn of(trial: &'a Trial<'a>, restore: Restore) -> Self {
        let entries = trial.load.ledger.entries();
        let (old, new) = entries.split_at(entries.partition_point(|it| time(trial, it) < restore.between));
        let loss = Self { trial, restore, old, new, requests: BTreeSet::new(), files: BTreeSet::new() };
        let files = loss.lost_files().into_iter().chain(loss.files_without_bytes()).collect();
        Self { requests: loss.lost_requests(), files, ..loss }
    }

    fn lost_requests(&self) -> BTreeSet<&'a str> {
        // An answer may reflect a later index than the request's own.
        let records = self.trial.read.histories.iter().flat_map(|history| &history.records);
        let restored = records.filter(|record| record.index <= self.restore.index);
        let restored: BTreeSet<&str> = restored.filter_map(|record| record.request_id.as_deref()).collect();
        let later = self.old.iter().filter_map(|entry| match &entry.event {
            Event::Acknowledged { request_id, index }
            | Event::Shown { request_id: Some(request_id), index, .. } => {
                (*index > self.restore.index).then_some(request_id.as_str())
            }
            _ => None,
        });
        later.filter(|id| !restored.contains(id)).collect()
    }

    /// The ledger has no index for a file. But a client sends one request at a time, so only a file after its last restored
    /// write may be missing.
    fn lost_files(&self) -> BTreeSet<FileId> {
        let mut last: HashMap<&str, Vec<(FileId, u64)>> = HashMap::new();
        for Entry { client, event, .. } in self.old {
            match event {
                Event::FileConfirmed { file, content } => {
                    last.entry(client).or_default().push((*file, content.size));
                }
                Event::Acknowledged { index, .. } | Event::FileErased { index, .. }
                    if *index <= self.restore.index =>
                {
                    last.remove(client.as_str());
                }
                _ => {}
            }
        }
        let is_missing = |(id, size): &(FileId, u64)| {
            // The archive may end in the middle of its upload.
            let is_cut = |found: &Option<FileContent>| found.as_ref().is_none_or(|it| it.size < *size);
            // The load may have erased it since, so the first news of it counts.
            let news = self.new.iter().find_map(|entry| match &entry.event {
                Event::FileRead { file, content } if file == id => Some(is_cut(content)),
                Event::FileErased { file, .. } if file == id => Some(false),
                _ => None,
            });
            news.unwrap_or_else(|| {
                self.trial.read.histories.iter().all(|it| it.files.get(id).is_some_and(is_cut))
            })
        };
        last.into_values().flatten().filter(is_missing).map(|(id, _)| id).collect()
    }

    /// The archive copies the bytes of files beside the log. So a file can lack them although later writes were restored.
    fn files_without_bytes(&self) -> impl Iterator<Item = FileId> {
        let histories = &self.trial.read.histories;
        let is_lost = |file: &FileId| histories.iter().all(|history| history.lost_files.contains(file));
        let confirmed = self.old.iter().filter_map(|entry| match entry.event {
            Event::FileConfirmed { file, .. } => Some(file),
            _ => None,
        });
        confirmed.filter(move |file| !histories.is_empty() && is_lost(file))
    }

    /// The ledger as if the old chat had fallen silent where its archive ends.
    pub(super) fn remaining_ledger(&self) -> Ledger {
        let old = self
            .old
            .iter()
            .filter_map(|entry| Some(Entry { event: self.remaining(&entry.event)?, ..entry.clone() }));
        let without_lost_cause = |mut entry: Entry| {
            if let Event::Attempted { replies_to, .. } = &mut entry.event {
                replies_to.take_if(|id| self.requests.contains(id.as_str()));
            }
            entry
        };
        // A client that is ahead of the restored chat asks again with another `seen`, and the ledger has only the last one. The
        // answer must still reflect all that the ledger shows the client to know.
        let new = self.new.iter().cloned().map(|mut entry: Entry| {
            if let Event::Page { seen, .. } = &mut entry.event {
                *seen = self.restore.index.min(*seen);
            }
            entry
        });
        old.chain(new).map(without_lost_cause).collect()
    }

    fn remaining(&self, event: &Event) -> Option<Event> {
        let end = self.restore.index;
        match event {
            _ if self.lost_write(event).is_some() => None,
            Event::Acknowledged { request_id, index } => {
                Some(Event::Acknowledged { request_id: request_id.clone(), index: end.min(*index) })
            }
            Event::Shown { index, .. } | Event::Read { index, .. } | Event::Page { index, .. }
                if *index > end =>
            {
                None
            }
            _ => Some(event.clone()),
        }
    }

    /// Names the write that the old chat confirmed with this event, if it was lost.
    fn lost_write(&self, event: &Event) -> Option<String> {
        match event {
            Event::Acknowledged { request_id, index } if *index > self.restore.index => {
                self.requests.contains(request_id.as_str()).then(|| format!("request {request_id}"))
            }
            Event::FileErased { file, index } if *index > self.restore.index => {
                Some(format!("the deletion of file {file}"))
            }
            Event::FileConfirmed { file, .. } if self.files.contains(file) => Some(format!("file {file}")),
            _ => None,
        }
    }

    /// The lost writes, with the times of their confirmations, oldest first.
    fn writes(&self) -> impl Iterator<Item = (Duration, String)> {
        self.old.iter().filter_map(|entry| Some((time(self.trial, entry), self.lost_write(&entry.event)?)))
    }

    fn caused(&self) -> Duration {
        self.trial.fault.map_or(self.restore.between, |fault| fault.at)
    }

    /// The end of the old chat, which answers until the fault has reached it.
    fn end(&self) -> Duration {
        self.writes().map(|(at, _)| at).fold(self.caused(), Duration::max)
    }

    /// From the oldest lost write to that end.
    pub(super) fn span(&self) -> Duration {
        self.writes().next().map_or(Duration::ZERO, |(oldest, _)| self.end() - oldest)
    }

    /// Counts as lost the messages that the audit took for unanswered.
    pub(super) fn correct(&self, report: &mut Report) {
        for id in &self.requests {
            if let Some(fate @ Fate::UnacknowledgedAbsent) = report.fates.get_mut(*id) {
                report.counts.entry(*fate).and_modify(|count| *count -= 1);
                *fate = Fate::Lost;
                *report.counts.entry(*fate).or_default() += 1;
            }
        }
    }

    pub(super) fn broken(&self, answers: &Answers<'_>) -> Vec<Broken> {
        let end = self.end();
        let ages = self.writes().map(|(at, what)| (end - at, what));
        let too_old = ages.filter(|(age, _)| *age > ARCHIVED_WITHIN).map(|(age, what)| {
            (
                "P15",
                format!(
                    "{what} was confirmed {} ms before the loss, and was not restored",
                    milliseconds(age)
                ),
            )
        });
        let served = answers.messages().filter(|message| message.acknowledged > Some(self.restore.between));
        let served: BTreeSet<&str> = served.map(|message| message.client).collect();
        let stuck = self.trial.load.speakers.iter().filter(|client| !served.contains(client.as_str()));
        let stuck = stuck.map(|client| ("P7", format!("{client} did not continue after the restore")));
        too_old
            .chain(stuck)
            .map(|(promise, sentence)| Broken { promise: promise.to_owned(), sentence })
            .collect()
    }

    pub(super) fn doubt(&self, answers: &Answers<'_>) -> Option<String> {
        let was_due = answers.acknowledgements().any(|at| at + ARCHIVED_WITHIN < self.caused());
        (!was_due).then(|| "nothing was acknowledged so early that it had to be in the archive".to_owned())
    }

    /// What a passed drill has shown, in sentences.
    pub(super) fn what_held(
        &self,
        answers: &Answers<'_>,
        messages: &MessageCounts,
        files: &FileCounts,
    ) -> Vec<String> {
        vec![
            format!(
                "the last {:.1} seconds were lost (promised: {} at most), with {} messages and {} files",
                self.span().as_secs_f64(),
                ARCHIVED_WITHIN.as_secs(),
                messages.lost,
                self.files.len()
            ),
            format!(
                "{} messages and {} files from before and after that are on all {} servidores, unchanged, once and in order",
                messages.kept,
                files.kept,
                self.trial.read.histories.len()
            ),
            format!(
                "all {} clients with sessions continued by themselves, after {:.1} seconds at most",
                self.trial.load.speakers.len(),
                answers.pause(self.caused()).unwrap_or_default().as_secs_f64()
            ),
        ]
    }
}

fn time(trial: &Trial<'_>, entry: &Entry) -> Duration {
    trial.load.began + Duration::from_micros(entry.at)
}
