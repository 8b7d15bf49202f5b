//! Says what has come, what was changed, and what was left out.

use std::collections::BTreeSet;
use std::fmt;

use papo_import_formats::{Cases, Format, Notes};
use papo_protocol::log::Index;
use papo_service::Failure;
use strum::VariantArray;

use super::Job;
use crate::tally::require_sum;

#[derive(Clone, Copy, PartialEq, Eq, strum::Display, VariantArray)]
#[strum(serialize_all = "lowercase")]
pub(super) enum Kind {
    People,
    #[strum(to_string = "unlisted authors")]
    Placeholders,
    Channels,
    #[strum(to_string = "private conversations")]
    PrivateConversations,
    Messages,
    /// They count as messages too.
    Replies,
    Reactions,
    Pins,
    Files,
    #[strum(to_string = "profile pictures")]
    Pictures,
    #[strum(to_string = "custom emoji")]
    Emoji,
    #[strum(to_string = "user groups")]
    UserGroups,
}

pub(super) struct Report {
    format: Format,
    is_check: bool,
    /// The chat's last index before the import.
    began: Index,
    /// For each kind, how many the chat had, and how many are new.
    counts: [[u64; 2]; Kind::VARIANTS.len()],
    /// How many messages, reactions and pins must get a result. Those of a message that is left out go with it.
    pub(super) expected: u64,
    /// How many of those are left out.
    omitted: u64,
    pub(super) notes: Notes,
    pub(super) warnings: Cases,
    /// The conversations in which history lands after newer messages.
    pub(super) late: BTreeSet<String>,
    /// For each conversation, whether this run has brought it a message, or found one of its messages here.
    pub(super) has_messages: Vec<bool>,
    /// Why a check could not read the chat.
    pub(super) unreached: Option<String>,
}

impl Report {
    pub(super) fn new(job: &Job, began: Index) -> Self {
        Self {
            format: job.export.contents.format,
            is_check: job.is_check,
            began,
            counts: Default::default(),
            expected: job.export.contents.messages,
            omitted: 0,
            notes: job.export.notes.clone(),
            warnings: job.export.notes.warnings.clone(),
            late: BTreeSet::new(),
            has_messages: vec![false; job.export.contents.conversations.len()],
            unreached: None,
        }
    }

    pub(super) const fn is_new(&self, index: Index) -> bool {
        index > self.began
    }

    /// Names a message, a reaction or a pin that is left out. A further part of a message has no `kind`.
    pub(super) fn omit(&mut self, kind: Option<Kind>, what: &str, example: &str) {
        self.omitted += u64::from(kind.is_some());
        self.notes.left_out.add(what, example);
    }

    /// Fails unless each message, reaction and pin is counted or named.
    pub(super) fn require_all(&self) -> Result<(), Failure> {
        let kinds = [Kind::Messages, Kind::Reactions, Kind::Pins];
        let counted: u64 = kinds.into_iter().flat_map(|kind| self.counts[kind as usize]).sum();
        require_sum(self.expected, counted + self.omitted)
    }

    /// Counts something that the chat has since the entry `index`.
    pub(super) fn count(&mut self, kind: Kind, index: Index) {
        self.counts[kind as usize][usize::from(self.is_new(index))] += 1;
        if kind == Kind::Replies {
            self.count(Kind::Messages, index);
        }
    }
}

impl fmt::Display for Report {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "An export of {}:", self.format)?;
        for (kind, [present, new]) in Kind::VARIANTS.iter().zip(self.counts) {
            writeln!(f, "{kind}: {new} new, {present} there already")?;
        }
        let mut warnings = self.warnings.clone();
        for conversation in &self.late {
            warnings.list("history lands after newer messages in", conversation);
        }
        let sections =
            [("Changed", &self.notes.changed), ("Left out", &self.notes.left_out), ("Warnings", &warnings)];
        for (title, cases) in sections.into_iter().filter(|(_, cases)| cases.iter().next().is_some()) {
            writeln!(f, "\n{title}:")?;
            for (what, case) in cases.iter() {
                let colon = if case.examples.is_empty() { "" } else { ": " };
                let more = if case.has_more { ", …" } else { "" };
                // Names from the export must not steer the terminal.
                let line = format!("{what}{colon}{}{more}", case.examples.join(", "));
                writeln!(f, "  {:>5}  {}", case.count, line.replace(char::is_control, "�"))?;
            }
        }
        if let Some(why) = &self.unreached {
            writeln!(f, "\nNo chat could be read, so this is the report for an empty one: {why}")?;
        }
        f.write_str(if self.is_check {
            "\nThis was a check: nothing was written."
        } else {
            "\nPeople get their accounts by single sign-on, or with the invitations of `papo invite --all`. \
             If the chat sends e-mail, `papo invite --all --mail` sends them."
        })
    }
}
