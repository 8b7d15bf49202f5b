//! Messages between brokers and servidores, on the broker's port 5558.
//!
//! A broker's ROUTER and a servidor's DEALER exchange a binary header and at most one more frame. The header is little
//! endian: a version, a kind, then the fields in the order of the struct. In a request or reply, the second frame is
//! the client's own payload, unchanged.
//!
//! Later releases may add fields at the end of a header without a new version, and older releases ignore them. A change
//! that an older release would misread needs a new version.
//!
//! The functions here take and return the frames without the ROUTER's identity frame.

mod header;
mod to_broker;
mod to_servidor;

pub use header::BadEnvelope;
pub use to_broker::{Ordered, ServidorHeartbeat, State, ToBroker};
pub use to_servidor::{Dispatch, ToServidor, Trust};

/// A broker's number for one attempt to get an answer to a request. It is unique while the broker runs.
pub type Ticket = u64;
