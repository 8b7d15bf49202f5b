//! Files: who owns them, where they were sent, and which entries hold their bytes.
//!
//! An upload is one entry, followed by one for each chunk. So files are replicated, caught up and erased like messages. The
//! file belongs to its uploader until a message takes it, and ends with that message.
//!
//! **Keeps** uploads, attachments, profile pictures, the team's picture, custom emoji, and what they take of the quotas.

mod emoji;
pub(crate) mod limits;
pub(crate) mod losses;
mod moving;
pub(super) mod operations;
pub(super) mod reads;
mod texts;
mod upload;

use std::collections::{BTreeMap, BTreeSet};

use papo_protocol::clock::WallTime;
use papo_protocol::log::{ErasableData, Index};
use papo_protocol::voters::ServerName;
use papo_protocol::{
    AVATAR_BYTES, Attachment, CHUNK_BYTES, ConversationId, FileId, FileInfo, FileLimits, FileUpkeep,
    MAX_FILES, Media, Refusal,
};
use serde::{Deserialize, Serialize};

use crate::ending::Ending;
use crate::erasable_text::{ErasableText, Texts};
use crate::operation::ApplyContext;
use crate::views::Change;
use crate::{ChatState, channels};

use self::emoji::*;
pub use self::limits::FileUsage;
pub use self::limits::*;
pub use self::losses::ChunkId;
pub use self::losses::*;
pub(crate) use self::moving::*;
use self::texts::*;
pub use self::upload::*;

/// All files that have not ended.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Files {
    by_id: BTreeMap<FileId, File>,
    unsent: BTreeMap<FileId, Unsent>,
    by_message: BTreeSet<(Index, FileId)>,
    /// Those of `by_message` that may be [texts], and have not been read.
    awaiting_text: BTreeSet<(Index, FileId)>,
    avatars: BTreeMap<Index, FileId>,
    team_picture: Option<FileId>,
    emoji: EmojiSet,
    /// The sizes of each account's files, added up.
    used: BTreeMap<Index, u64>,
    usage: FileUsage,
    #[serde(skip)]
    name_bytes: NameBytes,
    rooms: BTreeMap<ServerName, u64>,
    /// Ended files whose objects may still be in the bucket.
    unswept: BTreeSet<(FileId, Index)>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct File {
    /// Its entry is the one that started the upload.
    name: ErasableText,
    owner: Index,
    /// What it counts for in quotas: the announced size, or else what has arrived.
    size: u64,
    /// The entries that hold its bytes.
    chunks: Vec<Index>,
    /// The entry that holds the text by which it is searched.
    text: Option<Index>,
    media: Option<Media>,
    thumbnail: Option<FileId>,
    in_bucket: bool,
    place: Place,
}

/// Where a file is, which decides who may read it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
enum Place {
    Unsent,
    Message(Index, ConversationId),
    Avatar,
    ThumbnailOf(FileId),
    /// With the entry that added it.
    Emoji(Index),
    TeamPicture,
}

/// What only a file in [`Place::Unsent`] needs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct Unsent {
    received: u64,
    has_size: bool,
    is_complete: bool,
    limits: FileLimits,
    active_at: WallTime,
}

/// Where the bytes at an offset of a file are.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ChunkAddress {
    /// The file.
    pub file: FileId,
    /// The entry of the chunk.
    pub entry: Index,
    /// How many of its bytes come before the offset.
    pub skip: usize,
}

impl Files {
    /// Reads the names that a snapshot lacks.
    pub(super) fn load(&mut self, texts: &mut Texts<'_>) -> Option<()> {
        let mut names: Vec<_> = self.by_id.values_mut().map(|file| &mut file.name).collect();
        // In the order of the log, for a disk that reads ahead.
        names.sort_unstable_by_key(|name| name.set);
        for name in names {
            texts.fill(name, "name")?;
            self.name_bytes.0 += name.text.len() as u64;
        }
        self.emoji.load(texts)
    }
}

