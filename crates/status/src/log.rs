//! What the servidores report of damage to their logs.

use std::collections::BTreeSet;

use papo_protocol::wire::reply::{DamagedEntries, LogHealth, Status};

use crate::{Note, Problem, coordinator, expected_names, places};

/// Joins what several servidores have found. Each finds the same losses, at its own pace.
pub fn merge_entries<'a>(reports: impl IntoIterator<Item = &'a DamagedEntries>) -> DamagedEntries {
    let (mut count, mut named) = (0, BTreeSet::new());
    for report in reports {
        count = report.count.max(count);
        named.extend(&report.first);
    }
    DamagedEntries {
        count: count.max(named.len() as u64),
        first: named.into_iter().take(DamagedEntries::NAMED).collect(),
    }
}

/// Lists the problems that damaged logs cause, the losses first.
pub fn log_problems(servidores: &[&Status]) -> Vec<Problem> {
    let logs = || servidores.iter().copied().filter_map(log_of);
    let end = lost_end(servidores);
    let lost = merge_entries(logs().map(|log| &log.lost).chain(&end));
    let texts = merge_entries(logs().map(|log| &log.lost_texts));
    let mut problems = Vec::new();
    if let Some(&first) = lost.first.first() {
        let place = archive_with(first, servidores);
        problems.push(Problem::EntriesLost { count: lost.count, entries: lost.first.clone(), place });
    }
    let has_coordinator = coordinator(servidores).is_some();
    if end.is_none() {
        problems.extend(servidores.iter().filter_map(|status| own_problem(status, &lost, has_coordinator)));
    }
    if let Some(&first) = texts.first.first() {
        let place = archive_with(first, servidores);
        problems.push(Problem::TextsLost { count: texts.count, entries: texts.first, place });
    }
    problems
}

/// Whether the servidor has stopped its replay at a damaged entry. What it says of the chat is then outdated.
pub(crate) fn is_waiting(status: &Status) -> bool {
    log_of(status).is_some_and(|log| log.waits_for.is_some())
}

/// Whether damage keeps the servidor out of elections.
pub(crate) fn cannot_vote(status: &Status) -> bool {
    is_waiting(status) || log_of(status).is_some_and(|log| log.has_lost_vote)
}

pub(crate) fn notes(status: &Status) -> Vec<Note> {
    let Some(log) = log_of(status) else { return Vec::new() };
    let servidor = || status.name.clone();
    let LogHealth { occasions, mended, .. } = *log;
    let mut notes = Vec::new();
    if log.keeps_failing() {
        notes.push(Note::DiskFailing { servidor: servidor(), occasions });
    }
    if log.mending.count > 0 {
        notes.push(Note::LogMending { servidor: servidor(), count: log.mending.count });
    }
    if occasions > 0 {
        notes.push(Note::LogDamaged { servidor: servidor(), count: mended, occasions });
    }
    notes
}

fn log_of(status: &Status) -> Option<&LogHealth> {
    Some(&status.details.as_ref()?.log)
}

/// The entries that have vanished from the end of all logs, and may have been confirmed. No single servidor can tell that.
fn lost_end(servidores: &[&Status]) -> Option<DamagedEntries> {
    let logs = || servidores.iter().copied().filter_map(log_of);
    // A servidor may have more than its `last` behind a damaged entry.
    let has_holes = logs().any(|log| log.mending.count + log.unmended.count + log.lost.count > 0);
    let is_one_silent = expected_names(servidores, &[]).len() > servidores.len();
    if has_holes || is_one_silent || coordinator(servidores).is_some() {
        return None;
    }
    let last = servidores.iter().map(|status| status.last).max()?;
    let former_ends = || logs().filter_map(|log| log.had).filter(|had| *had > last);
    // Otherwise a majority has never had them, and elects a coordinator.
    let is_election_blocked = 2 * former_ends().count() >= servidores.len();
    let end = former_ends().max().filter(|_| is_election_blocked)?;
    Some(DamagedEntries { count: end - last, first: (last + 1..=end).take(DamagedEntries::NAMED).collect() })
}

/// What damage does to one servidor, unless the entries that are `lost` explain it.
fn own_problem(status: &Status, lost: &DamagedEntries, has_coordinator: bool) -> Option<Problem> {
    let (log, servidor) = (log_of(status)?, status.name.clone());
    let is_lost = |entry| lost.first.contains(entry);
    if let Some(entry) = log.waits_for.as_ref().filter(|entry| !is_lost(entry)) {
        return Some(Problem::WaitsForEntry { servidor, entries: [*entry] });
    }
    if log.has_lost_vote && !has_coordinator {
        return Some(Problem::VoteLost { servidor });
    }
    let DamagedEntries { count, first } = &log.unmended;
    let is_explained = *count <= lost.count && first.iter().all(is_lost);
    (!is_explained).then(|| Problem::EntriesUnmended { servidor, count: *count, entries: first.clone() })
}

/// The place of the archive that reaches furthest, unless it is known to end before this entry.
fn archive_with(entry: u64, servidores: &[&Status]) -> Option<String> {
    let best = places(servidores).into_iter().max_by_key(|place| place.archive.index)?;
    // After a restart, nobody has heard yet how far it reaches.
    (best.archive.index == 0 || best.archive.index >= entry).then_some(best.name)
}
