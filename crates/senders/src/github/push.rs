//! Pushes of branches and tags.

use serde::Deserialize;

use super::{Repository, User, event_notice, login};
use crate::language::Language;
use crate::markdown::{self, TITLE_BYTES, headline, link, link_or_label, name, plain, row};
use crate::notice::{Notice, Wording, color};

/// The most commits that a message lists.
const COMMITS: usize = 5;
const SHORT_HASH_DIGITS: usize = 7;
const MICROS_PER_SECOND: i64 = 1_000_000;

#[derive(Deserialize)]
pub(super) struct Payload {
    #[serde(rename = "ref")]
    reference: String,
    before: String,
    after: String,
    #[serde(default)]
    created: bool,
    #[serde(default)]
    deleted: bool,
    #[serde(default)]
    forced: bool,
    #[serde(default)]
    compare: String,
    commits: Vec<Commit>,
    repository: PushedRepository,
    sender: Option<User>,
}

#[derive(Deserialize)]
struct PushedRepository {
    #[serde(flatten)]
    identity: Repository,
    /// Seconds since 1970. Other events write this field as a text.
    pushed_at: Option<i64>,
}

#[derive(Deserialize)]
struct Commit {
    id: String,
    message: String,
    url: String,
}

/// Returns `None` for a reference that is neither a branch nor a tag.
pub(super) fn notice(push: &Payload) -> Option<Notice> {
    let (kind, short_name) = push.reference.strip_prefix("refs/")?.split_once('/')?;
    let is_tag = match kind {
        "tags" => true,
        "heads" => false,
        _ => return None,
    };
    let Payload { reference, before, after, repository, .. } = push;
    let seconds = repository.pushed_at.unwrap_or(0);
    // The time separates two equal pushes, as when a tag is created, deleted and created again.
    let key = format!("push:{}:{seconds}:{before}:{after}:{reference}", repository.identity.id);
    let color = if push.forced && !push.deleted { color::AMBER } else { color::GRAY };
    let wording = |language| {
        let headline = headline(push.state(is_tag, language), &name(short_name));
        Wording { message: push.message(&headline, language), history: markdown::text([headline]) }
    };
    Some(event_notice(&key, "push".to_owned(), seconds.saturating_mul(MICROS_PER_SECOND), color, wording))
}

impl Payload {
    fn state(&self, is_tag: bool, language: Language) -> &'static str {
        match is_tag {
            true if self.deleted => language.pick("Tag deleted", "Tag excluída"),
            true if self.created => language.pick("New tag", "Nova tag"),
            true => language.pick("Tag moved", "Tag movida"),
            false if self.deleted => language.pick("Branch deleted", "Branch excluído"),
            false if self.created => language.pick("New branch", "Novo branch"),
            false if self.forced => language.pick("Forced push", "Push forçado"),
            false => "Push",
        }
    }

    fn message(&self, headline: &str, language: Language) -> String {
        let changes = match self.commits.len() {
            _ if self.deleted => None,
            0 => link(language.pick("Changes", "Alterações"), &self.compare),
            1 => Some(link_or_label("1 commit", &self.compare)),
            count => Some(link_or_label(&format!("{count} commits"), &self.compare)),
        };
        let mut lines = vec![row([
            headline.to_owned(),
            name(&self.repository.identity.full_name),
            format!("{} {}", language.pick("by", "por"), login(self.sender.as_ref())),
            changes.unwrap_or_default(),
        ])];
        // GitHub lists the oldest commit first.
        lines.extend(self.commits.iter().rev().take(COMMITS).map(Commit::item));
        lines.extend(language.more_item(self.commits.len().saturating_sub(COMMITS)));
        markdown::text(lines)
    }
}

impl Commit {
    fn item(&self) -> String {
        let hash: String = self.id.chars().filter(char::is_ascii_hexdigit).take(SHORT_HASH_DIGITS).collect();
        let label = if hash.is_empty() { "commit" } else { &hash };
        let subject = plain(self.message.lines().next().unwrap_or_default(), TITLE_BYTES);
        format!("- {} {subject}", link_or_label(label, &self.url)).trim_end().to_owned()
    }
}