impl Files {
    /// Describes a file, whoever asks.
    pub fn file_info(&self, id: FileId) -> Option<FileInfo> {
        let File { name, size, media, thumbnail, .. } = self.by_id.get(&id)?;
        Some(FileInfo {
            id,
            name: name.text.to_string(),
            size: *size,
            media_type: media.as_ref().map(|media| media.media_type.clone()),
            width: media.as_ref().and_then(|media| Some(media.pixels?.0)),
            height: media.as_ref().and_then(|media| Some(media.pixels?.1)),
            thumbnail: *thumbnail,
            url: Some(format!("/api/v1/files/{id}")),
        })
    }

    /// How many bytes of a file have arrived, and whether that is all.
    pub fn file_progress(&self, id: FileId) -> Option<(u64, bool)> {
        let unsent = self.unsent.get(&id).map(|unsent| (unsent.received, unsent.is_complete));
        unsent.or_else(|| Some((self.by_id.get(&id)?.size, true)))
    }

    /// Finds the chunk that holds an offset; `None` past the end.
    fn chunk_at(&self, file: FileId, offset: u64) -> Option<ChunkAddress> {
        self.file_progress(file).filter(|(received, _)| offset < *received)?;
        let (number, skip) = (offset / CHUNK_BYTES as u64, offset % CHUNK_BYTES as u64);
        let entry = *self.by_id.get(&file)?.chunks.get(usize::try_from(number).ok()?)?;
        Some(ChunkAddress { file, entry, skip: usize::try_from(skip).ok()? })
    }

    /// Whether the bytes of a file are in the bucket.
    pub fn is_in_bucket(&self, id: FileId) -> bool {
        self.by_id.get(&id).is_some_and(|file| file.in_bucket)
    }

    pub(crate) fn owner_of_file(&self, id: FileId) -> Option<Index> {
        self.by_id.get(&id).map(|file| file.owner)
    }

    pub(crate) fn unsent_files_of(&self, user: Index) -> impl Iterator<Item = FileId> {
        self.unsent.keys().filter(move |id| self.by_id[id].owner == user).copied()
    }

    pub(crate) fn message_with_file(&self, id: FileId) -> Option<Index> {
        let Place::Message(message, _) = self.by_id.get(&id)?.place else { return None };
        Some(message)
    }

    /// The user's profile picture.
    pub fn avatar(&self, user: Index) -> Option<FileId> {
        self.avatars.get(&user).copied()
    }

    /// The picture of the team.
    pub const fn team_picture(&self) -> Option<FileId> {
        self.team_picture
    }

    /// The names of a message's files.
    pub(crate) fn file_names(&self, message: Index) -> Vec<&str> {
        self.files_of(message).iter().map(|id| &*self.by_id[id].name.text).collect()
    }

    /// How many entries hold the bytes of a message's files.
    pub fn chunks_in(&self, message: Index) -> usize {
        self.files_of(message).iter().map(|id| self.by_id[id].chunks.len()).sum()
    }

    /// Whether an unsent upload has been idle since before that time.
    pub fn has_upload_idle_since(&self, time: WallTime) -> bool {
        self.unsent.values().any(|unsent| unsent.active_at < time)
    }

    /// Describes the files that a message has now, and drops the others.
    pub(crate) fn describe_files(&self, message: Index, files: &mut Vec<Attachment>) {
        files.retain_mut(|file| {
            let info = self.file_info(file.id).filter(|_| self.by_message.contains(&(message, file.id)));
            file.info = info.map(Box::new);
            file.info.is_some()
        });
        let mut later = self.files_of(message);
        later.retain(|id| files.iter().all(|file| file.id != *id));
        later.sort_by_key(|id| self.by_id[id].name.set);
        files.extend(later.into_iter().filter_map(|id| self.file_info(id)).map(Attachment::from));
    }

    fn put_small_picture(&mut self, user: Index, id: FileId, place: Place) -> Result<(), Refusal> {
        if self.require_picture(user, id)?.size > AVATAR_BYTES {
            return Err(Refusal::NotAPicture);
        }
        self.put(id, place);
        Ok(())
    }

    fn files_of(&self, message: Index) -> Vec<FileId> {
        let from_there = self.by_message.range((message, FileId(0))..);
        from_there.take_while(|(of, _)| *of == message).map(|(_, id)| *id).collect()
    }

