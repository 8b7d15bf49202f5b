//! Reads the values that clients send: leniently, with serde, and in one place.
//!
//! Clients are written in languages that encode values differently. Unknown keys are ignored, and nil counts as a
//! missing key. Text may be `str` or `bin`. Whole floats count as integers, because JavaScript sends them. An error
//! names the key whose value cannot be used.

use std::{fmt, slice};

use serde::de::value::BorrowedBytesDeserializer;
use serde::de::{
    self, DeserializeSeed, Expected, IntoDeserializer, MapAccess, SeqAccess, Unexpected, Visitor,
};
use serde::{Deserialize, Deserializer, forward_to_deserialize_any};
use thiserror::Error;

use crate::msgpack::{Reader, Token};

/// A key of a map whose value cannot be used.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum FieldError {
    /// A required key is missing.
    #[error("`{0}` is missing")]
    Missing(String),
    /// The value has the wrong type.
    #[error("`{0}` is of the wrong type")]
    Type(String),
    /// The text is not UTF-8.
    #[error("`{0}` is not UTF-8")]
    NotUtf8(String),
    /// The value is out of range.
    #[error("`{0}` is out of range")]
    Range(String),
}

impl FieldError {
    /// Adds the key, unless the error already names one.
    fn of(mut self, key: &[u8]) -> Self {
        let (Self::Missing(name) | Self::Type(name) | Self::NotUtf8(name) | Self::Range(name)) = &mut self;
        if name.is_empty() {
            *name = String::from_utf8_lossy(key).into_owned();
        }
        self
    }
}

impl de::Error for FieldError {
    fn custom<T: fmt::Display>(_: T) -> Self {
        Self::Range(String::new())
    }

    fn invalid_type(unexpected: Unexpected<'_>, _: &dyn Expected) -> Self {
        match unexpected {
            // A float that cannot be read as an unsigned integer.
            Unexpected::Float(_) => Self::Range(String::new()),
            _ => Self::Type(String::new()),
        }
    }

    fn missing_field(key: &'static str) -> Self {
        Self::Missing(key.to_owned())
    }
}

/// One MessagePack value: its first token, and a reader for its contents. Reading it twice, or only in part, does not
/// affect the values after it.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Value<'a> {
    begins: Token<'a>,
    inside: Reader<'a>,
}

/// The entries of a map, by key. Entries are left out if their key is not text or their value is nil. If a key occurs
/// twice, the later value counts, as in the dictionaries of Python and JavaScript.
#[derive(Clone, Debug, Default)]
pub(crate) struct Map<'a>(Vec<(&'a [u8], Value<'a>)>);

impl<'a> Value<'a> {
    /// Reads the next value.
    fn next(reader: &mut Reader<'a>) -> Result<Self, FieldError> {
        let broken = |_| FieldError::Type(String::new());
        let begins = reader.token().map_err(broken)?;
        let inside = *reader;
        match begins {
            Token::Array(count) => reader.skip(u64::from(count)).map_err(broken)?,
            Token::Map(count) => reader.skip(2 * u64::from(count)).map_err(broken)?,
            _ => {}
        }
        Ok(Self { begins, inside })
    }

    /// Returns the entries if the value is a map.
    pub(crate) fn map(self) -> Result<Map<'a>, FieldError> {
        let Self { begins: Token::Map(count), inside: mut reader } = self else {
            return Err(FieldError::Type(String::new()));
        };
        // The sender may claim any `count`, so it does not decide how much memory is reserved.
        let mut entries = Vec::with_capacity(count.min(16) as usize);
        for _ in 0..count {
            let (key, value) = (Self::next(&mut reader)?, Self::next(&mut reader)?);
            if let Token::Text(key) = key.begins
                && value.begins != Token::Nil
            {
                entries.push((key, value));
            }
        }
        entries.reverse();
        entries.sort_by_key(|(key, _)| *key);
        entries.dedup_by_key(|(key, _)| *key);
        Ok(Map(entries))
    }

    /// Returns the items if the value is an array.
    pub(crate) fn items(self) -> Result<Items<'a>, FieldError> {
        match self.begins {
            Token::Array(left) => Ok(Items { reader: self.inside, left }),
            _ => Err(FieldError::Type(String::new())),
        }
    }
}

impl<'a> Map<'a> {
    /// Reads a map from bytes that are within limits. Returns `None` if the value is not a map.
    pub(crate) fn parse(bytes: &'a [u8]) -> Option<Self> {
        Value::next(&mut Reader::new(bytes)).and_then(Value::map).ok()
    }

    /// The value of `key`.
    pub(crate) fn get(&self, key: &str) -> Option<Value<'a>> {
        self.0.iter().find(|(name, _)| *name == key.as_bytes()).map(|(_, value)| *value)
    }

    /// Adds a text under a key that the map does not have yet.
    pub(crate) fn insert(&mut self, key: &'a str, text: &'a str) {
        let value = Value { begins: Token::Text(text.as_bytes()), inside: Reader::new(&[]) };
        self.0.push((key.as_bytes(), value));
    }

    /// Reads the entries that `T` has fields for.
    pub(crate) fn read<T: Deserialize<'a>>(&self) -> Result<T, FieldError> {
        T::deserialize(self)
    }
}

