//! Completes a state that was read from a snapshot.
//!
//! A snapshot holds nothing erasable. Of each name, text and password hash it has only the entry, from which they are read again.

use std::sync::Arc;

use papo_protocol::log::{Entry, Index, NameKind, NameRef, Text};
use papo_protocol::operation::Field;

use super::erasable_text::ErasableText;
use super::requests::request_ring::RequestBlock;
use super::state::ChatState;

/// Reads what a snapshot refers to.
pub trait SnapshotSource {
    /// An entry of the log, with or without the bytes of its chunk.
    fn entry(&self, index: Index) -> Option<Entry>;

    /// The bytes of the [`RequestBlock`] with that name.
    fn block(&self, name: &str) -> Option<Vec<u8>>;
}

/// Reads erasable data from the log. Each method returns `None` if the entry is missing, and an empty text for an erased one.
pub(super) struct Texts<'a> {
    source: &'a dyn SnapshotSource,
    /// Several texts are often in one entry.
    last: Option<Entry>,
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

impl ChatState {
    pub(crate) fn request_blocks(&self) -> Vec<Arc<RequestBlock>> {
        self.dedup_table.blocks()
    }

    /// Reads everything that deserializing has left empty. Returns `None` if any of it is missing.
    pub(crate) fn load(&mut self, source: &dyn SnapshotSource) -> Option<()> {
        self.dedup_table.load(&|name| source.block(name))?;
        let texts = &mut Texts { source, last: None };
        self.accounts.load(texts)?;
        self.channels.load(texts)?;
        self.programs.load(texts)?;
        self.files.load(texts)?;
        self.attention.load(texts)?;
        self.apps.load(texts)?;
        self.logins.load(texts)?;
        self.mails.load(texts)?;
        self.administration.load(texts)
    }
}
