//! The replicated state machine in the simulator.
//!
//! `chaos` mixes all faults at random. Each other module scripts the scenarios of one topic. All use the same `cluster`, which
//! checks the promises after every step.

mod chaos;
mod clocks;
mod commits;
mod damaged_logs;
mod disks;
mod elections;
mod files;
mod founding;
mod growth;
mod mending;
mod names;
mod retention;
mod sessions;
mod shared_clock;
mod stopping;
mod upgrades;
