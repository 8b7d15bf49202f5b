use std::fmt;
use std::hash::{Hash, Hasher};
use std::str::FromStr;

use serde::de::{Error, IgnoredAny};
use serde::{Deserialize, Deserializer, Serialize, Serializer};

/// The colour of the bar beside a message: red, green and blue, written as `#rrggbb`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Color(pub [u8; 3]);

impl fmt::Display for Color {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let [red, green, blue] = self.0;
        write!(f, "#{red:02x}{green:02x}{blue:02x}")
    }
}

impl FromStr for Color {
    type Err = &'static str;

    /// Also reads `#rgb`, `rrggbb`, Slack's names and common ones of CSS. Three digits need the `#`, or `bad` would be lilac.
    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let text = text.trim().to_ascii_lowercase();
        let digits = match (text.as_str(), text.strip_prefix('#')) {
            ("good" | "green", _) => "2eb886",
            ("warning" | "yellow", _) => "daa038",
            ("danger" | "red", _) => "d00000",
            ("orange", _) => "eb6420",
            ("blue", _) => "439fe0",
            ("purple", _) => "9b59b6",
            ("gray" | "grey", _) => "808080",
            (_, Some(short)) if short.len() == 3 => &short.chars().flat_map(|it| [it; 2]).collect::<String>(),
            (_, Some(digits)) | (digits, None) => digits,
        };
        let digits = Some(digits).filter(|it| it.len() == 6 && it.bytes().all(|it| it.is_ascii_hexdigit()));
        let number =
            digits.and_then(|digits| u32::from_str_radix(digits, 16).ok()).ok_or("a colour is #rrggbb")?;
        let [_, red, green, blue] = number.to_be_bytes();
        Ok(Self([red, green, blue]))
    }
}

impl Serialize for Color {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

impl<'de> Deserialize<'de> for Color {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        String::deserialize(deserializer)?.parse().map_err(D::Error::custom)
    }
}

/// What an edit does to the bar beside its message.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ColorChange {
    /// Nothing. The key is absent.
    #[default]
    Keep,
    /// The bar gets this colour. `None`, written as an empty text, removes it.
    To(Option<Color>),
}

/// Hashes nothing: a retry is the same request, even if the first attempt came before an upgrade and lost its colour.
impl Hash for ColorChange {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

impl<'de> Deserialize<'de> for ColorChange {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let read = |text: String| if text.is_empty() { Ok(None) } else { text.parse().map(Some) };
        if !deserializer.is_human_readable() {
            return read(String::deserialize(deserializer)?).map(Self::To).map_err(D::Error::custom);
        }
        // Earlier releases did not read the value, so even one that is not UTF-8 must pass.
        let text = if_valid(deserializer).ok().flatten();
        Ok(text.and_then(|text| read(text).ok()).map_or(Self::Keep, Self::To))
    }
}

/// Reads a key that earlier releases ignored, so that programs may have used it for something else.
pub(super) fn if_valid<'de, D: Deserializer<'de>, T: Deserialize<'de>>(
    deserializer: D,
) -> Result<Option<T>, D::Error> {
    #[derive(Deserialize)]
    #[serde(untagged)]
    enum Value<T> {
        Valid(T),
        Other(IgnoredAny),
    }
    Ok(if let Value::Valid(value) = Value::deserialize(deserializer)? { Some(value) } else { None })
}
