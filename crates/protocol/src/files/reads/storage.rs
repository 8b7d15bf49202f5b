use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::query::{Audience, QueryFacts, QueryHandler};

/// Tells the limits for files and for accounts, and how much of them is used.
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
    /// What the asker takes of the quotas. A member shares them with their bots and hooks.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub usage: Option<AccountUsage>,
    /// The quotas of each account.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub limits: Option<AccountLimits>,
    /// For administrators: the 100 accounts that are nearest to a quota.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub heaviest: Vec<AccountUsage>,
}

/// The quotas of an account, in bytes. One that is absent is off.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct AccountLimits {
    /// Beyond it, long messages and files are refused with `disk_quota`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub disk: Option<u64>,
    /// From it on, channels, bots, hooks and files are refused with `memory_quota`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub memory: Option<u64>,
}

/// What an account takes of its quotas.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct AccountUsage {
    /// Its name, if this is about one account.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub user: Option<String>,
    /// Whom this is about.
    pub of: UsageOf,
    /// The bytes that its long messages and its files take of each disk.
    pub disk: u64,
    /// The bytes of memory that its channels, bots, hooks, files and the like take.
    pub memory: u64,
    /// How much of its allowance of writes it has used, in per cent. From 100 on, writes are refused with `write_quota`.
    pub writes: u64,
    /// How many channels and groups it has made.
    pub channels: u32,
    /// How many bots and names of hooks it has made.
    pub bots: u32,
    /// How many files it has.
    pub files: u32,
    /// Whether a `delete_creations` or a `delete_messages` for it is still being carried out.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub clearing: bool,
}

/// Whose use is described.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum UsageOf {
    /// One account.
    #[default]
    Account,
    /// All deleted accounts together.
    Deleted,
    /// All clients without a login together.
    Anonymous,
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
