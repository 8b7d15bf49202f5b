//! Child processes that do not outlive their parent.
//!
//! Linux can send a process a signal when its parent dies, but the process must request that itself, before it executes
//! another program. So a child first runs `papo` again, which makes the request in [`be_child`] and then executes the
//! service.
//!
//! Other systems have no such signal. There, the children survive if `papo` is killed with SIGKILL, and the next `papo
//! local` reports that their ports are in use.

use std::ffi::{OsStr, OsString};
use std::fs::File;
use std::io;
use std::os::unix::process::{CommandExt, ExitStatusExt};
use std::process::{Command, ExitCode, ExitStatus, Stdio};

use papo_service::Exit;
use rustix::process::{Pid, Signal, getppid, kill_process};

use super::calls::{LIVEKIT, OVERRIDING_VARIABLES};
use super::system::Program;
use crate::others;

/// The subcommand that a child starts with.
pub(crate) const CHILD: &str = "__child";

/// What happens to a child when its parent dies.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Fate {
    /// It is killed: a service tolerates that, and must release its port.
    Kill,
    /// It is asked to stop: a client must restore the terminal.
    Terminate,
}

/// A child process that has not been seen to end.
#[derive(Debug)]
pub(super) struct Child {
    process: std::process::Child,
}

impl Child {
    /// Starts a service without input, with its output in the log, and in its own process group, so that Ctrl-C does not reach it.
    pub(super) fn service(program: &Program, log: File) -> io::Result<Self> {
        let mut command = command(program, Fate::Kill)?;
        command.stdin(Stdio::null()).stdout(log.try_clone()?).stderr(log).process_group(0);
        Ok(Self { process: command.spawn()? })
    }

    /// Starts the client in the terminal's foreground group. Its standard error goes to the log.
    pub(super) fn client(program: &Program, log: File) -> io::Result<Self> {
        let mut command = command(program, Fate::Terminate)?;
        command.stderr(log);
        Ok(Self { process: command.spawn()? })
    }

    pub(super) fn pid(&self) -> u32 {
        self.process.id()
    }

    /// The exit status, if it has ended.
    pub(super) fn ended(&mut self) -> io::Result<Option<ExitStatus>> {
        self.process.try_wait()
    }

    /// Asks it to stop. Works even if it is suspended.
    pub(super) fn terminate(&self) -> io::Result<()> {
        self.signal(Signal::TERM)?;
        self.signal(Signal::CONT)
    }

    /// Kills it, and waits until it has ended.
    pub(super) fn kill(&mut self) -> io::Result<()> {
        self.process.kill()?;
        self.process.wait().map(drop)
    }

    /// Must not be called after the process was seen to end, since its id may have been reused.
    pub(super) fn signal(&self, signal: Signal) -> io::Result<()> {
        match kill_process(Pid::from_child(&self.process), signal) {
            // The process has ended, but its status was not read yet.
            Err(rustix::io::Errno::SRCH) => Ok(()),
            sent => Ok(sent?),
        }
    }
}

/// Describes an exit status.
pub(super) fn describe(status: ExitStatus) -> String {
    match (status.code(), status.signal()) {
        (Some(code), _) => format!("exit code {code}"),
        (None, Some(signal)) => format!("killed by signal {signal}"),
        (None, None) => status.to_string(),
    }
}

fn command(program: &Program, fate: Fate) -> io::Result<Command> {
    let mut command = Command::new(others::this_program()?);
    let fate = match fate {
        Fate::Kill => "kill",
        Fate::Terminate => "terminate",
    };
    command
        .args([CHILD, fate])
        .arg(std::process::id().to_string())
        .arg(&program.path)
        .args(&program.arguments);
    for (name, _) in std::env::vars_os().filter(|(name, _)| is_withheld(name, &program.name)) {
        command.env_remove(name);
    }
    Ok(command)
}

