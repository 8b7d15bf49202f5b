//! Writes backups, and imports them, the exports of Slack and Mattermost, and the files of the old system.
//!
//! Every import takes the same three steps. It reads the chat's log into one model (`here`), chooses the records that the chat
//! lacks, and sends them in order (`send`). Only the second step depends on the source: `restore` takes it for backups, `moving`
//! for the exports of other chats, and `old_system` for the rest.
//!
//! **The newer decision about a thing wins.** Each operation declares what it decides, so no list of operations is kept here.
//! A record that would undo a newer decision of the chat is left out, and the report names it.
//!
//! Each record has a request id that is derived from the record (`id`), and what the chat has is not sent again. So an import can
//! be repeated, after a crash or years later. What grows with the number of records is kept on the disk (`scratch`).
//!
//! The importer decides which decision is newer, because a servidor would have to keep the time of every decision, and an overruled
//! text would reach its disks.

pub mod backup;
mod chat;
mod here;
mod id;
mod input;
mod moving;
mod named;
mod names;
mod old_system;
mod restore;
mod run;
mod scratch;
mod send;
mod tally;
mod trial;

use std::fmt;

use papo_service::Failure;

pub use chat::{Chat, cluster_version};
pub use input::source::{Source, Stored};
pub use moving::{Job, MovingSettings, Opened, open};
pub use run::{check, import};
pub use scratch::folders as scratch_folders;

// How much of a backup is restored.
#[derive(clap::Args, Clone, Default)]
#[allow(missing_docs, reason = "clap would show a description as that of the command")]
pub struct Scope {
    /// Restore only this channel, with its messages, files and members. Can be repeated
    // PAPO_CHANNEL is the terminal client's, and must not cut a restore short.
    #[arg(long, value_name = "NAME", hide_env = true)]
    pub channel: Vec<String>,
    /// Restore what is readable of a cut, damaged or edited backup. People whose removal is lost get their access back
    #[arg(long)]
    pub partial: bool,
    /// Leave out the files that people have sent, and profile pictures. Of a backup, a later import does not add them
    #[arg(long)]
    pub no_files: bool,
    /// Leave out the ages at which the chat and its channels erase messages. A later import does not add them
    #[arg(long)]
    pub no_retention: bool,
}

/// Ends the error of an import that can be continued.
const STOPPED: &str = "; stopped here: run the same command again to continue";

fn stopped(place: impl fmt::Display, why: &dyn fmt::Display) -> Failure {
    Failure::failed(format!("{place}: {why}{STOPPED}"))
}
