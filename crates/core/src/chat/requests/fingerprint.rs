use std::fmt;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::io::Write;

use serde::{Deserialize, Serialize};

use crate::hash::hash;
use crate::log::{Index, Payload, RequestId};

/// Identifies a request across its retries, in 128 bits: a hash of its author and id.
///
/// Ids from brokers and operators are encoded differently from those of clients, so that no client can forge
/// one.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(transparent)]
pub struct RequestKey(u128);

impl RequestKey {
    /// The key of the request `id`, whose author claims the name with the key `author`.
    pub fn of(author: &str, id: &RequestId) -> Self {
        Self::of_written(format_args!("{author}"), id)
    }

    /// Every write needs several keys at each servidor, so a key takes only one allocation.
    fn of_written(author: fmt::Arguments<'_>, id: &RequestId) -> Self {
        const PREFIX: usize = size_of::<u64>();
        let mut bytes = Vec::with_capacity(128);
        bytes.extend([0; PREFIX]);
        bytes.write_fmt(author).expect("writing to memory does not fail");
        // The length prefix keeps author and id apart.
        let length = (bytes.len() - PREFIX) as u64;
        bytes[..PREFIX].copy_from_slice(&length.to_le_bytes());
        match id {
            RequestId::Client(id) => {
                bytes.push(0);
                bytes.extend(id.as_bytes());
            }
            RequestId::Broker { incarnation, counter } => {
                bytes.push(1);
                bytes.extend(incarnation.to_le_bytes());
                bytes.extend(counter.to_le_bytes());
            }
            RequestId::Operator(id) => {
                bytes.push(2);
                bytes.extend(id.as_bytes());
            }
        }
        Self(u128::from_be_bytes(hash(&bytes)))
    }

    /// The key of the request `id` of the user with that id, whatever the user's name is now. Names contain
    /// no colon, so these keys are never those of [`RequestKey::of`].
    pub fn of_user(user: Index, id: &RequestId) -> Self {
        Self::of_written(format_args!(":{user}"), id)
    }

    pub(crate) const fn bits(self) -> u128 {
        self.0
    }

    #[cfg(test)]
    pub(in crate::chat) const fn from_bits(bits: u128) -> Self {
        Self(bits)
    }
}

/// A 64-bit hash of a request's content. It distinguishes a retry from another request with the same id.
///
/// It is computed from the plaintexts, so it is never stored, and does not affect the
/// state. For an erased text it is unknown, and then every request with that id counts as a retry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ContentHash(u64);

impl ContentHash {
    /// The hash of a request whose content is not known.
    pub const UNKNOWN: Self = Self(0);

    /// Marks requests that are answered with a session. They have no text, so they are never the retry of an erased
    /// message, whose id everybody in its conversation knows.
    const LOGIN: u64 = 1 << 63;

    /// The bits that cover everything, including names. The others cover only the kind of operation and its text.
    const EXACT: u64 = (1 << 40) - 1;

    /// The hash of a payload that holds names, not ids.
    pub fn of(payload: &Payload) -> Self {
        let mut hasher = DefaultHasher::new();
        payload.operation().map(|operation| (operation.wire_name(), operation.text())).hash(&mut hasher);
        let rough = (hasher.finish() & !Self::LOGIN & !Self::EXACT).max(Self::EXACT + 1);
        match payload.native_operation() {
            // The extras depend on the state in which an attempt arrives.
            Some(operation) => operation.hash(&mut hasher),
            None => payload.hash(&mut hasher),
        }
        let exact = (hasher.finish() & Self::EXACT).max(1);
        Self(rough | exact | if payload.gives_a_session() { Self::LOGIN } else { 0 })
    }

    /// Matches whatever names the request has. An attempt may arrive before the rename that makes its name mean a channel.
    pub(in crate::chat) const fn with_any_names(self) -> Self {
        Self(self.0 & !Self::EXACT)
    }

    /// Whether both can belong to the same request.
    #[must_use]
    pub fn may_match(self, other: Self) -> bool {
        let (low, high) = (self.min(other), self.max(other));
        low == high || low == high.with_any_names() || low == Self::UNKNOWN && high.0 & Self::LOGIN == 0
    }
}

impl fmt::Display for RequestKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:032x}", self.0)
    }
}

impl fmt::Debug for RequestKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "RequestKey({self})")
    }
}