    /// Returns a file that the user has uploaded and not sent. Others do not learn that it exists.
    fn require_unsent(&self, user: Index, id: FileId) -> Result<(&File, &Unsent), Refusal> {
        let file = self.by_id.get(&id).filter(|file| file.owner == user);
        file.zip(self.unsent.get(&id)).ok_or(Refusal::NoSuchFile)
    }

    fn require_ready(&self, user: Index, id: FileId) -> Result<&File, Refusal> {
        let (file, unsent) = self.require_unsent(user, id)?;
        if unsent.is_complete { Ok(file) } else { Err(Refusal::IncompleteFile) }
    }

    fn require_picture(&self, user: Index, id: FileId) -> Result<&File, Refusal> {
        let file = self.require_ready(user, id)?;
        // Without a thumbnail of its own, so that no chain of them can grow.
        let is_picture = file.thumbnail.is_none() && file.media.as_ref().is_some_and(Media::is_picture);
        if is_picture { Ok(file) } else { Err(Refusal::NotAPicture) }
    }

    fn put(&mut self, id: FileId, place: Place) {
        self.unsent.remove(&id);
        let file = self.by_id.get_mut(&id).expect("it was checked");
        file.place = place;
        file.chunks.shrink_to_fit();
    }
}

/// The folder of the bucket that has the objects of a file.
pub fn folder_of(chat: &ChatState, id: FileId) -> String {
    folder(chat, id, chat.files.by_id.get(&id).map_or(0, |file| file.name.set))
}

/// Several chats can share a bucket, and a restore can bring a file back while its earlier objects are being removed.
fn folder(chat: &ChatState, id: FileId, upload: Index) -> String {
    format!("{}/{id}-{upload}", chat.cluster.history().map(|history| history.to_string()).unwrap_or_default())
}

pub(crate) fn may_read_file(chat: &ChatState, user: Index, id: FileId) -> bool {
    let Some(file) = chat.files.by_id.get(&id) else { return false };
    match file.place {
        Place::Unsent => file.owner == user,
        Place::Message(_, ConversationId::User(recipient)) => user == file.owner || user == recipient,
        Place::Message(_, channel) => channels::may_open(chat, user, channel),
        Place::Avatar => chat.channels.may_see(user, file.owner),
        Place::ThumbnailOf(picture) => may_read_file(chat, user, picture),
        Place::Emoji(_) | Place::TeamPicture => true,
    }
}

/// The ended files whose objects may still be in the bucket, each with the entry of its upload, and their folders.
pub fn unswept_files(chat: &ChatState) -> impl Iterator<Item = ((FileId, Index), String)> {
    chat.files.unswept.iter().map(|&(id, upload)| ((id, upload), folder(chat, id, upload)))
}

/// Gives files to the message that is being applied: all of them, or none.
pub(crate) fn attach(
    chat: &mut ChatState,
    context: ApplyContext,
    conversation: ConversationId,
    files: &[Attachment],
) -> Result<(), Refusal> {
    // A backup lacks files that were deleted while it was made, or that were left out.
    if !context.is_restored {
        files.iter().try_for_each(|file| chat.files.require_ready(context.author, file.id).map(drop))?;
    }
    for Attachment { id, .. } in files {
        if chat.files.require_ready(context.author, *id).is_ok() {
            put_in_message(chat, *id, context.index, conversation);
        }
    }
    Ok(())
}

/// Gives a file to an earlier message.
pub(crate) fn attach_later(
    chat: &mut ChatState,
    author: Index,
    file: FileId,
    message: Index,
    conversation: ConversationId,
) -> Result<(), Refusal> {
    chat.files.require_ready(author, file)?;
    if chat.files.files_of(message).len() >= MAX_FILES {
        return Err(Refusal::Denied);
    }
    put_in_message(chat, file, message, conversation);
    Ok(())
}

fn put_in_message(chat: &mut ChatState, id: FileId, message: Index, conversation: ConversationId) {
    chat.files.put(id, Place::Message(message, conversation));
    chat.files.by_message.insert((message, id));
    let file = &chat.files.by_id[&id];
    if file.media.is_none() && file.size > 0 {
        chat.files.awaiting_text.insert((message, id));
    }
    chat.note(Change::Attached { message, upload: file.name.set });
}

