use std::fs::{self, OpenOptions};
use std::io::ErrorKind;
use std::os::unix::fs::symlink;
use std::os::unix::process::CommandExt;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, ExitStatus, Stdio};
use std::time::Duration;

use rustix::io::retry_on_intr;
use rustix::process::{Pid, Signal, WaitId, WaitIdOptions, kill_process, waitid};

use crate::until;

/// How long a program may take to stop after SIGTERM.
const GRACE: Duration = Duration::from_secs(40);
/// The arguments with which `papo` becomes another program that is killed with SIGKILL when its parent ends (see `papo local`).
const DIES_WITH_PARENT: [&str; 2] = ["__child", "kill"];
/// The programs that `papo` runs when it is called by their names.
const BUILT_IN: [&str; 6] = ["broker", "cliente", "gateway", "proxy", "referencia", "servidor"];

/// A program with its arguments. It can run, be killed, and run again. Operations that fail panic.
///
/// The process is killed when this is dropped. On Linux it is also killed when the *thread* that started it ends for any reason,
/// even by kill -9 of this process.
#[derive(Debug)]
pub struct Process {
    name: String,
    binary: String,
    program: PathBuf,
    arguments: Vec<String>,
    variables: Vec<(String, String)>,
    log: PathBuf,
    child: Option<Child>,
}

/// How a process ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ProcessExit {
    /// It exited with this code.
    Exited(i32),
    /// A signal killed it.
    Killed,
}

impl Process {
    /// Returns a process that does not run yet. The output of each run is appended to the file `log`.
    ///
    /// # Panics
    /// If the binary is not in the same directory as this program.
    #[track_caller]
    pub fn new(name: &str, binary: &str, arguments: Vec<String>, log: PathBuf) -> Self {
        Self::from_folder(None, name, binary, arguments, log)
    }

    /// Like [`Process::new`], with the binary in `folder` if one is given.
    #[track_caller]
    pub fn from_folder(
        folder: Option<&Path>,
        name: &str,
        binary: &str,
        arguments: Vec<String>,
        log: PathBuf,
    ) -> Self {
        let (name, program) = (name.to_owned(), find(folder, binary));
        Self { name, binary: binary.to_owned(), program, arguments, variables: Vec::new(), log, child: None }
    }

    /// Uses the binary in `folder` from the next start on, for example that of another release. `None` means the directory of
    /// this program.
    ///
    /// # Panics
    /// If the binary is not there.
    #[track_caller]
    pub fn comes_from(&mut self, folder: Option<&Path>) {
        self.program = find(folder, &self.binary);
    }

    /// Returns the binary that the next start runs.
    pub fn program(&self) -> &Path {
        &self.program
    }

    /// Returns its name.
    pub fn name(&self) -> &str {
        &self.name
    }

    /// Returns its arguments.
    pub fn arguments(&self) -> &[String] {
        &self.arguments
    }

    /// Adds arguments, from the next start on.
    pub fn add_arguments(&mut self, arguments: &[String]) {
        self.arguments.extend_from_slice(arguments);
    }

    /// Sets an environment variable, from the next start on.
    pub fn set_variable(&mut self, name: &str, value: &str) {
        self.variables.push((name.to_owned(), value.to_owned()));
    }

    /// Starts it. It ends with the calling thread at the latest.
    ///
    /// # Panics
    /// If it runs already, or cannot be started.
    #[track_caller]
    pub fn start(&mut self) {
        assert!(self.child.is_none(), "{} runs already", self.name);
        let log =
            OpenOptions::new().create(true).append(true).open(&self.log).expect("the log can be written");
        let child = mortal(&self.program)
            .args(&self.arguments)
            .stdin(Stdio::null())
            .stdout(log.try_clone().expect("there are files left"))
            .stderr(log)
            .env("RUST_BACKTRACE", "1")
            .envs(self.variables.iter().cloned())
            .spawn();
        self.child = Some(child.unwrap_or_else(|error| panic!("cannot start {}: {error}", self.name)));
    }

    /// Returns its process id, if it was started.
    pub fn pid(&self) -> Option<u32> {
        self.child.as_ref().map(Child::id)
    }

    /// Whether it was started and has not ended.
    pub fn is_running(&mut self) -> bool {
        self.child.is_some() && self.ended().is_none()
    }

    /// Kills it with SIGKILL, even if it is frozen, and waits until it has ended. Returns how it ended, which may have been
    /// earlier, or `None` if it was not started.
    pub fn kill9(&mut self) -> Option<ProcessExit> {
        let mut child = self.child.take()?;
        // This fails only if the process has already ended.
        child.kill().ok();
        Some(child.wait().expect("it is our child").into())
    }

