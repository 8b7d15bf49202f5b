use serde::{Deserialize, Serialize};

use super::FileId;
use crate::log::Index;

/// What an operator is told of a lost file.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct LostFile {
    /// The file.
    pub id: FileId,
    /// Its size in bytes.
    pub size: u64,
    /// Who has uploaded it.
    pub owner: String,
    /// `channel`, `private`, `unsent`, `avatar`, `thumbnail`, `emoji` or `team_picture`.
    pub place: String,
    /// Its name, if every member may see that.
    pub name: Option<String>,
    /// Its channel, if that is public.
    pub channel: Option<String>,
    /// The index of its message.
    pub message: Option<Index>,
    /// The entries of its chunks, by which their files on a disk are named.
    pub entries: Vec<Index>,
    /// The folder of its objects, if it belongs in the bucket.
    pub bucket_folder: Option<String>,
}
