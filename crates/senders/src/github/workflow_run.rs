//! Completed runs of GitHub Actions. A workflow that fails on a branch has one message, until it passes there.

use papo_protocol::Severity;
use serde::Deserialize;

use super::{Repository, User, event_notice, login};
use crate::language::Language;
use crate::markdown::{self, TITLE_BYTES, headline, link_or_label, name, plain, row};
use crate::notice::{Notice, Wording, color_of};
use crate::time::Time;

/// The steps that are reserved for the attempts of one run.
const ATTEMPTS: u32 = 100;

#[derive(Deserialize)]
pub(super) struct Payload {
    workflow_run: Run,
    workflow: Option<Workflow>,
    repository: Repository,
}

#[derive(Deserialize)]
struct Workflow {
    name: String,
}

#[derive(Deserialize)]
struct Run {
    id: u64,
    workflow_id: u64,
    name: Option<String>,
    display_title: Option<String>,
    conclusion: Option<String>,
    head_branch: Option<String>,
    head_repository: Option<Repository>,
    html_url: String,
    run_number: u32,
    run_attempt: Option<u32>,
    created_at: Time,
    actor: Option<User>,
}

pub(super) fn notice(payload: &Payload) -> Option<Notice> {
    let run = &payload.workflow_run;
    let (severity, english, portuguese) = match run.conclusion.as_deref()? {
        "success" => (Severity::Resolved, "Passed", "Passou"),
        "failure" => (Severity::Critical, "Failed", "Falhou"),
        "timed_out" => (Severity::Critical, "Timed out", "Tempo esgotado"),
        "startup_failure" => (Severity::Critical, "Failed to start", "Falhou ao iniciar"),
        _ => return None,
    };
    // A run for the `main` of a fork must not resolve a failure on the repository's own `main`.
    let head = run.head_repository.as_ref().map_or(0, |repository| repository.id);
    // Anybody can make a run fail in a fork, and must not wake anybody by that.
    let severity = if head == payload.repository.id { severity } else { severity.min(Severity::Info) };
    let branch = run.head_branch.as_deref().unwrap_or_default();
    let key = format!("workflow:{}:{}:{head}:{branch}", payload.repository.id, run.workflow_id);
    let event_id = format!("{}:{}", run.id, run.attempt());
    let wording = |language: Language| payload.wording(language.pick(english, portuguese), language);
    // Runs are ordered by their creation, so that a slow run of an old commit does not overrule that of a newer one.
    let Time(time) = run.created_at;
    Some(Notice {
        severity,
        step: run.run_number.saturating_mul(ATTEMPTS).saturating_add(run.attempt()),
        only_updates: severity == Severity::Resolved,
        opens_thread: true,
        ..event_notice(&key, event_id, time, color_of(severity), wording)
    })
}

impl Run {
    fn attempt(&self) -> u32 {
        self.run_attempt.unwrap_or(1)
    }

    fn link(&self, language: Language) -> String {
        let mut label = format!("{} #{}", language.pick("Run", "Execução"), self.run_number);
        if self.attempt() > 1 {
            label = format!("{label}, {} {}", language.pick("attempt", "tentativa"), self.attempt());
        }
        link_or_label(&label, &self.html_url)
    }
}

impl Payload {
    fn wording(&self, state: &str, language: Language) -> Wording {
        let run = &self.workflow_run;
        let workflow = self.workflow.as_ref().map(|workflow| &workflow.name).or(run.name.as_ref());
        let fork = run.head_repository.as_ref().filter(|head| head.id != self.repository.id);
        let title = headline(state, &name(workflow.map_or("", String::as_str)));
        let first_line = row([
            title.clone(),
            name(&self.repository.full_name),
            name(run.head_branch.as_deref().unwrap_or_default()),
            fork.map(|fork| format!("fork {}", name(&fork.full_name))).unwrap_or_default(),
        ]);
        let actor =
            run.actor.as_ref().map(|user| format!("{} {}", language.pick("by", "por"), login(Some(user))));
        let details = row([
            run.link(language),
            plain(run.display_title.as_deref().unwrap_or_default(), TITLE_BYTES),
            actor.unwrap_or_default(),
        ]);
        Wording {
            message: markdown::text([first_line, details.clone()]),
            history: markdown::text([row([title, details])]),
        }
    }
}
