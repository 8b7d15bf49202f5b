use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{Asker, Audience, Plan, QueryHandler, QueryReply};
use crate::chat::{CHUNK_BYTES, MAX_FILES, Refusal};

/// Tells the limits for files, and how much of them is used.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Storage {}

/// Sizes in bytes. The servidor adds the limits, which are its settings.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct StorageInfo {
    /// The largest file; 0 if files are turned off.
    pub max_file_size: u64,
    /// The limit for the files of one account, if there is one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub account_quota: Option<u64>,
    /// The limit for all files, if there is one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub chat_quota: Option<u64>,
    /// What the asker's files take.
    pub account_used: u64,
    /// What all files take.
    pub chat_used: u64,
    /// The size of a chunk.
    pub chunk_bytes: usize,
    /// The most files in one message.
    pub max_files: usize,
}

impl Storage {
    /// Its name on the wire.
    pub const WIRE_NAME: &str = "storage";
}

impl QueryHandler for Storage {
    fn audience(&self) -> Audience<'_> {
        Audience::Authenticated
    }

    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let usage = asker.chat.file_usage();
        Ok(Plan::Reply(QueryReply::Storage(Box::new(StorageInfo {
            account_used: asker.chat.file_bytes_of(asker.user()?),
            chat_used: usage.on_disks + usage.in_bucket,
            chunk_bytes: CHUNK_BYTES,
            max_files: MAX_FILES,
            ..StorageInfo::default()
        }))))
    }
}
