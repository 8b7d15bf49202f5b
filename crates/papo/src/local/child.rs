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

use super::system::Program;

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
    // Refers to this very program, even if its file was replaced since.
    let this = if cfg!(target_os = "linux") { "/proc/self/exe".into() } else { std::env::current_exe()? };
    let mut command = Command::new(this);
    let fate = match fate {
        Fate::Kill => "kill",
        Fate::Terminate => "terminate",
    };
    command
        .args([CHILD, fate])
        .arg(std::process::id().to_string())
        .arg(&program.path)
        .args(&program.arguments);
    // This program's settings do not apply to its children.
    for (name, _) in std::env::vars_os().filter(|(name, _)| is_withheld(name, &program.name)) {
        command.env_remove(name);
    }
    Ok(command)
}

fn is_withheld(variable: &OsStr, program: &str) -> bool {
    let meant_for_all = ["PAPO_LOG_LEVEL", "PAPO_BEHIND_PROXY", "PAPO_PROXY_HOPS", "PAPO_HTTPS_ONLY"];
    // These stay variables, because one is a secret, and everybody on the machine can read arguments.
    let is_passed = |name: &str| {
        meant_for_all.contains(&name) || (program == "gateway" && name.starts_with("PAPO_OIDC_"))
    };
    variable.to_str().is_some_and(|name| name.starts_with("PAPO_") && !is_passed(name))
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
    let error = Command::new(&program).args(arguments).exec();
    eprintln!("papo: cannot start {}: {error}", program.to_string_lossy());
    Exit::Config.into()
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
    fn children_do_not_inherit_settings() {
        assert!(is_withheld(OsStr::new("PAPO_PORT"), "gateway"));
        assert!(is_withheld(OsStr::new("PAPO_CONFIG"), "gateway"));
        assert!(!is_withheld(OsStr::new("PAPO_LOG_LEVEL"), "gateway"));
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
