//! The lines that hold the files of a backup. They follow its records, which can so be checked and used without them.
//!
//! Each line has a checksum, so a restore that cannot read them twice still sends no damaged byte.

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use papo_protocol::FileId;
use papo_protocol::log::Index;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

/// What is known about a file besides its bytes.
#[derive(Serialize, Deserialize, Clone, PartialEq, Eq, Debug)]
pub(crate) struct Header {
    /// Counts from 1, so that a missing file shows at the next one.
    pub(crate) number: u64,
    /// The index of its message, or of the record that made it a profile picture.
    pub(crate) index: Index,
    pub(crate) id: FileId,
    pub(crate) name: String,
    pub(crate) size: u64,
    /// It is the file before this one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) thumbnail: Option<FileId>,
}

impl std::fmt::Display for Header {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "file {} {:?} of record {}", self.id, self.name, self.index)
    }
}

#[derive(Serialize, Deserialize, Clone, PartialEq, Eq, Debug)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Piece {
    /// Begins a file.
    File(Header),
    /// Its next bytes.
    Data(#[serde(serialize_with = "to_base64", deserialize_with = "from_base64")] Vec<u8>),
    /// It was deleted before all of it was read.
    Deleted(FileId),
    /// The last line, with the last [`Header::number`].
    Files(u64),
    /// The chat has lost the rest of the file. Only [`FileLine::lost`] tells its line from that of a deleted file, so releases up to
    /// 0.4.0 restore the message without it.
    #[serde(rename = "deleted", skip_deserializing)]
    Lost(FileId),
}

#[derive(Serialize, Deserialize, Debug)]
pub(crate) struct FileLine {
    /// In the last line, because scripts know a complete backup by this key.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) end: Option<Index>,
    #[serde(flatten)]
    pub(crate) piece: Piece,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) lost: bool,
    pub(crate) checksum: String,
}

/// The checksum of a line covers its file up to there. That of the last line covers the whole backup.
pub(crate) struct Checksums {
    file: blake3::Hasher,
    all: blake3::Hasher,
}

impl Checksums {
    pub(crate) fn new(of_records: &str) -> Self {
        let mut all = blake3::Hasher::new();
        all.update(of_records.as_bytes());
        Self { file: blake3::Hasher::new(), all }
    }

    pub(crate) fn add(&mut self, piece: &Piece) -> String {
        let json = || serde_json::to_vec(piece).expect("it is plain data");
        let hash = match piece {
            Piece::File(_) => self.file.reset().update(&json()).finalize(),
            Piece::Data(bytes) => self.file.update(bytes).finalize(),
            Piece::Deleted(_) | Piece::Lost(_) => self.file.update(&json()).finalize(),
            Piece::Files(_) => self.all.update(&json()).finalize(),
        };
        self.all.update(hash.as_bytes());
        hash.to_hex()[..32].to_owned()
    }
}

fn to_base64<S: Serializer>(bytes: &[u8], serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(&BASE64_STANDARD.encode(bytes))
}

fn from_base64<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Vec<u8>, D::Error> {
    BASE64_STANDARD.decode(String::deserialize(deserializer)?).map_err(serde::de::Error::custom)
}

/// A number of files, and their size. Thumbnails and profile pictures count.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub struct FileCount {
    pub(crate) files: u64,
    pub(crate) bytes: u64,
    /// The lost files, which the other numbers leave out.
    pub(crate) lost: u64,
}

impl FileCount {
    pub(crate) const fn add(&mut self, size: u64) {
        (self.files, self.bytes) = (self.files + 1, self.bytes.saturating_add(size));
    }

    /// The end of a summary, which says nothing about files if there are none.
    pub fn suffix(self) -> String {
        let whole = match self.files {
            0 => String::new(),
            1 => format!(", with 1 file ({})", mebibytes(self.bytes)),
            files => format!(", with {files} files ({})", mebibytes(self.bytes)),
        };
        match self.lost {
            0 => whole,
            1 => format!("{whole}, without 1 lost file"),
            lost => format!("{whole}, without {lost} lost files"),
        }
    }
}

/// Writes a number of bytes in MiB.
pub fn mebibytes(bytes: u64) -> String {
    format!("{:.1} MiB", bytes as f64 / f64::from(1 << 20))
}
