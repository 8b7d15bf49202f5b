//! Issues, pull requests and reviews. A repository numbers its issues and pull requests in one sequence.

use serde::Deserialize;
use serde::de::IgnoredAny;

use super::{Repository, User, event_notice, login, parse};
use crate::error::FormatError;
use crate::language::Language;
use crate::markdown::{self, TITLE_BYTES, headline, link_or_label, name, plain, row};
use crate::notice::{Notice, Wording, color};
use crate::time::Time;

const EXCERPT_BYTES: usize = 300;

#[derive(Deserialize)]
struct Payload {
    #[serde(alias = "pull_request")]
    issue: Issue,
    review: Option<Review>,
    changes: Option<Changes>,
    repository: Repository,
    sender: Option<User>,
}

/// An issue or a pull request.
#[derive(Deserialize)]
struct Issue {
    number: u64,
    title: String,
    html_url: String,
    user: Option<User>,
    updated_at: Time,
    state: Option<String>,
    state_reason: Option<String>,
    draft: Option<bool>,
    /// The payload of a review has this, but lacks `merged`.
    merged_at: Option<IgnoredAny>,
    head: Option<Branch>,
    base: Option<Branch>,
}

#[derive(Deserialize)]
struct Branch {
    #[serde(rename = "ref")]
    name: String,
}

#[derive(Deserialize)]
struct Review {
    id: u64,
    state: String,
    body: Option<String>,
    html_url: String,
    user: Option<User>,
    submitted_at: Option<Time>,
}

#[derive(Deserialize)]
struct Changes {
    title: Option<IgnoredAny>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Action {
    Opened,
    Reopened,
    Closed,
    Edited,
    ReadyForReview,
    ConvertedToDraft,
    Reviewed,
}

impl Action {
    fn of(event: &str, action: &str) -> Option<Self> {
        match (event, action) {
            ("issues" | "pull_request", "opened") => Some(Self::Opened),
            ("issues" | "pull_request", "reopened") => Some(Self::Reopened),
            ("issues" | "pull_request", "closed") => Some(Self::Closed),
            ("issues" | "pull_request", "edited") => Some(Self::Edited),
            ("pull_request", "ready_for_review") => Some(Self::ReadyForReview),
            ("pull_request", "converted_to_draft") => Some(Self::ConvertedToDraft),
            ("pull_request_review", "submitted") => Some(Self::Reviewed),
            _ => None,
        }
    }

