//! Runs a process from its settings and logs to its exit code.

use std::ffi::OsString;
use std::net::{SocketAddr, TcpListener};
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::thread;

use clap::{Args, Command, FromArgMatches};
use papo_transport::ZmqContext;
use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};
use tracing_subscriber::filter::Targets;

use crate::http::{self, Shown};
use crate::logging::{self, LogFormat};
use crate::panics::die_of_panics;
use crate::settings::{self, Stop};
use crate::signals::StopSignals;
use crate::{
    Exit, Failure, Health, Metrics, Settings, Shutdown, exposure, keys, local_chat, permissions, watchdog,
};

/// What a binary's function gets from [`run`].
#[derive(Debug)]
pub struct Boot<S> {
    /// The validated settings.
    pub settings: S,
    /// Requested by SIGTERM and SIGINT (in a tool, only after [`Boot::stop_on_signals`]).
    pub shutdown: Shutdown,
    /// The state behind `/livez`, `/readyz` and `/startupz`.
    pub health: Health,
    /// The metrics on `/metrics`.
    pub metrics: Metrics,
    /// The context that all sockets are created from. It has the keys.
    pub context: ZmqContext,
    /// The address of the HTTP pages, if they are served.
    pub http: Option<SocketAddr>,
}

// Settings of every binary. (Not a doc comment: `clap` would make it the binary's description.)
#[derive(Args, Debug)]
struct Common {
    /// YAML file with settings: lines of `key: value`, the keys named like these flags
    #[arg(long, global = true, value_name = "FILE", help_heading = "Settings of every program")]
    config: Option<PathBuf>,
    /// File with the keys of services, operators or clients (`papo keys` creates them). Without keys nothing is
    /// encrypted [default: none for a service; other commands use those of `papo local`, if they find them]
    #[arg(long, global = true, value_name = "FILE", help_heading = "Settings of every program")]
    keys: Option<PathBuf>,
    /// What to log: error, warn, info, debug or trace, optionally per module: `info,papo_servidor=debug`
    #[arg(long, global = true, value_name = "LEVELS", default_value = "info", value_parser = logging::levels)]
    #[arg(help_heading = "Settings of every program")]
    log_level: Targets,
    /// Format of log lines
    #[arg(
        long,
        global = true,
        value_name = "FORMAT",
        default_value = "auto",
        help_heading = "Settings of every program"
    )]
    log_format: LogFormat,
}

// Settings of services only.
#[derive(Args, Debug)]
struct Pages {
    /// Address for health checks and metrics (/livez /readyz /startupz /metrics), such as 0.0.0.0:9100; off by default
    #[arg(long, value_name = "IP:PORT", help_heading = "Settings of every program")]
    http: Option<SocketAddr>,
    /// The memory that it plans for [default: the container's limit, or a quarter of the machine's memory]
    #[arg(long, value_name = "SIZE", value_parser = crate::size, help_heading = "Settings of every program")]
    memory_limit: Option<u64>,
}

#[derive(Clone, Copy, PartialEq)]
enum Life {
    /// Runs until a shutdown is requested.
    Service,
    /// Does one thing, and ends.
    Tool,
}

/// Runs a service: reads its settings, starts logging, handles signals, serves health checks and metrics, and calls `work`.
///
/// This should be the only call in `main`. `work` returns after [`Boot::shutdown`] was requested and everything is cleaned up,
/// or with the error that ends the process. A panic in any thread is logged and ends the process with
/// [`Exit::BrokenInvariant`], except within [`contain_panic`](crate::contain_panic). So does a loop that [spins](crate::Pulse).
pub fn run<S: Settings>(work: impl FnOnce(Boot<S>) -> Result<(), Failure>) -> ExitCode {
    live(Life::Service, std::env::args_os().skip(1).collect(), work)
}

/// Runs a service like [`run`], with these arguments, which do not include the program's name. For subcommands.
pub fn run_from<S: Settings>(
    arguments: Vec<OsString>,
    work: impl FnOnce(Boot<S>) -> Result<(), Failure>,
) -> ExitCode {
    live(Life::Service, arguments, work)
}

/// Runs a tool. It is like [`run`], but logs only warnings by default, serves no HTTP pages, and is killed by signals unless it
/// calls [`Boot::stop_on_signals`].
pub fn run_tool<S: Settings>(work: impl FnOnce(Boot<S>) -> Result<(), Failure>) -> ExitCode {
    run_tool_from(std::env::args_os().skip(1), work)
}

/// Runs a tool like [`run_tool`], with these arguments, which do not include the program's name. For subcommands.
pub fn run_tool_from<S: Settings>(
    arguments: impl IntoIterator<Item = OsString>,
    work: impl FnOnce(Boot<S>) -> Result<(), Failure>,
) -> ExitCode {
    live(Life::Tool, arguments.into_iter().collect(), work)
}

/// The whole command line of a service that [`run`] runs, for shell completions.
pub fn service_command<S: Settings>() -> Command {
    command::<S>(Life::Service)
}

/// The whole command line of a tool that [`run_tool`] runs, for shell completions.
pub fn tool_command<S: Settings>() -> Command {
    command::<S>(Life::Tool)
}

