//! Runs a program at a pseudo-terminal, to type and read as a person would.

use std::fs::File;
use std::io::{ErrorKind, Read, Write};
use std::os::fd::OwnedFd;
use std::process::{Child, Command, ExitStatus, Stdio};
use std::thread;
use std::time::{Duration, Instant};

use rustix::fs::{Mode, OFlags, fcntl_setfl, open};
use rustix::pty::{OpenptFlags, grantpt, openpt, ptsname, unlockpt};
use rustix::termios::{Winsize, tcsetwinsize};

/// The pause between two reads when there is no output.
const BETWEEN_LOOKS: Duration = Duration::from_millis(5);

/// A program at a terminal of its own, for tests. Operations that fail panic. The program is killed when this is dropped.
#[derive(Debug)]
pub struct Terminal {
    /// The master side of the terminal. `None` once it is closed.
    other: Option<File>,
    seen: String,
    program: Child,
    patience: Duration,
}

impl Terminal {
    /// Starts `command` with a terminal of 24 lines and 100 columns as its input, output and standard error. No wait may take
    /// longer than `patience`.
    ///
    /// It is not the program's controlling terminal. To make Ctrl-C a signal, `command` must run the program with `setsid
    /// --ctty`.
    ///
    /// # Panics
    /// If no terminal can be opened, or the program does not start.
    #[track_caller]
    pub fn start(mut command: Command, patience: Duration) -> Self {
        let (master, slave) = pair();
        let side = || Stdio::from(slave.try_clone().expect("a copy"));
        command.stdin(side()).stdout(side()).stderr(side());
        let program = command.spawn().expect("the program starts");
        Self { other: Some(File::from(master)), seen: String::new(), program, patience }
    }

    /// Types this text.
    ///
    /// # Panics
    /// If the terminal is closed.
    #[track_caller]
    pub fn type_in(&mut self, text: &str) {
        self.other().write_all(text.as_bytes()).expect("the terminal takes it");
    }

    /// Waits until `text` appears, and discards the output up to its end. Returns the output before it.
    ///
    /// # Panics
    /// If it does not appear in time, or no program is left that could write it.
    #[track_caller]
    pub fn see(&mut self, text: &str) -> String {
        let deadline = Instant::now() + self.patience;
        loop {
            if let Some(at) = self.seen.find(text) {
                let rest = self.seen.split_off(at + text.len());
                let mut before = std::mem::replace(&mut self.seen, rest);
                before.truncate(at);
                return before;
            }
            assert!(Instant::now() < deadline, "waiting for {text:?}; there was {:?}", self.seen);
            assert!(self.look(), "waiting for {text:?}; it ended, and there was {:?}", self.seen);
        }
    }

    /// Whether `text` appears within `limit`. It discards no output.
    #[track_caller]
    pub fn shows_within(&mut self, text: &str, limit: Duration) -> bool {
        let deadline = Instant::now() + limit;
        while !self.seen.contains(text) {
            if Instant::now() >= deadline || !self.look() {
                return false;
            }
        }
        true
    }

    /// Waits until the program has ended and no process has the terminal open, and reads all output until then.
    ///
    /// # Panics
    /// If that takes too long.
    #[track_caller]
    pub fn end(&mut self) -> ExitStatus {
        let deadline = Instant::now() + self.patience;
        while self.look() {
            assert!(Instant::now() < deadline, "the terminal stays open; there was {:?}", self.seen);
        }
        loop {
            if let Some(status) = self.ended() {
                return status;
            }
            assert!(Instant::now() < deadline, "it does not end; there was {:?}", self.seen);
            thread::sleep(BETWEEN_LOOKS);
        }
    }

    /// Returns how the program ended, if it has.
    ///
    /// # Panics
    /// If the system cannot tell.
    #[track_caller]
    pub fn ended(&mut self) -> Option<ExitStatus> {
        self.program.try_wait().expect("it is our child")
    }

    /// Returns the output that [`Terminal::see`] has not discarded.
    pub fn seen(&self) -> &str {
        &self.seen
    }

    /// Closes the window.
    pub fn close(&mut self) {
        self.other = None;
    }

    #[track_caller]
    fn other(&mut self) -> &mut File {
        self.other.as_mut().expect("the terminal is open")
    }

    /// Reads new output, or waits a moment. Returns false if no process can write any more.
    #[track_caller]
    fn look(&mut self) -> bool {
        let mut bytes = [0; 4096];
        match self.other().read(&mut bytes) {
            Ok(0) => false,
            Ok(number) => {
                self.seen.push_str(&String::from_utf8_lossy(&bytes[..number]));
                true
            }
            Err(error) if error.kind() == ErrorKind::Interrupted => true,
            Err(error) if error.kind() == ErrorKind::WouldBlock => {
                thread::sleep(BETWEEN_LOOKS);
                true
            }
            // Linux returns an error once the last process has closed the terminal.
            Err(_) => false,
        }
    }
}

impl Drop for Terminal {
    fn drop(&mut self) {
        // The program may have ended already.
        let _ended = self.program.kill();
        let _ended = self.program.wait();
    }
}

fn pair() -> (OwnedFd, OwnedFd) {
    let master = openpt(OpenptFlags::RDWR | OpenptFlags::NOCTTY | OpenptFlags::CLOEXEC).expect("a terminal");
    grantpt(&master).expect("it is ours");
    unlockpt(&master).expect("it is ours");
    let name = ptsname(&master, Vec::new()).expect("it has a name");
    let slave = open(name, OFlags::RDWR | OFlags::NOCTTY | OFlags::CLOEXEC, Mode::empty()).expect("it opens");
    fcntl_setfl(&master, OFlags::RDWR | OFlags::NONBLOCK).expect("it does not block");
    let size = Winsize { ws_row: 24, ws_col: 100, ws_xpixel: 0, ws_ypixel: 0 };
    tcsetwinsize(&slave, size).expect("it has a size");
    (master, slave)
}
