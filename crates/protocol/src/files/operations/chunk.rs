use std::hash::{Hash, Hasher};
use std::sync::Arc;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::Effects;
use crate::log::{Blob, NameRef, Text};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};
use crate::{FileId, Media};

/// Adds the next bytes to an upload. Every chunk but the last has [`CHUNK_BYTES`](crate::CHUNK_BYTES).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct UploadChunk {
    /// The author's upload.
    pub file: FileId,
    /// How many bytes of it come before.
    pub offset: u64,
    /// Whether it ends a file whose size was not known.
    #[serde(default)]
    pub last: bool,
    /// The bytes. An entry lacks them if they are erased, in the bucket, lost, or not read from the disk.
    pub data: Option<Blob>,
    /// Their number. Set by the servidor, like all that follows; a client's value is ignored.
    #[serde(default)]
    #[schemars(skip)]
    pub len: u32,
    /// Whether the bytes are in the bucket.
    #[serde(default)]
    #[schemars(skip)]
    pub in_bucket: bool,
    /// The [digest](Blob::digest) of the bytes, or the key that encrypts them in the bucket. It is erased with them.
    #[serde(default = "unsealed")]
    #[schemars(skip)]
    pub seal: Text,
    /// What the first chunk shows the file to be.
    #[schemars(skip)]
    pub media: Option<Media>,
}

/// The seal of a chunk that was lost before it came into this chat. No bytes have this digest.
const LOST: &str = "lost";

fn unsealed() -> Text {
    "".into()
}

impl UploadChunk {
    /// The name on the wire.
    pub const WIRE_NAME: &str = "chunk";

    /// The request, without what the servidor sets.
    pub fn new(file: FileId, offset: u64, bytes: impl Into<Arc<[u8]>>, last: bool) -> Self {
        let bytes = bytes.into();
        let (len, data) = (u32::try_from(bytes.len()).unwrap_or(u32::MAX), Some(Blob(bytes)));
        Self { file, offset, last, data, len, in_bucket: false, seal: unsealed(), media: None }
    }

    /// Stands for `len` bytes that a backup or an archive lacks. Its file is lost from the start.
    pub fn lost(file: FileId, offset: u64, len: u32, last: bool) -> Self {
        Self { file, offset, last, data: None, len, in_bucket: false, seal: LOST.into(), media: None }
    }

    /// Whether [`UploadChunk::lost`] has made it.
    pub fn is_lost(&self) -> bool {
        self.data.is_none() && self.seal.as_str() == Some(LOST)
    }

    /// The digest of the bytes, if the disks of the servidores hold them.
    pub fn digest(&self) -> Option<&str> {
        self.seal.as_str().filter(|_| !self.in_bucket)
    }

    /// The key of the bytes, if the bucket holds them.
    pub fn bucket_key(&self) -> Option<[u8; 32]> {
        Some(blake3::Hash::from_hex(self.seal.as_str().filter(|_| self.in_bucket)?).ok()?.into())
    }
}

/// Leaves out the bytes, which the servidor that compares a retry may not have read.
impl Hash for UploadChunk {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (self.file, self.offset, self.last, self.len).hash(state);
    }
}

impl OperationHandler for UploadChunk {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Authenticated,
            author_key: "user",
            gives_a_session: false,
            for_guests: true,
            for_tokens: true,
            fast_path: false,
            may_give_access: true,
            in_backups: false,
            is_logged: false,
        }
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        vec![Field::Text("seal", &mut self.seal)]
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new()
    }
}
