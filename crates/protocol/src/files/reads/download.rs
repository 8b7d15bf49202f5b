use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::FileId;
use crate::query::{Audience, QueryFacts, QueryHandler};

/// Reads the bytes of a file from an offset to the end of its chunk.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Download {
    /// The file.
    pub file: FileId,
    /// How many bytes to skip.
    #[serde(default)]
    pub offset: u64,
    /// See [`DescribeFile::backup`](crate::query::DescribeFile::backup).
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[schemars(skip)]
    pub backup: bool,
}

/// Some bytes of a file.
#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct FilePart {
    /// Empty at the end of the file.
    #[serde(with = "serde_bytes")]
    #[schemars(with = "Vec<u8>")]
    pub data: Vec<u8>,
}

/// Omits the bytes, because they must not appear in the program's logs.
impl std::fmt::Debug for FilePart {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "FilePart({} bytes)", self.data.len())
    }
}

impl Download {
    /// The name on the wire.
    pub const WIRE_NAME: &str = "download";
}

impl QueryHandler for Download {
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
