//! The keys of the file, each value with its line. A key without a value counts as absent.

use std::fmt;
use std::marker::PhantomData;

use papo_protocol::{BaseLanguage, RegistrationRule};
use serde::de::{Error, MapAccess, Unexpected, Visitor};
use serde::{Deserialize, Deserializer};
use serde_saphyr::{Error as YamlError, MessageFormatter, Spanned, UserMessageFormatter};

use crate::Remark;

pub(crate) type Word = Spanned<String>;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct File {
    pub(crate) name: Option<Word>,
    pub(crate) registration: Option<Spanned<RegistrationRule>>,
    pub(crate) retention_days: Option<Spanned<Limit>>,
    pub(crate) groups: Option<Entries<Option<Vec<Word>>>>,
    pub(crate) channels: Option<Entries<Option<Channel>>>,
    pub(crate) bots: Option<Entries<Option<Bot>>>,
    pub(crate) webhooks: Option<Entries<Option<Webhook>>>,
}

#[derive(Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Channel {
    pub(crate) subject: Option<Word>,
    pub(crate) private: Option<Spanned<bool>>,
    pub(crate) default: Option<Spanned<bool>>,
    pub(crate) handle: Option<Word>,
    pub(crate) owner: Option<Word>,
    pub(crate) members: Option<Vec<Word>>,
    pub(crate) groups: Option<Vec<Word>>,
    pub(crate) sso_groups: Option<Vec<Word>>,
    pub(crate) scim_groups: Option<Vec<Word>>,
    pub(crate) retention_days: Option<Spanned<Limit>>,
}

#[derive(Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Bot {
    pub(crate) channels: Option<Vec<Word>>,
    pub(crate) token: Option<Spanned<Token>>,
}

#[derive(Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Webhook {
    pub(crate) channel: Option<Word>,
    pub(crate) token: Option<Spanned<Token>>,
    pub(crate) notify: Option<Vec<Word>>,
    pub(crate) expect_every: Option<Spanned<Limit>>,
    pub(crate) language: Option<BaseLanguage>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Token {
    pub(crate) file: Option<String>,
    pub(crate) secret: Option<String>,
    pub(crate) key: Option<String>,
}

/// A number above 0, or `off`. Helm turns that word into `false`.
#[derive(Clone, Copy)]
pub(crate) struct Limit(pub(crate) Option<u32>);

impl<'de> Deserialize<'de> for Limit {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let text = String::deserialize(deserializer)?;
        match text.parse() {
            Ok(number @ 1..) => Ok(Self(Some(number))),
            _ if ["off", "false"].contains(&text.as_str()) => Ok(Self(None)),
            _ => Err(D::Error::invalid_value(Unexpected::Str(&text), &"a number above 0, or `off`")),
        }
    }
}

/// A mapping in the order of the file.
pub(crate) struct Entries<T>(pub(crate) Vec<(Word, T)>);

impl<T> Default for Entries<T> {
    fn default() -> Self {
        Self(Vec::new())
    }
}

impl<'de, T: Deserialize<'de>> Deserialize<'de> for Entries<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_map(EntriesVisitor(PhantomData))
    }
}

struct EntriesVisitor<T>(PhantomData<T>);

impl<'de, T: Deserialize<'de>> Visitor<'de> for EntriesVisitor<T> {
    type Value = Entries<T>;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("names, each followed by a colon")
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Entries<T>, A::Error> {
        std::iter::from_fn(|| map.next_entry().transpose()).collect::<Result<_, _>>().map(Entries)
    }
}

pub(crate) fn line<T>(value: &Spanned<T>) -> u64 {
    value.referenced.line()
}

pub(crate) fn parse(text: &str) -> Result<File, Remark> {
    // A snippet could show a token that somebody has pasted into the file.
    let options = serde_saphyr::options! { with_snippet: false };
    match serde_saphyr::from_str_with_options(text, options) {
        Ok(Some(file)) => Ok(file),
        Ok(None) => Err(Remark::new(1, "the file is empty")),
        Err(error) => Err(Remark::new(error.location().map_or(1, |location| location.line()), cause(&error))),
    }
}

fn cause(error: &YamlError) -> String {
    match error {
        YamlError::AliasError { error, .. } => cause(error),
        YamlError::Unexpected { expected: "sequence start", .. } => {
            "write a list here, as in [a, b]".to_owned()
        }
        YamlError::Unexpected { expected: "mapping start", .. } => {
            "write keys here, each with a colon. A token is given as {file: PATH} or {secret: NAME}"
                .to_owned()
        }
        _ => UserMessageFormatter.format_message(error).replace(char::is_control, " "),
    }
}
