//! Runs the real program as a filter, without input, and at a terminal: against a fake chat, and in `cluster` a real one.

#[path = "../../../client/tests/fake/mod.rs"]
#[allow(dead_code, unreachable_pub, reason = "shared by the tests of two crates, each of which uses a part")]
mod fake;

mod cluster;
mod container;
mod files;
mod harness;
mod json;
mod lines;
mod post;
mod restart;
mod team;
mod terminal;
mod tokens;
