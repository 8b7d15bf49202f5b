//! The one [`Deserializer`] of Papo's types.
//!
//! serde compiles the decoder of a type anew for each deserializer, so this one reads both [forms](Form). Its generic methods only
//! choose what to visit. All work on the bytes is in methods that are compiled once.

use std::borrow::Cow;

use serde::de::{self, DeserializeSeed, EnumAccess, MapAccess, SeqAccess, VariantAccess, Visitor};
use serde::{Deserializer, forward_to_deserialize_any};

use super::tokens::{Reader, Token};
use super::{DecodeError, Malformed, Map, Value};

/// Protects the stack from nested values of no fixed type. A message that carries the founding entry needs twelve levels.
const DEPTH: u8 = 32;
/// 2^53: from here on an `f64` cannot represent every integer.
const EXACT: f64 = 9_007_199_254_740_992.0;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Form {
    /// As `rmp-serde` writes it for the log: a struct is an array, and nothing may be left over.
    Stored,
    /// As clients send it, whose languages encode values differently. Unknown keys are ignored, and nil counts as a missing key. Text
    /// may be `str` or `bin`, and whole floats count as integers.
    Sent,
}

/// Where the next value begins.
enum Next<'m, 'de> {
    InReader,
    /// With this token, and the reader has its contents.
    Token(Token<'de>),
    /// It is a map that is parsed already.
    Map(&'m Map<'de>),
}

pub(super) struct Decoder<'m, 'de> {
    reader: Reader<'de>,
    next: Next<'m, 'de>,
    form: Form,
    depth: u8,
    /// Whether a stored array or map had more values than its type.
    has_leftovers: bool,
}

impl<'m, 'de> Decoder<'m, 'de> {
    pub(super) const fn of_stored(bytes: &'de [u8]) -> Self {
        Self::new(Reader::new(bytes), Next::InReader, Form::Stored)
    }

    pub(super) const fn of_value(value: Value<'de>) -> Self {
        Self::new(value.inside, Next::Token(value.begins), Form::Sent)
    }

    pub(super) const fn of_map(map: &'m Map<'de>) -> Self {
        Self::new(Reader::new(&[]), Next::Map(map), Form::Sent)
    }

    const fn new(reader: Reader<'de>, next: Next<'m, 'de>, form: Form) -> Self {
        Self { reader, next, form, depth: 0, has_leftovers: false }
    }

    /// Returns the bytes after the stored value that was read.
    pub(super) fn finish(&self) -> Result<&'de [u8], DecodeError> {
        if self.has_leftovers {
            Err(de::Error::custom("a value has unknown fields"))
        } else {
            Ok(self.reader.rest())
        }
    }

