//! Measures what a storm of alerts costs other writers. Calm and stormy turns alternate in one system.

use std::fmt;
use std::io::{self, ErrorKind, Read, Write};
use std::net::TcpStream;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::thread;
use std::time::{Duration, Instant};

use papo_kit::PlainClient;
use papo_kit::cluster::{Cluster, Gateway, local};
use papo_service::Failure;
use serde::Serialize;
use serde_json::{Value, json};

use crate::clients::{self, Measurement};
use crate::connection::{Server, is_whole};
use crate::rounds::{self, Spread};
use crate::{Bench, system, throughput, writes};

/// Deliveries per second.
const RATE: u32 = 100;
/// The deliveries that may wait for their answers at once.
const SENDERS: u32 = 10;

/// Confirmed writes per second while Alertmanager's deliveries arrive at a hook.
#[derive(Debug, Serialize)]
pub(crate) struct Alerts {
    clients: usize,
    /// The deliveries per second that got `ok`.
    delivered: Spread,
    /// The writers' rate without the storm.
    rate: Spread,
    /// Their rate during the storm, relative to that of the same round.
    ratio: Spread,
}

/// Each group fires, gets a second alert, and is resolved. So each delivery writes two entries, and two of three erase a text.
struct Storm {
    port: u16,
    path: String,
    next_group: AtomicU64,
}

pub(crate) fn measure(bench: &Bench) -> Result<Alerts, Failure> {
    let settings = &bench.settings;
    let clients = settings.clients.iter().copied().max().unwrap_or(1);
    let system = system::start(bench)?;
    let gateway = Gateway::start(&system, "gateway-alerts", &[]);
    let storm = Storm { port: gateway.port(), path: make_hook(&system)?, next_group: AtomicU64::new(0) };
    let (mut calm, mut stormy, mut delivered) = (Vec::new(), Vec::new(), Vec::new());
    for round in 0..settings.rounds.unwrap_or(writes::ROUNDS) {
        eprintln!("papo bench: writes with and without a storm of alerts, round {}", round + 1);
        for has_storm in rounds::rotated(&[false, true], round) {
            rounds::flush(bench)?;
            if *has_storm {
                let (rate, deliveries) = storm.during(|| write(bench, &system, clients));
                stormy.push(rate?);
                delivered.push(deliveries);
            } else {
                calm.push(write(bench, &system, clients)?);
            }
        }
    }
    Ok(Alerts {
        clients,
        delivered: Spread::of(delivered),
        ratio: Spread::of_ratios(&stormy, &calm, |rate| *rate).expect("there is a round"),
        rate: Spread::of(calm),
    })
}

/// Returns the path of a hook whose alerts mention somebody.
fn make_hook(system: &Cluster) -> Result<String, Failure> {
    let mut client = PlainClient::new(system.port("broker-1"));
    let login = client.settle("login", &json!({ "user": "plantonista", "password": "um bom segredo" }));
    let mut keys = json!({ "session": login.data["session"], "channel": "alertas", "name": "alertmanager", "notify": ["plantonista"] });
    let mut token = String::new();
    for service in ["channel", "join", "hook", "hook_settings"] {
        let answer = client.settle(service, &keys);
        if !answer.is_ok() {
            return Err(Failure::failed(format!("`{service}` was refused: {}", answer.description())));
        }
        if let Some(made) = answer.data["token"].as_str() {
            made.clone_into(&mut token);
            keys["id"] = answer.data["id"].clone();
        }
    }
    Ok(format!("/hooks/{token}"))
}

fn write(bench: &Bench, system: &Cluster, clients: usize) -> Result<f64, Failure> {
    let payload = throughput::publish("alguém", bench.settings.bytes);
    let measurement = Measurement {
        server: Server::Broker(local(system.port("broker-1"))),
        clients,
        warm_up: bench.settings.duration / 5,
        duration: bench.settings.duration,
        pause: Duration::ZERO,
        request: &|_, _| payload.clone(),
        accept: &mut |answer, _| throughput::is_ok(answer),
        enough: &|| false,
    };
    Ok(clients::run(bench, measurement)?.rate)
}

