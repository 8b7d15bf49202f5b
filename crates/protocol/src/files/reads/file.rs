use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::query::{Audience, QueryFacts, QueryHandler};
use crate::{FileId, FileInfo};

/// Describes a file, and how much of it has arrived.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct DescribeFile {
    /// The file.
    pub file: FileId,
    /// Whether a backup asks, with what an export needs instead of a session.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[schemars(skip)]
    pub backup: bool,
}

/// A file and its upload.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct FileState {
    /// The file.
    #[serde(flatten)]
    pub info: FileInfo,
    /// How many bytes are stored. An interrupted upload goes on from there.
    pub received: u64,
    /// Whether that is all.
    pub complete: bool,
}

impl DescribeFile {
    /// Its name on the wire.
    pub const WIRE_NAME: &str = "file";
}

impl QueryHandler for DescribeFile {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::Authenticated,
            for_people: true,
            only_reads: true,
            is_live: false,
            compares_timestamps: false,
        }
    }

    fn adjust<'a>(&'a self, facts: &mut QueryFacts<'a>) {
        facts.audience = if self.backup { Audience::Backups } else { Audience::Authenticated };
    }
}
