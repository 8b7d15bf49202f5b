//! Measures how much a disk grows while rounds of messages arrive and expire.

use std::collections::BTreeMap;
use std::fmt;
use std::path::Path;

use fastrand::Rng;
use papo_kit::cluster::Cluster;
use papo_kit::{PlainClient, PlainReply, metric};
use papo_protocol::clock::timestamp;
use papo_protocol::log::Index;
use papo_service::{Failure, wall_time};
use rusqlite::{Connection, OpenFlags};
use serde::Serialize;
use serde_json::{Value, json};

use crate::fill::DAY;
use crate::old_chat::{self, patience};
use crate::system::{self, CHANNEL};
use crate::{Bench, words};

const ROUNDS: usize = 4;
const TEXT_BYTES: usize = 1000;
const SERVIDOR: &str = "servidor-1";

/// The bytes of each part of a data directory.
type Sizes = BTreeMap<&'static str, u64>;

/// The results for the room of expired messages.
#[derive(Debug, Serialize)]
pub(crate) struct Room {
    /// The messages of each round.
    messages: u64,
    /// The disk at the start, and after each round was written, before it expires.
    sizes: Vec<Sizes>,
    /// The bytes that each round has added.
    growth: Vec<f64>,
    /// The largest growth of a later round, relative to the first.
    ratio: f64,
}

pub(crate) fn measure(bench: &Bench) -> Result<Room, Failure> {
    let messages = bench.settings.short_history().div_ceil(10);
    eprintln!("papo bench: {ROUNDS} rounds of {messages} messages that expire");
    // The search index would otherwise keep a round's words for longer than the next round takes.
    let mut system = system::start_with(bench, 3, &["--search-erase-within=4s".to_owned()])?;
    let mut client = system.plain_client("broker-1");
    must(&mut client, "login", &json!({"user": "alerts"}))?;
    let mut random = Rng::with_seed(1);
    let mut sizes = vec![sizes_of(&system.data(SERVIDOR))?];
    for round in 1..=ROUNDS {
        let mut last = 0;
        for _ in 0..messages {
            bench.go_on()?;
            last = must(&mut client, "restore", &old_message(&mut random))?.index();
        }
        old_chat::wait_for_index(&mut system, bench, SERVIDOR, last)?;
        sizes.push(sizes_of(&system.data(SERVIDOR))?);
        if round < ROUNDS {
            expire(&system, bench, last)?;
        }
    }
    let total = |sizes: &Sizes| sizes.values().sum::<u64>() as f64;
    let growth: Vec<_> = sizes.windows(2).map(|pair| total(&pair[1]) - total(&pair[0])).collect();
    let ratio = growth[1..].iter().copied().fold(0.0, f64::max) / growth[0];
    Ok(Room { messages, sizes, growth, ratio })
}

fn old_message(random: &mut Rng) -> Value {
    let mut text = String::new();
    while text.len() < TEXT_BYTES {
        text.push_str(&words::sentence(random));
        text.push(' ');
    }
    text.truncate(text.floor_char_boundary(TEXT_BYTES));
    let time = timestamp::format(wall_time().shifted(-2 * DAY));
    json!({
        "record": {"service": "publish", "user": "alerts", "channel": CHANNEL, "message": text, "timestamp": time},
        "request_id": format!("{:032x}", random.u128(..)),
    })
}

/// Lets the messages up to `last` expire, and waits until no rewrite of the log is due.
fn expire(system: &Cluster, bench: &Bench, last: Index) -> Result<(), Failure> {
    let client = &mut system.plain_client(SERVIDOR);
    let limit = |days: u32| json!({"days": days, "whole_chat": true, "request_id": format!("{last}-{days}")});
    must(client, "retention", &limit(1))?;
    bench.until("the messages expire", patience(last), || {
        let page = must(client, "history", &json!({"channel": CHANNEL, "before": last + 1, "limit": 1}))?;
        let record = &page.data["messages"][0];
        Ok(record["index"] == last && record["message"].is_null())
    })?;
    let ended = must(client, "retention", &limit(0))?.index();
    let gauge = |name| metric(system.http_port(SERVIDOR), name).map(|value| value as u64);
    bench.until("the log is rewritten", patience(last), || {
        let is_current = gauge("papo_servidor_log_applied_index") >= Some(ended);
        let erased = gauge("papo_servidor_log_erased_bytes");
        let size = old_chat::size(&system.data(SERVIDOR).join("log.db"))?;
        Ok(is_current && erased.is_some_and(|erased| !papo_store::is_rewrite_due(erased, size)))
    })
}

/// Sends a request, and fails if it is refused.
pub(crate) fn must(client: &mut PlainClient, service: &str, request: &Value) -> Result<PlainReply, Failure> {
    let answer = client.settle(service, request);
    if answer.is_ok() { Ok(answer) } else { Err(Failure::failed(format!("`{service}` failed: {answer:?}"))) }
}

fn sizes_of(data: &Path) -> Result<Sizes, Failure> {
    let mut sizes = Sizes::new();
    for name in ["log.db", "views.db"] {
        sizes.insert(name, database_size(&data.join(name)).map_err(Failure::disk)?);
    }
    for name in ["search", "snapshot"] {
        // A short history has neither folder, and their files are replaced at any time.
        let files = std::fs::read_dir(data.join(name)).into_iter().flatten().flatten();
        sizes.insert(name, files.filter_map(|file| old_chat::size(&file.path()).ok()).sum());
    }
    Ok(sizes)
}

/// The size that a database has once its WAL is moved into it. The WAL itself does not grow with the history.
fn database_size(path: &Path) -> rusqlite::Result<u64> {
    let database = Connection::open_with_flags(path, OpenFlags::SQLITE_OPEN_READ_ONLY)?;
    database.query_row("SELECT page_count * page_size FROM pragma_page_count, pragma_page_size", [], |row| {
        row.get(0)
    })
}

impl fmt::Display for Room {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { messages, growth, ratio, .. } = self;
        let each: Vec<_> = growth.iter().map(|bytes| format!("{:.0}", bytes / *messages as f64)).collect();
        writeln!(
            f,
            "rounds of {messages} messages of 1 kB that expire grow a disk by {} bytes a message",
            each.join(", ")
        )?;
        writeln!(f, "a later round adds at most {ratio:.2} of the first")
    }
}
