//! A file on its way in.
//!
//! Each step has a check of its own, which a servidor also makes before it orders the request. So what is refused is
//! rarely written to a disk. `room` is what that servidor knows of its own.

use papo_protocol::clock::WallTime;
use papo_protocol::hash::hash;
use papo_protocol::log::Index;
use papo_protocol::operation::{StartUpload, UploadChunk};
use papo_protocol::{CHUNK_BYTES, FileId, MAX_UNSENT, Refusal};

use super::{File, Files, Place, Unsent};
use crate::erasable_text::ErasableText;
use crate::operation::ApplyContext;
use crate::{ChatState, files};

/// The id of the file whose upload an entry has started. It differs between chats, because backups keep ids.
pub fn file_started_at(chat: &ChatState, entry: Index) -> FileId {
    let cluster = chat.cluster.history_at(entry).map_or(0, |history| history.0);
    FileId(u128::from_le_bytes(hash(&[cluster.to_le_bytes(), entry.to_le_bytes()].concat())) as u64)
}

/// Checks whether the user may start this upload.
///
/// # Errors
/// The reason for the refusal.
pub fn check_upload(chat: &ChatState, user: Index, upload: &StartUpload, room: u64) -> Result<(), Refusal> {
    if upload.id.is_some_and(|id| chat.files.by_id.contains_key(&id)) {
        return Err(Refusal::Denied);
    }
    let size = upload.size.unwrap_or(0);
    let room = (!upload.in_bucket).then(|| files::room(chat).min(room));
    chat.files.check_growth(user, (size, size), upload.limits, room)?;
    if upload.id.is_some() {
        return Ok(());
    }
    upload.thumbnail.map(|id| chat.files.require_picture(user, id)).transpose()?;
    let unsent = chat
        .files
        .unsent
        .keys()
        .filter(|id| chat.files.by_id[id].owner == user && !chat.files.is_held_upload(**id));
    if unsent.count() < MAX_UNSENT { Ok(()) } else { Err(Refusal::TooManyUploads) }
}

pub(super) fn start_upload(
    chat: &mut ChatState,
    context: ApplyContext,
    upload: &StartUpload,
) -> Result<(), Refusal> {
    let (owner, id) = (context.author, upload.id.unwrap_or_else(|| file_started_at(chat, context.index)));
    // Only a backup names the id.
    if upload.id.is_some() && !context.is_restored || chat.files.by_id.contains_key(&id) {
        return Err(Refusal::Denied);
    }
    check_upload(chat, owner, upload, u64::MAX)?;
    let thumbnail =
        upload.thumbnail.filter(|thumbnail| chat.files.require_picture(owner, *thumbnail).is_ok());
    thumbnail.into_iter().for_each(|thumbnail| chat.files.put(thumbnail, Place::ThumbnailOf(id)));
    let (size, in_bucket) = (upload.size.unwrap_or(0), upload.in_bucket);
    let name = ErasableText::new(context.index, &upload.name);
    chat.files.name_bytes.0 += name.text.len() as u64;
    let file = File {
        name,
        owner,
        size,
        chunks: Vec::new(),
        text: None,
        media: None,
        thumbnail,
        in_bucket,
        place: Place::Unsent,
    };
    let unsent = Unsent {
        received: 0,
        has_size: upload.size.is_some(),
        is_complete: upload.size == Some(0),
        limits: upload.limits,
        active_at: chat.applied.time,
    };
    chat.files.by_id.insert(id, file);
    chat.files.unsent.insert(id, unsent);
    chat.files.reserve(owner, in_bucket, size);
    chat.files.usage.files += 1;
    Ok(())
}

/// Checks whether the user may add this chunk, once those that are ahead of it on their way are applied. Returns
/// whether it is the last.
///
/// # Errors
/// The reason for the refusal.
pub fn check_chunk(chat: &ChatState, user: Index, chunk: &UploadChunk, room: u64) -> Result<bool, Refusal> {
    let (file, unsent) = chat.files.require_unsent(user, chunk.file)?;
    let end = chunk.offset.saturating_add(chunk.len.into());
    let is_last = if unsent.has_size { end == file.size } else { chunk.last };
    let is_next = !unsent.is_complete && chunk.offset >= unsent.received;
    let fits = (is_last || chunk.len as usize == CHUNK_BYTES) && (!unsent.has_size || end <= file.size);
    if !is_next || !fits || !chunk.offset.is_multiple_of(CHUNK_BYTES as u64) {
        return Err(Refusal::WrongOffset);
    }
    let room = (!file.in_bucket).then(|| files::room(chat).min(room));
    if !unsent.has_size {
        chat.files.check_growth(user, (end, end - file.size), unsent.limits, room)?;
    } else if room.is_some_and(|room| chat.files.usage.written + file.size - unsent.received > room) {
        // Messages have taken the room, or a fuller disk has told of its own since the upload began.
        return Err(Refusal::NoRoom);
    }
    Ok(is_last)
}

pub(super) fn add_chunk(
    chat: &mut ChatState,
    context: ApplyContext,
    chunk: &UploadChunk,
) -> Result<(), Refusal> {
    let (file, unsent) = chat.files.require_unsent(context.author, chunk.file)?;
    if chunk.offset != unsent.received {
        return Err(Refusal::WrongOffset);
    }
    let (in_bucket, len) = (file.in_bucket, u64::from(chunk.len));
    let growth = if unsent.has_size { 0 } else { len };
    let is_last = check_chunk(chat, context.author, chunk, u64::MAX)?;
    let unsent = chat.files.unsent.get_mut(&chunk.file).expect("it was checked");
    (unsent.received, unsent.is_complete, unsent.active_at) =
        (chunk.offset + len, is_last, chat.applied.time);
    let file = chat.files.by_id.get_mut(&chunk.file).expect("it was checked");
    file.size += growth;
    file.chunks.push(context.index);
    if chunk.offset == 0 {
        file.media.clone_from(&chunk.media);
    }
    chat.files.reserve(context.author, in_bucket, growth);
    chat.files.usage.written += if in_bucket { 0 } else { len };
    Ok(())
}

impl Files {
    pub(crate) fn require_complete_upload(&self, user: Index, id: FileId) -> Result<(), Refusal> {
        self.require_ready(user, id).map(drop)
    }

    /// Keeps a complete upload of the user from expiring. Returns false if there is none.
    pub(crate) fn hold_upload(&mut self, user: Index, id: FileId) -> bool {
        let is_ready = self.require_ready(user, id).is_ok();
        if let Some(unsent) = self.unsent.get_mut(&id).filter(|_| is_ready) {
            unsent.active_at = WallTime::NEVER;
        }
        is_ready
    }

    pub(crate) fn is_held_upload(&self, id: FileId) -> bool {
        self.unsent.get(&id).is_some_and(|unsent| unsent.active_at == WallTime::NEVER)
    }
}

/// Ends a file, unless a message has taken it.
pub(crate) fn end_held_upload(chat: &mut ChatState, id: FileId) {
    if chat.files.is_held_upload(id) {
        files::end_file(chat, id);
    }
}

pub(super) fn cancel_upload(chat: &mut ChatState, user: Index, id: FileId) -> Result<(), Refusal> {
    chat.files.require_unsent(user, id)?;
    files::end_file(chat, id);
    Ok(())
}
