//! What an operator should know, although nothing fails.

use std::time::Duration;

use papo_protocol::clock::WallTime;
use papo_protocol::wire::reply::Status;
use papo_protocol::wire::timestamp;
use papo_service::span;
use serde::Serialize;
use strum::IntoStaticStr;

use crate::sentences::{entry_count, log_of, one_line};
use crate::{coordinator, lacks_key, log, places, reach};

const ACCEPT: &str = "if the date is right, nothing needs doing, and `papo clock accept` ends the wait. Otherwise correct the \
    clock before then (docs/troubleshooting.md#the-clock-is-wrong).";

/// Something that is shown, but lets `papo status --check` pass.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, IntoStaticStr)]
#[serde(tag = "kind", rename_all = "snake_case")]
#[strum(serialize_all = "snake_case")]
#[allow(missing_docs, reason = "the variants explain their fields")]
pub enum Note {
    /// After a step of days, erasing by age waits longer than other work.
    ErasingWaits { step_ms: u64, until: String },
    /// After a step ahead, erasing by age and the work that became due wait.
    ClockWaits { step_ms: u64, until: String },
    /// A gateway has fallen silent, while others serve.
    GatewaySilent { gateway: String, silent_ms: u64 },
    /// A servidor has survived panics since it started.
    Bugs { servidor: String, count: u64 },
    /// A servidor's log was found damaged so often lately that its disk should be replaced.
    DiskFailing { servidor: String, occasions: u64 },
    /// A servidor is repairing entries of its log.
    LogMending { servidor: String, count: u64 },
    /// A servidor's log was found damaged lately. `count` is how many entries it has repaired on this disk.
    LogDamaged { servidor: String, count: u64, occasions: u64 },
    /// The chat has no archive of its own.
    Unprotected,
}

/// Lists the notes, the most urgent first. Waits are counted from `now`.
pub fn notes(servidores: &[&Status], now: WallTime) -> Vec<Note> {
    let mut notes = Vec::new();
    if servidores.is_empty() || lacks_key(servidores) {
        return notes;
    }
    let leading = coordinator(servidores).and_then(|coordinator| coordinator.details.as_ref());
    let clock = leading.map(|details| details.clock).unwrap_or_default();
    let after = |wait_ms| timestamp::format(now.plus(Duration::from_millis(wait_ms)));
    if clock.erasing_waits_ms > clock.due_waits_ms {
        notes.push(Note::ErasingWaits { step_ms: clock.step_ms, until: after(clock.erasing_waits_ms) });
    }
    if clock.due_waits_ms > 0 {
        notes.push(Note::ClockWaits { step_ms: clock.step_ms, until: after(clock.due_waits_ms) });
    }
    notes.extend(servidores.iter().copied().flat_map(log::notes));
    notes.extend(reach::notes(servidores));
    for status in servidores {
        let count = status.details.as_ref().map_or(0, |details| details.panics);
        notes.extend((count > 0).then(|| Note::Bugs { servidor: status.name.clone(), count }));
    }
    // Without a coordinator, those that answer may not have applied the entries that name the places.
    if leading.is_some() && places(servidores).is_empty() {
        notes.push(Note::Unprotected);
    }
    notes
}

impl Note {
    /// Says it in English.
    pub fn sentence(&self) -> String {
        let time = |ms: &u64| span(Duration::from_millis(*ms));
        match self {
            Self::ErasingWaits { step_ms, until } => format!(
                "Check the date. The clock has moved {} ahead, so erasing by age waits until {}: {ACCEPT}",
                time(step_ms),
                to_the_second(until)
            ),
            Self::ClockWaits { step_ms, until } => format!(
                "After a pause or a step of the clock of {}, what became due, such as scheduled messages and erasing, waits until {}: {ACCEPT}",
                time(step_ms),
                to_the_second(until)
            ),
            Self::GatewaySilent { gateway, silent_ms } => format!(
                "The gateway {} has been silent for {}, while others serve: restart it, unless it was removed.",
                one_line(gateway),
                time(silent_ms)
            ),
            Self::Bugs { servidor, .. } => format!(
                "{servidor} has met a bug, and gone on: report the lines with \"panicked\" in {}.",
                log_of(servidor)
            ),
            Self::DiskFailing { servidor, occasions } => format!(
                "The disk of {servidor} keeps failing, and has damaged its log {}: replace it once `papo files check` passes \
                 (docs/troubleshooting.md#papodiskfailing).",
                lately(*occasions)
            ),
            Self::LogMending { servidor, count } => format!(
                "{servidor} is repairing {} of its damaged log: keep the other servidores running, because they have the copies.",
                entry_count(*count)
            ),
            Self::LogDamaged { servidor, count, occasions } => format!(
                "{servidor} has found its log damaged {}, and has repaired {} so far: look for errors of its disk, as with `sudo dmesg`.",
                lately(*occasions),
                entry_count(*count)
            ),
            Self::Unprotected => {
                "No archive protects this chat, and Papo cannot tell whether you keep backups: \
                set up `papo archive` (docs/backups.md#set-up-the-archive)."
                    .to_owned()
            }
        }
    }
}

fn lately(occasions: u64) -> String {
    let times = if occasions == 1 { "once".to_owned() } else { format!("{occasions} times") };
    format!("{times} in the last 30 days")
}

fn to_the_second(timestamp: &str) -> String {
    timestamp.split_once('.').map_or_else(|| timestamp.to_owned(), |(whole, _)| format!("{whole}Z"))
}
