//! A file on its way in.
//!
//! Each step has a check of its own, which a servidor also makes before it orders the request. So what is refused is
//! rarely written to a disk. `room` is what that servidor knows of its own.

use papo_protocol::clock::WallTime;
use papo_protocol::hash::hash;
use papo_protocol::log::Index;
use papo_protocol::operation::{StartUpload, UploadChunk};
use papo_protocol::{CHUNK_BYTES, FileId, MAX_UNSENT, Refusal};

use super::{File, Place, Unsent};
use crate::ChatState;
use crate::erasable_text::ErasableText;
use crate::operation::ApplyContext;

impl ChatState {
    /// The id of the file whose upload an entry has started. It differs between chats, because backups keep ids.
    pub fn file_started_at(&self, entry: Index) -> FileId {
        let cluster = self.history_at(entry).map_or(0, |history| history.0);
        FileId(u128::from_le_bytes(hash(&[cluster.to_le_bytes(), entry.to_le_bytes()].concat())) as u64)
    }

    /// Checks whether the user may start this upload.
    ///
    /// # Errors
    /// The reason for the refusal.
    pub fn check_upload(&self, user: Index, upload: &StartUpload, room: u64) -> Result<(), Refusal> {
        if upload.id.is_some_and(|id| self.files.by_id.contains_key(&id)) {
            return Err(Refusal::Denied);
        }
        let size = upload.size.unwrap_or(0);
        let room = (!upload.in_bucket).then(|| self.room().min(room));
        self.check_growth(user, (size, size), upload.limits, room)?;
        if upload.id.is_some() {
            return Ok(());
        }
        upload.thumbnail.map(|id| self.require_picture(user, id)).transpose()?;
        let unsent = self
            .files
            .unsent
            .keys()
            .filter(|id| self.files.by_id[id].owner == user && !self.is_held_upload(**id));
        if unsent.count() < MAX_UNSENT { Ok(()) } else { Err(Refusal::TooManyUploads) }
    }

    pub(super) fn start_upload(
        &mut self,
        context: ApplyContext,
        upload: &StartUpload,
    ) -> Result<(), Refusal> {
        let (owner, id) = (context.author, upload.id.unwrap_or_else(|| self.file_started_at(context.index)));
        // Only a backup names the id.
        if upload.id.is_some() && !context.is_restored || self.files.by_id.contains_key(&id) {
            return Err(Refusal::Denied);
        }
        self.check_upload(owner, upload, u64::MAX)?;
        let thumbnail = upload.thumbnail.filter(|thumbnail| self.require_picture(owner, *thumbnail).is_ok());
        thumbnail.into_iter().for_each(|thumbnail| self.put(thumbnail, Place::ThumbnailOf(id)));
        let (size, in_bucket) = (upload.size.unwrap_or(0), upload.in_bucket);
        let name = ErasableText::new(context.index, &upload.name);
        self.files.name_bytes.0 += name.text.len() as u64;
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
            active_at: self.applied.time,
        };
        self.files.by_id.insert(id, file);
        self.files.unsent.insert(id, unsent);
        self.files.reserve(owner, in_bucket, size);
        self.files.usage.files += 1;
        Ok(())
    }

    /// Checks whether the user may add this chunk, once those that are ahead of it on their way are applied. Returns
    /// whether it is the last.
    ///
    /// # Errors
    /// The reason for the refusal.
    pub fn check_chunk(&self, user: Index, chunk: &UploadChunk, room: u64) -> Result<bool, Refusal> {
        let (file, unsent) = self.require_unsent(user, chunk.file)?;
        let end = chunk.offset.saturating_add(chunk.len.into());
        let is_last = if unsent.has_size { end == file.size } else { chunk.last };
        let is_next = !unsent.is_complete && chunk.offset >= unsent.received;
        let fits = (is_last || chunk.len as usize == CHUNK_BYTES) && (!unsent.has_size || end <= file.size);
        if !is_next || !fits || !chunk.offset.is_multiple_of(CHUNK_BYTES as u64) {
            return Err(Refusal::WrongOffset);
        }
        let room = (!file.in_bucket).then(|| self.room().min(room));
        if !unsent.has_size {
            self.check_growth(user, (end, end - file.size), unsent.limits, room)?;
        } else if room.is_some_and(|room| self.files.usage.written + file.size - unsent.received > room) {
            // Messages have taken the room, or a fuller disk has told of its own since the upload began.
            return Err(Refusal::NoRoom);
        }
        Ok(is_last)
    }

    pub(super) fn add_chunk(&mut self, context: ApplyContext, chunk: &UploadChunk) -> Result<(), Refusal> {
        let (file, unsent) = self.require_unsent(context.author, chunk.file)?;
        if chunk.offset != unsent.received {
            return Err(Refusal::WrongOffset);
        }
        let (in_bucket, len) = (file.in_bucket, u64::from(chunk.len));
        let growth = if unsent.has_size { 0 } else { len };
        let is_last = self.check_chunk(context.author, chunk, u64::MAX)?;
        let unsent = self.files.unsent.get_mut(&chunk.file).expect("it was checked");
        (unsent.received, unsent.is_complete, unsent.active_at) =
            (chunk.offset + len, is_last, self.applied.time);
        let file = self.files.by_id.get_mut(&chunk.file).expect("it was checked");
        file.size += growth;
        file.chunks.push(context.index);
        if chunk.offset == 0 {
            file.media.clone_from(&chunk.media);
        }
        self.files.reserve(context.author, in_bucket, growth);
        self.files.usage.written += if in_bucket { 0 } else { len };
        Ok(())
    }

    pub(crate) fn require_complete_upload(&self, user: Index, id: FileId) -> Result<(), Refusal> {
        self.require_ready(user, id).map(drop)
    }

    /// Keeps a complete upload of the user from expiring. Returns false if there is none.
    pub(crate) fn hold_upload(&mut self, user: Index, id: FileId) -> bool {
        let is_ready = self.require_ready(user, id).is_ok();
        if let Some(unsent) = self.files.unsent.get_mut(&id).filter(|_| is_ready) {
            unsent.active_at = WallTime::NEVER;
        }
        is_ready
    }

    pub(crate) fn is_held_upload(&self, id: FileId) -> bool {
        self.files.unsent.get(&id).is_some_and(|unsent| unsent.active_at == WallTime::NEVER)
    }

    /// Ends a file, unless a message has taken it.
    pub(crate) fn end_held_upload(&mut self, id: FileId) {
        if self.is_held_upload(id) {
            self.end_file(id);
        }
    }

    pub(super) fn cancel_upload(&mut self, user: Index, id: FileId) -> Result<(), Refusal> {
        self.require_unsent(user, id)?;
        self.end_file(id);
        Ok(())
    }
}
