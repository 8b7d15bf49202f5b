//! The client of the referencia: asks for a rank, sends heartbeats, and fetches the list of live servidores. The chat works
//! without it.

use std::time::{Duration, Instant};

use papo_protocol::clock::{Lamport, WallTime};
use papo_protocol::wire::referencia::{Listed, ReferenciaReply, ReferenciaRequest};
use papo_service::Failure;
use papo_transport::{Change, FanOut, HostPort, Kind, Net, Resolver, SocketId, SocketOptions, TargetId};

/// How often a request is sent; unanswered ones are repeated.
const INTERVAL: Duration = Duration::from_secs(1);
/// How often a request is sent until there is a rank: a new cluster waits for it.
const EAGER: Duration = Duration::from_millis(200);

/// The connection to the referencia.
pub(crate) struct Registration {
    target: TargetId,
    pub(crate) socket: SocketId,
    link: FanOut,
    name: String,
    address: String,
    registered: bool,
    asks_list: bool,
    next: Instant,
}

/// An answer of the referencia.
#[derive(Debug)]
pub(crate) enum RegistrationReply {
    /// The rank of this servidor.
    Rank(u64),
    /// The live servidores.
    List(Vec<Listed>),
}

impl Registration {
    /// Connects to every address that `target` resolves to, now and later.
    pub(crate) fn new(
        net: &mut impl Net,
        resolver: &mut Resolver,
        target: &HostPort,
        name: String,
        address: String,
    ) -> Result<Self, Failure> {
        let socket = net.open(Kind::Request, &SocketOptions::default())?;
        let target = resolver.watch(target);
        let link = FanOut::new(socket);
        Ok(Self {
            target,
            socket,
            link,
            name,
            address,
            registered: false,
            asks_list: false,
            next: Instant::now(),
        })
    }

    /// Handles an address change. Returns false if it does not concern the referencia.
    pub(crate) fn resolved(&mut self, net: &mut impl Net, change: &Change) -> bool {
        if change.target != self.target {
            return false;
        }
        if let Err(error) = self.link.follow(net, change) {
            tracing::warn!(%error, "cannot connect to the referencia");
        }
        self.next = Instant::now();
        true
    }

    /// Sends the next request, if it is due. `rank` is the rank in the log, 0 for none: a referencia that has restarted learns
    /// it from here.
    pub(crate) fn turn(&mut self, net: &mut impl Net, rank: u64, time: WallTime, clock: Lamport) {
        if Instant::now() < self.next {
            return;
        }
        self.next = Instant::now() + if self.registered { INTERVAL } else { EAGER };
        let request = if !self.registered {
            ReferenciaRequest::Rank {
                user: self.name.clone(),
                p2p_address: self.address.clone(),
                rank: (rank > 0).then_some(rank),
            }
        } else if self.asks_list {
            ReferenciaRequest::List
        } else {
            ReferenciaRequest::Heartbeat { user: self.name.clone() }
        };
        self.asks_list = !self.asks_list;
        // A failure is harmless: the request is repeated.
        let _ = net.send(self.socket, vec![request.encode(time, clock)]);
    }

    /// Handles an answer.
    pub(crate) fn answered(&mut self, frames: &[Vec<u8>]) -> Option<RegistrationReply> {
        let payload = frames.last()?;
        match ReferenciaReply::decode(payload) {
            Ok((ReferenciaReply::Rank(rank), _)) => {
                self.registered = true;
                self.asks_list = true;
                self.next = Instant::now();
                Some(RegistrationReply::Rank(rank))
            }
            Ok((ReferenciaReply::List(list), _)) => Some(RegistrationReply::List(list)),
            Ok((ReferenciaReply::Heartbeat, _)) => None,
            Ok((ReferenciaReply::Refused { unknown_servidor, description, .. }, _)) => {
                self.registered &= !unknown_servidor;
                tracing::warn!(description, "the referencia refused");
                None
            }
            Err(error) => {
                tracing::warn!(%error, "the referencia's answer cannot be read");
                None
            }
        }
    }

    /// Returns when [`Registration::turn`] must be called next.
    pub(crate) fn deadline(&self) -> Instant {
        self.next
    }
}
