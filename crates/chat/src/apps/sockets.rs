//! Which connection of each bot gets its events. The others wait, because closing them would make the bot's replicas displace each
//! other for ever.

use std::collections::BTreeMap;

use papo_protocol::SOCKET_LEASE;
use papo_protocol::clock::Instant;
use papo_protocol::log::Index;

/// The connection of each bot, and the end of its lease.
#[derive(Clone, Debug, Default)]
pub(crate) struct Sockets(BTreeMap<Index, (u64, Instant)>);

impl Sockets {
    pub(super) fn holder(&self, bot: Index, now: Instant) -> Option<u64> {
        self.0.get(&bot).filter(|(_, until)| now < *until).map(|(socket, _)| *socket)
    }

    /// Returns false if another connection has the lease.
    pub(super) fn lease(&mut self, bot: Index, socket: u64, now: Instant) -> bool {
        let is_free = self.holder(bot, now).is_none_or(|holder| holder == socket);
        if is_free {
            self.0.insert(bot, (socket, now + SOCKET_LEASE));
        }
        is_free
    }

    pub(super) fn release(&mut self, bot: Index, socket: u64, now: Instant) {
        if self.holder(bot, now) == Some(socket) {
            self.0.remove(&bot);
        }
    }
}
