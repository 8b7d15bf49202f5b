//! `papo keys`: creates and replaces the keys of a system.

use std::ffi::OsString;
use std::path::PathBuf;
use std::process::ExitCode;

use papo_service::{Boot, Failure, Settings, keys};

/// Creates the keys by which services, operators and clients authenticate, if there are none, or replaces them
///
/// Writes four files to DIR, which only their owner can read. services.yaml is for all services, and allows everything.
/// operators.yaml is for operators (`papo members`, `papo status`), clients.yaml for clients, gateways.yaml for
/// gateways. Each program gets one of them with --keys.
///
/// To replace keys without downtime: run this with --rotate, distribute the new files, and restart the programs one
/// after another, in any order. The old keys are refused after the next --rotate. If a file was stolen, do all of that
/// three times, since each file also contains the previous and the next key.
#[derive(clap::Parser)]
#[command(name = "papo keys", version)]
pub(crate) struct KeySettings {
    /// Directory for the files; created if missing
    #[arg(value_name = "DIR")]
    dir: PathBuf,
    /// Replace the existing keys
    #[arg(long)]
    rotate: bool,
}

impl Settings for KeySettings {
    fn has_public_output(&self) -> bool {
        true
    }
}

pub(crate) fn run(arguments: Vec<OsString>) -> ExitCode {
    papo_service::run_tool_from(arguments, |boot: Boot<KeySettings>| -> Result<(), Failure> {
        let KeySettings { dir, rotate } = boot.settings;
        if rotate { keys::rotate(&dir) } else { keys::create(&dir) }
    })
}
