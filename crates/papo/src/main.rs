//! Runs the whole system on one machine, and operates a running one.
//!
//! Each subcommand ([`commands`]) has its own settings and `--help`. Subcommands that talk to a running system share [`ask`].

mod apply;
mod archive;
mod archives;
mod ask;
mod audit;
mod backup;
mod brief_help;
mod call_config;
mod clock;
mod commands;
mod completions;
mod consent;
mod deactivation;
mod disk;
mod doubles;
mod export;
mod files;
mod health;
mod import;
mod invitations;
mod invite;
mod keys;
mod local;
mod logins;
mod logout;
mod make_public;
mod members;
mod operator;
mod others;
mod passwords;
mod people;
mod promote;
mod relay;
mod restore;
mod retention;
mod review;
mod s3;
mod second_factor;
mod setup;
mod status;
mod tokens;
mod typed_time;
mod upgrade;
mod wrong_input;

use std::ffi::OsString;
use std::process::ExitCode;

/// Requests and entries are small and short-lived: this allocator handles up to a fifth more of them than glibc's.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() -> ExitCode {
    // The allocator asks for no huge pages, but some hosts give them unasked. They would double the memory of an idle service.
    #[cfg(target_os = "linux")]
    let _unsupported = rustix::thread::disable_transparent_huge_pages(true);
    if let Some(main) = others::called() {
        return main();
    }
    let arguments: Vec<OsString> = std::env::args_os().skip(1).collect();
    // `papo local` starts its children this way. It is not for users.
    if arguments.first().is_some_and(|first| first == local::CHILD) {
        return local::be_child(arguments.into_iter().skip(1).collect());
    }
    commands::run(arguments)
}
