use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::query::{Audience, QueryFacts, QueryHandler};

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
    /// What all files take. A guest is told only of their own.
    pub chat_used: u64,
    /// The size of a chunk.
    pub chunk_bytes: usize,
    /// The most files in one message.
    pub max_files: usize,
    /// For administrators: the 100 accounts whose files take most.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub accounts: Vec<AccountStorage>,
}

/// What the files of one account take.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct AccountStorage {
    /// Its name.
    pub user: String,
    /// The size of its files.
    pub bytes: u64,
}

impl Storage {
    /// Its name on the wire.
    pub const WIRE_NAME: &str = "storage";
}

impl QueryHandler for Storage {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::Authenticated,
            for_people: true,
            only_reads: true,
            is_live: false,
            compares_timestamps: false,
        }
    }
}
