use std::hash::{DefaultHasher, Hash, Hasher};

use papo_protocol::log::Payload;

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
    pub(crate) const fn with_any_names(self) -> Self {
        Self(self.0 & !Self::EXACT)
    }

    /// Whether both can belong to the same request.
    #[must_use]
    pub fn may_match(self, other: Self) -> bool {
        let (low, high) = (self.min(other), self.max(other));
        low == high || low == high.with_any_names() || low == Self::UNKNOWN && high.0 & Self::LOGIN == 0
    }
}
