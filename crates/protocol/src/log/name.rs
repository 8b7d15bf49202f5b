//! Names of users and channels, and the ids that refer to them in the log.

use std::fmt;
use std::hash::{Hash, Hasher};

use papo_replica::log::Index;
use serde::de::{Error, SeqAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use super::{Salt, Text};

/// What a name refers to. Users and channels have separate namespaces.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum NameKind {
    /// A user.
    User,
    /// A channel.
    Channel,
}

/// A name, with the key that makes it unique.
///
/// The key is computed where a request enters (`crate::wire::names` alone decides which spellings are the same
/// name), and travels with the name. If replicas computed the key themselves, their states would depend on
/// their Unicode tables.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Name {
    /// The spelling that was typed, in NFC. Users see this spelling.
    pub display: String,
    /// Equal for names that look or read alike.
    pub key: String,
}

/// Hashes the key only, so that all spellings of a name have the same hash.
impl Hash for Name {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.key.hash(state);
    }
}

/// A user or a channel: by name in a request, by id in the log.
///
/// The id is the index of the entry that introduced the name. No other entry holds the name, so it is erased
/// in one place.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum NameRef {
    /// In requests, and in what users are shown.
    ByName(Name),
    /// In the log; [`NameRef::NONE`] if the name was unused when the entry was appended. A request has one only for a deleted
    /// account, and never from its client.
    ById(Index),
    /// A new name. The index of the entry that holds it becomes its id.
    New(Text),
}

impl NameRef {
    /// No user, or no channel.
    pub const NONE: Self = Self::ById(0);

    /// The name, if this is [`NameRef::ByName`].
    pub fn name(&self) -> Option<&Name> {
        match self {
            Self::ByName(name) => Some(name),
            Self::ById(_) | Self::New(_) => None,
        }
    }

    /// The display name; empty if this is not [`NameRef::ByName`].
    pub fn display(&self) -> &str {
        self.name().map_or("", |name| &name.display)
    }

    /// The id, where `index` is the entry that holds this reference; 0 for [`NameRef::ByName`].
    pub fn id(&self, index: Index) -> Index {
        match self {
            Self::ById(id) => *id,
            Self::New(_) => index,
            Self::ByName(_) => 0,
        }
    }
}

impl From<Name> for NameRef {
    fn from(name: Name) -> Self {
        Self::ByName(name)
    }
}

/// An unchecked name: its key is still empty.
impl From<&str> for NameRef {
    fn from(display: &str) -> Self {
        Self::ByName(Name { display: display.to_owned(), key: String::new() })
    }
}

/// Stores both spellings of a name in one text, so that they are erased together. Names contain no line
/// breaks, so one can separate them.
impl Name {
    /// Shown in place of the name of a deleted account. No user can take it.
    pub const DELETED_USER: &str = "(conta apagada)";

    /// Stands for one deleted account, where the placeholder would not say which. No name has a colon.
    pub fn deleted_handle(user: Index) -> String {
        format!("{}:{user}", Self::DELETED_USER)
    }

    /// The id in such a handle; `None` for any other text.
    pub fn id_in_handle(text: &str) -> Option<Index> {
        text.strip_prefix(Self::DELETED_USER)?.strip_prefix(':')?.parse().ok()
    }

    /// The name as one erasable text: as it is shown, and its key if that differs.
    pub fn to_text(&self, salt: Salt) -> Text {
        let Self { display, key } = self;
        let both = if display == key { display.clone() } else { format!("{display}\n{key}") };
        Text::from(both).salted(salt)
    }

    /// The name in a text; `None` if it was erased.
    pub fn of_text(text: &Text) -> Option<Self> {
        let both = text.as_str()?;
        let (display, key) = both.split_once('\n').unwrap_or((both, both));
        Some(Self { display: display.to_owned(), key: key.to_owned() })
    }
}

const BY_NAME: u8 = 0;
const NEW: u8 = 1;

impl Serialize for NameRef {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self {
            _ if serializer.is_human_readable() => serializer.serialize_str(self.display()),
            Self::ById(id) => serializer.serialize_u64(*id),
            Self::ByName(name) => (BY_NAME, name).serialize(serializer),
            Self::New(text) => (NEW, text).serialize(serializer),
        }
    }
}

impl<'de> Deserialize<'de> for NameRef {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        if deserializer.is_human_readable() {
            return String::deserialize(deserializer)
                .map(|display| Self::ByName(Name { display, key: String::new() }));
        }
        deserializer.deserialize_any(RefVisitor)
    }
}

/// Reads the binary form, which logs and servidores use.
struct RefVisitor;

impl<'de> Visitor<'de> for RefVisitor {
    type Value = NameRef;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("an id or a name")
    }

    fn visit_u64<E: Error>(self, id: u64) -> Result<NameRef, E> {
        Ok(NameRef::ById(id))
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut parts: A) -> Result<NameRef, A::Error> {
        let missing = |at| A::Error::invalid_length(at, &self);
        match parts.next_element::<u8>()?.ok_or_else(|| missing(0))? {
            BY_NAME => parts.next_element()?.map(NameRef::ByName).ok_or_else(|| missing(1)),
            NEW => parts.next_element()?.map(NameRef::New).ok_or_else(|| missing(1)),
            other => Err(A::Error::custom(format_args!("no name begins with {other}"))),
        }
    }
}
