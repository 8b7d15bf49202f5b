//! The values that clients send, before they get a type.

use serde::Deserialize;

use super::decoder::Decoder;
use super::tokens::{Reader, Token};
use super::{DecodeError, FieldError};

/// One MessagePack value: its first token, and a reader for its contents. Reading it twice, or only in part, does not
/// affect the values after it.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Value<'a> {
    pub(super) begins: Token<'a>,
    pub(super) inside: Reader<'a>,
}

/// The entries of a map, by key. Entries are left out if their key is not text or their value is nil. If a key occurs
/// twice, the later value counts, as in the dictionaries of Python and JavaScript.
#[derive(Clone, Debug, Default)]
pub(crate) struct Map<'a>(pub(super) Vec<(&'a [u8], Value<'a>)>);

impl<'a> Value<'a> {
    /// Reads the next value.
    pub(super) fn next(reader: &mut Reader<'a>) -> Result<Self, FieldError> {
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
            if let Token::Text(key) | Token::Bytes(key) = key.begins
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

    /// Reads it as a `T`.
    pub(crate) fn read<T: Deserialize<'a>>(self) -> Result<T, FieldError> {
        Ok(T::deserialize(&mut Decoder::of_value(self))?)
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
        Ok(self.decode()?)
    }

    /// The same with the whole error.
    pub(crate) fn decode<T: Deserialize<'a>>(&self) -> Result<T, DecodeError> {
        T::deserialize(&mut Decoder::of_map(self))
    }
}

/// The items of an array.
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
