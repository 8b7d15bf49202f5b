//! `papo promote`: makes a restored chat the real one.

use std::ffi::OsString;
use std::process::ExitCode;
use std::time::Duration;

use papo_protocol::wire::admin::Change;
use papo_service::{Boot, Settings};

use crate::members::Work;
use crate::operator::Servidores;

/// Timeout for the agreement of a majority.
const PATIENCE: Duration = Duration::from_secs(60);

/// End the rehearsal of a chat that was restored from an archive
///
/// The chat then sends pushes, mail and scheduled messages, and `papo archive` may continue the archive that it came from. Do this only
/// if the original chat is gone or stopped for good. For any other chat it changes nothing.
///
/// Scheduled messages that were due before now return to their authors, because the original may have sent them. If the original still
/// runs, people get pushes from both chats, and the archive stays with the one that writes first.
#[derive(clap::Parser)]
#[command(name = "papo promote", version)]
pub(crate) struct Promote {
    #[command(flatten)]
    servidores: Servidores,
}

impl Settings for Promote {}

pub(crate) fn run(arguments: Vec<OsString>) -> ExitCode {
    papo_service::run_tool_from(arguments, |boot: Boot<Promote>| {
        Work::new(boot.context, &boot.settings.servidores.addresses(), PATIENCE)?.agree(&Change::Promote)
    })
}
