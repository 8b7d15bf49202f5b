//! One sentence for each problem, with the next step.

use std::time::Duration;

use papo_core::chat::MAX_PLACES;
use papo_service::span;

use crate::{Flaw, Problem};

/// The name of a place for people.
pub fn place_name(name: &str) -> String {
    one_line(name)
}

fn one_line(text: &str) -> String {
    text.replace(char::is_control, " ")
}

/// Says in English what is wrong, and what to do.
pub fn sentence(problem: &Problem) -> String {
    match problem {
        Problem::NoAnswer => "No servidor answers: start the chat, or check the addresses and keys.".to_owned(),
        Problem::NoCoordinator => {
            "There is no coordinator: start a majority of the servidores, and let them reach each other.".to_owned()
        }
        Problem::Missing { servidor } => {
            format!("{servidor} does not answer: start it, or see `papo members --help` if it is lost.")
        }
        Problem::Diverged { servidor, other } => format!(
            "{servidor} and {other} have different histories: stop the one that differs from the majority, and keep its disk."
        ),
        Problem::DiskFull { servidor } => {
            format!("The disk of {servidor} is full, so it stores nothing: make room or enlarge it.")
        }
        Problem::DiskFillsUp { servidor } => format!("The disk of {servidor} is nearly full: make room or enlarge it."),
        Problem::KeysRefused { servidor } => {
            format!("The keys of {servidor} are refused: give all services key files of the same set.")
        }
        Problem::CutOff { servidor, other } => {
            format!("{servidor} does not hear {other}, which runs: check the network between them.")
        }
        Problem::NotReady { servidor } => {
            format!("{servidor} runs, but is not ready: wait while it catches up, and otherwise read its log.")
        }
        Problem::Rehearsal => {
            "A rehearsal sends no pushes: if this chat replaces the original, run `papo promote`.".to_owned()
        }
        Problem::NoKey => {
            "Without an operator's key, this status is incomplete: give --keys, or the --data of `papo local`.".to_owned()
        }
        Problem::Mail { reason } => {
            format!("Mails cannot be sent ({}): check the mail server and its settings, then send a test mail.", one_line(reason))
        }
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
            "Several archivers report as {place}: stop all but one, or give each its own --place-name if their places differ."
        ),
        Flaw::NotRemembered => format!(
            "The chat cannot remember the archive {place}, because it has {MAX_PLACES} places: give one up with `papo archives retire`."
        ),
    }
}
