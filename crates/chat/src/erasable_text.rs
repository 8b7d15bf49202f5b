use std::fmt;
use std::sync::Arc;

use papo_protocol::log::{Index, Text};
use serde::{Deserialize, Serialize};

/// A text in the state that a later entry may erase, such as a subject or a display name. Applying must never depend on it.
#[derive(Clone, Serialize, Deserialize)]
pub(super) struct ErasableText {
    /// The entry that set it.
    pub(super) set: Index,
    /// Empty if it was erased already when that entry was applied. Snapshots leave it out: [`ChatState::load`](super::ChatState::load)
    /// must read it again.
    #[serde(skip)]
    pub(super) text: Arc<str>,
}

impl ErasableText {
    pub(super) fn new(set: Index, text: &Text) -> Self {
        Self { set, text: text.as_str().unwrap_or_default().into() }
    }

    /// Joins the texts of one entry, each on a line.
    pub(super) fn of_lines<'a>(set: Index, texts: impl IntoIterator<Item = &'a Text>) -> Self {
        let lines: Vec<_> = texts.into_iter().filter_map(Text::as_str).collect();
        Self { set, text: lines.join("\n").into() }
    }
}

/// Compares the entries only: a replica that learned the log later lacks a text that was replaced since.
impl PartialEq for ErasableText {
    fn eq(&self, other: &Self) -> bool {
        self.set == other.set
    }
}

impl Eq for ErasableText {}

/// Without the text, which may be a secret.
impl fmt::Debug for ErasableText {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "ErasableText(of entry {})", self.set)
    }
}
