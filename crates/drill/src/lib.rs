//! Injects faults into a Kubernetes cluster, and checks for every message whether the promises held.
//!
//! 1. [`connection`] connects to the API server. [`cluster`] finds an installation: its pods, and tunnels to them
//!    ([`tunnel`]) that survive the loss of pods.
//! 2. [`faults`] has one file per fault: an `async fn` that chooses a victim, announces what it will do, does it, and
//!    waits for proof. All of them act through [`drill::Drill`].
//! 3. [`journal`] stores in the cluster how to undo each change, before the change is made.
//! 4. [`trial`] runs one drill: load, fault, undo, recovery, verdict. [`report`] formats the results.
//!
//! In addition, [`rollout`] detects stuck rollouts for `drill repair`.
//!
//! Not done here: faults below Kubernetes (a slow disk, lost packets). They need an agent on the node; see `docs/chaos-mesh`.

pub mod cluster;
pub mod commands;
pub mod connection;
pub mod drill;
pub mod faults;
pub mod journal;
mod lease;
pub mod options;
pub mod pod;
pub mod report;
pub mod rollout;
pub mod stop;
pub mod trial;
pub mod tunnel;

use std::ffi::OsString;
use std::process::ExitCode;

use crate::commands::COMMANDS;
use crate::stop::Ending;

/// The program's `main`.
pub fn main() -> ExitCode {
    let mut arguments: Vec<OsString> = std::env::args_os().skip(1).collect();
    let wanted = if arguments.is_empty() { OsString::new() } else { arguments.remove(0) };
    let wanted = wanted.to_string_lossy();
    if let Some(command) =
        COMMANDS.iter().find(|command| command.name == papo_legacy::flags::drill_command(&wanted))
    {
        return (command.run)(arguments);
    }
    if matches!(&*wanted, "--version" | "-V") {
        println!("drill {}", env!("CARGO_PKG_VERSION"));
        return ExitCode::SUCCESS;
    }
    let asked = matches!(&*wanted, "help" | "--help" | "-h");
    let mut text = "Injects faults, and checks whether the promises held.\n\n".to_owned();
    for command in &COMMANDS {
        text.push_str(&format!("  drill {:<7} {}\n", command.name, command.about));
    }
    text.push_str("\n`drill COMMAND --help` shows the details. Nothing is changed without --yes.\n");
    if asked {
        print!("{text}");
        return ExitCode::SUCCESS;
    }
    eprint!("drill: there is no `drill {wanted}`\n\n{text}");
    Ending::Usage.into()
}
