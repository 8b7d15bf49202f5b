//! P1, P12 and P13 for files: their bytes are what was sent, they end with their message, and only its readers get them.
//!
//! The files are tracked here without asking the core, which could forget something.

use std::collections::BTreeMap;

use papo_chat::ChunkId;
use papo_protocol::clock::WallTime;
use papo_protocol::log::{Entry, Index, NameRef, Payload};
use papo_protocol::operation::{ConversationRef, SetAvatar};
use papo_protocol::{CHUNK_BYTES, FileId, FileUpkeep, Operation};

use super::p17_mended::BadCopies;
use super::{Check, broken};

/// Returns the bytes that clients send at the start of a chunk. Every chunk of every file has its own.
pub fn content(file: FileId, offset: u64, len: usize) -> Vec<u8> {
    let mut bytes = (file.0 ^ offset).to_le_bytes().repeat(len.div_ceil(8));
    bytes.truncate(len);
    bytes
}

/// Where a file is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Place {
    /// In no message yet.
    Unsent,
    /// In a message to this channel.
    Channel(Index),
    /// In a private message to this user.
    User(Index),
    /// It is a profile picture.
    Avatar,
}

/// A file, as the accepted entries describe it.
#[derive(Clone, Debug)]
pub struct File {
    /// The user who uploads it.
    pub owner: Index,
    /// Its size, if that was announced.
    pub size: Option<u64>,
    /// How many bytes have arrived.
    pub received: u64,
    /// Whether that is all.
    pub is_complete: bool,
    /// Where it is, and the entry that put it there.
    pub place: (Place, Index),
    /// The entry that ended it.
    pub ended: Option<Index>,
    /// The entries with its name and its bytes.
    entries: Vec<Index>,
    /// The time of the last of them.
    active_at: WallTime,
}

/// All files that were ever started.
#[derive(Clone, Debug, Default)]
pub struct Files(BTreeMap<FileId, File>);

impl Files {
    /// Returns all files, including those that have ended.
    pub fn all(&self) -> impl Iterator<Item = (FileId, &File)> {
        self.0.iter().map(|(id, file)| (*id, file))
    }

    /// Returns the chunks of the files that have not ended.
    pub fn chunks(&self) -> impl Iterator<Item = ChunkId> {
        let kept = self.all().filter(|(_, file)| file.ended.is_none());
        kept.flat_map(|(id, file)| file.entries[1..].iter().map(move |&entry| ChunkId { file: id, entry }))
    }

    /// Checks a repair by a servidor that has applied the log up to `applied`.
    ///
    /// # Errors
    /// If the file had ended by then.
    pub fn may_store(&self, id: FileId, applied: Index) -> Check {
        match self.0.get(&id).and_then(|file| file.ended).filter(|by| *by <= applied) {
            Some(by) => broken("P12 erased", format!("file {id} is stored again, and {by} had erased it")),
            None => Ok(()),
        }
    }