    #[inline(never)]
    fn token(&mut self) -> Result<Token<'de>, DecodeError> {
        match std::mem::replace(&mut self.next, Next::InReader) {
            Next::InReader => Ok(self.reader.token()?),
            Next::Token(token) => Ok(token),
            map @ Next::Map(_) => {
                self.next = map;
                Ok(Token::Map(0))
            }
        }
    }

    /// Takes the next value if it is nil.
    #[inline(never)]
    fn take_nil(&mut self) -> Result<bool, DecodeError> {
        let token = self.token()?;
        if token != Token::Nil {
            self.put_back(token);
        }
        Ok(token == Token::Nil)
    }

    const fn put_back(&mut self, token: Token<'de>) {
        if matches!(self.next, Next::InReader) {
            self.next = Next::Token(token);
        }
    }

    #[inline(never)]
    fn bytes(&mut self) -> Result<&'de [u8], DecodeError> {
        match self.token()? {
            Token::Text(bytes) | Token::Bytes(bytes) => Ok(bytes),
            _ => Err(DecodeError::wrong_type()),
        }
    }

    /// A sent value is not read, so nothing can be wrong with it.
    #[inline(never)]
    fn skip(&mut self) -> Result<(), DecodeError> {
        let contents = match self.token()? {
            Token::Array(count) => u64::from(count),
            Token::Map(count) => 2 * u64::from(count),
            _ => 0,
        };
        if self.form == Form::Stored {
            self.reader.skip(contents)?;
        }
        Ok(())
    }

    /// Begins the next value, which must be an array or a map.
    #[inline(never)]
    fn open<'a>(&'a mut self) -> Result<Contents<'a, 'm, 'de>, DecodeError> {
        let token = self.token()?;
        let (left, source) = match (std::mem::replace(&mut self.next, Next::InReader), token, self.form) {
            (Next::Map(map), ..) => (map.0.len(), Source::Entries(Cow::Borrowed(&map.0))),
            (_, Token::Array(count) | Token::Map(count), Form::Stored) => (count as usize, Source::Reader),
            (_, Token::Array(count), Form::Sent) => (count as usize, Source::Items(self.reader)),
            (_, Token::Map(_), Form::Sent) => {
                let map = Value { begins: token, inside: self.reader }
                    .map()
                    .map_err(|_| DecodeError::wrong_type())?;
                (map.0.len(), Source::Entries(Cow::Owned(map.0)))
            }
            _ => return Err(DecodeError::wrong_type()),
        };
        if self.depth == DEPTH && self.form == Form::Stored {
            return Err(de::Error::custom("a value has too many levels"));
        }
        self.depth = self.depth.wrapping_add(1);
        Ok(Contents { decoder: self, is_map: matches!(token, Token::Map(_)), left, source })
    }

    /// Begins an enum, and returns whether a value follows the name of its variant.
    #[inline(never)]
    fn open_variant(&mut self) -> Result<bool, DecodeError> {
        match self.token()? {
            Token::Map(1) if self.form == Form::Stored => Ok(true),
            name @ (Token::Text(_) | Token::Bytes(_)) => {
                self.put_back(name);
                Ok(false)
            }
            _ => Err(DecodeError::wrong_type()),
        }
    }

    const fn go_to(&mut self, value: Value<'de>) {
        (self.next, self.reader) = (Next::Token(value.begins), value.inside);
    }
}

impl<'de> Deserializer<'de> for &mut Decoder<'_, 'de> {
    type Error = DecodeError;

    fn is_human_readable(&self) -> bool {
        self.form == Form::Sent
    }

    fn deserialize_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, DecodeError> {
        match self.token()? {
            Token::Nil => visitor.visit_unit(),
            Token::Bool(value) => visitor.visit_bool(value),
            Token::Uint(value) => visitor.visit_u64(value),
            Token::Int(value) => visitor.visit_i64(value),
            Token::Float(value) if value.fract() == 0.0 && (0.0..EXACT).contains(&value) => {
                visitor.visit_u64(value as u64)
            }
            Token::Float(value) => visitor.visit_f64(value),
            Token::Bytes(bytes) if self.form == Form::Stored => visitor.visit_borrowed_bytes(bytes),
            Token::Text(text) | Token::Bytes(text) => match std::str::from_utf8(text) {
                Ok(text) => visitor.visit_borrowed_str(text),
                Err(_) => Err(DecodeError::not_utf8()),
            },
            token @ (Token::Array(_) | Token::Map(_)) => {
                self.put_back(token);
                self.deserialize_struct("", &[], visitor)
            }
            Token::Ext => Err(DecodeError::wrong_type()),
        }
    }

    fn deserialize_struct<V: Visitor<'de>>(
        self,
        _: &'static str,
        _: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, DecodeError> {
        let contents = self.open()?;
        if contents.is_map { visitor.visit_map(contents) } else { visitor.visit_seq(contents) }
    }

    fn deserialize_seq<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, DecodeError> {
        let contents = self.open()?;
        if contents.is_map { Err(DecodeError::wrong_type()) } else { visitor.visit_seq(contents) }
    }

