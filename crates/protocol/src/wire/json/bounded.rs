//! Parses JSON from somebody else. Seven bytes can make an object that takes 700 in memory, so the values are counted while they are
//! built. serde_json itself limits the depth, to 128.

use std::fmt;

use serde::de::{DeserializeSeed, Deserializer, Error, IgnoredAny, MapAccess, SeqAccess, Visitor};
use serde_json::{Map, Value};

use crate::wire::limits::Limits;

/// How much of a JSON text is built.
#[derive(Clone, Copy, Debug)]
pub struct Bounds {
    /// The keys of the outermost object that are kept, in any case, or `None` for all. The others take no memory.
    pub keys: Option<&'static [&'static str]>,
    /// After this many values, lists keep only their first item. Objects stay whole.
    pub shorten_after: usize,
    /// The most values, including lists and objects. More are an error.
    pub values: usize,
}

impl Bounds {
    /// For requests of clients. A servidor would refuse more values too.
    pub const REQUEST: Self = Self { keys: None, shorten_after: usize::MAX, values: Limits::REQUEST.items };

    /// Parses one JSON value.
    ///
    /// # Errors
    /// Fails if the bytes are not JSON, or have too many values. Only the latter is a [data error](serde_json::Error::is_data).
    pub fn parse(self, bytes: &[u8]) -> serde_json::Result<Value> {
        let mut parser = serde_json::Deserializer::from_slice(bytes);
        let value = Builder { bounds: self, built: &mut 0 }.deserialize(&mut parser)?;
        parser.end()?;
        Ok(value)
    }
}

struct Builder<'a> {
    bounds: Bounds,
    built: &'a mut usize,
}

impl Builder<'_> {
    const fn inner(&mut self) -> Builder<'_> {
        Builder { bounds: Bounds { keys: None, ..self.bounds }, built: self.built }
    }
}

impl<'de> DeserializeSeed<'de> for Builder<'_> {
    type Value = Value;

    fn deserialize<D: Deserializer<'de>>(self, parser: D) -> Result<Value, D::Error> {
        *self.built += 1;
        if *self.built > self.bounds.values {
            return Err(D::Error::custom(format_args!("more than {} values", self.bounds.values)));
        }
        parser.deserialize_any(self)
    }
}

impl<'de> Visitor<'de> for Builder<'_> {
    type Value = Value;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("JSON")
    }

    fn visit_unit<E>(self) -> Result<Value, E> {
        Ok(Value::Null)
    }

    fn visit_bool<E>(self, value: bool) -> Result<Value, E> {
        Ok(value.into())
    }

    fn visit_i64<E>(self, value: i64) -> Result<Value, E> {
        Ok(value.into())
    }

    fn visit_u64<E>(self, value: u64) -> Result<Value, E> {
        Ok(value.into())
    }

    fn visit_f64<E>(self, value: f64) -> Result<Value, E> {
        Ok(value.into())
    }

    fn visit_str<E>(self, value: &str) -> Result<Value, E> {
        Ok(value.into())
    }

    fn visit_seq<A: SeqAccess<'de>>(mut self, mut list: A) -> Result<Value, A::Error> {
        let mut items = Vec::new();
        while items.is_empty() || *self.built < self.bounds.shorten_after {
            let Some(item) = list.next_element_seed(self.inner())? else { return Ok(items.into()) };
            items.push(item);
        }
        IgnoredAny.visit_seq(list)?;
        Ok(items.into())
    }

    fn visit_map<A: MapAccess<'de>>(mut self, mut object: A) -> Result<Value, A::Error> {
        let mut entries = Map::new();
        while let Some(key) = object.next_key::<String>()? {
            if self.bounds.keys.is_none_or(|kept| kept.iter().any(|it| it.eq_ignore_ascii_case(&key))) {
                entries.insert(key, object.next_value_seed(self.inner())?);
            } else {
                object.next_value::<IgnoredAny>()?;
            }
        }
        Ok(entries.into())
    }
}
