//! Files as requests and replies name them.

use std::fmt;
use std::hash::{Hash, Hasher};
use std::str::FromStr;

use schemars::JsonSchema;
use serde::de::value::MapAccessDeserializer;
use serde::de::{Error, MapAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize, Serializer};

/// Identifies a file, also after a restore. Clients see 16 hex digits. Knowing it gives no access.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct FileId(pub u64);

/// A text that is not a [`FileId`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BadFileId;

impl fmt::Display for BadFileId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("the id of a file has 16 hex digits")
    }
}

impl std::error::Error for BadFileId {}

impl fmt::Display for FileId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:016x}", self.0)
    }
}

impl FromStr for FileId {
    type Err = BadFileId;

    fn from_str(text: &str) -> Result<Self, BadFileId> {
        let is_hex = text.len() == 16 && text.bytes().all(|digit| digit.is_ascii_hexdigit());
        u64::from_str_radix(text, 16).ok().filter(|_| is_hex).map(Self).ok_or(BadFileId)
    }
}

impl Serialize for FileId {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if serializer.is_human_readable() {
            serializer.collect_str(self)
        } else {
            self.0.serialize(serializer)
        }
    }
}

impl<'de> Deserialize<'de> for FileId {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        if deserializer.is_human_readable() {
            String::deserialize(deserializer)?.parse().map_err(D::Error::custom)
        } else {
            u64::deserialize(deserializer).map(Self)
        }
    }
}

/// What the first bytes of a file show it to be, if a browser may show that inline.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Media {
    /// Such as `image/png`.
    pub media_type: String,
    /// The width and height of a picture, as it is shown.
    pub pixels: Option<(u32, u32)>,
}

impl Media {
    /// Whether it is an image.
    pub fn is_picture(&self) -> bool {
        self.media_type.starts_with("image/")
    }
}

/// A file.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct FileInfo {
    /// Its id.
    pub id: FileId,
    /// Its name, which may contain slashes.
    pub name: String,
    /// Its size in bytes.
    pub size: u64,
    /// Its media type, if its bytes show it to be a picture, a sound or a video.
    #[serde(default, rename = "type", skip_serializing_if = "Option::is_none")]
    pub media_type: Option<String>,
    /// The width of a picture, in pixels.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub width: Option<u32>,
    /// The height of a picture, in pixels.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub height: Option<u32>,
    /// A small picture that stands for it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub thumbnail: Option<FileId>,
    /// Where a gateway serves it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub url: Option<String>,
}

/// Returns the text, and a line with the name and the link of each file.
pub fn with_links<'a>(text: &str, files: impl IntoIterator<Item = &'a FileInfo>) -> String {
    let links =
        files.into_iter().filter_map(|file| Some(format!("📎 {}: {}", file.name, file.url.as_ref()?)));
    (!text.is_empty()).then(|| text.to_owned()).into_iter().chain(links).collect::<Vec<_>>().join("\n")
}

/// A file of a message. Requests and the log hold only its id, so that its name is stored once.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Attachment {
    /// The file.
    pub id: FileId,
    /// Its description, in a [`Record`](crate::Record).
    pub info: Option<Box<FileInfo>>,
}

impl From<FileId> for Attachment {
    fn from(id: FileId) -> Self {
        Self { id, info: None }
    }
}

impl From<FileInfo> for Attachment {
    fn from(info: FileInfo) -> Self {
        Self { id: info.id, info: Some(Box::new(info)) }
    }
}

impl Hash for Attachment {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.id.hash(state);
    }
}

impl Serialize for Attachment {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match &self.info {
            Some(info) if serializer.is_human_readable() => info.serialize(serializer),
            _ => self.id.serialize(serializer),
        }
    }
}

impl<'de> Deserialize<'de> for Attachment {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        if deserializer.is_human_readable() {
            deserializer.deserialize_any(AttachmentVisitor)
        } else {
            FileId::deserialize(deserializer).map(Self::from)
        }
    }
}

struct AttachmentVisitor;

impl<'de> Visitor<'de> for AttachmentVisitor {
    type Value = Attachment;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a file, or its id")
    }

    fn visit_str<E: Error>(self, id: &str) -> Result<Attachment, E> {
        id.parse::<FileId>().map(Attachment::from).map_err(E::custom)
    }

    fn visit_map<A: MapAccess<'de>>(self, keys: A) -> Result<Attachment, A::Error> {
        FileInfo::deserialize(MapAccessDeserializer::new(keys)).map(Attachment::from)
    }
}
