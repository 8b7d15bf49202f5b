mod context;
mod monitor;
mod net;
mod options;
mod signal;
mod socket;

pub use context::ZmqContext;
pub use net::ZmqNet;