    /// Records an accepted entry. `started` is the id of an upload that it starts. Returns the entries that it must erase.
    pub fn accepted(&mut self, entry: &Entry, started: FileId) -> Vec<Index> {
        let (index, author) = (entry.index, id_of(&entry.author, entry.index));
        match (&entry.payload, entry.payload.operation()) {
            (_, Some(Operation::StartUpload(upload))) => {
                let (size, place, entries) = (upload.size, (Place::Unsent, index), vec![index]);
                let is_complete = size == Some(0);
                self.0.insert(
                    started,
                    File {
                        owner: author,
                        size,
                        received: 0,
                        is_complete,
                        place,
                        ended: None,
                        entries,
                        active_at: entry.time,
                    },
                );
            }
            (_, Some(Operation::UploadChunk(chunk))) => {
                let file = self.open(chunk.file, author);
                assert!(
                    !file.is_complete && chunk.offset == file.received,
                    "{chunk:?} was accepted for {file:?}"
                );
                file.received += u64::from(chunk.len);
                file.is_complete = file.size.map_or(chunk.last, |size| size == file.received);
                file.entries.push(index);
                file.active_at = entry.time;
            }
            (_, Some(Operation::CancelUpload(cancel))) => {
                let place = self.open(cancel.file, author).place;
                return self.end(index, |file| file.place == place);
            }
            (_, Some(Operation::SetAvatar(SetAvatar { file }))) => {
                let is_current = |file: &File| file.place.0 == Place::Avatar && file.owner == author;
                if !file
                    .is_some_and(|id| self.0.get(&id).is_some_and(|it| is_current(it) && it.ended.is_none()))
                {
                    let erased = self.end(index, is_current);
                    file.iter().for_each(|id| self.put(*id, author, (Place::Avatar, index)));
                    return erased;
                }
            }
            (_, Some(Operation::DeleteMessage(delete))) => {
                return self.end(index, |file| file.place.1 == delete.target);
            }
            (_, Some(Operation::DetachFile(detach))) => {
                let upload = self.0[&detach.file].entries[0];
                return self.end(index, |file| file.place.1 == detach.target && file.entries[0] == upload);
            }
            (_, Some(Operation::DeleteAccount(delete))) => {
                let user = delete.user.as_ref().map_or(author, |user| id_of(user, index));
                return self.end(index, |it| {
                    it.owner == user && matches!(it.place.0, Place::Unsent | Place::Avatar)
                });
            }
            (Payload::Expire(expiry), _) => {
                return self.end(index, |file| expiry.entries().any(|message| message == file.place.1));
            }
            (Payload::Files(FileUpkeep::Expire(time)), _) => {
                return self.end(index, |file| file.place.0 == Place::Unsent && file.active_at < *time);
            }
            (Payload::Purge { channel, entries }, _) => {
                let is_purged = |message: &Index| entries.is_empty() || entries.contains(message);
                return self
                    .end(index, |it| it.place.0 == Place::Channel(*channel) && is_purged(&it.place.1));
            }
            (_, Some(operation)) => {
                for file in operation.extensions().into_iter().flat_map(|extensions| &extensions.files) {
                    let place = match operation.handler().conversation().expect("a message has one") {
                        ConversationRef::Channel(channel) => Place::Channel(id_of(channel, index)),
                        ConversationRef::User(user) => Place::User(id_of(user, index)),
                    };
                    self.put(file.id, author, (place, index));
                }
            }
            _ => {}
        }
        Vec::new()
    }

    /// Returns an unsent upload of `author`. No entry about any other file may be accepted.
    fn open(&mut self, id: FileId, author: Index) -> &mut File {
        let file = self.0.get_mut(&id).unwrap_or_else(|| panic!("{id} was accepted, and is no file"));
        let is_open = file.owner == author && file.place.0 == Place::Unsent && file.ended.is_none();
        assert!(is_open, "user {author} could use {file:?} as its own upload");
        file
    }

    fn put(&mut self, id: FileId, author: Index, place: (Place, Index)) {
        let file = self.open(id, author);
        assert!(file.is_complete, "{} took the incomplete {file:?}", place.1);
        file.place = place;
    }

    fn end(&mut self, by: Index, ends: impl Fn(&File) -> bool) -> Vec<Index> {
        let mut erased = Vec::new();
        for file in self.0.values_mut().filter(|file| file.ended.is_none() && ends(file)) {
            file.ended = Some(by);
            erased.extend(&file.entries);
        }
        erased
    }

    /// Checks the disk of a servidor that has applied the whole log. `bytes` looks up the chunk of an entry.
    ///
    /// # Errors
    /// If a file that has not ended lacks a chunk there that no fault has taken, or has other bytes than were sent.
    pub fn are_stored<'a>(
        &self,
        who: &str,
        bad: &BadCopies,
        bytes: impl Fn(Index) -> Option<&'a [u8]>,
    ) -> Check {
        for (id, file) in self.all().filter(|(_, file)| file.ended.is_none()) {
            for (offset, entry) in (0..).step_by(CHUNK_BYTES).zip(&file.entries[1..]) {
                let is_taken = bytes(*entry).is_none() && bad.has(ChunkId { file: id, entry: *entry });
                if !is_taken && bytes(*entry) != Some(&file.chunk(id, offset)) {
                    return broken(
                        "P1 durable",
                        format!("{who} lacks what was sent as file {id} at offset {offset}"),
                    );
                }
            }
        }
        Ok(())
    }

    /// Checks that `reader` could be answered about a file in a reply that reflects `index`. `is_member` says whether the reader
    /// might read a channel then.
    ///
    /// # Errors
    /// If the file had ended, or the reader is a stranger to it.
    pub fn may_get(
        &self,
        id: FileId,
        reader: Index,
        index: Index,
        is_member: impl Fn(Index) -> bool,
    ) -> Check {
        let Some(file) = self.0.get(&id) else {
            return broken("P1 durable", format!("{id} was never uploaded"));
        };
        if let Some(by) = file.ended.filter(|by| *by <= index) {
            return broken("P12 erased", format!("file {id} was given at {index}, and {by} had erased it"));
        }
        let is_reader = match if file.place.1 <= index { file.place.0 } else { Place::Unsent } {
            Place::Unsent => reader == file.owner,
            Place::Channel(channel) => is_member(channel),
            Place::User(recipient) => reader == file.owner || reader == recipient,
            Place::Avatar => true,
        };
        if is_reader { Ok(()) } else { broken("P13 private", format!("user {reader} was given {file:?}")) }
    }

    /// Checks a download that reflects `index`. Of an unsent file it may be empty, because the chunk may have arrived since.
    ///
    /// # Errors
    /// If it has other bytes than were sent from that offset to the end of its chunk.
    pub fn downloaded(&self, id: FileId, offset: u64, index: Index, data: &[u8]) -> Check {
        let skip = offset % CHUNK_BYTES as u64;
        let sent = self.0.get(&id).map(|file| file.chunk(id, offset - skip)).unwrap_or_default();
        let is_sent =
            self.0.get(&id).is_some_and(|file| file.place.0 != Place::Unsent && file.place.1 <= index);
        if data == sent.get(skip as usize..).unwrap_or_default() || data.is_empty() && !is_sent {
            return Ok(());
        }
        broken("P1 durable", format!("a download of file {id} at offset {offset} is not what was sent"))
    }
}

