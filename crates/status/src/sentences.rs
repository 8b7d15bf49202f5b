//! One sentence for each problem, with the next step.

use std::time::Duration;

use papo_protocol::MAX_PLACES;
use papo_protocol::log::Index;
use papo_service::span;

use crate::{Flaw, Problem};

const RESTART: &str =
    "On one machine, restart `papo local`, or use `systemctl restart papo` or `docker compose restart`.";
const DISK_RUNBOOK: &str = "docs/troubleshooting.md#papodiskfull";
const FILES_RUNBOOK: &str = "docs/troubleshooting.md#papofilesdamaged";
const LOG_RUNBOOK: &str = "docs/troubleshooting.md#papologdamaged";
/// The name of a place for people.
pub fn place_name(name: &str) -> String {
    one_line(name)
}

pub(crate) fn one_line(text: &str) -> String {
    text.replace(char::is_control, " ")
}

pub(crate) fn log_of(process: &str) -> String {
    format!(
        "its log (logs/{process}.log in the folder of `papo local`, or `docker compose logs`, or `kubectl logs`)"
    )
}

fn file_count(count: u64) -> String {
    if count == 1 { "1 file".to_owned() } else { format!("{count} files") }
}

pub(crate) fn entry_count(count: u64) -> String {
    if count == 1 { "1 entry".to_owned() } else { format!("{count} entries") }
}

/// Names `count` entries by the `first` of them, such as "entry 7" or "entries 7, 9 and 30 more".
pub fn entry_names(count: u64, first: &[Index]) -> String {
    let names: Vec<_> = first.iter().map(ToString::to_string).collect();
    let noun = if count == 1 { "entry" } else { "entries" };
    match count.saturating_sub(first.len() as u64) {
        0 => format!("{noun} {}", names.join(", ")),
        more => format!("{noun} {} and {more} more", names.join(", ")),
    }
}

/// Begins the steps that need an archive. A servidor that waits may not know of the chat's archive yet.
fn with_archive(place: Option<&str>) -> String {
    place.map_or_else(
        || "With an archive".to_owned(),
        |place| format!("With the archive {}", place_name(place)),
    )
}

fn revive(process: &str) -> String {
    format!("read {}, and get it running again. {RESTART}", log_of(process))
}

