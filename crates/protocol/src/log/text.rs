//! Texts that users write and can have erased.
//!
//! The log is kept forever, but user-written text must be erasable. So an entry permanently holds only the
//! salted hash of a text. The salt and the plaintext are stored beside it until they are erased. Digests and
//! checksums cover the hash only. Guesses of the plaintext cannot be tested against the hash alone, because
//! the salt is 16 random bytes and is erased too.

use std::fmt;
use std::hash::{Hash, Hasher};
use std::sync::Arc;

use serde::de::{Error, SeqAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize, Serializer};

/// Random bytes, stored only beside the plaintext.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Salt(#[serde(with = "serde_bytes")] pub [u8; 16]);

impl Salt {
    /// Derives the salt of another text. The derived salt does not reveal the original.
    #[must_use]
    pub fn derive(self, number: u8) -> Self {
        Self(hash(&[&self.0, &[number]]))
    }
}

impl fmt::Debug for Salt {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Salt(..)")
    }
}

/// The part of a text that erasing removes.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct SaltedPlaintext {
    /// The salt of the hash.
    pub salt: Salt,
    /// The plaintext.
    pub text: Arc<str>,
}

/// A text that a user wrote.
///
/// Human-readable formats show a plain string, or nothing once the text is erased. The log stores the hash.
#[derive(Clone, PartialEq, Eq)]
pub enum Text {
    /// Not in the log: as clients send it.
    Plain(Arc<str>),
    /// In the log, with its plaintext.
    Hashed {
        /// The salted hash.
        hash: [u8; 16],
        /// The salt and the plaintext that the hash covers.
        plaintext: SaltedPlaintext,
    },
    /// In the log, without its plaintext, which was erased or is stored apart.
    Erased([u8; 16]),
}

impl Text {
    /// The text, unless it was erased.
    pub fn as_str(&self) -> Option<&str> {
        match self {
            Self::Plain(text) => Some(text),
            Self::Hashed { plaintext, .. } => Some(&plaintext.text),
            Self::Erased(_) => None,
        }
    }

    /// The length of the text in bytes; 0 if it was erased.
    pub fn len(&self) -> usize {
        self.as_str().map_or(0, str::len)
    }

    /// Whether the text is empty or was erased.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// Returns the text as the log holds it, hashed with `salt` unless it is hashed already.
    pub fn salted(&self, salt: Salt) -> Self {
        match self {
            Self::Plain(text) => SaltedPlaintext { salt, text: Arc::clone(text) }.into(),
            salted => salted.clone(),
        }
    }

    /// Removes the plaintext and returns it. The hash stays, and still identifies the text.
    pub fn erase(&mut self) -> Option<SaltedPlaintext> {
        let Self::Hashed { hash, .. } = self else { return None };
        let erased = Self::Erased(*hash);
        match std::mem::replace(self, erased) {
            Self::Hashed { plaintext, .. } => Some(plaintext),
            Self::Plain(_) | Self::Erased(_) => None,
        }
    }

    /// Restores a plaintext that was stored apart. Returns false and changes nothing if it belongs to another
    /// text.
    #[must_use]
    pub fn restore(&mut self, plaintext: SaltedPlaintext) -> bool {
        let restored = Self::from(plaintext);
        let matches =
            matches!((&*self, &restored), (Self::Erased(ours), Self::Hashed { hash, .. }) if ours == hash);
        if matches {
            *self = restored;
        }
        matches
    }
}

/// Hashes the plaintext only, so that the result is the same with and without a salt.
impl Hash for Text {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.as_str().hash(state);
    }
}

impl From<SaltedPlaintext> for Text {
    fn from(plaintext: SaltedPlaintext) -> Self {
        Self::Hashed { hash: hash(&[&plaintext.salt.0, plaintext.text.as_bytes()]), plaintext }
    }
}

impl From<&str> for Text {
    fn from(text: &str) -> Self {
        Self::Plain(text.into())
    }
}

impl From<String> for Text {
    fn from(text: String) -> Self {
        Self::Plain(text.into())
    }
}

/// Omits the plaintext, because user-written text must not appear in the program's logs.
impl fmt::Debug for Text {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Plain(text) => write!(f, "Text({} bytes)", text.len()),
            Self::Hashed { plaintext, .. } => write!(f, "Text({} bytes, salted)", plaintext.text.len()),
            Self::Erased(_) => f.write_str("Text(erased)"),
        }
    }
}

fn hash(parts: &[&[u8]]) -> [u8; 16] {
    crate::hash::hash(&parts.concat())
}

impl Serialize for Text {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self {
            _ if serializer.is_human_readable() => self.as_str().serialize(serializer),
            Self::Plain(text) => serializer.serialize_str(text),
            Self::Hashed { plaintext: SaltedPlaintext { salt, text }, .. } => {
                (salt, &**text).serialize(serializer)
            }
            Self::Erased(hash) => serializer.serialize_bytes(hash),
        }
    }
}

impl<'de> Deserialize<'de> for Text {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        if deserializer.is_human_readable() {
            // Clients know no hashes, and send text as `str` or as bytes.
            let text = Option::<String>::deserialize(deserializer)?;
            return Ok(text.map_or(Self::Erased([0; 16]), Self::from));
        }
        deserializer.deserialize_any(TextVisitor)
    }
}

/// Reads the binary form, which logs and servidores use.
struct TextVisitor;

impl<'de> Visitor<'de> for TextVisitor {
    type Value = Text;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a text, a salted text, or a hash")
    }

    fn visit_str<E: Error>(self, text: &str) -> Result<Text, E> {
        Ok(text.into())
    }

    fn visit_bytes<E: Error>(self, hash: &[u8]) -> Result<Text, E> {
        hash.try_into().map(Text::Erased).map_err(|_| E::invalid_length(hash.len(), &self))
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut parts: A) -> Result<Text, A::Error> {
        let salt = parts.next_element()?.ok_or_else(|| A::Error::invalid_length(0, &self))?;
        let text: String = parts.next_element()?.ok_or_else(|| A::Error::invalid_length(1, &self))?;
        Ok(SaltedPlaintext { salt, text: text.into() }.into())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SALT: Salt = Salt([7; 16]);

    #[test]
    fn a_plaintext_is_restored_only_to_its_own_hash() {
        let mut text = Text::from("oi").salted(SALT);
        let plaintext = text.erase().expect("it was not erased yet");
        assert_eq!(text.as_str(), None);
        assert_eq!(text.erase(), None, "there is nothing left to take");
        assert!(!text.restore(SaltedPlaintext { text: "tchau".into(), salt: plaintext.salt }));
        assert!(!text.restore(SaltedPlaintext { salt: Salt([8; 16]), ..plaintext.clone() }));
        assert!(text.restore(plaintext));
        assert_eq!(text.as_str(), Some("oi"));
    }

    #[test]
    fn the_same_text_with_another_salt_has_another_hash() {
        let erased = |salt| {
            let mut text = Text::from("oi").salted(salt);
            text.erase();
            text
        };
        assert_eq!(erased(SALT), erased(SALT));
        assert_ne!(erased(SALT), erased(SALT.derive(1)));
        assert_ne!(SALT.derive(1), SALT.derive(2));
    }

    #[test]
    fn debug_output_hides_text() {
        for text in [Text::from("segredo"), Text::from("segredo").salted(SALT)] {
            assert!(!format!("{text:?}").contains("segredo"));
        }
    }
}
