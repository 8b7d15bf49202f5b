//! Measures what connected bots cost writers, and that idle ones write nothing to the log.
//!
//! Each bot has a channel of its own. Writers spread their messages over those channels, or over as many without a bot.

mod sockets;

use std::cell::{Cell, RefCell};
use std::fmt;
use std::time::{Duration, Instant};

use papo_client::Operation;
use papo_client::operation::SendToChannel;
use papo_kit::cluster::{Cluster, Gateway, local};
use papo_protocol::wire::names;
use papo_protocol::wire::request::Request;
use papo_service::Failure;
use serde::Serialize;
use serde_json::{Value, json};

use self::sockets::Sockets;
use crate::Bench;
use crate::clients::{Measurement, run};
use crate::connection::Server;
use crate::rounds::Spread;
use crate::system::entries;
use crate::throughput::is_ok;

/// The number of simultaneous writers, unless the settings ask only for fewer.
const CLIENTS: usize = 64;
/// How the names of channels with and without a bot begin.
const WITH_BOT: &str = "com-bot";
const WITHOUT_BOT: &str = "sem-bot";
/// For how many times `--duration` the bots are idle. With its default, that includes a ping.
const IDLE: u32 = 3;
const PATIENCE: Duration = Duration::from_mins(1);

/// The results for bots. Rates, ratios and times are medians of the turns.
#[derive(Clone, Copy, Debug, Serialize)]
pub(crate) struct Bots {
    connected: usize,
    clients: usize,
    /// Acknowledged writes per second while no bot is connected.
    rate: f64,
    /// The rate in other channels while the bots are connected, relative to that.
    elsewhere_ratio: f64,
    /// The same in the bots' channels, where each message is delivered.
    ratio: f64,
    /// The time from the last write until the bots had all messages, in milliseconds.
    behind_ms: f64,
    /// The acknowledged messages in the bots' channels.
    messages: usize,
    /// Those that reached no bot in time.
    missed: usize,
    idle_s: f64,
    /// By how many entries the log grew in that time.
    idle_entries: u64,
}

impl fmt::Display for Bots {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { connected, clients, rate, elsewhere_ratio, ratio, .. } = self;
        writeln!(
            f,
            "{connected} connected bots in a channel each: of {rate:.0} writes a second, {clients} clients keep {elsewhere_ratio:.2} in other channels and {ratio:.2} in the bots' channels"
        )?;
        let Self { behind_ms, messages, missed, idle_s, idle_entries, .. } = self;
        writeln!(
            f,
            "the bots caught up {behind_ms:.0} ms after the last write, and missed {missed} of {messages} messages; idle for {idle_s:.0} s, they logged {idle_entries} entries"
        )
    }
}

/// The writers work with and without bots in turns of about a second, because a machine's speed varies.
pub(crate) fn measure(system: &Cluster, bench: &Bench) -> Result<Bots, Failure> {
    let scene = Scene::set_up(system, bench)?;
    let (mut turns, mut sockets) = (Vec::new(), None);
    for _ in 0..scene.turns {
        drop(sockets.take());
        scene.wait_for_all("the bots are gone", |status| status["connected"] == false)?;
        let (rate, _) = scene.write(WITHOUT_BOT)?;
        turns.push(scene.compare(rate, sockets.insert(Sockets::connect(&scene.gateway, &scene.tokens)?))?);
    }
    scene.wait_until_idle()?;
    let (before, idle) = (entries(system, bench)?, bench.settings.duration * IDLE);
    bench.shutdown.wait_at_most(idle);
    bench.go_on()?;
    let median = |figure: fn(&Turn) -> f64| Spread::of(turns.iter().map(figure)).median;
    Ok(Bots {
        connected: scene.tokens.len(),
        clients: scene.clients,
        rate: median(|turn| turn.rate),
        elsewhere_ratio: median(|turn| turn.elsewhere_ratio),
        ratio: median(|turn| turn.ratio),
        behind_ms: median(|turn| turn.behind.as_secs_f64() * 1e3),
        messages: turns.iter().map(|turn| turn.messages).sum(),
        missed: turns.iter().map(|turn| turn.missed).sum(),
        idle_s: idle.as_secs_f64(),
        idle_entries: entries(system, bench)? - before,
    })
}

struct Turn {
    rate: f64,
    elsewhere_ratio: f64,
    ratio: f64,
    behind: Duration,
    messages: usize,
    missed: usize,
}

