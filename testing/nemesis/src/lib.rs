//! Nemesis runs the real programs on this machine under random faults, and checks that every promise holds.
//!
//! [`cluster`] starts every program as a process, with a breakable [`network`] between every two of them. [`schedule`] draws a
//! schedule of faults from a seed ([`fault`] lists the kinds). [`inject`] causes and undoes each fault, and looks for independent
//! evidence that it happened. Meanwhile [`run`] keeps clients talking. In the end it heals everything, reads every message back
//! from every servidor, and reaches a verdict: **pass** if every promise held, **fail** if one did not, **unknown** if some kind
//! of fault was never observed or the evidence is not sufficient.
//!
//! A run of at least 15 minutes ([`run::WHOLE_FROM`]) draws every kind of fault before it ends, and is **unknown** if one was not
//! caused. The verdict lists the kinds that are impossible with this number of servidores or on this machine ([`capabilities`]).
//!
//! A seed gives the same schedule: the same faults to the same processes at the same times. The reaction of the processes also
//! depends on the machine, so a failing seed need not fail every time.
//!
//! [`soak`] instead lets a cluster serve for a long time, and checks that nothing grows.
//!
//! This only works on Linux, because it reads `/proc`. Full and read-only disks need root, and are reported as skipped without
//! it. A servidor that has had one of them keeps its data in memory from then on, not on this machine's disk. Jumps of the
//! clock need libfaketime.
//!
//! Not done here: clocks that differ between processes; power failures, because a kill does not lose what was written to the
//! system (the drills cover them); and servidores that join later.

pub mod capabilities;
pub mod clock;
pub mod cluster;
pub mod coverage;
mod error;
pub mod fault;
pub mod folder;
pub mod inject;
pub mod network;
pub mod papo;
pub mod run;
pub mod run_log;
pub mod schedule;
pub mod soak;
mod verdict;

pub use error::Error;
