//! Tests sessions: their state machine by itself, and on the client's thread, while brokers and proxies come and go.

#[path = "../fake/mod.rs"]
#[allow(dead_code, unreachable_pub, reason = "shared by the tests of two crates, each of which uses a part")]
mod fake;

mod driver;
mod message_list;
mod session;
