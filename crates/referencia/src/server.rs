//! The event loop: reads requests from the socket, and sends back the registry's replies.

use std::time::{Duration, Instant};

use papo_protocol::Refusal;
use papo_protocol::clock::Lamport;
use papo_protocol::wire::referencia::{ReferenciaReply, ReferenciaRequest};
use papo_service::{Activity, Pulse, Shutdown, wall_time};
use papo_transport::{Frames, Net, SocketId};

use crate::counters::Counters;
use crate::registry::Registry;

/// How long the loop sleeps without requests. It then looks for silent servidores and shows that it is alive.
const NAP: Duration = Duration::from_secs(1);
/// The most requests handled before the rest of the loop's work gets its turn.
const BATCH: usize = 256;

/// A ROUTER socket and the registry that answers on it.
#[derive(Debug)]
pub(crate) struct Server<N> {
    net: N,
    socket: SocketId,
    registry: Registry,
    clock: Lamport,
    counters: Counters,
}

impl<N: Net> Server<N> {
    /// Creates a server for `socket`, a bound [`papo_transport::Kind::Router`] of `net`.
    pub(crate) fn new(net: N, socket: SocketId, registry: Registry, counters: Counters) -> Self {
        Self { net, socket, registry, clock: Lamport::default(), counters }
    }

    /// Serves until a shutdown is requested.
    pub(crate) fn run(&mut self, shutdown: &Shutdown, pulse: &Pulse) {
        shutdown.wakes(self.net.waker());
        let mut ready = Vec::new();
        while !shutdown.is_requested() {
            self.net.wait(Some(NAP), &mut ready);
            pulse.beat();
            let now = Instant::now();
            for _ in 0..BATCH {
                let Some(frames) = self.net.receive(self.socket) else { break };
                self.serve(frames, now);
            }
            for name in self.registry.newly_silent(now) {
                tracing::warn!(servidor = name, "fell silent");
            }
            self.counters.log_overdue();
            self.counters.population(self.registry.count(now));
        }
    }

    fn serve(&mut self, frames: Frames, now: Instant) {
        let Some(RouterMessage { mut envelope, body }) = RouterMessage::open(frames) else {
            // Without an envelope there is nobody to answer.
            self.counters.bad("frames", "a message without a body");
            return;
        };
        let reply = self.answer(&body, now);
        self.clock = self.clock.tick();
        envelope.push(reply.encode(wall_time(), self.clock));
        if let Err(error) = self.net.send(self.socket, envelope) {
            self.counters.unanswered();
            tracing::debug!(%error, "an answer was not sent");
        }
    }

    fn answer(&mut self, body: &[Vec<u8>], now: Instant) -> ReferenciaReply {
        let [payload] = body else {
            self.counters.bad("frames", "a request of several frames");
            return refusal("Pedido inválido: um quadro só.");
        };
        let Some(decoded) = Activity::Job("decode").contain_panic(|| ReferenciaRequest::decode(payload))
        else {
            return refusal(Refusal::Bug.description());
        };
        match decoded {
            Ok((request, clock)) => {
                self.clock = self.clock.receive(clock);
                self.counters.request(&request);
                let asked = request.clone();
                let reply = self.registry.answer(request, now);
                self.tell(&asked, &reply);
                reply
            }
            Err(bad) => {
                self.counters.bad(bad.reason(), &bad);
                refusal(&bad.description())
            }
        }
    }

    fn tell(&mut self, request: &ReferenciaRequest, reply: &ReferenciaReply) {
        match (request, reply) {
            (ReferenciaRequest::Rank { user, p2p_address, .. }, ReferenciaReply::Rank(rank)) => {
                tracing::info!(servidor = user, rank, address = p2p_address, "registered");
            }
            (_, ReferenciaReply::Refused { description, .. }) => self.counters.refused(request, description),
            _ => {}
        }
    }
}

/// A message from a ROUTER socket, split into routing frames and payload.
#[derive(Debug)]
struct RouterMessage {
    /// The sender's id, and all other frames that an answer must start with.
    envelope: Frames,
    body: Frames,
}

impl RouterMessage {
    /// Splits a message. A REQ socket ends its routing frames with an empty one; a plain DEALER sends only its payload.
    fn open(frames: Frames) -> Option<Self> {
        let ends = match frames.iter().skip(1).position(Vec::is_empty) {
            Some(empty) => empty + 2,
            None => 1,
        };
        let mut envelope = frames;
        let body = envelope.split_off(ends.min(envelope.len()));
        (!body.is_empty()).then_some(Self { envelope, body })
    }
}

fn refusal(why: &str) -> ReferenciaReply {
    ReferenciaReply::Refused {
        service: "erro".to_owned(),
        unknown_servidor: false,
        description: why.to_owned(),
    }
}

#[cfg(test)]
mod tests;
