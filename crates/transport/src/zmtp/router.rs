//! A socket that answers requests from any number of peers. Each message comes with the id of its connection, and the
//! answer goes to that id.
//!
//! In libzmq's ROUTER a peer chooses its id, and a second peer with the same id gets no answers. That happens even if
//! the first one is only a dead connection that was not noticed yet. Here the id does not depend on the peer's choice.
//! It also shows whether the peer [is trusted](is_trusted).

use std::sync::Arc;

use mio::Token;

use super::connections::{Arrival, Connections};
use super::mechanism::Side;
use crate::error::SendError;
use crate::net::{Audience, Frames, SocketOptions};
use crate::poller::Registry;

/// The bit that is set in the ids of services and operators.
const TRUSTED: usize = 1 << (usize::BITS - 1);

/// The bit that is set in the ids of peers without a rate limit.
const UNLIMITED: usize = TRUSTED >> 1;

/// The bit that is set in the ids of peers with a key.
const KEYED: usize = UNLIMITED >> 1;

/// Whether a connection belongs to a service or an operator. `id` is the first frame of a message that a
/// [`crate::Kind::Router`] received. In a system without keys every connection is trusted.
#[must_use]
pub fn is_trusted(id: &[u8]) -> bool {
    id.try_into().is_ok_and(|id| usize::from_be_bytes(id) & TRUSTED != 0)
}

/// Whether a connection may send any number of requests: that of a gateway, which carries those of many people, of an operator or of a
/// service. Only keys show that.
#[must_use]
pub fn is_unlimited(id: &[u8]) -> bool {
    id.try_into().is_ok_and(|id| usize::from_be_bytes(id) & UNLIMITED != 0)
}

/// Whether a connection has any key of the system.
#[must_use]
pub fn has_key(id: &[u8]) -> bool {
    id.try_into().is_ok_and(|id| usize::from_be_bytes(id) & KEYED != 0)
}

fn token_of(id: &[u8]) -> Option<Token> {
    let id = usize::from_be_bytes(id.try_into().ok()?);
    Some(Token(id & !(TRUSTED | UNLIMITED | KEYED)))
}

/// A socket that answers requests from many peers.
pub(crate) struct Router {
    pub(crate) connections: Connections,
}

impl Router {
    pub(crate) fn new(options: SocketOptions, registry: Arc<Registry>) -> Self {
        Self { connections: Connections::new(Side::Router, options, registry) }
    }

    /// Returns the next message, after the id of its sender.
    pub(crate) fn receive(&mut self) -> Option<Frames> {
        loop {
            if let (token, Arrival::Message(mut frames)) = self.connections.receive()? {
                let flags = self.connections.peer(token).map_or(0, |peer| {
                    let trusted = if peer.session.is_trusted() { TRUSTED } else { 0 };
                    let keyed = if peer.session.is_plain() { 0 } else { KEYED };
                    trusted | keyed | if peer.session.is_unlimited() { UNLIMITED } else { 0 }
                });
                let id = token.0 | flags;
                frames.insert(0, id.to_be_bytes().to_vec());
                return Some(frames);
            }
        }
    }

    /// Queues a message for the peer whose id is the first frame.
    pub(crate) fn send(&mut self, frames: &Frames) -> Result<(), SendError> {
        let (id, message) = frames.split_first().ok_or(SendError::Unroutable)?;
        let token = token_of(id).ok_or(SendError::Unroutable)?;
        let peer = self.connections.peer_and_room(token).filter(|_| !message.is_empty());
        let (peer, has_room) = peer.ok_or(SendError::Unroutable)?;
        if !has_room {
            return Err(SendError::Full);
        }
        let bytes = peer.session.encode(message);
        self.connections.queue(token, bytes.into());
        self.connections.sent();
        Ok(())
    }

    /// Does not read from the peer with this id for a while.
    pub(crate) fn pause(&mut self, id: &[u8]) {
        if let Some(token) = token_of(id) {
            self.connections.pause(token);
        }
    }

    pub(crate) fn audience(&self) -> Audience {
        self.connections.audience()
    }
}
