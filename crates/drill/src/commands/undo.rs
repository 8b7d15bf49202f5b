use std::ffi::OsString;
use std::process::ExitCode;

use papo_service::Settings;

use crate::connection::Target;
use crate::journal::Journal;
use crate::lease::Lease;
use crate::stop::{Ending, Stop};

/// Undoes the changes of a drill that died, and deletes its bots and channels, using its journal in the cluster
///
/// Without --yes it only shows what it would do.
///
/// Exit codes: 0 nothing is left to undo, 4 refused (a drill is running), 5 not everything could be undone, 64 usage,
/// 78 configuration.
#[derive(clap::Parser)]
#[command(name = "drill undo", version)]
struct Undo {
    #[command(flatten)]
    target: Target,
    /// Undo the changes, instead of only showing them
    #[arg(long)]
    yes: bool,
    /// Command that switches a node on; {node} is replaced by its name
    #[arg(long, value_name = "COMMAND")]
    node_on: Option<String>,
}

impl Settings for Undo {}

pub(super) fn run(arguments: Vec<OsString>) -> ExitCode {
    super::tool(arguments, async |settings: Undo| {
        let connection = settings.target.connect().await?;
        let Some(journal) = Journal::read(&connection).await? else {
            println!("nothing is left to undo in namespace {}", connection.namespace);
            return Ok(Ending::Pass);
        };
        journal.left.iter().for_each(|undo| println!("- {undo}"));
        if !settings.yes {
            println!("Nothing was done. --yes does it.");
            return Ok(Ending::Pass);
        }
        let lease = Lease::take(&connection).await?;
        // The drill may have been alive, and may have undone its changes meanwhile.
        let failures = match Journal::read(&connection).await? {
            Some(mut journal) => journal.undo(settings.node_on.as_deref()).await,
            None => Vec::new(),
        };
        lease.release().await;
        if failures.is_empty() { Ok(Ending::Pass) } else { Err(Stop::NotUndone(failures.join("; "))) }
    })
}
