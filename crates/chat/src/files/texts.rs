//! The texts by which files are searched.
//!
//! A search reads only the log, and the bytes of a file may be in a bucket. So the coordinator reads the beginning of each
//! file that a message has taken, and logs its text. That covers every way in which a file arrives, and those of earlier releases.

use papo_protocol::log::Index;
use papo_protocol::{FileId, Refusal};

use super::{Files, Place};
use crate::views::Change;
use crate::{ChatState, ChunkAddress};

impl Files {
    /// The first chunks of the files that wait for a [`NoteFileText`](papo_protocol::operation::NoteFileText), those of the latest message first.
    pub fn files_awaiting_text(&self) -> impl Iterator<Item = ChunkAddress> {
        self.awaiting_text.iter().rev().filter_map(|(_, file)| self.chunk_at(*file, 0))
    }
}

/// Notes the entry that holds the text of a file. A file gets only one.
pub(super) fn set_file_text(chat: &mut ChatState, id: FileId, entry: Index) -> Result<(), Refusal> {
    let file = chat.files.by_id.get_mut(&id).ok_or(Refusal::NoSuchFile)?;
    let Place::Message(message, _) = file.place else { return Err(Refusal::NoSuchFile) };
    if !chat.files.awaiting_text.remove(&(message, id)) {
        return Err(Refusal::Denied);
    }
    file.text = Some(entry);
    let upload = file.name.set;
    chat.note(Change::FileText { message, upload });
    Ok(())
}
