use std::fmt;
use std::hash::Hash;
use std::io::Write;

use serde::{Deserialize, Serialize};

use crate::hash::hash;
use crate::log::{Index, RequestId};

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

    /// The key as a number.
    pub const fn bits(self) -> u128 {
        self.0
    }

    /// The key with that number.
    pub const fn from_bits(bits: u128) -> Self {
        Self(bits)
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