    fn deserialize_map<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, DecodeError> {
        let contents = self.open()?;
        if contents.is_map { visitor.visit_map(contents) } else { Err(DecodeError::wrong_type()) }
    }

    fn deserialize_tuple<V: Visitor<'de>>(self, _: usize, visitor: V) -> Result<V::Value, DecodeError> {
        self.deserialize_seq(visitor)
    }

    fn deserialize_tuple_struct<V: Visitor<'de>>(
        self,
        _: &'static str,
        _: usize,
        visitor: V,
    ) -> Result<V::Value, DecodeError> {
        self.deserialize_seq(visitor)
    }

    /// `rmp-serde` writes it as an empty array.
    fn deserialize_unit_struct<V: Visitor<'de>>(
        self,
        _: &'static str,
        visitor: V,
    ) -> Result<V::Value, DecodeError> {
        match self.token()? {
            Token::Nil | Token::Array(0) => visitor.visit_unit(),
            _ => Err(DecodeError::wrong_type()),
        }
    }

    fn deserialize_newtype_struct<V: Visitor<'de>>(
        self,
        _: &'static str,
        visitor: V,
    ) -> Result<V::Value, DecodeError> {
        visitor.visit_newtype_struct(self)
    }

    fn deserialize_option<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, DecodeError> {
        if self.take_nil()? { visitor.visit_none() } else { visitor.visit_some(self) }
    }

    fn deserialize_enum<V: Visitor<'de>>(
        self,
        _: &'static str,
        _: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, DecodeError> {
        let has_value = self.open_variant()?;
        visitor.visit_enum(Variant { decoder: self, has_value })
    }

    fn deserialize_identifier<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, DecodeError> {
        visitor.visit_borrowed_bytes(self.bytes()?)
    }

    fn deserialize_bytes<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, DecodeError> {
        match self.token()? {
            Token::Text(bytes) | Token::Bytes(bytes) => visitor.visit_borrowed_bytes(bytes),
            token => {
                self.put_back(token);
                self.deserialize_any(visitor)
            }
        }
    }

    fn deserialize_byte_buf<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, DecodeError> {
        self.deserialize_bytes(visitor)
    }

    /// `rmp-serde` writes it as sixteen bytes.
    fn deserialize_u128<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, DecodeError> {
        match self.token()? {
            Token::Uint(value) => visitor.visit_u128(value.into()),
            Token::Bytes(bytes) => visitor
                .visit_u128(u128::from_be_bytes(bytes.try_into().map_err(|_| DecodeError::wrong_type())?)),
            _ => Err(DecodeError::wrong_type()),
        }
    }

    fn deserialize_ignored_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, DecodeError> {
        self.skip()?;
        visitor.visit_unit()
    }

    forward_to_deserialize_any! { bool i8 i16 i32 i64 i128 u8 u16 u32 u64 f32 f64 char str string unit }
}

/// What is left of an array or a map.
struct Contents<'a, 'm, 'de> {
    decoder: &'a mut Decoder<'m, 'de>,
    is_map: bool,
    left: usize,
    source: Source<'m, 'de>,
}

