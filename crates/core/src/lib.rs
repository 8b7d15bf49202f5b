//! The core of Papo: the rules of a replicated chat, without any I/O.
//!
//! All protocol decisions are made here, by deterministic state machines. Inputs are events and the time;
//! outputs are actions. The core opens no socket or file, reads no clock, starts no thread, and gets the seed
//! of its random numbers from its caller. So the same code runs in a servidor and in the simulator, and every
//! run of the simulator can be repeated. `Cargo.toml` (no runtime, socket or database crates) and
//! `clippy.toml` (no clocks, files or threads of the standard library) enforce this.
//!
//! # The words
//!
//! * A *servidor* (plural *servidores*) is one Papo server process with its own disk. All servidores keep the
//!   same log.
//! * The *coordinator* is the servidor that appends to the log: Raft's leader.
//! * *Brokers* carry clients' requests to servidores. *Proxies* carry published messages to clients.
//! * *referencia* is the service that gives each servidor its rank, and lists the live ones. The highest rank
//!   coordinates if it can.
//! * *Legacy clients* are the clients of the system before Papo. They have no sessions, and know only the
//!   requests that `docs/integrating/clients.md` lists for them.
//!
//! # The modules
//!
//! In reading order:
//!
//! | module | what it decides |
//! |---|---|
//! | [`clock`], [`voters`] | re-exported from [`papo_replica`], which replicates any state machine and knows nothing of the chat |
//! | [`log`] | what an entry holds: names, erasable texts, operations |
//! | [`chat`] | what committed entries mean: names, channels, messages, retries, sessions |
//! | [`replica`] | how the chat is replicated: its state machine, what is published, snapshots |
//! | [`mending`] | which copies of files are checked and replaced, and which files are lost |
//!
//! [`replica::Replica`] brings them together. [`papo_replica::replica`] explains how to drive it.
//!
//! # Limitations
//!
//! The core does not encode messages or entries: its types derive serde, and `papo-wire`, `papo-servidor` and
//! `papo-store` encode them. There is one exception: [`chat::HistoryDigest`] hashes each entry as
//! MessagePack. So a change to how an entry is serialised also changes the digests.
//!
//! Only search normalises text in the core. A name arrives with the key under which it is compared, so that the
//! state does not depend on the Unicode tables of a build.

pub mod chat;
mod hash;
pub mod log;
pub mod mending;
pub mod replica;

pub use papo_replica::{clock, voters};
