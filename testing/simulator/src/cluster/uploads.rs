//! Draws what clients do with files. They know from the reference log how far their uploads are.

use papo_chat::channels;
use papo_protocol::log::NameKind;
use papo_protocol::operation::{
    CancelUpload, DeleteMessage, DetachFile, SendMessage, SendToChannel, SetAvatar, StartUpload, UploadChunk,
};
use papo_protocol::query::{DescribeFile, Download, Query};
use papo_protocol::wire::names;
use papo_protocol::{CHUNK_BYTES, FileId, Operation};

use super::operations::Author;
use super::reference_log::ReferenceLog;
use crate::checks::files::{File, Place, content};

/// The operations that only this module draws, and those that need a picture or an import, which runs lack. `delete_creations` only leads
/// to deletions that are drawn anyway.
pub(super) const OPERATIONS: [&str; 13] = [
    "upload",
    "chunk",
    "cancel_upload",
    "avatar",
    "team_picture",
    "add_emoji",
    "remove_emoji",
    "attach",
    "detach",
    "import_mark",
    "past_act",
    "past_calls",
    "delete_creations",
];

impl Author<'_> {
    /// Returns the next step with a file. Now and then it is about a file of somebody else, or out of turn.
    pub(super) fn draw_for_file(&self, rng: &mut fastrand::Rng, log: &ReferenceLog, text: &str) -> Operation {
        let me =
            names::refer(self.name).ok().and_then(|name| channels::id_of(&log.chat, NameKind::User, &name));
        let is_careless = rng.u8(..12) == 0;
        let usable =
            log.files.all().filter(|(_, it)| is_careless || Some(it.owner) == me && it.ended.is_none());
        let (unsent, sent): (Vec<_>, Vec<_>) = usable.partition(|(_, file)| file.place.0 == Place::Unsent);
        if let Some((id, file)) = rng.choice(sent).filter(|_| rng.u8(..8) == 0) {
            if rng.bool() {
                return DetachFile::new(file.place.1, id).into();
            }
            return DeleteMessage::new(file.place.1).into();
        }
        let Some((id, file)) = rng.choice(unsent.iter().copied()).filter(|_| rng.u8(..8) > 0) else {
            return start(rng, text).into();
        };
        match rng.u8(..16) {
            0 | 1 => CancelUpload { file: id }.into(),
            2 if file.is_complete => SetAvatar { file: rng.bool().then_some(id) }.into(),
            _ if file.is_complete == (is_careless && rng.bool()) => chunk(rng, id, file).into(),
            _ => {
                let more = unsent.iter().filter(|(other, it)| *other != id && it.is_complete).take(2);
                self.message(rng, text, [id].into_iter().chain(more.map(|(id, _)| *id)))
            }
        }
    }

    fn message(&self, rng: &mut fastrand::Rng, text: &str, files: impl Iterator<Item = FileId>) -> Operation {
        let mut operation = if rng.u8(..3) == 0 {
            Operation::from(SendMessage::new(self.users[rng.usize(..self.users.len())].into(), text.into()))
        } else {
            SendToChannel::new(self.channels[rng.usize(..self.channels.len())].into(), text.into()).into()
        };
        operation.extensions_mut().expect("it is a message").files = files.map(Into::into).collect();
        operation
    }
}

/// Most files are tiny, so that runs stay quick.
fn start(rng: &mut fastrand::Rng, text: &str) -> StartUpload {
    let size = match rng.u8(..24) {
        0 => Some(0),
        1 | 2 => None,
        3 => Some(rng.u64(1..3) * CHUNK_BYTES as u64 + rng.u64(..3)),
        _ => Some(rng.u64(1..100)),
    };
    StartUpload::new(&format!("{}.bin", text.chars().take(30).collect::<String>()), size)
}

fn chunk(rng: &mut fastrand::Rng, id: FileId, file: &File) -> UploadChunk {
    let unknown = || if rng.u8(..6) == 0 { CHUNK_BYTES + 1 } else { rng.usize(..100) };
    let left = file.size.map_or_else(unknown, |size| (size - file.received) as usize);
    let bytes = content(id, file.received, left.min(CHUNK_BYTES));
    UploadChunk::new(id, file.received, bytes, file.size.is_none() && left <= CHUNK_BYTES)
}

/// Returns a read of anybody's file, which may be erased. Without files, it draws no random number.
pub(super) fn draw_read(rng: &mut fastrand::Rng, log: &ReferenceLog) -> Option<Query> {
    let files: Vec<_> = log.files.all().collect();
    let any = *rng.choice(&files)?;
    let whole = files.iter().filter(|(_, file)| file.ended.is_none() && file.is_complete);
    let (id, file) = *rng.choice(whole.collect::<Vec<_>>()).filter(|_| rng.u8(..4) > 0).unwrap_or(&any);
    Some(match rng.u8(..4) {
        0 => DescribeFile { file: id, backup: false }.into(),
        _ => Download { file: id, offset: rng.u64(..=file.received), backup: false }.into(),
    })
}