/// Returns the id of a name in the entry `index`, which may introduce it.
const fn id_of(name: &NameRef, index: Index) -> Index {
    if let NameRef::ById(id) = name { *id } else { index }
}

impl File {
    fn chunk(&self, id: FileId, offset: u64) -> Vec<u8> {
        content(id, offset, self.received.saturating_sub(offset).min(CHUNK_BYTES as u64) as usize)
    }
}

#[cfg(test)]
mod tests {
    use papo_protocol::operation::{DeleteMessage, SendMessage, StartUpload, UploadChunk};

    use super::super::testing::{entry, sentence};
    use super::*;

    const FILE: FileId = FileId(0x0102_0304_0506_0708);
    const ANA: Index = 1;
    const BIA: Index = 2;
    const EVA: Index = 3;

    fn accept(files: &mut Files, index: Index, operation: impl Into<Operation>) -> Vec<Index> {
        let (author, payload) = (NameRef::ById(ANA), Payload::Chat(operation.into()));
        files.accepted(&Entry { author, payload, ..Entry::clone(&entry(index, 1, index, 1)) }, FILE)
    }

    /// Ana uploads ten bytes, and sends them to Bia at index 6.
    fn sent() -> Files {
        let mut files = Files::default();
        accept(&mut files, 4, StartUpload::new("a.txt", Some(10)));
        accept(&mut files, 5, UploadChunk::new(FILE, 0, content(FILE, 0, 10), false));
        let mut message = SendMessage::new(NameRef::ById(BIA), "".into());
        message.extensions.files = vec![FILE.into()];
        accept(&mut files, 6, message);
        files
    }

    #[test]
    fn missing_or_other_bytes_are_found() {
        let (files, bytes) = (sent(), content(FILE, 0, 10));
        let bad = BadCopies::default();
        assert_eq!(files.are_stored("s1", &bad, |_| Some(&bytes)), Ok(()));
        assert!(sentence(files.are_stored("s1", &bad, |_| None)).starts_with("P1 durable: s1 lacks"));
        assert!(files.are_stored("s1", &bad, |_| Some(&[0; 10])).is_err());
        assert_eq!(files.downloaded(FILE, 3, 6, &bytes[3..]), Ok(()));
        assert!(files.downloaded(FILE, 3, 6, &bytes[..7]).is_err());
    }

    #[test]
    fn strangers_and_readers_of_an_erased_file_are_found() {
        let mut files = sent();
        let may_get = |files: &Files, reader, index| files.may_get(FILE, reader, index, |_| true);
        assert_eq!(may_get(&files, BIA, 6), Ok(()));
        assert!(sentence(may_get(&files, BIA, 5)).starts_with("P13"), "it was not sent yet");
        assert!(sentence(may_get(&files, EVA, 6)).starts_with("P13"));
        assert_eq!(accept(&mut files, 7, DeleteMessage::new(6)), [4, 5]);
        assert_eq!(may_get(&files, ANA, 6), Ok(()));
        assert!(sentence(may_get(&files, ANA, 7)).starts_with("P12"));
        assert_eq!(files.may_store(FILE, 6), Ok(()));
        assert!(sentence(files.may_store(FILE, 7)).starts_with("P12"));
    }
}