struct Scene<'a> {
    system: &'a Cluster,
    bench: &'a Bench,
    gateway: Gateway,
    owner: String,
    tokens: Vec<String>,
    clients: usize,
    turns: u32,
    /// The number of the next message.
    next: Cell<usize>,
}

impl<'a> Scene<'a> {
    fn set_up(system: &'a Cluster, bench: &'a Bench) -> Result<Self, Failure> {
        let settings = &bench.settings;
        let unlimited = ["--requests-per-token=0", "--requests-per-address=0", "--connections-per-address=0"];
        let gateway = Gateway::start(system, "gateway-bots", &unlimited);
        let owner = gateway.session("dona");
        let mut tokens = Vec::new();
        for number in 0..usize::from(settings.bots) {
            bench.go_on()?;
            let token = gateway.token(&owner, Some(&name(number)));
            for kind in [WITH_BOT, WITHOUT_BOT] {
                gateway.call(&owner, "channel", &json!({ "channel": channel(kind, number) })).ok();
            }
            gateway.call(&token, "join", &json!({ "channel": channel(WITH_BOT, number) })).ok();
            tokens.push(token);
        }
        let clients = settings.clients.iter().max().map_or(CLIENTS, |most| CLIENTS.min(*most));
        let turns = settings.duration.as_secs().max(1) as u32;
        Ok(Self { system, bench, gateway, owner, tokens, clients, turns, next: Cell::new(0) })
    }

    fn wait_for_all(&self, what: &str, holds: impl Fn(&Value) -> bool) -> Result<(), Failure> {
        (0..self.tokens.len()).try_for_each(|number| {
            let status = || self.gateway.call(&self.owner, "bot_status", &json!({ "bot": name(number) }));
            self.bench.until(what, PATIENCE, || Ok(holds(&status().body)))
        })
    }

    fn wait_until_idle(&self) -> Result<(), Failure> {
        let is_idle = |status: &Value| status["connected"] == true && status["behind"] == 0;
        self.wait_for_all("the bots are connected, and have no backlog", is_idle)
    }

    /// Compares the writers' rates beside connected bots with their `rate` without.
    fn compare(&self, rate: f64, sockets: &Sockets) -> Result<Turn, Failure> {
        self.wait_until_idle()?;
        let (elsewhere, _) = self.write(WITHOUT_BOT)?;
        let (delivered, mut unheard) = self.write(WITH_BOT)?;
        let (ended, messages) = (Instant::now(), unheard.len());
        self.bench.until("the bots have caught up", Duration::MAX, || {
            sockets.remove_heard(&mut unheard);
            Ok(unheard.is_empty() || ended.elapsed() > PATIENCE)
        })?;
        Ok(Turn {
            rate,
            elsewhere_ratio: elsewhere / rate,
            ratio: delivered / rate,
            behind: ended.elapsed(),
            messages,
            missed: unheard.len(),
        })
    }

    /// Returns the rate, and the numbers of messages that are known to be acknowledged.
    fn write(&self, kind: &str) -> Result<(f64, Vec<usize>), Failure> {
        let settings = &self.bench.settings;
        let (awaited, acknowledged) = (vec![Cell::new(None); self.clients], RefCell::new(Vec::new()));
        let author = names::refer("alguém").ok();
        let request = |client: usize, _| {
            let number = self.next.replace(self.next.get() + 1);
            // A client sends a request only after the answer to its last one.
            acknowledged.borrow_mut().extend(awaited[client].replace(Some(number)));
            let mut text = format!("{number} ");
            text += &"x".repeat(settings.bytes.saturating_sub(text.len()));
            let channel = channel(kind, number % self.tokens.len());
            let operation = Operation::from(SendToChannel::new(channel.as_str().into(), text.into()));
            Request { author: author.clone(), ..Request::new(operation.into()) }.encode()
        };
        let measurement = Measurement {
            server: Server::Broker(local(self.system.port("broker-1"))),
            clients: self.clients,
            warm_up: settings.duration / self.turns / 5,
            duration: settings.duration / self.turns,
            pause: Duration::ZERO,
            request: &request,
            accept: &mut |answer, _| is_ok(answer),
            enough: &|| false,
        };
        let run = run(self.bench, measurement)?;
        if run.failed > 0 {
            return Err(Failure::failed(format!("{} writes beside the bots were refused", run.failed)));
        }
        Ok((run.rate, acknowledged.take()))
    }
}

fn name(number: usize) -> String {
    format!("ouvinte{number}")
}

fn channel(kind: &str, number: usize) -> String {
    format!("{kind}-{number}")
}
