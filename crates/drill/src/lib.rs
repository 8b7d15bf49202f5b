//! Injects faults into a Kubernetes cluster, and checks for every message whether the promises held.
//!
//! 1. [`connection`] connects to the API server. [`cluster`] finds an installation: its pods, and tunnels to them
//!    ([`tunnel`]) that survive the loss of pods.
//! 2. [`faults`] has one file per fault: an `async fn` that chooses a victim, announces what it will do, does it, and
//!    waits for proof. All of them act through [`drill::Drill`].
//! 3. [`journal`] stores in the cluster how to undo each change, before the change is made.
//! 4. [`trial`] runs one drill: bots, load, fault, undo, recovery, verdict, removal of the bots.
//!    [`report`] formats the results.
//!
//! In addition, [`rollout`] detects stuck rollouts for `drill repair`, [`diagnosis`] explains a broken installation for
//! `drill status`, and [`rotation`] replaces its keys for `drill keys`.
//!
//! Not done here: faults below Kubernetes (a slow disk, lost packets). They need an agent on the node; see `k8s/chaos-mesh`.

pub mod archive;
pub mod cluster;
pub mod commands;
pub mod connection;
pub mod diagnosis;
pub mod drill;
pub mod faults;
pub mod journal;
mod lease;
pub mod options;
pub mod pod;
pub mod report;
pub mod rollout;
pub mod rotation;
pub mod stop;
pub mod trial;
pub mod tunnel;

use std::process::ExitCode;

/// The program's `main`.
pub fn main() -> ExitCode {
    commands::run(std::env::args_os().skip(1))
}
