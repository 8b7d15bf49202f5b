//! What `papo files` prints.

use std::collections::BTreeMap;
use std::slice;

use papo_protocol::LostFile;
use papo_protocol::wire::files::{CheckProgress, LogCheckProgress};
use papo_protocol::wire::reply::{FileHealth, LogHealth};
use papo_service::columns;
use serde::Serialize;

use super::Servidor;
use super::log::{self, Losses};

const ABOUT_LOST: &str = "A backup or the archive may have them (docs/troubleshooting.md#papofilesdamaged). If not, \
    `papo files delete ID` or `papo files delete --all` ends the alarm.";

#[derive(Debug, Serialize)]
pub(super) struct Summary {
    /// How many the chat has.
    files: u64,
    servidores: Vec<Row>,
    pub(super) lost: Vec<LostFile>,
    #[serde(flatten)]
    losses: Losses,
    /// What makes the command fail.
    pub(super) problems: Vec<String>,
    notes: Vec<String>,
    #[serde(skip)]
    is_check: bool,
}

#[derive(Debug, Serialize)]
struct Row {
    name: String,
    answered: bool,
    check: Option<CheckProgress>,
    #[serde(flatten)]
    health: Option<FileHealth>,
    log_check: Option<LogCheckProgress>,
    log: Option<LogHealth>,
}

impl Summary {
    pub(super) fn new(servidores: &[Servidor], is_check: bool) -> Self {
        let lost: BTreeMap<_, _> = servidores.iter().flat_map(|servidor| &servidor.lost).collect();
        let losses = Losses::of(servidores);
        let mut problems = losses.problems();
        if !lost.is_empty() {
            problems.push(format!("The chat has lost {}.", count(lost.len() as u64, "file")));
        }
        problems.extend(servidores.iter().flat_map(|servidor| problems_of(servidor, is_check)));
        let row = |servidor @ Servidor { name, link, report, .. }: &Servidor| Row {
            name: name.clone(),
            answered: link.is_ok(),
            check: report.check.filter(|_| is_check && !servidor.is_waiting()),
            health: (link.is_ok() && !servidor.is_waiting()).then(|| report.health.clone()),
            log_check: report.log_check.filter(|_| is_check),
            log: servidor.log().cloned(),
        };
        Self {
            files: servidores.iter().map(|servidor| servidor.report.files).max().unwrap_or(0),
            servidores: servidores.iter().map(row).collect(),
            lost: lost.into_values().cloned().collect(),
            losses,
            problems,
            notes: servidores.iter().filter_map(log::note_of).collect(),
            is_check,
        }
    }

    pub(super) fn render(&self) -> String {
        let mut parts = Vec::new();
        if self.is_check {
            let heading =
                ["SERVIDOR", "CHUNKS CHECKED", "FILES REPAIRED", "STILL BAD", "LOST"].map(str::to_owned);
            parts.push(columns([heading].into_iter().chain(self.servidores.iter().map(Row::cells))));
            let heading =
                ["SERVIDOR", "ENTRIES CHECKED", "ENTRIES REPAIRED", "STILL BAD", "LOST", "LOST TEXTS"]
                    .map(str::to_owned);
            parts.push(columns([heading].into_iter().chain(self.servidores.iter().map(Row::log_cells))));
        }
        if !self.lost.is_empty() {
            let heading = ["LOST FILE", "BYTES", "UPLOADED BY", "WHERE", "NAME"].map(str::to_owned);
            parts.push(columns([heading].into_iter().chain(self.lost.iter().map(cells))));
            parts.push(ABOUT_LOST.to_owned());
        }
        let files = count(self.files, "file");
        match self.problems.as_slice() {
            [] if self.is_check => parts.push(format!("The chat has {files}, and every copy is good.")),
            [] => parts.push(format!(
                "The chat has {files}, and none is known to be lost. `papo files check` reads them all."
            )),
            [only] if self.losses.problems().contains(only) => parts.push(only.clone()),
            // The command ends with the first one as its error.
            [_] if parts.is_empty() => {
                parts.push(format!("The chat has {files}, and none is known to be lost."));
            }
            [_] => {}
            all => parts.push(all.join("\n")),
        }
        let has_checked_logs = self.is_check && self.servidores.iter().all(|row| row.log.is_some());
        if has_checked_logs && self.problems.is_empty() {
            parts.push("Every copy of the log is good.".to_owned());
        }
        parts.extend_from_slice(&self.notes);
        parts.join("\n")
    }
}

