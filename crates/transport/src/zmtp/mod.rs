//! ZMTP 3.0 without libzmq, for sockets that strangers may connect to, and for the busy links of event loops.
//!
//! libzmq cannot serve strangers safely:
//!
//! * Accepting subscriptions one by one needs `ZMQ_XPUB_MANUAL`, which confuses peers in libzmq 4.3.4. It accepts for
//!   "the peer whose message was read last", kept as a bare pointer. If that peer has disconnected meanwhile, the
//!   subscription goes to the next peer that gets the same memory (libzmq pull request 4137).
//! * With that option, one message that is not a subscription shifts the pairing of all messages that wait behind it,
//!   in later releases too. Either bug lets a client read another's private messages by connecting and disconnecting
//!   quickly.
//! * Its ROUTER never answers a peer whose chosen id another connection already has.
//! * If the process has no open file left, it asks for one again and again, and keeps a core busy.
//!
//! This implementation also does what libzmq cannot. A topic matches exactly, so that `ger` never receives `geral`. It
//! may have several spellings, and each subscriber gets its own. An unencrypted message is encoded once for all its
//! subscribers. A peer that stops reading is disconnected.
//!
//! * `frame`: encodes and decodes frames.
//! * `mechanism`, `curve`: authenticate peers, and encrypt.
//! * `session`: the protocol with one peer, without I/O.
//! * `peer`, `connections`: the sockets.
//! * `door`: who may connect. `shares`: how much one address may use.
//! * `publisher`, `router`, `dialer`: what the connections are used for.
//!
//! Not done: ZMTP 1 and 2 (libzmq before 4.0), mechanisms PLAIN and GSSAPI, and ZAP.

mod connections;
mod curve;
mod dialer;
mod door;
mod frame;
mod mechanism;
mod peer;
mod publisher;
mod router;
mod session;
mod shares;

pub(crate) use self::connections::Connections;
pub(crate) use self::curve::ClientKeys;
pub(crate) use self::dialer::Dialer;
pub(crate) use self::door::Door;
pub(crate) use self::mechanism::Side;
pub(crate) use self::publisher::Publisher;
pub(crate) use self::router::Router;
pub use self::router::{has_key, is_trusted, is_unlimited};
pub use self::shares::{Home, Shares};
