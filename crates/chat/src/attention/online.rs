//! Who is online. A crash loses that, and it returns with the next heartbeats.

use std::collections::BTreeMap;
use std::time::Duration;

use papo_protocol::clock::Instant;
use papo_protocol::log::Index;

/// How long a user is online after a `presence` request. Clients send one every 10 s, so one may be lost.
const ONLINE: Duration = Duration::from_secs(25);

/// The users who have sent `presence`.
#[derive(Clone, Debug, Default)]
pub struct OnlineUsers {
    online_until: BTreeMap<Index, Instant>,
}

impl OnlineUsers {
    pub(super) fn heartbeat(&mut self, user: Index, now: Instant) {
        self.online_until.insert(user, now + ONLINE);
    }

    /// Whether the user has a client open.
    pub fn is_online(&self, user: Index, now: Instant) -> bool {
        self.online_until.get(&user).is_some_and(|until| *until > now)
    }

    /// All who were ever online at this servidor.
    pub(crate) fn seen(&self) -> impl Iterator<Item = Index> {
        self.online_until.keys().copied()
    }
}