/// The gateway and the servidores get the variables of their settings. What `papo local` chooses for them is in their
/// arguments, which take precedence.
fn is_withheld(variable: &OsStr, program: &str) -> bool {
    if program == LIVEKIT && OVERRIDING_VARIABLES.iter().any(|name| variable == *name) {
        return true;
    }
    let Some(setting) = variable.to_str().and_then(|name| name.strip_prefix("PAPO_")) else { return false };
    match setting {
        "LOG_LEVEL" => false,
        // These are meant for `papo local` itself, for a client, or for one process alone.
        "CONFIG" | "GRACE" | "TOKEN" | "HTTP" | "PEERS" | "SLOTS" => true,
        // Both groups have a secret.
        _ if setting.starts_with("OIDC_") => program != "gateway",
        _ if setting.starts_with("SMTP_") => !program.starts_with("servidor-"),
        _ => program != "gateway" && !program.starts_with("servidor-"),
    }
}

/// The first step of a child: `__child FATE PARENT PROGRAM ARGUMENTS...`. Returns only on failure.
pub(crate) fn be_child(arguments: Vec<OsString>) -> ExitCode {
    let mut arguments = arguments.into_iter();
    let (fate, parent) = (arguments.next(), arguments.next());
    let parent = parent.and_then(|pid| pid.to_str()?.parse().ok()).and_then(Pid::from_raw);
    let (Some(fate), Some(parent), Some(program)) = (fate, parent, arguments.next()) else {
        eprintln!("papo: this command is internal; use `papo local`");
        return Exit::Usage.into();
    };
    let signal = if fate == "kill" { Signal::KILL } else { Signal::TERM };
    if let Err(error) = die_with_parent(signal) {
        eprintln!("papo: cannot detect the death of the parent process: {error}");
    }
    if getppid() != Some(parent) {
        // The parent died before the signal was requested.
        return Exit::Failed.into();
    }
    others::run(program, arguments.collect())
}

#[cfg(any(target_os = "linux", target_os = "android"))]
fn die_with_parent(signal: Signal) -> io::Result<()> {
    Ok(rustix::process::set_parent_process_death_signal(Some(signal))?)
}

#[cfg(not(any(target_os = "linux", target_os = "android")))]
fn die_with_parent(_: Signal) -> io::Result<()> {
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn children_inherit_only_settings_that_are_meant_for_them() {
        assert!(!is_withheld(OsStr::new("PAPO_CONNECTIONS_PER_ADDRESS"), "gateway"));
        assert!(is_withheld(OsStr::new("PAPO_CONNECTIONS_PER_ADDRESS"), "broker"));
        assert!(!is_withheld(OsStr::new("PAPO_SNAPSHOT_ENTRIES"), "servidor-2"));
        assert!(is_withheld(OsStr::new("PAPO_HTTP"), "servidor-2"));
        assert!(is_withheld(OsStr::new("PAPO_CONFIG"), "gateway"));
        assert!(is_withheld(OsStr::new("PAPO_SMTP_PASSWORD"), "gateway"));
        assert!(!is_withheld(OsStr::new("PAPO_SMTP_PASSWORD"), "servidor-2"));
        assert!(!is_withheld(OsStr::new("PAPO_LOG_LEVEL"), "gateway"));
        assert!(is_withheld(OsStr::new("LIVEKIT_CONFIG"), LIVEKIT));
        assert!(!is_withheld(OsStr::new("PATH"), "gateway"));
    }

    #[test]
    fn only_the_gateway_inherits_the_settings_of_single_sign_on() {
        let secret = OsStr::new("PAPO_OIDC_CLIENT_SECRET");
        assert!(!is_withheld(secret, "gateway"));
        assert!(is_withheld(secret, "servidor-1") && is_withheld(secret, "cliente"));
    }

    #[test]
    fn an_exit_status_is_described_in_words() {
        assert_eq!(describe(ExitStatus::from_raw(74 << 8)), "exit code 74");
        assert_eq!(describe(ExitStatus::from_raw(9)), "killed by signal 9");
    }
}
