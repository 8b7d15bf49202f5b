use serde::{Deserialize, Serialize};

use crate::clock::WallTime;
use crate::log::Index;

/// The prefix of every invitation. Users and clients recognise one by it.
pub const INVITATION_PREFIX: &str = "convite";

/// The content of a session. Whether the session is still valid depends on the state of the chat.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct SessionClaims {
    /// The user's id.
    pub user: Index,
    /// The entry that ended all earlier sessions of the user.
    pub valid_from: Index,
    /// When it expires.
    pub until: WallTime,
    /// Distinguishes the sessions of one user. It stays the same when the session is extended.
    pub id: u64,
}

impl SessionClaims {
    /// What a session claims. This checks no signature.
    pub fn parse(session: &str) -> Option<Self> {
        let mut parts = session.split('.').skip(1);
        Some(Self {
            user: parts.next()?.parse().ok()?,
            valid_from: parts.next()?.parse().ok()?,
            until: WallTime::from_nanos(parts.next()?.parse().ok()?),
            id: u64::from_str_radix(parts.next()?, 16).ok()?,
        })
    }

    /// The user's id.
    pub fn user(&self) -> Index {
        self.user
    }

    /// The user's id that a session names. This checks no signature.
    pub fn claimed_user(session: &str) -> Option<Index> {
        session.strip_prefix("v1.")?.split('.').next()?.parse().ok()
    }

    /// Distinguishes the sessions of one user.
    pub fn id(&self) -> u64 {
        self.id
    }
}