impl Storm {
    /// Returns the result of `work`, and the deliveries per second meanwhile.
    fn during<T>(&self, work: impl FnOnce() -> T) -> (T, f64) {
        let (is_over, began) = (&AtomicBool::new(false), Instant::now());
        thread::scope(|scope| {
            let start = |number| began + Duration::from_secs(1) * number / RATE;
            let senders: Vec<_> =
                (0..SENDERS).map(|number| scope.spawn(move || self.send(start(number), is_over))).collect();
            let result = work();
            is_over.store(true, Ordering::Relaxed);
            let seconds = began.elapsed().as_secs_f64();
            let delivered: u32 =
                senders.into_iter().map(|sender| sender.join().expect("it does not panic")).sum();
            (result, f64::from(delivered) / seconds)
        })
    }

    /// Sends one sender's share, and returns how many deliveries got `ok`.
    fn send(&self, mut due: Instant, is_over: &AtomicBool) -> u32 {
        let groups = std::iter::repeat_with(|| self.next_group.fetch_add(1, Ordering::Relaxed));
        // Alertmanager keeps its connections too.
        let mut stream = TcpStream::connect(local(self.port)).expect("the gateway listens");
        let mut delivered = 0;
        for body in groups.flat_map(life_of_a_group) {
            thread::sleep(due.saturating_duration_since(Instant::now()));
            if is_over.load(Ordering::Relaxed) {
                break;
            }
            delivered += u32::from(self.deliver(&mut stream, &body.to_string()).unwrap_or(false));
            due += Duration::from_secs(1) * SENDERS / RATE;
        }
        delivered
    }

    /// Returns whether the answer is `ok`.
    fn deliver(&self, stream: &mut TcpStream, body: &str) -> io::Result<bool> {
        let head =
            format!("POST {} HTTP/1.1\r\nhost: localhost\r\ncontent-length: {}", self.path, body.len());
        stream.write_all(format!("{head}\r\n\r\n{body}").as_bytes())?;
        let (mut answer, mut buffer) = (Vec::new(), [0; 2048]);
        while !is_whole(&answer) {
            match stream.read(&mut buffer)? {
                0 => return Err(ErrorKind::UnexpectedEof.into()),
                count => answer.extend(&buffer[..count]),
            }
        }
        Ok(answer.starts_with(b"HTTP/1.1 200"))
    }
}

fn life_of_a_group(group: u64) -> [Value; 3] {
    [(1, "firing"), (2, "firing"), (2, "resolved")].map(|(count, status)| {
        let labels = json!({ "alertname": "PodCrashLooping", "namespace": format!("shop-{group}") });
        let alert = |number| {
            json!({
                "status": status, "fingerprint": format!("{group}-{number}"),
                "labels": { "alertname": "PodCrashLooping", "namespace": labels["namespace"], "pod": format!("api-{number}"), "severity": "critical" },
                "annotations": { "summary": "The pod restarts again and again.", "runbook_url": "https://runbooks.example.org/crash" },
                "startsAt": format!("2027-01-04T09:0{number}:00Z"),
                "endsAt": if status == "firing" { "0001-01-01T00:00:00Z" } else { "2027-01-04T09:30:00Z" },
                "generatorURL": "https://prometheus.example.org/graph?g0.expr=restarts",
            })
        };
        json!({
            "version": "4", "groupKey": format!("{{}}:{labels}"), "status": status, "receiver": "papo", "groupLabels": labels,
            "externalURL": "https://alertmanager.example.org", "alerts": Vec::from_iter((0..count).map(alert)),
        })
    })
}

impl fmt::Display for Alerts {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { clients, delivered, rate, ratio } = self;
        writeln!(
            f,
            "a storm of {delivered:.0} alerts a second: of {rate:.0} writes a second, {clients} clients keep {ratio:.2}"
        )
    }
}
