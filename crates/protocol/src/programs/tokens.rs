use std::hash::{Hash, Hasher};

use serde::{Deserialize, Serialize};

/// The beginning of every token of an account. Users, clients and secret scanners recognise one by it.
pub const TOKEN_PREFIX: &str = "papo_";
/// The beginning of every token of a hook.
pub const HOOK_PREFIX: &str = "hook_";

/// The hash of a token, in hexadecimal.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct TokenDigest(String);

/// Hashes nothing: a retry with another session is the same request, although it draws another token.
impl Hash for TokenDigest {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

impl TokenDigest {
    /// Hashes a token.
    pub fn of(token: &str) -> Self {
        Self(blake3::hash(token.as_bytes()).to_hex().to_string())
    }

    /// The id of its token: 52 bits, which programs that read numbers as floats keep exact.
    pub fn id(&self) -> u64 {
        self.0.get(..13).and_then(|digits| u64::from_str_radix(digits, 16).ok()).unwrap_or(0)
    }
}
