use std::fmt;

use crate::clock::WallTime;

/// Where and how pushes for one browser are sent.
#[derive(Clone, PartialEq, Eq)]
pub struct Subscription {
    /// See [`Subscription::id_of`].
    pub id: u64,
    /// The address at the browser's push service.
    pub endpoint: String,
    /// The browser's public key, in base64url.
    pub p256dh: String,
    /// The browser's authentication secret, in base64url.
    pub auth: String,
    /// The language of its page.
    pub language: String,
    /// The address of its page.
    pub page: String,
    /// The private VAPID key that it was made for: a scalar of P-256.
    pub signing_key: [u8; 32],
    /// When it ends, unless it is renewed.
    pub until: WallTime,
    /// When its session expires. Later pushes have no content.
    pub reads_until: WallTime,
}

impl Subscription {
    /// Identifies an endpoint even when that is erased. Programs that read numbers as floats keep 52 bits exact.
    pub fn id_of(endpoint: &str) -> u64 {
        (u128::from_le_bytes(crate::hash::hash(endpoint.as_bytes())) >> 76) as u64
    }
}

/// Without the endpoint and the keys, with which anybody could send pushes.
impl fmt::Debug for Subscription {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Subscription").field("id", &self.id).finish_non_exhaustive()
    }
}
