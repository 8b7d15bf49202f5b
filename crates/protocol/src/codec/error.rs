//! Why a value cannot be decoded.

use std::fmt;

use serde::de::{self, Expected, Unexpected};
use thiserror::Error;

use super::Malformed;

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

/// Bytes that are not a value of the expected type. It is as small as a pointer, because every decoder returns it.
#[derive(Debug, Error)]
pub struct DecodeError(Box<Cause>);

#[derive(Debug)]
struct Cause {
    /// Its key is empty until the map that holds the value names it.
    field: FieldError,
    /// What the type itself says about the value, which it may quote.
    explanation: Option<String>,
}

impl DecodeError {
    #[cold]
    fn new(kind: fn(String) -> FieldError, explanation: Option<String>) -> Self {
        Self(Box::new(Cause { field: kind(String::new()), explanation }))
    }

    pub(super) fn wrong_type() -> Self {
        Self::new(FieldError::Type, None)
    }

    pub(super) fn not_utf8() -> Self {
        Self::new(FieldError::NotUtf8, None)
    }

    /// Adds the key, unless the error already names one.
    #[cold]
    #[inline(never)]
    pub(super) fn of(mut self, key: &[u8]) -> Self {
        let (FieldError::Missing(name)
        | FieldError::Type(name)
        | FieldError::NotUtf8(name)
        | FieldError::Range(name)) = &mut self.0.field;
        if name.is_empty() {
            *name = String::from_utf8_lossy(key).into_owned();
        }
        self
    }
}

impl fmt::Display for DecodeError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match (&self.0.field, &self.0.explanation) {
            (FieldError::Range(key), Some(explanation)) if key.is_empty() => f.write_str(explanation),
            (FieldError::Range(key), Some(explanation)) => write!(f, "`{key}`: {explanation}"),
            (FieldError::Type(key) | FieldError::NotUtf8(key) | FieldError::Range(key), _)
                if key.is_empty() =>
            {
                f.write_str("a value is of the wrong type")
            }
            (field, _) => field.fmt(f),
        }
    }
}

impl From<DecodeError> for FieldError {
    fn from(error: DecodeError) -> Self {
        error.0.field
    }
}

impl From<Malformed> for DecodeError {
    #[cold]
    fn from(malformed: Malformed) -> Self {
        de::Error::custom(malformed)
    }
}

impl de::Error for DecodeError {
    fn custom<T: fmt::Display>(explanation: T) -> Self {
        Self::new(FieldError::Range, Some(explanation.to_string()))
    }

    fn invalid_type(unexpected: Unexpected<'_>, _: &dyn Expected) -> Self {
        match unexpected {
            // A float that cannot be read as an unsigned integer.
            Unexpected::Float(_) => Self::new(FieldError::Range, None),
            _ => Self::wrong_type(),
        }
    }

    fn missing_field(key: &'static str) -> Self {
        Self::new(FieldError::Missing, None).of(key.as_bytes())
    }
}