impl<'de> Deserializer<'de> for &Map<'de> {
    type Error = FieldError;

    fn deserialize_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, FieldError> {
        visitor.visit_map(Entries { entries: self.0.iter(), value: None })
    }

    forward_to_deserialize_any! {
        bool i8 i16 i32 i64 i128 u8 u16 u32 u64 u128 f32 f64 char str string bytes byte_buf unit unit_struct
        seq tuple tuple_struct map struct identifier ignored_any option newtype_struct enum
    }
}

impl<'de> Deserializer<'de> for Value<'de> {
    type Error = FieldError;

    fn deserialize_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, FieldError> {
        /// 2^53: from here on an `f64` cannot represent every integer.
        const EXACT: f64 = 9_007_199_254_740_992.0;
        match self.begins {
            Token::Nil => visitor.visit_unit(),
            Token::Bool(value) => visitor.visit_bool(value),
            Token::Uint(value) => visitor.visit_u64(value),
            Token::Int(value) => visitor.visit_i64(value),
            Token::Float(value) if value.fract() == 0.0 && (0.0..EXACT).contains(&value) => {
                visitor.visit_u64(value as u64)
            }
            Token::Float(value) => visitor.visit_f64(value),
            Token::Text(text) => match std::str::from_utf8(text) {
                Ok(text) => visitor.visit_borrowed_str(text),
                Err(_) => Err(FieldError::NotUtf8(String::new())),
            },
            Token::Array(_) => visitor.visit_seq(self.items()?),
            Token::Map(_) => self.map()?.deserialize_any(visitor),
            Token::Ext => Err(FieldError::Type(String::new())),
        }
    }

    fn deserialize_option<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, FieldError> {
        if self.begins == Token::Nil { visitor.visit_none() } else { visitor.visit_some(self) }
    }

    fn deserialize_newtype_struct<V: Visitor<'de>>(
        self,
        _: &'static str,
        visitor: V,
    ) -> Result<V::Value, FieldError> {
        visitor.visit_newtype_struct(self)
    }

    fn deserialize_bytes<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, FieldError> {
        match self.begins {
            Token::Text(bytes) => visitor.visit_borrowed_bytes(bytes),
            _ => self.deserialize_any(visitor),
        }
    }

    fn deserialize_byte_buf<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, FieldError> {
        self.deserialize_bytes(visitor)
    }

    /// Ignored values are not read, so nothing can be wrong with them.
    fn deserialize_ignored_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, FieldError> {
        visitor.visit_unit()
    }

    /// Enums are strings on the wire.
    fn deserialize_enum<V: Visitor<'de>>(
        self,
        _: &'static str,
        _: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, FieldError> {
        visitor.visit_enum(<&str>::deserialize(self)?.into_deserializer())
    }

    forward_to_deserialize_any! {
        bool i8 i16 i32 i64 i128 u8 u16 u32 u64 u128 f32 f64 char str string unit unit_struct
        seq tuple tuple_struct map struct identifier
    }
}

/// The items of an array. serde gets no size hint, so it reserves memory only for items that are really there.
pub(crate) struct Items<'a> {
    reader: Reader<'a>,
    left: u32,
}

impl<'a> Iterator for Items<'a> {
    type Item = Result<Value<'a>, FieldError>;

    fn next(&mut self) -> Option<Self::Item> {
        self.left = self.left.checked_sub(1)?;
        Some(Value::next(&mut self.reader))
    }
}

impl<'de> SeqAccess<'de> for Items<'de> {
    type Error = FieldError;

    fn next_element_seed<T: DeserializeSeed<'de>>(
        &mut self,
        seed: T,
    ) -> Result<Option<T::Value>, FieldError> {
        self.next().map(|item| seed.deserialize(item?)).transpose()
    }
}

/// The entries of a map, as serde reads them.
struct Entries<'a, 'm> {
    entries: slice::Iter<'m, (&'a [u8], Value<'a>)>,
    /// The key that was read last, with its value.
    value: Option<(&'a [u8], Value<'a>)>,
}

impl<'de> MapAccess<'de> for Entries<'de, '_> {
    type Error = FieldError;

    fn next_key_seed<K: DeserializeSeed<'de>>(&mut self, seed: K) -> Result<Option<K::Value>, FieldError> {
        self.value = self.entries.next().copied();
        self.value.map(|(key, _)| seed.deserialize(BorrowedBytesDeserializer::new(key))).transpose()
    }

    fn next_value_seed<T: DeserializeSeed<'de>>(&mut self, seed: T) -> Result<T::Value, FieldError> {
        let (key, value) = self.value.expect("serde asks for a key first");
        seed.deserialize(value).map_err(|error| error.of(key))
    }
}