/// Where the next item or entry is. A type may ignore the error in a sent value, so the next one does not rely on how far that was read.
enum Source<'m, 'de> {
    Reader,
    Items(Reader<'de>),
    Entries(Cow<'m, [(&'de [u8], Value<'de>)]>),
}

impl<'de> Contents<'_, '_, 'de> {
    /// Moves the decoder to the next item or key, if there is one.
    #[inline(never)]
    fn advance(&mut self) -> Result<bool, DecodeError> {
        let Some(left) = self.left.checked_sub(1) else { return Ok(false) };
        self.left = left;
        match &mut self.source {
            Source::Reader => {}
            Source::Items(reader) => {
                self.decoder.go_to(Value::next(reader).map_err(|_| Malformed::Truncated)?);
            }
            Source::Entries(entries) => {
                self.decoder.next = Next::Token(Token::Text(entries[entries.len() - left - 1].0));
            }
        }
        Ok(true)
    }

    /// Moves the decoder from a key to its value, and returns the key if it was sent.
    #[inline(never)]
    fn advance_to_value(&mut self) -> &'de [u8] {
        let Source::Entries(entries) = &self.source else { return &[] };
        let (key, value) = entries[entries.len() - self.left - 1];
        self.decoder.go_to(value);
        key
    }

    /// A sender may claim any count, so it gets no memory for items that may not be there.
    fn certain_count(&self) -> Option<usize> {
        matches!(self.source, Source::Reader).then(|| self.left.min(self.decoder.reader.rest().len()))
    }
}

impl Drop for Contents<'_, '_, '_> {
    #[inline(never)]
    fn drop(&mut self) {
        self.decoder.depth = self.decoder.depth.wrapping_sub(1);
        self.decoder.has_leftovers |= self.left > 0;
    }
}

impl<'de> SeqAccess<'de> for Contents<'_, '_, 'de> {
    type Error = DecodeError;

    fn next_element_seed<T: DeserializeSeed<'de>>(
        &mut self,
        seed: T,
    ) -> Result<Option<T::Value>, DecodeError> {
        if self.advance()? { seed.deserialize(&mut *self.decoder).map(Some) } else { Ok(None) }
    }

    fn size_hint(&self) -> Option<usize> {
        self.certain_count()
    }
}

impl<'de> MapAccess<'de> for Contents<'_, '_, 'de> {
    type Error = DecodeError;

    fn next_key_seed<K: DeserializeSeed<'de>>(&mut self, seed: K) -> Result<Option<K::Value>, DecodeError> {
        self.next_element_seed(seed)
    }

    fn next_value_seed<T: DeserializeSeed<'de>>(&mut self, seed: T) -> Result<T::Value, DecodeError> {
        let key = self.advance_to_value();
        match seed.deserialize(&mut *self.decoder) {
            Ok(value) => Ok(value),
            Err(error) => Err(error.of(key)),
        }
    }

    fn size_hint(&self) -> Option<usize> {
        self.certain_count()
    }
}

struct Variant<'a, 'm, 'de> {
    decoder: &'a mut Decoder<'m, 'de>,
    has_value: bool,
}

impl<'a, 'm, 'de> Variant<'a, 'm, 'de> {
    fn value(self) -> Result<&'a mut Decoder<'m, 'de>, DecodeError> {
        if self.has_value { Ok(self.decoder) } else { Err(DecodeError::wrong_type()) }
    }
}

impl<'de> EnumAccess<'de> for Variant<'_, '_, 'de> {
    type Error = DecodeError;
    type Variant = Self;

    fn variant_seed<V: DeserializeSeed<'de>>(self, seed: V) -> Result<(V::Value, Self), DecodeError> {
        Ok((seed.deserialize(&mut *self.decoder)?, self))
    }
}

impl<'de> VariantAccess<'de> for Variant<'_, '_, 'de> {
    type Error = DecodeError;

    fn unit_variant(self) -> Result<(), DecodeError> {
        if !self.has_value || self.decoder.take_nil()? { Ok(()) } else { Err(DecodeError::wrong_type()) }
    }

    fn newtype_variant_seed<T: DeserializeSeed<'de>>(self, seed: T) -> Result<T::Value, DecodeError> {
        seed.deserialize(self.value()?)
    }

    fn tuple_variant<V: Visitor<'de>>(self, _: usize, visitor: V) -> Result<V::Value, DecodeError> {
        self.value()?.deserialize_seq(visitor)
    }

    fn struct_variant<V: Visitor<'de>>(
        self,
        fields: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, DecodeError> {
        self.value()?.deserialize_struct("", fields, visitor)
    }
}
