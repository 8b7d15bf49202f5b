//! The files of a [restored chat](crate::Fork), which must not use the objects in its original's bucket.

use papo_protocol::log::{ErasableData, Index};
use papo_protocol::operation::UploadChunk;
use papo_protocol::{CHUNK_BYTES, FileId, Refusal};

use super::{Files, Place};
use crate::views::Change;
use crate::{ChatState, accounts, files};

impl Files {
    /// Forgets what concerns the disks and the bucket of the original.
    pub(crate) fn forget_storage(&mut self) {
        self.rooms.clear();
        self.unswept.clear();
    }
}

impl Files {
    /// The entries of all chunks whose bytes belong in the bucket.
    pub fn chunks_in_bucket(&self) -> Vec<Index> {
        let files = self.by_id.values().filter(|file| file.in_bucket);
        files.flat_map(|file| file.chunks.iter().copied()).collect()
    }
}

/// Ends a file, and leaves the message, the person or the picture that has it.
pub(crate) fn drop_file(chat: &mut ChatState, id: FileId) {
    let Files { by_id, avatars, .. } = &mut chat.files;
    match by_id.get(&id).map(|file| (file.place, file.owner)) {
        Some((Place::Message(message, _), _)) => {
            let upload = files::detach(chat, message, id);
            chat.note(Change::Detached { message, upload });
        }
        Some((Place::Avatar, owner)) => {
            avatars.remove(&owner);
            accounts::note_changed_person(chat, owner);
        }
        Some((Place::ThumbnailOf(picture), _)) => {
            _ = by_id.entry(picture).and_modify(|it| it.thumbnail = None);
        }
        Some((Place::Emoji(_), _)) => files::remove_emoji(chat, id),
        Some((Place::TeamPicture, _)) => chat.files.team_picture = None,
        Some((Place::Unsent, _)) | None => {}
    }
    files::end_file(chat, id);
}

/// A restore moves all chunks of a file, so the file counts as moved with its first one.
pub(crate) fn move_to_disks(chat: &mut ChatState, index: Index, chunk: &UploadChunk) -> Result<(), Refusal> {
    let (received, _) = chat.files.file_progress(chunk.file).ok_or(Refusal::NoSuchFile)?;
    let Files { by_id, usage, .. } = &mut chat.files;
    let file = by_id.get_mut(&chunk.file).expect("it has a progress");
    let entry = file.chunks.get_mut((chunk.offset / CHUNK_BYTES as u64) as usize);
    let replaced = std::mem::replace(entry.ok_or(Refusal::WrongOffset)?, index);
    chat.erasures.push(ErasableData::Text(replaced));
    if std::mem::take(&mut file.in_bucket) {
        usage.in_bucket -= file.size;
        usage.on_disks += file.size;
        usage.written += received;
    }
    Ok(())
}