/// Ends one file of a message. Returns the entry of its upload, or `None` if the message lacks it.
pub(crate) fn detach(chat: &mut ChatState, message: Index, file: FileId) -> Option<Index> {
    chat.files.by_message.take(&(message, file))?;
    let upload = chat.files.by_id[&file].name.set;
    end_file(chat, file);
    Some(upload)
}

/// Replaces the user's profile picture.
fn set_avatar(chat: &mut ChatState, user: Index, file: Option<FileId>) -> Result<(), Refusal> {
    if file == chat.files.avatar(user) {
        return Ok(());
    }
    if let Some(id) = file {
        chat.files.put_small_picture(user, id, Place::Avatar)?;
    }
    let avatars = &mut chat.files.avatars;
    let earlier = match file {
        Some(id) => avatars.insert(user, id),
        None => avatars.remove(&user),
    };
    earlier.into_iter().for_each(|id| end_file(chat, id));
    Ok(())
}

/// Replaces the picture of the team by one that the user has uploaded. It stays if their account is deleted.
pub(crate) fn set_team_picture(
    chat: &mut ChatState,
    user: Index,
    file: Option<FileId>,
) -> Result<(), Refusal> {
    if file == chat.files.team_picture() {
        return Ok(());
    }
    if let Some(id) = file {
        chat.files.put_small_picture(user, id, Place::TeamPicture)?;
    }
    if let Some(earlier) = std::mem::replace(&mut chat.files.team_picture, file) {
        end_file(chat, earlier);
    }
    Ok(())
}

pub(crate) fn end_files_of(chat: &mut ChatState, message: Index) {
    for id in chat.files.files_of(message) {
        chat.files.by_message.remove(&(message, id));
        end_file(chat, id);
    }
}

/// Ends the profile picture and the unsent uploads of an account. The files of its messages stay with them.
fn forget_user_in_files(chat: &mut ChatState, user: Index) {
    let avatar = chat.files.avatars.remove(&user);
    for id in chat.files.unsent_files_of(user).chain(avatar).collect::<Vec<_>>() {
        end_file(chat, id);
    }
}

pub(crate) fn keep_up_files(chat: &mut ChatState, upkeep: &FileUpkeep) {
    match upkeep {
        FileUpkeep::Room { name, bytes } => {
            chat.files.rooms.insert(name.clone(), *bytes);
        }
        FileUpkeep::Expire(time) => {
            let idle = chat.files.unsent.iter().filter(|(_, unsent)| unsent.active_at < *time);
            for id in idle.map(|(id, _)| *id).collect::<Vec<_>>() {
                end_file(chat, id);
            }
        }
        FileUpkeep::Delete(id) => delete_lost_file(chat, *id),
        FileUpkeep::Swept(id, upload) => {
            chat.files.unswept.remove(&(*id, *upload));
        }
    }
}

/// Erases a file's name, bytes, text and thumbnail, and frees its share of the quotas.
fn end_file(chat: &mut ChatState, id: FileId) {
    let Some((received, _)) = chat.files.file_progress(id) else { return };
    let file = chat.files.by_id.remove(&id).expect("it has a progress");
    chat.files.unsent.remove(&id);
    if let Place::Message(message, _) = file.place {
        chat.files.awaiting_text.remove(&(message, id));
    }
    chat.files.release(&file, received);
    if file.in_bucket {
        chat.files.unswept.insert((id, file.name.set));
    }
    chat.erasures.extend([file.name.set].into_iter().chain(file.chunks).map(ErasableData::Text));
    chat.erasures.extend(file.text.map(ErasableData::Text));
    file.thumbnail.into_iter().for_each(|thumbnail| end_file(chat, thumbnail));
}

pub(crate) fn end_in_files(chat: &mut ChatState, ending: Ending) {
    match ending {
        Ending::AccountDeleted(user) => forget_user_in_files(chat, user),
        Ending::Sessions(..)
        | Ending::SessionKey
        | Ending::Credentials(_)
        | Ending::AccountDeactivated(_)
        | Ending::ChannelDeleted(_) => {}
    }
}