/// Says in English what is wrong, and what to do.
pub fn sentence(problem: &Problem) -> String {
    match problem {
        Problem::NoAnswer => "No servidor answers: start the chat (`papo local`, `systemctl start papo` or `docker compose up -d`). \
            If it runs, read its logs, and check the --ports, --broker or --servidor of this command.".to_owned(),
        Problem::NoCoordinator => "There is no coordinator: a majority of the servidores must run, and reach each other \
            (docs/troubleshooting.md#paponocoordinator).".to_owned(),
        Problem::Missing { servidor } => {
            format!("{servidor} does not answer: read {}, and follow docs/troubleshooting.md#paponoservidortospare.", log_of(servidor))
        }
        Problem::FolderGone { servidor } => format!(
            "The folder of {servidor} is gone, so it refuses writes: put it back, or save the chat with \
             `(umask 077; papo export - > backup.jsonl)` before you stop anything (docs/troubleshooting.md#the-data-folder-is-gone)."
        ),
        Problem::SetAside { servidor } => format!(
            "The data of {servidor} was set aside, and there is no coordinator to copy from: keep that data, and see \
             `papo disk put-back` in docs/troubleshooting.md#most-disks-are-lost."
        ),
        Problem::NoBroker => format!("No broker answers, so nobody can chat: {}", revive("broker")),
        Problem::NoProxy => format!("No proxy delivers to the gateways, so messages arrive late: {}", revive("proxy")),
        Problem::NoGateway => format!("No gateway reports, so nobody can use the web app: {}", revive("gateway")),
        Problem::GatewayStuck { gateway } => {
            format!("The web server of the gateway {} is stuck: {}", one_line(gateway), revive("gateway"))
        }
        Problem::GatewayCutOff { gateway } => format!(
            "The gateway {} hears no proxy, so its messages arrive late: check its --proxy, and the network between them.",
            one_line(gateway)
        ),
        Problem::FilesLost { count, files } => format!(
            "The chat has lost {} ({}): see `papo files lost`, and look in the archive or a backup first. Deleting what is lost \
             ends this alarm, but erases it there too ({FILES_RUNBOOK}).",
            file_count(*count),
            files.join(", ")
        ),
        Problem::FilesUnmended { servidor, count } => format!(
            "{servidor} cannot repair {}: see that all servidores run and have room, then run `papo files check` ({FILES_RUNBOOK}).",
            file_count(*count)
        ),
        Problem::FilesGivenUp { servidor, count } => format!(
            "{servidor} keeps losing {}: exclude its folder from the virus scanner, then run `papo files check` ({FILES_RUNBOOK}).",
            file_count(*count)
        ),
        Problem::FilesUnerased { servidor } => {
            format!("{servidor} cannot erase deleted files: check the permissions of the paths in {}.", log_of(servidor))
        }
        Problem::EntriesLost { count, entries, place } => format!(
            "The log is damaged, and no servidor has a good copy of {}: keep all disks, and set none aside. \
             Stop the chat, and run `papo export --from-disk DIR > backup.jsonl` with one --from-disk for each servidor. \
             {}, first run `papo restore DESTINATION --key FILE --data copy`, and add `--from-disk copy/servidor-1`. \
             Without an archive, add --skip-lost if the export stops at the entry. \
             Then move the chat's folder away, start an empty chat, and run `papo import - < backup.jsonl` ({LOG_RUNBOOK}).",
            entry_names(*count, entries),
            with_archive(place.as_deref())
        ),
        Problem::TextsLost { count, entries, place } => format!(
            "The log is damaged, and no servidor has the text of {}, while the rest of the chat works. \
             {}, run `papo restore DESTINATION --key FILE --data copy` and `papo local --data copy --ports 15555`, \
             read the message there, and delete `copy`. Without an archive, look in a backup. Then let its author edit the message, \
             or give the text up with `papo files forget {}` ({LOG_RUNBOOK}).",
            entry_names(*count, entries),
            with_archive(place.as_deref()),
            entries.iter().map(ToString::to_string).collect::<Vec<_>>().join(" ")
        ),
        Problem::EntriesUnmended { servidor, count, entries } => format!(
            "{servidor} cannot repair {} of its damaged log so far: set no disk aside, see that all servidores run and have room, \
             then run `papo files check` ({LOG_RUNBOOK}).",
            entry_names(*count, entries)
        ),
        Problem::WaitsForEntry { servidor, entries: [entry] } => format!(
            "{servidor} has a damaged log, and neither votes nor serves until it has a copy of entry {entry}: set no disk aside, \
             and see that all servidores run and have room. It then goes on by itself ({LOG_RUNBOOK})."
        ),
        Problem::VoteLost { servidor } => format!(
            "{servidor} has lost its vote with its damaged log, and only a majority of the others can give it back: set no disk aside, \
             and get them running. If too few have a vote, restore the archive with `papo restore`, or without one rescue the chat \
             with `papo export --from-disk` (docs/troubleshooting.md#most-disks-are-lost)."
        ),
        Problem::ClockAhead { ahead_ms } => format!(
            "New messages are dated {} in the future: if the machine's clock is right, wait about {}, or import a backup into an \
             empty chat, or use `papo restore --until` (docs/troubleshooting.md#the-clock-is-wrong).",
            span(Duration::from_millis(*ahead_ms)),
            // The chat's time runs at a tenth of the speed until the clocks have caught up.
            span(Duration::from_millis(*ahead_ms) * 10 / 9)
        ),
        Problem::Diverged { servidor, other } => format!(
            "{servidor} and {other} have different histories: stop the one that differs from the majority, and keep its disk \
             (docs/troubleshooting.md#papopromisebroken)."
        ),
        Problem::DiskFull { servidor } => {
            format!("The disk of {servidor} is full, so it stores nothing: make room or enlarge it ({DISK_RUNBOOK}).")
        }
        Problem::DiskReserve { servidor } => format!(
            "The disk of {servidor} has only its reserve left. Once that holds for most servidores, nobody can add anything: \
             delete messages, channels or files, or enlarge the disk ({DISK_RUNBOOK})."
        ),
        Problem::DiskFillsUp { servidor } => {
            format!("The disk of {servidor} is nearly full: make room or enlarge it ({DISK_RUNBOOK}).")
        }
        Problem::KeysRefused { servidor } => {
            format!("The keys of {servidor} are refused: give all services key files of the same set.")
        }
        Problem::CutOff { servidor, other } => {
            format!(
                "{servidor} does not hear {other}, which runs: check the network between them \
                 (docs/troubleshooting.md#paposervidorcutoff)."
            )
        }
        Problem::NotReady { servidor } => {
            format!("{servidor} runs, but is not ready: wait while it catches up, and otherwise read {}.", log_of(servidor))
        }
        Problem::Rehearsal => {
            "A rehearsal sends no pushes, mail or scheduled messages: if this chat replaces the original, run `papo promote`.".to_owned()
        }
        Problem::NoKey => "Without an operator's key, this command cannot check the chat: give --keys, or the --data of \
            `papo local`. If systemd runs it, use sudo. If the folder of a running chat is gone, do not stop it \
            (docs/troubleshooting.md#the-data-folder-is-gone).".to_owned(),
        Problem::WrongKey => "This command's keys are refused, so it cannot check the chat: give the --keys of this chat, or \
            the --data of its `papo local`.".to_owned(),
        Problem::Mail { reason } => {
            format!("Mails cannot be sent ({}): check the mail server and its settings, then send a test mail.", one_line(reason))
        }
        Problem::Calls { reason } => format!(
            "LiveKit fails ({}), so calls may not work, and nobody can be removed from one: check that it runs, with the secret \
             that Papo has (docs/optional-services.md#calls).",
            one_line(reason)
        ),
        Problem::Archive { place, flaw, reason, silent_ms, behind_ms } => {
            about_place(&place_name(place), *flaw, &one_line(reason), *silent_ms, *behind_ms)
        }
    }
}

