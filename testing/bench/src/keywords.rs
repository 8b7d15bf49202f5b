//! Measures what keywords cost writers. Two systems get the same people and texts, but only in one do the people have keywords.

use std::cell::RefCell;
use std::fmt;
use std::ops::Range;
use std::time::Duration;

use fastrand::Rng;
use papo_client::Operation;
use papo_client::operation::SendToChannel;
use papo_kit::PlainClient;
use papo_kit::cluster::{Cluster, local};
use papo_protocol::KeywordIndex;
use papo_protocol::wire::request::Request;
use papo_service::Failure;
use serde::Serialize;
use serde_json::json;

use crate::clients::{self, Measurement};
use crate::connection::Server;
use crate::generator::{name, person};
use crate::rounds::{self, Spread};
use crate::system::{self, CHANNEL};
use crate::words::{sentence, word};
use crate::{Bench, throughput, writes};

/// The ranks of the words that people choose. Names of projects and customers are rare words.
const RARE: Range<usize> = 50_000..200_000;
/// The ranks of the words with which their phrases begin.
const COMMON: Range<usize> = 100..10_000;
/// The number of people who share keywords.
const TEAM: usize = 10;
/// The number of different messages.
const TEXTS: usize = 50_000;

/// Confirmed writes per second in a channel whose members have ten keywords each.
#[derive(Debug, Serialize)]
pub(crate) struct Keywords {
    people: usize,
    clients: usize,
    /// The share of the messages that call somebody.
    matching: f64,
    /// The rate while nobody has keywords.
    rate: Spread,
    /// The rate with keywords, relative to that of the same round.
    ratio: Spread,
}

pub(crate) fn measure(bench: &Bench) -> Result<Keywords, Failure> {
    let settings = &bench.settings;
    let people = settings.accounts as usize / 10;
    let clients = settings.clients.iter().copied().max().unwrap_or(1);
    let mut random = Rng::with_seed(u64::MAX);
    let texts: Vec<_> = (0..TEXTS).map(|_| sentence(&mut random)).collect();
    let keywords: Vec<_> = (0..people).map(|rank| keywords_of(rank, &mut random)).collect();
    let none = vec![Vec::new(); people];
    let (mut without, mut with) = (Vec::new(), Vec::new());
    for round in 0..settings.rounds.unwrap_or(writes::ROUNDS) {
        eprintln!("papo bench: writes with and without keywords, round {}", round + 1);
        for has_keywords in rounds::rotated(&[false, true], round) {
            let (rates, lists) = if *has_keywords { (&mut with, &keywords) } else { (&mut without, &none) };
            rates.push(rate(bench, &start(bench, lists)?, clients, &texts)?);
        }
    }
    let index = KeywordIndex::of(&keywords.concat());
    Ok(Keywords {
        people,
        clients,
        matching: texts.iter().filter(|text| index.matches(text, |_| false, |_| false)).count() as f64
            / TEXTS as f64,
        ratio: Spread::of_ratios(&with, &without, |rate| *rate).expect("there is a round"),
        rate: Spread::of(without),
    })
}

/// Returns six words of a person's own, two of their team, and two phrases.
fn keywords_of(rank: usize, random: &mut Rng) -> Vec<String> {
    let mut of_team = Rng::with_seed((rank / TEAM) as u64);
    let mut keywords: Vec<_> = (0..6).map(|_| word(random.usize(RARE))).collect();
    keywords.extend((0..2).map(|_| word(of_team.usize(RARE))));
    keywords.extend((0..2).map(|_| format!("{} {}", word(random.usize(COMMON)), word(random.usize(COMMON)))));
    keywords
}

/// Returns a system whose channel has a member for each list of keywords.
fn start(bench: &Bench, lists: &[Vec<String>]) -> Result<Cluster, Failure> {
    let system = system::start(bench)?;
    let mut client = PlainClient::new(system.port("broker-1"));
    for (rank, keywords) in lists.iter().enumerate() {
        bench.go_on()?;
        let login = client.settle("login", &json!({ "user": person(rank) }));
        let keys = json!({ "session": login.data["session"], "channel": CHANNEL, "keywords": keywords });
        for service in ["join", "keywords"] {
            let answer = client.settle(service, &keys);
            if !answer.is_ok() {
                return Err(Failure::failed(format!("`{service}` was refused: {}", answer.description())));
            }
        }
    }
    rounds::flush(bench)?;
    Ok(system)
}

fn rate(bench: &Bench, system: &Cluster, clients: usize, texts: &[String]) -> Result<f64, Failure> {
    let author = name("alguém");
    let encode = |text: &String| {
        let operation = Operation::from(SendToChannel::new(CHANNEL.into(), text.as_str().into()));
        Request { author: Some(author.clone()), ..Request::new(operation.into()) }.encode()
    };
    let requests: Vec<_> = texts.iter().map(encode).collect();
    let requests = RefCell::new(requests.iter().cycle());
    let measurement = Measurement {
        server: Server::Broker(local(system.port("broker-1"))),
        clients,
        warm_up: bench.settings.duration / 5,
        duration: bench.settings.duration,
        pause: Duration::ZERO,
        request: &|_, _| requests.borrow_mut().next().expect("they repeat").clone(),
        accept: &mut |answer, _| throughput::is_ok(answer),
        enough: &|| false,
    };
    let run = clients::run(bench, measurement)?;
    if run.failed > 0 {
        return Err(Failure::failed(format!("{} messages were refused", run.failed)));
    }
    Ok(run.rate)
}

impl fmt::Display for Keywords {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { people, clients, matching, rate, ratio } = self;
        let percent = 100.0 * matching;
        writeln!(
            f,
            "{people} people with ten keywords each, which {percent:.1} % of the messages have: of {rate:.0} writes a second, {clients} clients keep {ratio:.2}"
        )
    }
}
