//! The controls of an ephemeral message, and the suggestions for a menu. No servidor keeps those, so their reader gets them signed, and
//! returns them with an interaction.

use serde::Serialize;

/// A number by which the state knows texts that may be erased.
pub fn fingerprint(texts: &impl Serialize) -> u64 {
    let json = serde_json::to_vec(texts).expect("texts and numbers are plain data");
    (u128::from_le_bytes(crate::hash::hash(&json)) >> 64) as u64
}
