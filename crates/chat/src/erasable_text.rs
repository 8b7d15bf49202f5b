use std::fmt;
use std::sync::Arc;

use papo_protocol::log::{Entry, Index, NameKind, NameRef, Text};
use papo_protocol::operation::Field;
use serde::{Deserialize, Serialize};

use crate::SnapshotSource;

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

/// Reads erasable data from the log. Each method returns `None` if the entry is missing, and an empty text for an erased one.
pub(super) struct Texts<'a> {
    pub(crate) source: &'a dyn SnapshotSource,
    /// Several texts are often in one entry.
    pub(crate) last: Option<Entry>,
}

impl Texts<'_> {
    fn entry(&mut self, index: Index) -> Option<&mut Entry> {
        if self.last.as_ref().is_none_or(|last| last.index != index) {
            self.last = self.source.entry(index);
        }
        self.last.as_mut()
    }

    fn field(&mut self, index: Index, mut pick: impl FnMut(Field<'_>) -> Option<Text>) -> Option<Text> {
        let fields = self.entry(index)?.payload.operation_mut()?.fields_mut();
        Some(fields.into_iter().find_map(&mut pick).unwrap_or(Text::Erased([0; 16])))
    }

    /// Gives a text the content of the field `key` of its entry.
    pub(super) fn fill(&mut self, text: &mut ErasableText, key: &str) -> Option<()> {
        let found = self.field(text.set, |field| match field {
            Field::Text(name, text) if name == key => Some(text.clone()),
            _ => None,
        })?;
        *text = ErasableText::new(text.set, &found);
        Some(())
    }

    /// Gives a text all texts of its entry, each on a line.
    pub(super) fn fill_lines(&mut self, text: &mut ErasableText) -> Option<()> {
        let lines = self.entry(text.set)?.payload.operation_mut()?.texts();
        *text = ErasableText::of_lines(text.set, lines.into_iter().map(|line| &*line));
        Some(())
    }

    pub(super) fn password_hash(&mut self, index: Index) -> Option<Arc<str>> {
        let found = self.field(index, |field| match field {
            Field::Hash(Some(hash)) => Some(hash.0.clone()),
            _ => None,
        })?;
        Some(found.as_str().unwrap_or_default().into())
    }

    /// The name that an entry introduces.
    pub(super) fn name(&mut self, kind: NameKind, index: Index) -> Option<Text> {
        let author = match &self.entry(index)?.author {
            NameRef::New(name) if kind == NameKind::User => Some(name.clone()),
            _ => None,
        };
        let named = self.field(index, |field| match field {
            Field::NewName(of, _, NameRef::New(name)) if of == kind => Some(name.clone()),
            _ => None,
        });
        author.or(named)
    }
}
