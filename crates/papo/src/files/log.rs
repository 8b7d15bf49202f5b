//! What `papo files` says about the log.

use papo_protocol::wire::reply::DamagedEntries;
use papo_status::{entry_names, merge_entries};
use serde::Serialize;

use super::Servidor;

/// What no servidor has.
#[derive(Debug, Serialize)]
pub(super) struct Losses {
    pub(super) lost_entries: DamagedEntries,
    pub(super) lost_texts: DamagedEntries,
}

impl Losses {
    pub(super) fn of(servidores: &[Servidor]) -> Self {
        let logs = || servidores.iter().filter_map(Servidor::log);
        Self {
            lost_entries: merge_entries(logs().map(|log| &log.lost)),
            lost_texts: merge_entries(logs().map(|log| &log.lost_texts)),
        }
    }

    pub(super) fn problems(&self) -> Vec<String> {
        let texts = "The archive or a backup may have it: see `papo status`. If not, `papo files forget ENTRY` ends the alarm.";
        [self.of_entries(), sentences([(&self.lost_texts, "No servidor has the text of", texts)])].concat()
    }

    pub(super) fn of_entries(&self) -> Vec<String> {
        let advice = "Set no disk aside. `papo status` has the way out.";
        sentences([(&self.lost_entries, "No servidor has a good copy of", advice)])
    }
}

/// What is wrong with the log of one servidor, besides the losses.
pub(super) fn problems_of(servidor: &Servidor, is_check: bool) -> Vec<String> {
    let (Some(log), name) = (servidor.log(), &servidor.name) else { return Vec::new() };
    let advice = "It keeps trying. Set no disk aside, and see whether all servidores run and have room.";
    let mut problems = sentences([(&log.unmended, &format!("{name} could not repair"), advice)]);
    if is_check {
        problems.extend(sentences([(
            &log.mending,
            &format!("{name} is still repairing"),
            "Check again soon.",
        )]));
        if !servidor.report.log_check.is_some_and(|check| check.is_finished) {
            problems.push(format!(
                "{name} has not finished the check of its log: it has restarted, or its disk hangs."
            ));
        }
    }
    problems.extend(log.waits_for.map(|entry| {
        format!("{name} waits for entry {entry} of the log, so its files are unknown. See `papo status`.")
    }));
    if log.has_lost_vote {
        problems
            .push(format!("{name} has lost its vote, and may lack the end of the log. See `papo status`."));
    }
    problems
}

/// What does not make the command fail.
pub(super) fn note_of(servidor: &Servidor) -> Option<String> {
    let Some(log) = servidor.log() else { return release_note(servidor) };
    let name = &servidor.name;
    log.keeps_failing().then(|| {
        format!("The disk of {name} keeps failing: replace it once this check passes (docs/troubleshooting.md#papodiskfailing).")
    })
}

pub(super) fn release_note(servidor: &Servidor) -> Option<String> {
    let is_earlier = servidor.link.is_ok() && servidor.log().is_none();
    is_earlier.then(|| format!("{} runs an earlier release, which does not check its log.", servidor.name))
}

/// Names each set of entries that is not empty, between its beginning and its advice.
fn sentences<const N: usize>(sets: [(&DamagedEntries, &str, &str); N]) -> Vec<String> {
    sets.into_iter()
        .filter(|(entries, ..)| entries.count > 0)
        .map(|(entries, beginning, advice)| {
            format!("{beginning} {} of the log. {advice}", entry_names(entries.count, &entries.first))
        })
        .collect()
}
