//! Tests the drill without a cluster.

mod program;
mod report;
mod rollout;
mod undo;
