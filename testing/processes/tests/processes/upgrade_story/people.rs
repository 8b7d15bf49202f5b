//! Two people who talk to each other and never restart anything: one on the page in Chromium, one in the terminal client.

use std::fs::{self, File};
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};

use papo_kit::cluster::{Cluster, Gateway, PATIENCE, Shape, local, mortal};
use papo_kit::until;
use serde_json::Value;

pub(super) const CHANNEL: &str = "geral";
/// Their names, with which their messages also begin.
const NAMES: [&str; 2] = ["ana", "bia"];
/// The page draws only the newest messages. Far fewer than these are sent between two checks.
const LEAST_ON_PAGE: usize = 40;

pub(super) struct People {
    page: Client,
    terminal: Client,
    /// The number of messages that each has sent.
    sent: usize,
}

impl People {
    /// Opens the page that the gateway serves now, and the terminal client in `programs`.
    pub(super) fn enter(cluster: &Cluster, gateway: &Gateway, programs: &Path) -> Self {
        let mut page = mortal(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../web/run"));
        page.args(["talk", &format!("http://{}", local(gateway.port())), NAMES[0], CHANNEL]);
        let mut page = Client::start(page, cluster.folder().join("page.jsonl"));

        let list = |names: Vec<String>| {
            names.iter().map(|name| local(cluster.port(name)).to_string()).collect::<Vec<_>>().join(",")
        };
        let mut terminal = mortal(&programs.join("cliente"));
        terminal.args([
            "--broker",
            &list(Shape::default().brokers()),
            "--proxy",
            &list(Shape::default().proxies()),
        ]);
        terminal.args(["--json", "--user", NAMES[1], "--channel", CHANNEL]);
        terminal.arg("--state").arg(cluster.folder().join("terminal"));
        let mut terminal = Client::start(terminal, cluster.folder().join("terminal.jsonl"));

        until("the terminal is in the channel", PATIENCE, || {
            terminal.output().into_iter().find(|event| event["event"] == "entered")
        });
        // Chromium may have to be installed first.
        until("the page is in the channel", 10 * PATIENCE, || page.output().pop());
        Self { page, terminal, sent: 0 }
    }

    /// Both send a message, and do not wait for it.
    pub(super) fn talk(&mut self) {
        for (client, name) in [&mut self.page, &mut self.terminal].into_iter().zip(NAMES) {
            let input = client.child.stdin.as_mut().expect("it is a pipe");
            writeln!(input, "{name} {}", self.sent).expect("the client runs");
        }
        self.sent += 1;
    }

    /// Waits until both see the last messages. They must see each of their messages once, in one order, which is returned.
    #[track_caller]
    pub(super) fn assert_all_shown_once(&mut self) -> Vec<String> {
        let sent = self.sent;
        let up_to_date = |mut texts: Vec<String>| {
            texts.retain(|text| NAMES.iter().any(|name| text.starts_with(name)));
            NAMES.iter().all(|name| texts.contains(&format!("{name} {}", sent - 1))).then_some(texts)
        };
        let page = until("the page shows the last messages", PATIENCE, || up_to_date(self.on_page()));
        let terminal =
            until("the terminal shows the last messages", PATIENCE, || up_to_date(self.in_terminal()));
        for name in NAMES {
            let shown: Vec<_> = terminal.iter().filter(|text| text.starts_with(name)).cloned().collect();
            assert_eq!(
                shown,
                (0..sent).map(|n| format!("{name} {n}")).collect::<Vec<_>>(),
                "in the terminal"
            );
        }
        let newest = terminal.len().saturating_sub(page.len().max(LEAST_ON_PAGE));
        assert_eq!(page, terminal[newest..], "the page and the terminal differ");
        terminal
    }

    /// Returns the confirmed messages that the page shows now.
    pub(super) fn on_page(&mut self) -> Vec<String> {
        serde_json::from_value(self.page.output().pop().expect("it is in the channel")).expect("texts")
    }

    fn in_terminal(&mut self) -> Vec<String> {
        let messages = self.terminal.output().into_iter().filter(|event| event["event"] == "message");
        messages.filter_map(|event| Some(event["text"].as_str()?.to_owned())).collect()
    }
}

/// A program that sends each line of its input to the channel, and prints lines of JSON.
struct Client {
    child: Child,
    output: PathBuf,
}

impl Client {
    fn start(mut command: Command, output: PathBuf) -> Self {
        let file = File::create(&output).expect("the folder is ours");
        Self { child: command.stdin(Stdio::piped()).stdout(file).spawn().expect("it starts"), output }
    }

    fn output(&mut self) -> Vec<Value> {
        let ended = self.child.try_wait().expect("it is our child");
        assert_eq!(ended, None, "the client that writes {} has ended", self.output.display());
        let bytes = fs::read(&self.output).expect("it was created");
        let lines = bytes.split_inclusive(|byte| *byte == b'\n').filter(|line| line.ends_with(b"\n"));
        lines.map(|line| serde_json::from_slice(line).expect("a line of JSON")).collect()
    }
}

impl Drop for Client {
    fn drop(&mut self) {
        // It may have ended already. Chromium ends when its pipe to Node closes.
        self.child.kill().ok();
        self.child.wait().ok();
    }
}