    /// GitHub's times are whole seconds. Actions without a natural order share a step, so that none of them counts as late.
    const fn step(self) -> u32 {
        match self {
            Self::Opened => 0,
            Self::Closed => 2,
            _ => 1,
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum State {
    Open,
    Draft,
    Merged,
    /// An issue that is done.
    Completed,
    /// A pull request that was not merged, or an issue that was rejected.
    Closed,
}

struct Event {
    payload: Payload,
    action: Action,
    is_pull_request: bool,
}

pub(super) fn read(event: &str, action_name: &str, json: &[u8]) -> Result<Option<Notice>, FormatError> {
    let Some(action) = Action::of(event, action_name) else { return Ok(None) };
    let payload: Payload = parse(json)?;
    if action == Action::Edited && payload.changes.as_ref().is_none_or(|changes| changes.title.is_none()) {
        return Ok(None);
    }
    let event = Event { payload, action, is_pull_request: event != "issues" };
    let Payload { issue, review, repository, .. } = &event.payload;
    // A review does not always advance `updated_at`.
    let submitted_at = review.as_ref().and_then(|review| review.submitted_at);
    let Time(time) = submitted_at.unwrap_or(issue.updated_at).max(issue.updated_at);
    let event_id = match review {
        Some(review) => format!("review:{}", review.id),
        None if action == Action::Edited => format!("edited:{time}:{}", issue.title),
        None => format!("{action_name}:{time}"),
    };
    let color = match event.state() {
        State::Open => color::GREEN,
        State::Merged | State::Completed => color::PURPLE,
        State::Draft | State::Closed => color::GRAY,
    };
    let key = format!("issue:{}:{}", repository.id, issue.number);
    let wording = |language| Wording { message: event.message(language), history: event.history(language) };
    Ok(Some(Notice { step: action.step(), ..event_notice(&key, event_id, time, color, wording) }))
}

impl Event {
    fn state(&self) -> State {
        let issue = &self.payload.issue;
        let is_closed = self.action == Action::Closed || issue.state.as_deref() == Some("closed");
        let is_rejected = matches!(issue.state_reason.as_deref(), Some("not_planned" | "duplicate"));
        if issue.merged_at.is_some() {
            State::Merged
        } else if is_closed && (self.is_pull_request || is_rejected) {
            State::Closed
        } else if is_closed {
            State::Completed
        } else if issue.draft == Some(true) {
            State::Draft
        } else {
            State::Open
        }
    }

    fn message(&self, language: Language) -> String {
        let Payload { issue, repository, .. } = &self.payload;
        // In Portuguese, a pull request is masculine and an issue is feminine.
        let state = match (self.state(), self.is_pull_request) {
            (State::Open, true) => language.pick("Open", "Aberto"),
            (State::Open, false) => language.pick("Open", "Aberta"),
            (State::Draft, _) => language.pick("Draft", "Rascunho"),
            (State::Merged, _) => language.pick("Merged", "Mesclado"),
            (State::Completed | State::Closed, true) => language.pick("Closed", "Fechado"),
            (State::Completed | State::Closed, false) => language.pick("Closed", "Fechada"),
        };
        let kind = if self.is_pull_request { "Pull request" } else { "Issue" };
        let branches = match (&issue.head, &issue.base) {
            (Some(head), Some(base)) => format!("{} → {}", name(&head.name), name(&base.name)),
            _ => String::new(),
        };
        let details = row([
            link_or_label(&format!("{kind} #{}", issue.number), &issue.html_url),
            name(&repository.full_name),
            format!("{} {}", language.pick("by", "de"), login(issue.user.as_ref())),
            branches,
        ]);
        markdown::text([headline(state, &plain(&issue.title, TITLE_BYTES)), details])
    }

    fn history(&self, language: Language) -> String {
        if let Some(review) = &self.payload.review {
            return review.history(language);
        }
        let verb = match (self.action, self.state()) {
            (Action::Opened, _) => language.pick("opened this", "abriu"),
            (Action::Reopened, _) => language.pick("reopened this", "reabriu"),
            (Action::Closed, State::Merged) => language.pick("merged this", "mesclou"),
            (Action::Closed, _) if self.is_pull_request => {
                language.pick("closed this without merging", "fechou sem mesclar")
            }
            (Action::Closed, _) => language.pick("closed this", "fechou"),
            (Action::Edited, _) => language.pick("changed the title to", "mudou o título para"),
            (Action::ReadyForReview, _) => {
                language.pick("marked this as ready for review", "marcou como pronto para revisão")
            }
            (Action::ConvertedToDraft, _) => {
                language.pick("converted this to a draft", "converteu em rascunho")
            }
            (Action::Reviewed, _) => language.pick("reviewed this", "revisou"),
        };
        let title = if self.action == Action::Edited { &self.payload.issue.title } else { "" };
        markdown::text([format!("{} {verb}", login(self.payload.sender.as_ref())), quote(title)])
    }
}

impl Review {
    fn history(&self, language: Language) -> String {
        let verb = match self.state.to_ascii_lowercase().as_str() {
            "approved" => language.pick("approved", "aprovou"),
            "changes_requested" => language.pick("requested changes", "pediu alterações"),
            _ => language.pick("commented", "comentou"),
        };
        let line = format!("{} {}", login(self.user.as_ref()), link_or_label(verb, &self.html_url));
        markdown::text([line, quote(self.body.as_deref().unwrap_or_default())])
    }
}

fn quote(text: &str) -> String {
    let excerpt = plain(text, EXCERPT_BYTES);
    if excerpt.is_empty() { excerpt } else { format!("> {excerpt}") }
}
