//! What archivers have told this servidor, and the recording of their places in the log.

use std::collections::BTreeMap;
use std::time::Duration;

use papo_chat::{ChatState, administration};
use papo_protocol::clock::Instant;
use papo_protocol::log::Index;
use papo_protocol::operation::RecordArchive;
use papo_protocol::wire::archive::LogRequest;
use papo_protocol::wire::reply::{ArchiveStatus, ArchiverReport};
use papo_protocol::{MAX_PLACES, Operation, PLACE_BYTES};
use papo_status::Place;

use crate::submitter::Context;

const MAX_REPORTS: usize = 4 * MAX_PLACES;
const PROBLEM_BYTES: usize = 2048;
/// After this long, a place that the log still lacks is submitted again.
const RECORD_AGAIN: Duration = Duration::from_secs(5);

/// The last report of each archiver, by its place and its process.
#[derive(Clone, Debug, Default)]
pub struct Archivers(BTreeMap<(String, u64), Report>);

#[derive(Clone, Debug, Default)]
struct Report {
    archive: ArchiveStatus,
    first_heard: Instant,
    last_heard: Instant,
    /// The last applied entry at those two times.
    first_applied: Index,
    last_applied: Index,
    has_held_entries: bool,
    submitted: Option<Instant>,
}

impl Report {
    fn shown(&self, now: Instant, (place, archiver): &(String, u64)) -> ArchiverReport {
        let mut shown = ArchiverReport::default();
        shown.place.clone_from(place);
        shown.archiver = *archiver;
        shown.known_ms = now.duration_since(self.first_heard).as_millis() as u64;
        shown.has_caught_up = self.archive.index >= self.first_applied;
        shown.has_held_entries = self.has_held_entries;
        shown.archive = self.archive.clone();
        shown.archive.silent_ms = now.duration_since(self.last_heard).as_millis() as u64;
        shown.archive.behind_ms = self.archive.behind_ms.saturating_add(shown.archive.silent_ms);
        shown
    }
}

impl Archivers {
    pub(crate) fn reports(&self, now: Instant, chat: &ChatState) -> Vec<ArchiverReport> {
        let valid = self
            .0
            .iter()
            .filter(|((place, _), it)| !chat.administration.is_retired_after(place, it.last_applied));
        valid.map(|(key, report)| report.shown(now, key)).collect()
    }

    /// Notes the report in an archiver's request. Returns whether its place is [known](ChatState::is_known_place).
    pub(crate) fn hear(&mut self, cx: &mut Context<'_>, request: LogRequest) -> bool {
        let LogRequest { mut archive, mut place, archiver, .. } = request;
        place.truncate(place.floor_char_boundary(PLACE_BYTES));
        archive.problem.truncate(archive.problem.floor_char_boundary(PROBLEM_BYTES));
        let (now, chat) = (cx.now.instant, cx.replica.chat());
        let is_known = administration::is_known_place(chat, &place);
        let is_due = is_success(&archive)
            && cx.replica.coordinates()
            && administration::may_record_place(chat, &place);
        let report = self.update(now, chat, (place.clone(), archiver), archive);
        if is_due && report.submitted.is_none_or(|at| at + RECORD_AGAIN <= now) {
            report.submitted = Some(now);
            cx.write(None, Operation::from(RecordArchive::new(place)));
        }
        is_known
    }

    /// Forgets the reports of all other places.
    pub(crate) fn keep_only(&mut self, places: &[Place]) {
        self.0.retain(|(name, _), _| places.iter().any(|place| place.name == *name));
    }

    fn update(
        &mut self,
        now: Instant,
        chat: &ChatState,
        key: (String, u64),
        archive: ArchiveStatus,
    ) -> &mut Report {
        self.0.retain(|(place, _), report| !chat.administration.is_retired_after(place, report.last_applied));
        let has_held_entries = is_success(&archive)
            || self.0.iter().any(|((place, _), report)| *place == key.0 && report.has_held_entries);
        if !self.0.contains_key(&key) {
            self.make_room(now, &key.0);
        }
        let applied = chat.last_applied();
        let first = Report { first_heard: now, first_applied: applied, ..Report::default() };
        let report = self.0.entry(key).or_insert(first);
        report.archive = archive;
        report.last_heard = now;
        report.last_applied = applied;
        report.has_held_entries = has_held_entries;
        report
    }

    /// A new process replaces the silent ones of its place.
    fn make_room(&mut self, now: Instant, place: &str) {
        self.0.retain(|key, report| key.0 != place || papo_status::is_live(&report.shown(now, key)));
        let least_needed =
            self.0.iter().min_by_key(|(key, it)| (key.0 != place, it.has_held_entries, it.last_heard));
        if let Some(key) = least_needed.filter(|_| self.0.len() >= MAX_REPORTS).map(|(key, _)| key.clone()) {
            self.0.remove(&key);
        }
    }
}

const fn is_success(archive: &ArchiveStatus) -> bool {
    archive.index > 0 && archive.problem.is_empty()
}
