//! What [mending](crate::mending) needs to know of files, and how an operator finds and deletes a lost one.

use papo_protocol::log::{Entry, Index};
use papo_protocol::{ConversationId, FileId, LostFile};
use serde::{Deserialize, Serialize};

use super::{Files, Place};
use crate::views::Change;
use crate::{ChatState, files};

/// Names a chunk.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct ChunkId {
    /// Its file.
    pub file: FileId,
    /// Its entry.
    pub entry: Index,
}

impl ChunkId {
    /// The chunk of an entry, if it holds one.
    pub fn of(entry: &Entry) -> Option<Self> {
        entry.chunk().map(|chunk| Self { file: chunk.file, entry: entry.index })
    }
}

impl Files {
    /// Whether a file that has not ended has this chunk.
    pub fn has_chunk(&self, chunk: ChunkId) -> bool {
        self.by_id.get(&chunk.file).is_some_and(|file| file.chunks.contains(&chunk.entry))
    }

    /// Whether the user has uploaded all of this file, and not sent it.
    pub fn is_ready_upload(&self, user: Index, id: FileId) -> bool {
        self.require_ready(user, id).is_ok()
    }

    /// The chunks that follow one, file by file. `includes` is told whether a file is in the bucket.
    pub(crate) fn chunks_after(
        &self,
        after: Option<ChunkId>,
        includes: impl Fn(bool) -> bool,
    ) -> impl Iterator<Item = ChunkId> {
        let files = self.by_id.range(after.map_or(FileId(0), |after| after.file)..);
        files.filter(move |(_, file)| includes(file.in_bucket)).flat_map(move |(&id, file)| {
            let chunks = file.chunks.iter().map(move |&entry| ChunkId { file: id, entry });
            let passed = chunks.clone().position(|chunk| Some(chunk) == after);
            chunks.skip(passed.map_or(0, |passed| passed + 1))
        })
    }
}

/// Describes a file without telling anything of a private conversation but its uploader.
pub fn describe_lost_file(chat: &ChatState, id: FileId) -> Option<LostFile> {
    let file = chat.files.by_id.get(&id)?;
    let (place, message, channel) = match file.place {
        Place::Message(message, ConversationId::Channel(channel))
            if chat.channels.channel_names().is_listed(channel) && chat.channels.may_read(None, channel) =>
        {
            ("channel", Some(message), Some(chat.channels.present_name(channel)))
        }
        Place::Message(message, _) => ("private", Some(message), None),
        Place::Unsent => ("unsent", None, None),
        Place::Avatar => ("avatar", None, None),
        Place::ThumbnailOf(_) => ("thumbnail", None, None),
        Place::Emoji(_) => ("emoji", None, None),
        Place::TeamPicture => ("team_picture", None, None),
    };
    let is_public = channel.is_some() || matches!(file.place, Place::Emoji(_) | Place::TeamPicture);
    Some(LostFile {
        id,
        size: file.size,
        owner: chat.accounts.user_names().display(file.owner).to_owned(),
        place: place.to_owned(),
        name: is_public.then(|| file.name.text.to_string()),
        channel,
        message,
        entries: file.chunks.clone(),
        bucket_folder: file.in_bucket.then(|| files::folder_of(chat, id)),
    })
}

/// Ends a file wherever it is, and tells the views and the open pages.
pub(super) fn delete_lost_file(chat: &mut ChatState, id: FileId) {
    let Some(file) = chat.files.by_id.get(&id) else { return };
    match file.place {
        Place::Avatar => chat.note(Change::Person { user: file.owner }),
        Place::Emoji(_) => chat.note(Change::Emoji { removed: Some(id) }),
        Place::TeamPicture => chat.note(Change::Team),
        Place::Message(..) | Place::Unsent | Place::ThumbnailOf(_) => {}
    }
    files::drop_file(chat, id);
}
