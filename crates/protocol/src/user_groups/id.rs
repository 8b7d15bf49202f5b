//! What tells user groups apart.

use std::borrow::Cow;
use std::fmt;
use std::str::FromStr;

use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde::de::Error;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use strum::{EnumString, IntoStaticStr};

use crate::accounts::directory::fold_user_name;
use crate::hash::hash;
use crate::operation::invalid::{InvalidKey, require};
use crate::wire::check::is_harmful;

/// The longest name of a group, in bytes. Those of LDAP contain a whole path.
const NAME_BYTES: usize = 512;

/// Who says which people are in a user group.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Hash,
    Serialize,
    Deserialize,
    JsonSchema,
    EnumString,
    IntoStaticStr,
)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case")]
pub enum GroupSource {
    /// The provider of single sign-on, at each login.
    Sso,
    /// The company's directory, through SCIM.
    Scim,
    /// The file of `papo apply`.
    File,
}

impl GroupSource {
    /// Its word on the wire.
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

/// Identifies a user group, also after a restore. Clients see its source and 32 hex digits.
///
/// People may choose the names of groups at their provider, so the hash is too long for them to find a name with the id of another.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct GroupId {
    source: GroupSource,
    key: [u8; 16],
}

impl GroupId {
    /// The id of a new group of a directory, which keeps it when it is renamed.
    pub const fn of_directory(random: [u8; 16]) -> Self {
        Self { source: GroupSource::Scim, key: random }
    }

    /// The id of a provider's group. Providers may have names that differ only in case.
    pub fn of_provider(name: &str) -> Self {
        Self { source: GroupSource::Sso, key: hash(name.as_bytes()) }
    }

    /// The id of a group in the file of `papo apply`.
    pub fn of_file(name: &str) -> Self {
        Self { source: GroupSource::File, key: hash(fold_user_name(name).as_bytes()) }
    }

    /// Its source.
    pub const fn source(self) -> GroupSource {
        self.source
    }
}

/// Refuses a text that cannot be the name of a group.
///
/// # Errors
/// What the value of `key` must be.
pub fn check_group_name(key: &'static str, name: &str) -> Result<(), InvalidKey> {
    require(
        !name.trim().is_empty() && name.len() <= NAME_BYTES && !name.contains(is_harmful),
        key,
        "o nome de um grupo, em uma linha de até 512 bytes",
        "the name of a group, on one line of up to 512 bytes",
    )
}

impl fmt::Display for GroupId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}-{:032x}", self.source.as_str(), u128::from_be_bytes(self.key))
    }
}

/// A text that is not a [`GroupId`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("the id of a group is its source, a hyphen and 32 hex digits")]
pub struct BadGroupId;

impl FromStr for GroupId {
    type Err = BadGroupId;

    fn from_str(text: &str) -> Result<Self, BadGroupId> {
        let (source, digits) = text.split_once('-').ok_or(BadGroupId)?;
        let key = data_encoding::HEXLOWER.decode(digits.as_bytes()).map_err(|_| BadGroupId)?;
        Ok(Self {
            source: source.parse().map_err(|_| BadGroupId)?,
            key: key.try_into().map_err(|_| BadGroupId)?,
        })
    }
}

impl Serialize for GroupId {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if serializer.is_human_readable() {
            serializer.collect_str(self)
        } else {
            (self.source, serde_bytes::ByteArray::new(self.key)).serialize(serializer)
        }
    }
}

impl<'de> Deserialize<'de> for GroupId {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        if deserializer.is_human_readable() {
            return String::deserialize(deserializer)?.parse().map_err(D::Error::custom);
        }
        let (source, key): (_, serde_bytes::ByteArray<16>) = Deserialize::deserialize(deserializer)?;
        Ok(Self { source, key: key.into_array() })
    }
}

impl JsonSchema for GroupId {
    fn schema_name() -> Cow<'static, str> {
        "GroupId".into()
    }

    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        json_schema!({ "type": "string", "pattern": "^(sso|scim|file)-[0-9a-f]{32}$" })
    }
}
