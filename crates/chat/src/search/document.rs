//! A message as it is indexed and searched.

use papo_protocol::clock::WallTime;
use papo_protocol::log::{Entry, Index, Payload};
use papo_protocol::{FileId, Operation, Timeline};

use super::deadline::{Deadline, Late};
use crate::views::{List, Tables, present_with_mentions};

/// A message that has a text now.
#[derive(Clone, Debug)]
pub struct Document {
    /// Its conversation.
    pub timeline: Timeline,
    /// Who wrote it.
    pub author: Index,
    /// When it was first written.
    pub time: WallTime,
    /// With its present text.
    pub(super) entry: Entry,
    /// The entries that hold the names and the texts of its files.
    files: Vec<Entry>,
}

impl Document {
    /// Reads an entry. `None` if it is no message, or its text is erased. The log also holds messages that were refused.
    pub fn load(tables: &dyn Tables, index: Index) -> Option<Self> {
        Self::of(tables, tables.entry(index)?)
    }

    /// Does the same with an entry that was read already.
    pub(super) fn of(tables: &dyn Tables, mut entry: Entry) -> Option<Self> {
        let index = entry.index;
        // An edit erases the text that it replaces, so other messages need no lookup.
        if text(&entry)?.is_none() {
            present_with_mentions(tables, &mut entry);
        }
        text(&entry)??;
        let (operation, author) = (entry.payload.operation()?, entry.author.id(index));
        let timeline = Timeline::between(author, operation.handler().conversation()?.id(index));
        let has_files = operation.extensions().is_some_and(|extensions| !extensions.files.is_empty());
        // An imported message may have got its files from a later run.
        let is_imported = matches!(entry.payload, Payload::Restore(_));
        let uploads = if has_files || is_imported { tables.all(List::Uploads(index)) } else { Vec::new() };
        let names_and_texts =
            uploads.iter().flat_map(|row| [row.index, row.value]).filter(|index| *index != 0);
        let files = names_and_texts.filter_map(|index| tables.entry(index)).collect();
        Some(Self { timeline, author, time: entry.first_written().0, entry, files })
    }

    /// Its text, then the names of its files, and then their texts.
    pub fn texts(&self) -> impl Iterator<Item = &str> {
        self.own_texts().chain(self.file_texts())
    }

    /// The same, with a look at the clock before the text of each file. The others are short.
    pub(super) fn texts_until(&self, deadline: Deadline<'_>) -> impl Iterator<Item = Result<&str, Late>> {
        self.own_texts().map(Ok).chain(self.file_texts().map(move |text| deadline.check().map(|()| text)))
    }

    /// Its text, and the names of its files.
    pub fn own_texts(&self) -> impl Iterator<Item = &str> {
        let names = self.files.iter().filter_map(|entry| match entry.payload.operation()? {
            Operation::StartUpload(upload) => upload.name.as_str(),
            _ => None,
        });
        text(&self.entry).flatten().into_iter().chain(names)
    }

    /// The beginnings of its text files.
    pub fn file_texts(&self) -> impl Iterator<Item = &str> {
        self.texts_by_file().map(|(_, text)| text)
    }

    pub(super) fn texts_by_file(&self) -> impl Iterator<Item = (FileId, &str)> {
        self.files.iter().filter_map(|entry| match entry.payload.operation()? {
            Operation::NoteFileText(note) if !note.text.is_empty() => Some((note.file, note.text.as_str()?)),
            _ => None,
        })
    }
}

/// `Some(None)` for a message whose text is erased.
fn text(entry: &Entry) -> Option<Option<&str>> {
    Some(entry.payload.operation()?.text()?.as_str())
}
