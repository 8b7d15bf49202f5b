//! What a profile says about a person besides their name.

use std::collections::BTreeMap;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use strum::{IntoStaticStr, VariantArray};

use crate::log::Text;
use crate::wire::check::is_harmful;

/// The fields that somebody has filled in.
pub type Profile = BTreeMap<ProfileField, String>;

/// A field of a profile.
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
    IntoStaticStr,
    VariantArray,
)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case")]
pub enum ProfileField {
    /// The job title.
    Title,
    /// The department.
    Department,
    /// The telephone number, in any notation.
    Phone,
}

impl ProfileField {
    /// All of them.
    pub const ALL: &[Self] = Self::VARIANTS;
    /// The most characters of a value.
    pub const MAX_CHARACTERS: usize = 128;

    /// Its word on the wire.
    pub fn as_str(self) -> &'static str {
        self.into()
    }

    /// Puts a value on one line. Telephone numbers are often copied with invisible marks of direction, which it drops.
    pub fn tidy(value: &str) -> Option<String> {
        let visible = value.replace(|c: char| is_harmful(c) && !c.is_whitespace(), "");
        Some(visible.split_whitespace().collect::<Vec<_>>().join(" ")).filter(|line| !line.is_empty())
    }

    /// The same for a value from another system, which must not fail for its length.
    pub fn shorten(value: &str) -> Option<String> {
        Self::tidy(&Self::tidy(value)?.chars().take(Self::MAX_CHARACTERS).collect::<String>())
    }

    pub(crate) fn tidy_text(value: Option<&Text>) -> Option<String> {
        Self::tidy(value?.as_str()?)
    }
}