impl Row {
    fn cells(&self) -> [String; 5] {
        [
            self.name.clone(),
            cell(self.check.map(|check| check.done.saturating_sub(check.unchecked))),
            cell(self.check.map(|check| check.mended_files)),
            cell(self.health.as_ref().map(|health| health.mending + health.unmended + health.given_up)),
            cell(self.health.as_ref().map(|health| health.lost)),
        ]
    }

    fn log_cells(&self) -> [String; 6] {
        let log = self.log.as_ref();
        [
            self.name.clone(),
            cell(self.log_check.map(|check| check.done)),
            cell(self.log_check.map(|check| check.mended)),
            cell(log.map(|log| log.mending.count + log.unmended.count)),
            cell(log.map(|log| log.lost.count)),
            cell(log.map(|log| log.lost_texts.count)),
        ]
    }
}

fn cell(number: Option<u64>) -> String {
    number.map_or_else(|| "-".to_owned(), |number| number.to_string())
}

fn cells(file: &LostFile) -> [String; 5] {
    let place = match (&file.channel, file.message) {
        (Some(channel), Some(message)) => format!("#{channel}, message {message}"),
        (None, Some(message)) => format!("a private conversation, message {message}"),
        (_, None) => file.place.replace('_', " "),
    };
    let name = file.name.as_deref().unwrap_or("-").replace(char::is_control, " ");
    [file.id.to_string(), file.size.to_string(), file.owner.clone(), place, name]
}

/// All that one servidor lacks after a check. Lost texts and files do not count, because no disk has them and the chat works.
pub(super) fn gaps_of(servidor: &Servidor) -> Vec<String> {
    let mut gaps = problems_of(servidor, true);
    if servidor.link.is_ok() {
        gaps.extend(log::release_note(servidor));
        gaps.extend(Losses::of(slice::from_ref(servidor)).of_entries());
        let lacking = servidor.report.health.mending;
        gaps.extend(
            (lacking > 0)
                .then(|| format!("{} has no good copy of {}.", servidor.name, count(lacking, "file"))),
        );
    }
    gaps
}

fn problems_of(servidor @ Servidor { name, link, report, .. }: &Servidor, is_check: bool) -> Vec<String> {
    if let Err(why) = link {
        return vec![format!("{name} {why}, so its copies are unknown.")];
    }
    let mut problems = log::problems_of(servidor, is_check);
    if servidor.is_waiting() {
        return problems;
    }
    if is_check && !report.check.is_some_and(|check| check.is_finished) {
        problems.push(format!("{name} has not finished its check: it has restarted, or its disk hangs."));
    }
    let cause = if report.bucket_is_in_doubt {
        "The bucket's address has changed, and no earlier file is there. Correct it, or run `papo files check --trust-bucket`."
    } else {
        "Its log has the cause."
    };
    let unchecked = report.check.filter(|_| is_check).map_or(0, |check| check.unchecked);
    let scanner = "Something keeps removing its copies. Keep virus scanners out of its folder, and run `papo files check`.";
    for (number, verb, noun, advice) in [
        (unchecked, "could not check", "chunk", cause),
        (
            report.health.unmended,
            "could not repair",
            "file",
            "It keeps trying. See its log, and whether all servidores run.",
        ),
        (report.health.given_up, "has given up", "file", scanner),
        (report.health.unerased, "cannot remove", "deleted chunk", "Its log has the cause."),
    ] {
        if number > 0 {
            problems.push(format!("{name} {verb} {}. {advice}", count(number, noun)));
        }
    }
    problems
}

pub(super) fn count(number: u64, noun: &str) -> String {
    format!("{number} {noun}{}", if number == 1 { "" } else { "s" })
}
