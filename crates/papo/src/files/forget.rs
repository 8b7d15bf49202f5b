//! `papo files forget`: gives up lost texts at all servidores.

use std::thread;
use std::time::{Duration, Instant};

use papo_protocol::log::Index;
use papo_protocol::wire::files::FilesRequest;
use papo_service::Failure;

use super::log::Losses;
use super::{PAUSE, Servidor, check, require_answers, summary};
use crate::consent::Consent;

const GIVEN_UP: &str = "given up";

/// Gives up the texts of the `chosen` entries, or else all, if a new check still finds them lost. Returns how many they were.
pub(super) fn forget(
    servidores: &mut [Servidor],
    chosen: Option<Vec<Index>>,
    consent: Consent,
    timeout: Duration,
) -> Result<u64, Failure> {
    require_answers(servidores, GIVEN_UP)?;
    check::logs(servidores, timeout);
    require_answers(servidores, GIVEN_UP)?;
    let is_checked = |servidor: &Servidor| servidor.report.log_check.is_some_and(|check| check.is_finished);
    if let Some(Servidor { name, .. }) = servidores.iter().find(|servidor| !is_checked(servidor)) {
        return Err(Failure::failed(format!(
            "nothing was {GIVEN_UP}, because {name} has not checked its log: see `papo files check`"
        )));
    }
    let losses = Losses::of(servidores);
    let chosen = chosen.map(|chosen| require_lost_texts(chosen, &losses)).transpose()?;
    let count = chosen.as_ref().map_or(losses.lost_texts.count, |chosen| chosen.len() as u64);
    if count > 0 {
        let how_many = summary::count(count, "lost text");
        consent
            .ask_at_terminal(&format!("Give up {how_many} for good? No copy will be looked for any more."))?;
    }
    if let Some(chosen) = chosen {
        give_up(servidores, &chosen, timeout)?;
        return Ok(count);
    }
    // A report names only the first ones.
    let mut named = losses.lost_texts.first;
    while !named.is_empty() {
        give_up(servidores, &named, timeout)?;
        named = Losses::of(servidores).lost_texts.first;
    }
    Ok(count)
}

/// Returns the entries without repetitions.
fn require_lost_texts(mut entries: Vec<Index>, losses: &Losses) -> Result<Vec<Index>, Failure> {
    entries.sort_unstable();
    entries.dedup();
    let Some(entry) = entries.iter().find(|entry| !losses.lost_texts.first.contains(entry)) else {
        return Ok(entries);
    };
    let why = if losses.lost_entries.first.contains(entry) {
        format!("entry {entry} is lost as a whole: see `papo status`")
    } else {
        format!("`papo files lost` does not list the text of entry {entry}")
    };
    Err(Failure::failed(format!("nothing was {GIVEN_UP}, because {why}")))
}

/// Asks each servidor until it no longer names these texts.
fn give_up(servidores: &mut [Servidor], entries: &[Index], timeout: Duration) -> Result<(), Failure> {
    let request = FilesRequest { forget: entries.to_vec(), ..FilesRequest::default() };
    let deadline = Instant::now() + timeout;
    for servidor in servidores {
        loop {
            servidor.ask(&request);
            let why = match servidor.log() {
                Some(log) if !log.lost_texts.first.iter().any(|entry| entries.contains(entry)) => break,
                Some(_) if Instant::now() < deadline => {
                    thread::sleep(PAUSE);
                    continue;
                }
                Some(_) => format!("has not stored that within {timeout:?}"),
                None => "does not answer".to_owned(),
            };
            return Err(Failure::failed(format!(
                "{} {why}. `papo files lost` shows what is left",
                servidor.name
            )));
        }
    }
    Ok(())
}
