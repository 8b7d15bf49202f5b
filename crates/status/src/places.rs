//! How each place of the archive is doing. Archivers report to the coordinator, so former coordinators have older reports.

use std::collections::{BTreeMap, BTreeSet};

use papo_protocol::MAX_PLACES;
use papo_protocol::wire::reply::{ArchiveStatus, ArchiverReport, Status, StatusDetails};
use serde::Serialize;
use strum::IntoStaticStr;

/// An archiver reports every second, unless a request of its own hangs.
const SILENCE_MS: u64 = 10_000;
/// The same limit as that of the alert `PapoArchiveBehind`.
const BEHIND_MS: u64 = 30_000;

/// Why a place needs an operator. Later variants are worse.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, IntoStaticStr)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case")]
pub enum Flaw {
    /// Its archiver has not read it back since it started.
    Unverified,
    /// The chat has no room to remember it.
    NotRemembered,
    /// Several archivers use its name, so the chat would not miss one of them.
    SharedName,
    /// It lacks entries, and has done so for long or since its archiver started.
    Behind,
    /// Its archiver reports a problem.
    Failing,
    /// Its archiver has stopped reporting.
    Silent,
    /// The log has it, but no servidor has heard of its archiver.
    Unheard,
}

/// A place to which the chat is archived.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Place {
    /// Its name.
    #[serde(rename = "place")]
    pub name: String,
    /// Whether the log has it.
    pub remembered: bool,
    /// Whether this chat is a rehearsal, and the place is its original's.
    pub of_original: bool,
    /// What is wrong with it.
    pub flaw: Option<Flaw>,
    /// The report of its worst archiver.
    #[serde(flatten)]
    pub archive: ArchiveStatus,
}

impl Place {
    /// Whether an archiver reports about it now.
    pub const fn has_archiver(&self) -> bool {
        !self.of_original && !matches!(self.flaw, Some(Flaw::Silent | Flaw::Unheard))
    }
}

/// Whether the archiver of this report seems to run.
pub const fn is_live(report: &ArchiverReport) -> bool {
    report.archive.silent_ms <= SILENCE_MS
}

/// The place that most needs an operator, or else the one that is furthest behind.
pub fn worst(places: &[Place]) -> Option<&Place> {
    let heard_or_own =
        places.iter().filter(|place| !place.of_original || place.archive != ArchiveStatus::default());
    heard_or_own.max_by_key(|place| (!place.of_original, place.flaw, place.archive.behind_ms))
}

/// The places that the chat remembers or hears of, by name.
pub fn places(servidores: &[&Status]) -> Vec<Place> {
    let Some(furthest) = servidores.iter().max_by_key(|it| (it.details.is_some(), it.applied)) else {
        return Vec::new();
    };
    let nothing = StatusDetails::default();
    let log = furthest.details.as_ref().unwrap_or(&nothing);
    let reports = merged_reports(servidores);
    // A silent archiver whose place never held anything was mistyped.
    let heard = reports.iter().filter(|report| is_live(report) || report.has_held_entries);
    let names: BTreeSet<_> = heard.map(|report| &report.place).chain(&log.places).collect();
    let uptime_ms = servidores.iter().map(|it| it.uptime_ms).min().unwrap_or(0);
    let place = |name: &String| {
        let remembered = log.places.contains(name);
        let of_original = furthest.rehearsal && log.inherited_places.contains(name);
        let (flaw, archive) = match assess(name, &reports) {
            found if of_original => (None, found.unwrap_or_default().1),
            None => (Some(Flaw::Unheard), unheard(uptime_ms)),
            Some((None, archive)) if !remembered && log.places.len() >= MAX_PLACES => {
                (Some(Flaw::NotRemembered), archive)
            }
            Some(found) => found,
        };
        Place { name: name.clone(), remembered, of_original, flaw, archive }
    };
    names.into_iter().map(place).collect()
}

/// One report for each archiver.
fn merged_reports(servidores: &[&Status]) -> Vec<ArchiverReport> {
    let mut merged = BTreeMap::new();
    for report in
        servidores.iter().filter_map(|it| it.details.as_ref()).flat_map(|details| &details.archivers)
    {
        let known = merged.entry((report.place.clone(), report.archiver)).or_insert_with(|| report.clone());
        known.known_ms = known.known_ms.max(report.known_ms);
        known.has_caught_up |= report.has_caught_up;
        known.has_held_entries |= report.has_held_entries;
        if report.archive.silent_ms < known.archive.silent_ms {
            known.archive.clone_from(&report.archive);
        }
    }
    merged.into_values().collect()
}

/// The flaw of a place, and the report that shows it; `None` if there is no report.
fn assess(name: &str, all: &[ArchiverReport]) -> Option<(Option<Flaw>, ArchiveStatus)> {
    let reports = || all.iter().filter(|report| report.place == name);
    // After a restart, the new process is first heard when the old one has stopped.
    let is_replaced = |old: &ArchiverReport| reports().any(|new| new.known_ms < old.archive.silent_ms);
    let running: Vec<_> = reports().filter(|report| is_live(report) && !is_replaced(report)).collect();
    let worst = running.iter().copied().max_by_key(|report| (flaw_of(report), report.archive.behind_ms));
    let report = worst.or_else(|| reports().min_by_key(|report| report.archive.silent_ms))?;
    let is_shared = running.len() > 1;
    Some((flaw_of(report).max(is_shared.then_some(Flaw::SharedName)), report.archive.clone()))
}

fn flaw_of(report: &ArchiverReport) -> Option<Flaw> {
    let archive = &report.archive;
    if !is_live(report) {
        Some(Flaw::Silent)
    } else if !archive.problem.is_empty() {
        Some(Flaw::Failing)
    } else if archive.index == 0 || !report.has_caught_up || archive.behind_ms > BEHIND_MS {
        Some(Flaw::Behind)
    } else if archive.verified.is_empty() {
        Some(Flaw::Unverified)
    } else {
        None
    }
}

/// Stands in for a report, so that scripts which read only these keys see the problem too.
fn unheard(uptime_ms: u64) -> ArchiveStatus {
    ArchiveStatus {
        problem: "no archiver has reported".to_owned(),
        behind_ms: uptime_ms,
        silent_ms: uptime_ms,
        ..ArchiveStatus::default()
    }
}
