//! Quotas, and the room that the disks have for files.

use papo_protocol::log::Index;
use papo_protocol::{CHUNK_BYTES, FileLimits, Refusal};
use serde::{Deserialize, Serialize};

use super::{File, Files};
use crate::ChatState;

/// What all files take. An upload counts with its announced size.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct FileUsage {
    /// Their number.
    pub files: u64,
    /// The bytes of those on the servidores' disks.
    pub on_disks: u64,
    /// How many of these bytes have arrived.
    pub written: u64,
    /// The bytes of those in the bucket.
    pub in_bucket: u64,
}

/// The lengths of all names, added up. It is not compared: a replica that learned the log later lacks erased names.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct NameBytes(pub(super) u64);

impl PartialEq for NameBytes {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl Eq for NameBytes {}

/// About what the state holds for a file, besides its name and its chunks.
const FILE_MEMORY: u64 = 300;

impl Files {
    pub(super) fn reserve(&mut self, owner: Index, in_bucket: bool, bytes: u64) {
        *self.used.entry(owner).or_default() += bytes;
        *(if in_bucket { &mut self.usage.in_bucket } else { &mut self.usage.on_disks }) += bytes;
    }

    pub(super) fn release(&mut self, file: &File, received: u64) {
        *self.used.entry(file.owner).or_default() -= file.size;
        self.usage.files -= 1;
        self.name_bytes.0 -= file.name.text.len() as u64;
        if file.in_bucket {
            self.usage.in_bucket -= file.size;
        } else {
            self.usage.on_disks -= file.size;
            self.usage.written -= received;
        }
    }
}

/// Larger than any store, and small enough that sizes can be added.
const MOST_BYTES: u64 = 1 << 60;

impl Files {
    /// What all files take.
    pub const fn file_usage(&self) -> FileUsage {
        self.usage
    }

    /// About how many bytes of memory the state takes for all files.
    pub fn file_memory(&self) -> u64 {
        let FileUsage { files, on_disks, in_bucket, .. } = self.usage;
        let chunks = (on_disks + in_bucket) / CHUNK_BYTES as u64;
        files * FILE_MEMORY + self.name_bytes.0 + chunks * size_of::<Index>() as u64
    }

    /// The sizes of an account's files, added up.
    pub fn file_bytes_of(&self, user: Index) -> u64 {
        self.used.get(&user).copied().unwrap_or(0)
    }

    /// The same for everybody who has files.
    pub(super) fn file_bytes_by_user(&self) -> impl Iterator<Item = (Index, u64)> {
        self.used.iter().map(|(user, bytes)| (*user, *bytes)).filter(|(_, bytes)| *bytes > 0)
    }

    /// The room that a servidor has last [told](super::FileUpkeep::Room).
    pub fn room_of(&self, servidor: &str) -> Option<u64> {
        self.rooms.get(servidor).copied()
    }

    /// Checks that a file of `owner` may grow by `more` bytes, to `size`. `room` is `None` for a file in the bucket.
    pub(super) fn check_growth(
        &self,
        owner: Index,
        (size, more): (u64, u64),
        limits: FileLimits,
        room: Option<u64>,
    ) -> Result<(), Refusal> {
        let FileUsage { on_disks, in_bucket, .. } = self.usage;
        let exceeds = |used: u64, limit: Option<u64>| {
            more > 0 && used.saturating_add(more) > limit.unwrap_or(MOST_BYTES).min(MOST_BYTES)
        };
        if size > limits.file.unwrap_or(MOST_BYTES) || limits.file == Some(0) {
            Err(Refusal::FileTooLarge)
        } else if exceeds(self.file_bytes_of(owner), limits.account) {
            Err(Refusal::AccountQuota)
        } else if exceeds(on_disks + in_bucket, limits.chat) {
            Err(Refusal::ChatQuota)
        } else if room.is_some() && exceeds(on_disks, room) {
            Err(Refusal::NoRoom)
        } else {
            Ok(())
        }
    }
}

/// The total size of the files for which every member has room, as far as they have told.
pub fn room(chat: &ChatState) -> u64 {
    let rooms = chat.files.rooms.iter().filter(|(name, _)| chat.cluster.desired_members().contains(name));
    rooms.map(|(_, bytes)| *bytes).min().unwrap_or(u64::MAX)
}
