//! State machine replication without any I/O: a log, Bully elections with votes, changing voters, and clocks.
//!
//! An application implements [`StateMachine`], and drives one [`replica::Replica`] in each *servidor*: a server process
//! with its own disk. The *coordinator* is the servidor that appends to the log: Raft's leader. `tests/key_value` is a
//! whole example.
//!
//! Inputs are events and the time; outputs are actions. The crate opens no socket or file, reads no clock, starts no thread,
//! and gets the seed of its random numbers from its caller, so every run can be repeated. `clippy.toml` enforces this.
//!
//! | module, in reading order | what it decides |
//! |---|---|
//! | [`log`] | which entries are in memory, which can still be dropped, and what is written to disk |
//! | [`voters`] | who the voters are at each position of the log |
//! | [`clock`] | three kinds of time as three types: monotonic, wall and Lamport; Cristian's algorithm; the agreed time |
//! | [`repair`] | when the stored log is checked, and when a bad copy is tried again |
//! | [`replica`] | how one servidor takes part: electing, appending, committing, catching up, transferring leadership |

pub mod clock;
mod digest;
pub mod log;
pub mod repair;
pub mod replica;
mod state_machine;
pub mod voters;

pub use digest::HistoryDigest;
pub use state_machine::{
    Admitted, Applied, Outcome, RecordedOutcome, RequestKey, StateMachine, Summary, WriteInfo,
};

// The unit tests use the example's state machine, which names this crate as any application does.
#[cfg(test)]
extern crate self as papo_replica;
#[cfg(test)]
#[path = "../tests/key_value/store.rs"]
mod key_value;
