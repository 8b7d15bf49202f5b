use std::hash::{Hash, Hasher};
use std::time::Duration;

use serde::{Deserialize, Serialize};

use crate::log::Text;

/// How long an unused session stays valid. Each login with it extends it.
pub const SESSION_LIFETIME: Duration = Duration::from_secs(30 * 24 * 3600);

/// A password hash. It is computed where a request enters, not in this crate.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct PasswordHash(pub Text);

impl PasswordHash {
    /// Wraps the hash of a password.
    pub fn new(hash: &str) -> Self {
        Self(hash.into())
    }

    /// Stands for a password that was replaced later. No password matches it.
    pub const ERASED: Self = Self(Text::Erased([0; 16]));

    /// The hash; `None` if a later password has replaced it.
    pub fn as_str(&self) -> Option<&str> {
        self.0.as_str()
    }

    /// Whether it is in the form that the log holds.
    pub fn is_salted(&self) -> bool {
        !matches!(self.0, Text::Plain(_))
    }
}

/// All hashes count as equal, because each attempt of the same request draws another salt.
impl Hash for PasswordHash {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}
