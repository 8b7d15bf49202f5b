//! Runs the whole system on one machine, and operates a running one.
//!
//! Each subcommand has its own settings and `--help`. Subcommands that talk to a running system share [`ask`].

mod ask;
mod backup;
mod disk;
mod export;
mod health;
mod import;
mod invite;
mod keys;
mod local;
mod logout;
mod members;
mod operator;
#[cfg(feature = "all")]
mod others;
mod retention;
mod s3;
mod stage;
mod status;
mod tokens;
mod upgrade;

use std::ffi::OsString;
use std::process::ExitCode;

use clap::Command;
use papo_service::Exit;

/// A subcommand: its name, its description, and its `main`, which receives the remaining arguments.
type Program = (&'static str, &'static str, fn(Vec<OsString>) -> ExitCode);

const PROGRAMS: [Program; 19] = [
    ("local", "Run the whole system here, and the client in this terminal", local::run),
    ("status", "Show the servidores, the coordinator, and how far each is", status::run),
    ("members", "Show the members; admit, dismiss and replace servidores", members::run),
    ("upgrade", "Show whether an upgrade is finished, and finish it", upgrade::run),
    ("invite", "Create an invitation: for a new user, an administrator, or a lost password", invite::run),
    ("bot", "Create an account for a program, and print its token", tokens::bot),
    ("token", "Create another token for a bot", tokens::token),
    ("hook", "Create a webhook that posts to a channel", tokens::hook),
    ("tokens", "List tokens and webhooks", tokens::list),
    ("revoke", "End a token or a webhook", tokens::revoke),
    ("retention", "Show or set the age at which messages and files are erased", retention::run),
    ("export", "Write the users, channels, messages and files to a folder or a stream", export::run),
    ("import", "Import such a backup, or the files of the old system, into a cluster", import::run),
    ("backup", "Write a verified backup into a folder or a bucket, and remove the oldest", backup::run),
    ("keys", "Create or replace the keys of services, operators and clients", keys::run),
    ("logout", "End all sessions, and replace the key that signs them", logout::run),
    ("health", "Query a service's health endpoint, for container health checks", health::run),
    ("bench", "Measure how fast it is on this machine", local::bench),
    ("disk", "Move a servidor's unreadable data aside, or give a restored disk a new identity", disk::run),
];

fn main() -> ExitCode {
    #[cfg(feature = "all")]
    if let Some(main) = others::called() {
        return main();
    }
    let mut arguments: Vec<OsString> = std::env::args_os().skip(1).collect();
    // `papo local` starts its children this way. It is not for users.
    if arguments.first().is_some_and(|first| first == local::CHILD) {
        return local::be_child(arguments.into_iter().skip(1).collect());
    }
    if arguments.len() == 2 && arguments[0] == "help" {
        arguments = vec![arguments.remove(1), "--help".into()];
    }
    let chosen = PROGRAMS.iter().find(|(name, ..)| arguments.first().is_some_and(|first| first == name));
    if let Some((_, _, run)) = chosen {
        return run(arguments.into_iter().skip(1).collect());
    }
    // Show the help or the version, or report a mistake.
    let command = Command::new("papo")
        .version(env!("CARGO_PKG_VERSION"))
        .about("Runs the whole chat on one machine, and operates a running one")
        .after_help("Start with `papo local`. `papo COMMAND --help` shows the details of a command.")
        .no_binary_name(true)
        .subcommand_required(true)
        .arg_required_else_help(true)
        .subcommands(PROGRAMS.map(|(name, about, _)| Command::new(name).about(about)));
    let Err(told) = command.try_get_matches_from(arguments) else { unreachable!("subcommands run above") };
    if let Err(error) = told.print() {
        tracing::debug!("cannot print: {error}");
    }
    if told.use_stderr() { Exit::Usage.into() } else { ExitCode::SUCCESS }
}
