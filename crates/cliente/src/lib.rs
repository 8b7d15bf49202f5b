//! The interactive terminal client.
//!
//! * `command`, `complete`: parse typed lines, and complete them. `known`: users, channels and the messages on the screen.
//! * `controller`: the session's state, between the user and `papo-client`: who is logged in, the current channel, open requests.
//! * `output`: formats events for people or programs, without control characters that could harm a terminal.
//! * `terminal`: reads lines and prints output, so that arriving messages never disturb the line being typed.
//! * `state`: what is kept between runs. `language`: Portuguese or English. `token`: keeps tokens off the screen.
//! * `transfer`: sends and saves files. `paths`: reads their paths from a line.
//! * `container`: whether the screen is a container's log.
//! * `app`: the threads, and `--post`.
//!
//! Not done: several users at a time. Unanswered requests are not retried by the next run. They may have been stored,
//! in which case the next run shows them.

mod app;
mod command;
mod complete;
mod container;
mod controller;
mod emoji;
mod invitation;
mod known;
mod language;
mod output;
mod paths;
mod settings;
mod signals;
mod state;
mod terminal;
mod token;
mod transfer;

use std::ffi::OsString;
use std::io::{IsTerminal, stderr};
use std::process::ExitCode;

/// The program's `main`.
pub fn main() -> ExitCode {
    let mut arguments: Vec<OsString> = std::env::args_os().skip(1).collect();
    // Log lines would disturb the line being typed. Everything important is shown on the screen anyway.
    let chosen = arguments.iter().any(|argument| argument.to_string_lossy().starts_with("--log-level"))
        || std::env::var_os("PAPO_LOG_LEVEL").is_some();
    if terminal::is_terminal() && stderr().is_terminal() && !chosen {
        arguments.push("--log-level=off".into());
    }
    papo_service::run_tool_from(arguments, app::run)
}

/// The program's command line, for shell completions.
pub fn command() -> clap::Command {
    papo_service::tool_command::<settings::ClienteSettings>()
}
