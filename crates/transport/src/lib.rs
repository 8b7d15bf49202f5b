//! All sockets of the system, behind one interface: [`Net`].
//!
//! Every ZeroMQ socket is opened here, so that all have the same bounds: limits on what a peer may send, finite queues,
//! a bounded linger, and TCP keepalive. None has a ZMTP heartbeat, because with one libzmq aborts the process when a
//! reader falls behind its high-water mark.
//!
//! * [`Net`]: the sockets of one thread. [`Waker`]: how other threads wake it.
//! * [`ZmqContext`], [`ZmqNet`]: the implementation with ZeroMQ.
//! * [`Keys`]: authenticate services, operators and clients, and encrypt everything. [`Refusals`]: where they did not fit.
//! * [`HostPort`], [`Resolver`]: resolve names again and again, off the loop's thread. libzmq would resolve them in its
//!   I/O thread, stall every other link meanwhile, and use the first address only.
//! * [`Links`], [`FanOut`]: sockets that follow those addresses, one socket for each address or one for all.
//!
//! Not done here: heartbeats (each service decides what a silent link means), encoding, retries, and telling one client
//! from another. [`Keys`] only decide who may connect.

#![forbid(unsafe_code)]

mod any_address;
mod error;
mod host_port;
mod keys;
mod links;
mod net;
mod poller;
mod refusals;
mod resolver;
mod waker;
mod zeromq;
mod zmtp;

pub use any_address::listening_address;
pub use error::{BindError, ConnectError, OpenError, SendError};
pub use host_port::{HostPort, HostPortError};
pub use keys::{Admits, KeyError, Keys, PublicKey, SecretKey};
pub use links::{FanOut, LinkChanges, LinkError, Links};
pub use net::{Audience, CLOSE_LINGER, Frames, Kind, Net, Share, SocketId, SocketOptions};
pub use refusals::{KEYS_REMEDY, Refusals};
pub use resolver::{Change, Lookup, Resolver, TargetId};
pub use waker::Waker;
pub use zeromq::{ZmqContext, ZmqNet};
pub use zmtp::{Home, Shares, has_key, is_trusted, is_unlimited};