    /// Freezes it (SIGSTOP), and waits until all its threads have stopped. On a busy machine, some go on writing after the signal.
    #[track_caller]
    pub fn stop(&self) {
        self.signal(Signal::STOP);
        let pid = Pid::from_child(self.child.as_ref().expect("it got the signal"));
        let stopped_or_ended = WaitIdOptions::STOPPED | WaitIdOptions::EXITED | WaitIdOptions::NOWAIT;
        retry_on_intr(|| waitid(WaitId::Pid(pid), stopped_or_ended)).expect("it is our child");
    }

    /// Resumes it after [`Process::stop`] (SIGCONT).
    #[track_caller]
    pub fn cont(&self) {
        self.signal(Signal::CONT);
    }

    /// Sends SIGTERM and waits until it has ended.
    ///
    /// # Panics
    /// If it does not run, or does not end in time.
    #[track_caller]
    pub fn terminate(&mut self) -> ProcessExit {
        self.signal(Signal::TERM);
        let ended = until(&format!("{} stops after SIGTERM", self.name), GRACE, || self.ended());
        self.child = None;
        ended
    }

    /// Returns how it ended, if it has. It still counts as started, so `start` panics.
    pub fn ended(&mut self) -> Option<ProcessExit> {
        self.child.as_mut()?.try_wait().expect("it is our child").map(ProcessExit::from)
    }

    /// Returns the last `lines` lines of its output, or nothing if the log cannot be read.
    pub fn log_tail(&self, lines: usize) -> String {
        let text = fs::read(&self.log).unwrap_or_default();
        let text = String::from_utf8_lossy(&text);
        let all: Vec<&str> = text.lines().collect();
        all[all.len().saturating_sub(lines)..].join("\n")
    }

    #[track_caller]
    fn signal(&self, signal: Signal) {
        let child = self.child.as_ref().unwrap_or_else(|| panic!("{} does not run", self.name));
        kill_process(Pid::from_child(child), signal).expect("it is our child");
    }
}

impl From<ExitStatus> for ProcessExit {
    fn from(status: ExitStatus) -> Self {
        status.code().map_or(Self::Killed, Self::Exited)
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        self.kill9();
    }
}

/// Returns a command that becomes `program`. On Linux it is killed when the calling thread ends for any reason.
///
/// # Panics
/// If `papo` is not in the same directory as this program.
#[track_caller]
pub fn mortal(program: &Path) -> Command {
    // Only the process itself can ask for that, before it becomes another program.
    let mut command = Command::new(beside("papo"));
    command.args(DIES_WITH_PARENT).arg(std::process::id().to_string()).arg(program);
    if cfg!(target_os = "linux") {
        // Ctrl-C must only reach the parent, which then ends this process in its own way.
        command.process_group(0);
    }
    command
}

/// Returns the path of a binary in the directory of this program. The executable of a test is one directory deeper, in `deps`.
/// For a program that is built into `papo`, it returns a link with that name.
///
/// # Panics
/// If it is not there.
#[track_caller]
pub fn beside(binary: &str) -> PathBuf {
    let own = std::env::current_exe().expect("this program is somewhere");
    let folder = own.parent().unwrap_or(Path::new(""));
    let folder = if folder.ends_with("deps") { folder.parent().unwrap_or(folder) } else { folder };
    if BUILT_IN.contains(&binary) {
        link_to(&existing(folder, "papo"), binary)
    } else {
        existing(folder, binary)
    }
}

/// The links have a folder of their own, so that a program which the build of another commit has left is never taken for one.
fn link_to(papo: &Path, name: &str) -> PathBuf {
    let folder = papo.with_file_name("links");
    let link = folder.join(name);
    match fs::create_dir_all(&folder).and_then(|()| symlink("../papo", &link)) {
        Err(error) if error.kind() != ErrorKind::AlreadyExists => panic!("{}: {error}", link.display()),
        _ => link,
    }
}

fn find(folder: Option<&Path>, binary: &str) -> PathBuf {
    folder.map_or_else(|| beside(binary), |folder| existing(folder, binary))
}

#[track_caller]
fn existing(folder: &Path, binary: &str) -> PathBuf {
    let program = folder.join(format!("{binary}{}", std::env::consts::EXE_SUFFIX));
    let hint =
        "build the services first, with `scripts/build-sabotaged` and `cargo build --workspace --bins`";
    assert!(program.exists(), "there is no {}: {hint}", program.display());
    program
}
