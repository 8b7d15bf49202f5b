//! The web app's screens. `testing/web/run screens` opens them in a browser, and waits before and after each.

use std::io::{BufRead, BufReader, Write};
use std::path::Path;
use std::process::{Child, Stdio};

use papo_kit::cluster::{local, mortal};
use papo_service::Failure;
use serde::Deserialize;

use super::chat::Chat;
use super::meter::Meter;
use super::ranking::{Outcome, Row};
use super::team::{ADMINISTRATOR, EVERYBODY, PASSWORD, Team};

/// The beginning of the name of each row.
pub(super) const PREFIX: &str = "screen";
const SCRIPT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../web/run");
/// The script's exit code if it has no browser.
const UNAVAILABLE: i32 = 69;
/// By how much the browser's time for one screen varies.
const BROWSER_NOISE_MS: f64 = 20.0;

#[derive(Deserialize)]
struct Screen {
    screen: String,
    bytes: f64,
    cpu_ms: f64,
    heap_bytes: f64,
    nodes: f64,
}

/// Returns a row for each screen, and one more if not all could be measured.
pub(super) fn measure(chat: &Chat, team: &Team, meter: &Meter) -> Vec<Row> {
    let mut rows = Vec::new();
    let outcome = match run(chat, team, meter, &mut rows) {
        Ok(Some(0)) => return rows,
        Ok(Some(UNAVAILABLE)) => Outcome::Skipped("there is no browser: see testing/web/run".to_owned()),
        Ok(code) => Outcome::Failed(format!("testing/web/run has ended with {code:?}")),
        Err(failure) => Outcome::Failed(failure.to_string()),
    };
    rows.push(Row::new("screens", outcome));
    rows
}

/// Returns the script's exit code.
fn run(chat: &Chat, team: &Team, meter: &Meter, rows: &mut Vec<Row>) -> Result<Option<i32>, Failure> {
    let text = |variable: &str| team.variables[variable].as_str().unwrap_or_default();
    let mut script = mortal(Path::new(SCRIPT))
        .args(["screens", &format!("http://{}", local(chat.gateway.port())), ADMINISTRATOR, "--step"])
        .arg(format!("--channel={EVERYBODY}"))
        .arg(format!("--thread={}", team.variables["thread"]))
        .arg(format!("--person={}", text("writer")))
        .arg(format!("--query={}", text("common_word")))
        .env("PAPO_PASSWORD", PASSWORD)
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()?;
    let followed = follow(&mut script, meter, rows);
    let status = script.wait()?;
    followed.map(|()| status.code())
}

fn follow(script: &mut Child, meter: &Meter, rows: &mut Vec<Row>) -> Result<(), Failure> {
    let mut go_on = script.stdin.take().expect("it is piped");
    let mut lines = BufReader::new(script.stdout.take().expect("it is piped")).lines();
    while lines.next().transpose()?.is_some() {
        let start = meter.start()?;
        writeln!(go_on)?;
        let Some(line) = lines.next().transpose()? else { break };
        let mut cost = meter.since(&start)?;
        writeln!(go_on)?;
        let Screen { screen, bytes, cpu_ms, heap_bytes, nodes } = serde_json::from_str(&line)?;
        cost.cpu_ms += cpu_ms;
        cost.cpu_noise_ms += BROWSER_NOISE_MS;
        cost.memory_mib += heap_bytes / f64::from(1 << 20);
        cost.answer_bytes = bytes;
        let row = Row::new(&format!("{PREFIX} {screen}"), Outcome::Measured(cost));
        rows.push(Row { shown: Some(nodes), ..row });
    }
    Ok(())
}
