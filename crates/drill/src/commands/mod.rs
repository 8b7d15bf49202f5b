//! The subcommands, each with its own flags.

mod keys;
mod list;
mod repair;
mod run;
mod status;
mod undo;

use std::ffi::OsString;
use std::io::stderr;
use std::process::ExitCode;

use clap::Parser;
use papo_service::{Boot, Failure, Settings, print_line};

use crate::stop::{Ending, Stop};

/// Injects faults, and checks whether the promises held
#[derive(Parser)]
#[command(name = "drill", version, no_binary_name = true, bin_name = "drill")]
#[command(after_help = "`drill COMMAND --help` shows the details. No fault is injected without --yes.")]
enum Command {
    /// List all drills and what they need
    List,
    /// Show the pods, why they do not come up, and whether a drill could start
    Status,
    /// Run drills; without --yes, only show what they would do
    Run,
    /// Undo the changes of a drill that died
    Undo,
    /// Unblock stuck rollouts of servidores
    Repair,
    /// Create the Secret with the keys, or replace the keys
    Keys,
}

/// Runs the subcommand that the first argument names.
///
/// The subcommand parses the other arguments itself, because it merges them with variables and a settings file.
pub fn run(mut arguments: impl Iterator<Item = OsString>) -> ExitCode {
    let name = arguments.next().map(|name| name.to_string_lossy().into_owned());
    if name.as_deref() == Some("help")
        && let Some(command) = arguments.next()
    {
        return run([command, "--help".into()].into_iter());
    }
    let arguments = arguments.collect();
    match Command::try_parse_from(name) {
        Ok(Command::List) => list::run(arguments),
        Ok(Command::Status) => status::run(arguments),
        Ok(Command::Run) => run::run(arguments),
        Ok(Command::Undo) => undo::run(arguments),
        Ok(Command::Repair) => repair::run(arguments),
        Ok(Command::Keys) => keys::run(arguments),
        Err(error) => {
            if let Err(error) = error.print() {
                tracing::debug!("cannot print: {error}");
            }
            if error.use_stderr() { Ending::Usage.into() } else { ExitCode::SUCCESS }
        }
    }
}

/// Runs a subcommand: reads the settings as every program of Papo does, executes `work` on a runtime, and returns the
/// drill's own exit codes.
fn tool<S: Settings>(
    mut arguments: Vec<OsString>,
    work: impl AsyncFnOnce(S) -> Result<Ending, Stop>,
) -> ExitCode {
    // The client library logs many expected answers as errors.
    if !arguments.iter().any(|argument| argument.to_string_lossy().starts_with("--log-level")) {
        arguments.push("--log-level=warn,kube_client=off,kube_runtime=off,kube_lease_manager=off".into());
    }
    let mut ending = None;
    let code = papo_service::run_tool_from(arguments, |boot: Boot<S>| {
        let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(2).enable_all().build()?;
        let done = runtime.block_on(work(boot.settings)).unwrap_or_else(|stop| {
            print_line(stderr(), format_args!("drill: {stop}"));
            stop.ending()
        });
        // Do not wait for threads whose result no longer matters.
        runtime.shutdown_background();
        ending = Some(done);
        Ok::<(), Failure>(())
    });
    ending.map_or(code, ExitCode::from)
}
