//! The languages that requests name.

use std::borrow::Cow;
use std::str::FromStr;

use arrayvec::ArrayString;
use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde::{Deserialize, Serialize, Serializer};

/// The most characters of a tag.
const MAX_TAG: usize = 15;

/// One of the two languages in which Papo has all its texts, and not only those of the page, mails and pushes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub enum BaseLanguage {
    /// Portuguese.
    #[serde(rename = "pt")]
    Portuguese,
    /// English.
    #[serde(rename = "en")]
    English,
}

/// The language of a mail. It need not have a catalogue, because servidores with different catalogues must apply a request alike.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Deserialize)]
#[serde(try_from = "String")]
pub enum MailLanguage {
    /// `pt`.
    Portuguese,
    /// `en`.
    English,
    /// Any other tag, which cluster version 5 cannot read.
    Other(ArrayString<MAX_TAG>),
}

/// A text that is no language tag.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("a language is a tag of at most {MAX_TAG} characters, such as en, pt, de or zh-Hant")]
pub struct InvalidLanguage;

impl MailLanguage {
    /// Its tag.
    pub fn as_str(&self) -> &str {
        match self {
            Self::Portuguese => "pt",
            Self::English => "en",
            Self::Other(tag) => tag,
        }
    }

    /// The cluster version that a request with this language needs, if that is above the oldest one served.
    pub const fn required_version(language: Option<Self>) -> u32 {
        if matches!(language, Some(Self::Other(_))) { 6 } else { 0 }
    }
}

impl FromStr for MailLanguage {
    type Err = InvalidLanguage;

    fn from_str(tag: &str) -> Result<Self, InvalidLanguage> {
        let stored = ArrayString::from(tag).map_err(|_| InvalidLanguage)?;
        let is_language =
            |it: &str| matches!(it.len(), 2 | 3) && it.bytes().all(|it| it.is_ascii_lowercase());
        let is_subtag =
            |it: &str| matches!(it.len(), 2..=8) && it.bytes().all(|it| it.is_ascii_alphanumeric());
        let mut parts = tag.split('-');
        match tag {
            "pt" => Ok(Self::Portuguese),
            "en" => Ok(Self::English),
            _ if parts.next().is_some_and(is_language) && parts.all(is_subtag) => Ok(Self::Other(stored)),
            _ => Err(InvalidLanguage),
        }
    }
}

impl TryFrom<String> for MailLanguage {
    type Error = InvalidLanguage;

    fn try_from(tag: String) -> Result<Self, InvalidLanguage> {
        tag.parse()
    }
}

impl Serialize for MailLanguage {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.as_str())
    }
}

impl JsonSchema for MailLanguage {
    fn schema_name() -> Cow<'static, str> {
        "MailLanguage".into()
    }

    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        json_schema!({
            "description": "A language tag, such as `en`, `pt`, `es`, `de` or `fr`. A mail is English if Papo lacks its language.",
            "type": "string",
            "pattern": "^[a-z]{2,3}(-[A-Za-z0-9]{2,8})*$",
            "maxLength": MAX_TAG,
        })
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn only_tags_are_languages() {
        for tag in ["pt", "en", "de", "pt-BR", "fil", "zh-Hant-TW", "es-419"] {
            assert_eq!(tag.parse::<MailLanguage>().unwrap().as_str(), tag);
        }
        for text in ["", "d", "DE", "german", "de-", "de_DE", "de-\nx", "dé", "de-abcdefgh-abcd"] {
            assert_eq!(text.parse::<MailLanguage>(), Err(InvalidLanguage), "{text}");
        }
    }

    proptest! {
        #![proptest_config(papo_fuzz::cases(1000))]

        #[test]
        fn fuzz_a_language_is_stored_as_it_was_given(text in r"[a-cA1é_ -]{0,17}|(pt|en|de)(-[a-zA-Z0-9]{1,9}){0,2}") {
            if let Ok(language) = text.parse::<MailLanguage>() {
                let bytes = rmp_serde::to_vec(&language).unwrap();
                prop_assert_eq!(&bytes, &rmp_serde::to_vec(&text).unwrap());
                prop_assert_eq!(rmp_serde::from_slice::<MailLanguage>(&bytes).unwrap(), language);
            }
        }
    }
}
