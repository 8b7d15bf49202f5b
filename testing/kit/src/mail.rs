//! A real SMTP server for tests: aiosmtpd, on 127.0.0.1.

use std::collections::BTreeMap;
use std::io::{BufRead, BufReader};
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::sync::mpsc;
use std::{fs, thread};

use rustix::process::{Pid, Signal, kill_process};
use tempfile::TempDir;

use crate::cluster::{PATIENCE, free_port};

const MAKE_CERTIFICATE: &str = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout key.pem -out certificate.pem \
    -subj /CN=localhost -addext subjectAltName=IP:127.0.0.1 -addext basicConstraints=critical,CA:FALSE";

/// A mail as Python's parser reads it.
#[derive(Debug)]
#[non_exhaustive]
pub struct ReceivedMail {
    /// The recipients of the envelope.
    pub to: String,
    /// The decoded headers.
    pub headers: BTreeMap<String, String>,
    /// The plain part.
    pub text: String,
    /// The HTML part.
    pub html: String,
    /// Whether it came over TLS.
    pub is_encrypted: bool,
}

impl ReceivedMail {
    /// The value that follows `start` in a link.
    #[track_caller]
    pub fn code(&self, start: &str) -> &str {
        let Some((_, rest)) = self.text.split_once(start) else { panic!("no {start} in {}", self.text) };
        rest.split(['&', '\n']).next().unwrap_or_default()
    }
}

/// A running server, with a self-signed certificate.
#[derive(Debug)]
pub struct MailServer {
    child: Child,
    port: u16,
    lines: mpsc::Receiver<String>,
    folder: TempDir,
}

impl MailServer {
    /// `encryption` is `plain`, `starttls` or `tls`. `login` is empty, or the user and the password that the server requires.
    pub fn start(encryption: &str, login: &[&str]) -> Self {
        let folder = tempfile::tempdir().expect("a folder");
        let made = Command::new("openssl").args(MAKE_CERTIFICATE.split(' ')).current_dir(&folder).output();
        assert!(made.as_ref().is_ok_and(|made| made.status.success()), "openssl: {made:?}");
        let (kit, port) = (Path::new(env!("CARGO_MANIFEST_DIR")), free_port());
        let mut python = Command::new(kit.join("../../scripts/python"));
        python
            .arg(kit.join("mail_server.py"))
            .arg(folder.path())
            .args([&port.to_string(), encryption])
            .args(login);
        let mut child = python.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().expect("the script runs");
        let mut output =
            BufReader::new(child.stdout.take().expect("it is piped")).lines().map_while(Result::ok);
        assert!(output.any(|line| line == "ready"), "the mail server does not start");
        let (sender, lines) = mpsc::channel();
        thread::spawn(move || output.try_for_each(|line| sender.send(line)));
        Self { child, port, lines, folder }
    }

    /// Its host and port.
    pub fn address(&self) -> String {
        format!("127.0.0.1:{}", self.port)
    }

    /// The path of a file in its folder, such as `certificate.pem`.
    pub fn file(&self, name: &str) -> String {
        self.folder.path().join(name).display().to_string()
    }

    /// Answers `MAIL`, `RCPT` or `DATA` with this line from now on. An empty one ends that.
    pub fn refuse(&self, command: &str, answer: &str) {
        fs::write(self.file(command), answer).expect("it is ours");
    }

    /// A frozen server accepts connections, and says nothing.
    pub fn set_frozen(&self, is_frozen: bool) {
        let signal = if is_frozen { Signal::STOP } else { Signal::CONT };
        kill_process(Pid::from_child(&self.child), signal).expect("it runs");
    }

    /// Waits for the next mail.
    #[track_caller]
    pub fn receive(&self) -> ReceivedMail {
        let line = self.lines.recv_timeout(PATIENCE).expect("a mail arrives");
        let (to, headers, text, html, is_encrypted) = serde_json::from_str(&line).expect("it is JSON");
        ReceivedMail { to, headers, text, html, is_encrypted }
    }
}

impl Drop for MailServer {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}