fn about_place(place: &str, flaw: Flaw, reason: &str, silent_ms: u64, behind_ms: u64) -> String {
    let is_plain = place.chars().all(|letter| letter.is_alphanumeric() || "/:._-".contains(letter));
    let word = if is_plain { place.to_owned() } else { format!("'{}'", place.replace('\'', r"'\''")) };
    let start = format!("start `papo archive` for it, or give it up with `papo archives retire {word}`");
    let silence = span(Duration::from_millis(silent_ms));
    match flaw {
        Flaw::Unheard => format!("No archiver has reported for the archive {place}: {start}."),
        Flaw::Silent if reason.is_empty() => {
            format!("The archiver of {place} has been silent for {silence}: {start}.")
        }
        Flaw::Silent => format!(
            "The archiver of {place} has been silent for {silence}, after saying \"{reason}\": {start}."
        ),
        Flaw::Failing => {
            format!(
                "The archive waits: {}; read the log of the archiver of {place}.",
                reason.trim_end_matches('.')
            )
        }
        Flaw::Behind => format!(
            "The archive {place} has been incomplete for at least {}: if it does not catch up, check the line to its storage.",
            span(Duration::from_millis(behind_ms))
        ),
        Flaw::Unverified => {
            format!("The archive {place} is not verified yet: wait until its archiver has read it back.")
        }
        Flaw::SharedName => format!(
            "Several archivers report as {place}: stop all but one, or give each its own --place-name if their destinations differ."
        ),
        Flaw::NotRemembered => format!(
            "The chat cannot remember the archive {place}, because it has {MAX_PLACES} destinations: give one up with `papo archives retire`."
        ),
    }
}
