//! The bot: sends messages, records everything in a ledger, and checks the promises, in rounds.
//!
//! It uses the same clients as the tests. In each *round* they send messages for a while, then wait until all requests
//! are settled and all users were shown what they missed. Then the bot reads the history of the round and compares it
//! with the ledger. It discards the ledger after each check, so that it can run for months.

mod findings;
mod round;
mod settings;

use std::process::ExitCode;
use std::time::{Duration, Instant};

use papo_client::ClientSettings;
use papo_service::{Boot, Failure, Metrics};
use papo_verify::{Counters, LoadSettings, Sessions, Timeline, Verdict};

use crate::findings::{Findings, Summary};
use crate::round::Patience;
use crate::settings::BotSettings;

/// How often the progress is logged.
const TELL: Duration = Duration::from_secs(10);
/// How often the loop checks whether it must stop.
const NAP: Duration = Duration::from_millis(200);
/// The loop is considered stuck after this time, which is longer than the check of a round may take.
const STUCK: Duration = Duration::from_secs(240);

/// The program's `main`.
pub fn main() -> ExitCode {
    papo_service::run(talk)
}

fn talk(boot: Boot<BotSettings>) -> Result<(), Failure> {
    let Boot { settings, shutdown, health, metrics, context, .. } = boot;
    let counters = counters(&metrics);
    let violations = metrics
        .counter("violations", "Times that a promise was found broken. Any increase needs an operator");
    let chat = ClientSettings::new(&settings.broker, &settings.proxy);
    let load = load(&settings)?;
    let sessions = Sessions::start(&context, &chat, &load, &Timeline::start(), counters.clone())
        .map_err(|error| Failure::failed(error.to_string()))?;
    health.set_started();
    let pulse = health.watch("talking", STUCK);
    let began = Instant::now();
    let end = settings.duration.map(|duration| began + duration);
    let (mut findings, mut talked, mut after) = (Findings::default(), Duration::ZERO, 0);
    let mut next_tell = began + TELL;
    loop {
        let round = Instant::now();
        let until = end.map_or(round + settings.round, |end| end.min(round + settings.round));
        while Instant::now() < until && !shutdown.is_requested() {
            pulse.beat();
            if counters.users.get() > 0 {
                health.set_ready();
            } else if let Some(trouble) = sessions.first_trouble() {
                // A refused login is final, as where everybody needs an invitation.
                return Err(Failure::failed(trouble));
            }
            if Instant::now() >= next_tell {
                next_tell += TELL;
                tell(&counters, &findings);
            }
            shutdown.wait_at_most(NAP.min(until.saturating_duration_since(Instant::now())));
        }
        talked += round.elapsed();
        let patience = Patience::of(&shutdown);
        let report = round::check(&sessions, &load.channels, &mut after, &patience)
            .map_err(|error| Failure::failed(error.to_string()))?;
        violations.inc_by(report.violations.len() as u64);
        findings.add(report);
        if shutdown.is_requested() || end.is_some_and(|end| Instant::now() >= end) {
            break;
        }
        sessions.resume();
    }
    let summary = Summary::new(&findings, &counters, talked, began.elapsed());
    if settings.json {
        println!("{}", serde_json::to_string_pretty(&summary)?);
    } else {
        print!("{summary}");
    }
    match findings.verdict() {
        Verdict::Fail => Err(Failure::failed("a promise was broken; see the summary")),
        Verdict::Unknown if settings.duration.is_some() => {
            Err(Failure::failed("not everything could be checked; see the summary"))
        }
        Verdict::Pass | Verdict::Unknown => Ok(()),
    }
}

/// Registers the clients' counters as metrics of this process.
fn counters(metrics: &Metrics) -> Counters {
    let counters = Counters::default();
    metrics.register("users", "Users that are logged in and talk", counters.users.clone());
    for (name, help, counter) in [
        ("sent", "Messages said", &counters.sent),
        ("acknowledged", "Messages acknowledged", &counters.acknowledged),
        ("refused", "Requests refused", &counters.refused),
        ("unsettled", "Requests without a final answer, asked again", &counters.unsettled),
        ("repeated", "Second attempts of a request acknowledged too", &counters.repeated),
        ("shown", "Messages shown to a user", &counters.shown),
        ("late", "Messages shown to a user that had been missed and were fetched", &counters.late),
        ("lost", "Times that a session had no answer for a while. No message is lost", &counters.lost),
    ] {
        metrics.register(name, help, counter.clone());
    }
    counters
}

fn load(settings: &BotSettings) -> Result<LoadSettings, Failure> {
    // Every process needs new names.
    let mut seed = [0; 8];
    getrandom::fill(&mut seed).map_err(|error| Failure::failed(error.to_string()))?;
    let users = usize::try_from(settings.users).expect("a word has 32 bits or more");
    Ok(LoadSettings {
        clients: users,
        followers: users,
        rate: settings.rate,
        plain: 0,
        channels: settings.channels.iter().filter(|channel| !channel.is_empty()).cloned().collect(),
        private_share: settings.private_share,
        duplicate_share: settings.duplicate_share,
        prefix: settings.prefix.clone(),
        seed: u64::from_le_bytes(seed),
        ledger: settings.ledger.clone(),
        ..LoadSettings::default()
    })
}

fn tell(counters: &Counters, findings: &Findings) {
    tracing::info!(
        users = counters.users.get(),
        said = counters.sent.get(),
        acknowledged = counters.acknowledged.get(),
        unsettled = counters.unsettled.get(),
        shown = counters.shown.get(),
        late = counters.late.get(),
        p50_ms = counters.latency_ms(0.5),
        p99_ms = counters.latency_ms(0.99),
        violations = findings.broken(),
        "talking"
    );
}