fn live<S: Settings>(
    life: Life,
    arguments: Vec<OsString>,
    work: impl FnOnce(Boot<S>) -> Result<(), Failure>,
) -> ExitCode {
    permissions::restrict_new_files();
    let (settings, common, pages) = match read::<S>(life, arguments) {
        Ok(read) => read,
        Err(Stop::Clap(error)) => {
            if let Err(unread) = error.print() {
                tracing::debug!("it was not read to its end: {unread}");
            }
            return if error.use_stderr() { Exit::Usage.into() } else { Exit::Ok.into() };
        }
        Err(Stop::Wrong(text, exit)) => {
            eprintln!("{}: {text}", S::command().get_name());
            return exit.into();
        }
    };
    logging::start(common.log_level, common.log_format);
    if life == Life::Tool && !settings.has_public_output() {
        permissions::restrict_output();
    }
    take_all_files();
    let command = S::command();
    let (name, version) = (command.get_name().to_owned(), command.get_version().unwrap_or("?").to_owned());
    die_of_panics((life == Life::Service).then_some(&name));
    if let Some(address) = settings.listens_on().filter(|_| common.keys.is_none()) {
        tracing::warn!(%address, "there are no --keys, so nothing is encrypted, and every connection is trusted");
    }
    let context = common.keys.as_deref().map_or_else(|| Ok(ZmqContext::new()), with_keys);
    let started = context.and_then(|context| start(life, &name, &version, settings, &pages, context));
    match started.and_then(work) {
        Ok(()) => {
            if life == Life::Service {
                tracing::info!("{name} stopped");
            }
            Exit::Ok.into()
        }
        Err(failure) => {
            match life {
                Life::Service => tracing::error!("{name} ends: {failure}"),
                Life::Tool => eprintln!("{name}: {failure}"),
            }
            failure.exit().into()
        }
    }
}

/// Raises the limit on open files as far as allowed. Each connection is an open file, and the usual limit of 1024 is too low.
fn take_all_files() {
    let Rlimit { current, maximum } = getrlimit(Resource::Nofile);
    if let Err(error) = setrlimit(Resource::Nofile, Rlimit { current: maximum, maximum }) {
        tracing::warn!(%error, ?current, "cannot raise the limit on open files: fewer can connect");
    }
}

fn read<S: Settings>(life: Life, arguments: Vec<OsString>) -> Result<(S, Common, Pages), Stop> {
    let command = command::<S>(life);
    let finds_local_chat = local_chat::is_in(&command);
    settings::read(command, arguments, |matches| {
        let settings = S::from_arg_matches(matches)?;
        let mut common = Common::from_arg_matches(matches)?;
        if (life == Life::Tool || finds_local_chat) && common.keys.is_none() {
            common.keys = local_chat::default_keys(matches, finds_local_chat);
        }
        let pages = match life {
            Life::Service => Pages::from_arg_matches(matches)?,
            Life::Tool => Pages { http: None, memory_limit: None },
        };
        let mut mistakes = settings.mistakes();
        if let Some(address) = settings.listens_on().filter(|_| common.keys.is_none()) {
            mistakes.extend(exposure::mistake_without_keys(address, matches));
        }
        Ok(((settings, common, pages), mistakes))
    })
}

fn command<S: Settings>(life: Life) -> Command {
    let command = Common::augment_args(S::command());
    match life {
        Life::Service => exposure::with_flags(Pages::augment_args(command)),
        Life::Tool => command.mut_arg("log_level", |arg| arg.default_value("warn")),
    }
}

fn start<S: Settings>(
    life: Life,
    name: &str,
    version: &str,
    settings: S,
    pages: &Pages,
    context: ZmqContext,
) -> Result<Boot<S>, Failure> {
    crate::memory::configure(pages.memory_limit);
    let listener = pages.http.map(listen).transpose()?;
    let boot = Boot {
        settings,
        shutdown: Shutdown::new(),
        health: Health::new(),
        metrics: Metrics::new(name.trim_start_matches("papo "), version),
        context,
        http: listener.as_ref().map(TcpListener::local_addr).transpose()?,
    };
    if life == Life::Service {
        attend(boot.shown(), listener)?;
        watchdog::start(boot.health.clone())?;
        match boot.http {
            Some(address) => tracing::info!(%version, http = %address, "{name} starts"),
            None => tracing::info!(%version, "{name} starts"),
        }
    }
    Ok(boot)
}

fn with_keys(path: &Path) -> Result<ZmqContext, Failure> {
    ZmqContext::with_keys(keys::read(path)?).map_err(Failure::config)
}

fn listen(address: SocketAddr) -> Result<TcpListener, Failure> {
    http::bind(address).map_err(|error| Failure::config(format!("http: cannot listen on {address}: {error}")))
}

impl<S> Boot<S> {
    /// Makes SIGTERM and SIGINT request [`Boot::shutdown`] instead of killing the process. Services need not call this.
    pub fn stop_on_signals(&self) -> Result<(), Failure> {
        attend(self.shown(), None)
    }

    fn shown(&self) -> Shown {
        Shown { health: self.health.clone(), metrics: self.metrics.clone(), shutdown: self.shutdown.clone() }
    }
}

/// Starts the thread that handles signals and HTTP requests. It sleeps otherwise, and ends with the process.
///
/// This is not a method of the generic [`Boot`], or each program would compile the HTTP server again.
fn attend(shown: Shown, listener: Option<TcpListener>) -> Result<(), Failure> {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    // Register the signals here, so that none is lost before the thread runs.
    let signals = {
        let _inside = runtime.enter();
        StopSignals::listen()?
    };
    let shutdown = shown.shutdown.clone();
    thread::Builder::new().name("attendant".to_owned()).spawn(move || {
        runtime.block_on(async move {
            if let Some(listener) = listener {
                tokio::spawn(async move {
                    if let Err(error) = http::serve(listener, shown).await {
                        tracing::error!("health and metrics are no longer served: {error}");
                    }
                });
            }
            signals.forward(shutdown).await;
        });
    })?;
    Ok(())
}
