//! `papo logout`: ends all sessions. Needed when the key that signs them may have leaked with a disk, a backup or an export.

use std::ffi::OsString;
use std::process::ExitCode;
use std::time::Duration;

use papo_service::{Boot, Failure, Settings};
use papo_wire::admin::Change;

use crate::members::Work;
use crate::operator::Servidores;

/// Timeout for the agreement of a majority.
const PATIENCE: Duration = Duration::from_secs(60);

/// End the sessions of all users, and replace the key that signs them
///
/// Users log in again with their passwords. A name without a password is proven by its session only: `papo invite NAME`
/// returns it to its owner. Tokens and webhooks keep working: `papo revoke` ends them.
#[derive(clap::Parser)]
#[command(name = "papo logout", version)]
pub(crate) struct Logout {
    #[command(flatten)]
    servidores: Servidores,
}

impl Settings for Logout {}

pub(crate) fn run(arguments: Vec<OsString>) -> ExitCode {
    papo_service::run_tool_from(arguments, |boot: Boot<Logout>| -> Result<(), Failure> {
        let from = boot.settings.servidores.addresses();
        // Two random UUIDs have 244 random bits.
        let key = [uuid::Uuid::new_v4(), uuid::Uuid::new_v4()].map(|part| part.simple().to_string()).concat();
        Work::new(boot.context, &from, PATIENCE)?.agree(&Change::SessionKey(key))
    })
}
