//! The README's commands that show the services and algorithms, as it prints them, in a chat that was set up.

use std::os::unix::fs::symlink;
use std::process::Child;

use super::*;

const README: &str = include_str!("../../../../README.md");

/// The command in the table's row for a service or an algorithm.
fn row(part: &str) -> &'static str {
    let mut rows = README.lines().map(|line| line.split('|').map(str::trim).collect::<Vec<_>>());
    let names_part = |cell: &&str| *cell == part || cell.starts_with(&format!("[{part}]"));
    let cells = rows.find(|cells| cells.get(1).is_some_and(names_part));
    cells.unwrap_or_else(|| panic!("no row for {part}"))[2].trim_matches('`')
}

/// The indented block that has these words.
fn block(words: &str) -> &'static str {
    let block = README.split("\n\n").find(|block| block.starts_with("    ") && block.contains(words));
    block.unwrap_or_else(|| panic!("no block with {words}"))
}

/// A folder as `make run` and `make programs` leave it, with the chat on other ports.
struct Reader {
    local: Local,
    home: TempDir,
}

impl Reader {
    fn start() -> Self {
        let home = tempfile::tempdir().expect("a directory");
        let mut local = Local::new(&home, lowest_port(), &[]);
        local.start();
        let session = closing::set_up(&local);
        assert!(local.settle("channel", &json!({"session": session, "channel": "geral"})).is_ok());
        let programs = Path::new(env!("CARGO_BIN_EXE_papo")).parent().expect("a folder");
        fs::create_dir(home.path().join("target")).expect("made");
        for link in ["target/bin", "target/debug"] {
            symlink(programs, home.path().join(link)).expect("linked");
        }
        symlink(&local.data, home.path().join("papo-data")).expect("linked");
        Self { local, home }
    }

    fn shell(&self, commands: &str) -> Command {
        let port = |above: u16| format!("127.0.0.1:{}", self.local.lowest + above);
        let commands = commands.replace("127.0.0.1:5557", &port(2)).replace("127.0.0.1:5556", &port(1));
        let mut shell = Command::new("bash");
        shell.args(["-ec", &format!("{}\n{commands}", block("export PATH"))]);
        shell.current_dir(self.home.path()).env("PAPO_PORTS", self.local.lowest.to_string());
        shell.env("XDG_STATE_HOME", self.home.path());
        shell
    }

    fn attempt(&self, commands: &str) -> Result<String, Output> {
        let output = self.shell(commands).output().expect("bash runs");
        if output.status.success() {
            Ok(String::from_utf8_lossy(&output.stdout).into_owned())
        } else {
            Err(output)
        }
    }

    fn run(&self, commands: &str) -> String {
        self.attempt(commands).unwrap_or_else(|output| panic!("{commands}: {output:?}"))
    }

    /// The status fails for a moment while leadership moves to the highest rank.
    fn run_when_healthy(&self, commands: &str) -> String {
        until(commands, PATIENCE, || self.attempt(commands).ok())
    }

    fn say(&self, text: &str) {
        self.run(&format!("echo {text} | {} --user ana --channel geral", row("cliente")));
    }
}

/// A command that never ends by itself.
struct Background(Child);

impl Drop for Background {
    fn drop(&mut self) {
        let _ = self.0.kill().and_then(|()| self.0.wait());
    }
}

#[test]
fn each_service_and_algorithm_is_seen_at_work() {
    let mut reader = Reader::start();
    reader.say("first");
    assert!(reader.run_when_healthy(row("servidor")).contains("coordinator"));
    assert!(reader.run(row("broker")).contains("servidor-3"));
    assert!(reader.run(row("referencia")).contains("rank=3"));
    assert!(reader.run_when_healthy(row("Cristian")).contains('±'));

    let screen = reader.home.path().join("screen");
    let shows =
        |text| until(text, PATIENCE, || fs::read_to_string(&screen).ok().filter(|it| it.contains(text)));
    let listener = reader.shell(&format!("exec {} >screen 2>&1", row("proxy"))).spawn();
    let listener = Background(listener.expect("bash runs"));
    shows("#geral");
    reader.say("second");
    shows("second");
    drop(listener);

    let export = reader.run(row("Lamport"));
    let records = export.lines().map(|line| serde_json::from_str::<Value>(line).expect("JSON"));
    let messages = records.filter(|record| record["service"] == "publish" && record["channel"] == "geral");
    let clocks: Vec<_> = messages.map(|record| record["clock"].as_u64().expect("a clock")).collect();
    assert!(matches!(clocks[..], [first, second] if first < second), "{clocks:?}");

    let bot = reader.run(&block("cliente_automatico").replace("make programs", ""));
    assert!(bot.contains("every promise held"), "{bot}");

    let before = [1, 2, 3].map(|number| reader.local.pid(&format!("servidor-{number}")));
    // Its last line may find the chat still short of a servidor.
    let _ = reader.attempt(block("kill -9"));
    until("one servidor was replaced", PATIENCE, || {
        let now = [1, 2, 3].map(|number| reader.local.pid(&format!("servidor-{number}")));
        (now.iter().zip(before).filter(|(now, before)| *now != before).count() == 1).then_some(())
    });

    until("all servidores have the same digest", PATIENCE, || {
        let status: Value =
            serde_json::from_str(&reader.attempt(row("active replication")).ok()?).expect("JSON");
        let digest = |position: usize| status["servidores"][position]["digest"].as_str();
        (digest(0).is_some() && digest(0) == digest(1) && digest(1) == digest(2)).then_some(())
    });
    reader.local.stop();
}
