//! What all processes of Papo share: settings, logs, metrics, health checks, shutdown and exit codes.
//!
//! A binary declares its settings as a `clap` struct, and passes [`run`] the function that does its work. This crate does the
//! rest, so that all services are configured, monitored and stopped in the same way:
//!
//! ```no_run
//! use papo_service::{Boot, Failure, Settings};
//!
//! /// Repeats what it hears.
//! #[derive(clap::Parser)]
//! #[command(name = "echo", version)]
//! struct Echo {
//!     /// Port to listen on.
//!     #[arg(long, value_name = "PORT", default_value_t = 5557)]
//!     port: u16,
//! }
//!
//! impl Settings for Echo {}
//!
//! fn serve(boot: Boot<Echo>) -> Result<(), Failure> {
//!     boot.health.set_started();
//!     boot.health.set_ready();
//!     boot.shutdown.wait();
//!     Ok(())
//! }
//!
//! fn main() -> std::process::ExitCode {
//!     papo_service::run(serve)
//! }
//! ```
//!
//! That binary reads its port from `--port`, `PAPO_PORT`, or `port:` in the YAML file named by `--config`, in that order. It
//! serves `/livez`, `/readyz`, `/startupz` and `/metrics` on `--http`, and its exit code shows what went wrong.
//!
//! Every binary also has the flag `--keys` ([`keys`]), and creates its sockets from [`Boot::context`]. Only its user can read the files
//! that it makes.
//!
//! Not done: the chat's own sockets (see `papo-transport`), reloading settings while running, and protecting the HTTP port,
//! which is meant for use inside the cluster.

mod activity;
mod clock;
mod columns;
mod duration;
mod exit;
mod exposure;
mod health;
mod http;
pub mod keys;
mod listen;
mod local_chat;
mod log_limiter;
mod logging;
mod memory;
mod metrics;
mod mounts;
mod panics;
mod permissions;
mod ports;
mod print_line;
mod process;
mod program;
mod progress;
mod rate;
mod reserve;
mod settings;
mod shutdown;
mod signals;
pub mod stage;
mod watchdog;

pub use activity::Activity;
pub use clock::{Clock, wall_time};
pub use columns::columns;
pub use duration::{duration, span};
pub use exit::{Exit, Failure};
pub use health::{Health, Pulse};
pub use listen::listen;
pub use local_chat::LocalChat;
pub use log_limiter::{LogLimiter, LogLine};
pub use memory::{memory_limit, size};
pub use metrics::Metrics;
pub use mounts::file_system;
pub use panics::{EntryAdvice, advise_on_entries, contain_panic, contained_panics};
pub use permissions::{operators_shell, restrict_existing};
pub use ports::Ports;
pub use print_line::print_line;
pub use program::{Boot, run, run_from, run_tool, run_tool_from, service_command, tool_command};
pub use progress::{Meter, Progress};
pub use rate::{Bucket, Buckets, RateLimit};
pub use reserve::MessageReserve;
pub use settings::{Mistake, Settings};
pub use shutdown::Shutdown;
