use std::collections::BTreeSet;
use std::hash::{Hash, Hasher};

use serde::{Deserialize, Serialize};

/// The beginning of every token of an account. Users, clients and secret scanners recognise one by it.
pub const TOKEN_PREFIX: &str = "papo_";
/// The beginning of every token of a hook.
pub const HOOK_PREFIX: &str = "hook_";

/// The hex digits of a token, after its prefix.
const DIGITS: usize = 40;

/// Why a text cannot be a token.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BadToken {
    /// It is not the prefix and 40 hex digits in lower case.
    Malformed,
    /// Its digits follow a pattern.
    Weak,
}

/// Checks a token that an operator has made. Its hash has no salt, and every backup has it, so the token must be random.
///
/// # Errors
/// Why it cannot be used. Fewer than one in a million random tokens seem weak.
pub fn check_token(prefix: &str, token: &str) -> Result<(), BadToken> {
    let digits = token.strip_prefix(prefix).ok_or(BadToken::Malformed)?;
    let value = |digit: char| digit.to_digit(16).filter(|_| !digit.is_ascii_uppercase());
    let values: Vec<_> = digits.chars().map(value).collect::<Option<_>>().ok_or(BadToken::Malformed)?;
    if values.len() != DIGITS {
        return Err(BadToken::Malformed);
    }
    // Few digits, counting and repetition each leave few different values of one of these.
    let steps = values.windows(2).map(|pair| (16 + pair[1] - pair[0]) % 16);
    let is_varied = BTreeSet::from_iter(&values).len() >= 9
        && BTreeSet::from_iter(steps).len() >= 9
        && BTreeSet::from_iter(values.windows(4)).len() >= 30;
    if is_varied { Ok(()) } else { Err(BadToken::Weak) }
}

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
