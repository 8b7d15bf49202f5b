//! The running system, and the ways to send it a request.

use std::fs;
use std::io::{Read, Write};
use std::net::TcpListener;
use std::path::Path;
use std::thread::sleep;
use std::time::{Duration, Instant};

use papo_kit::Asker;
use papo_kit::cluster::{Cluster, Gateway, Process, ProcessExit, Shape, local};
use papo_protocol::log::Index;
use papo_service::{Failure, keys};
use papo_transport::ZmqContext;
use rustix::process::{Pid, WaitId, WaitIdOptions, waitid};
use serde_json::{Map, Value, json};

use crate::{footprint, old_chat};

/// One is enough, because every servidor does the same work for a write.
pub(super) const SERVIDOR: &str = "servidor-1";
const BROKER: &str = "broker-1";
/// The longest that a request or a command may take.
pub(super) const PATIENCE: Duration = Duration::from_mins(10);
/// The reasons for which a request is sent again.
const PASSING: [&str; 5] = ["rate_limited", "ahead", "not_ordered", "unknown", "unavailable"];
const RETRY_TIME: Duration = Duration::from_mins(1);
const RETRY_PAUSE: Duration = Duration::from_millis(100);
/// How often a running command is looked at.
const LOOK: Duration = Duration::from_millis(5);
const NO_RATE_LIMITS: [&str; 3] =
    ["--requests-per-token=0", "--requests-per-address=0", "--logins-per-address=0"];

/// The way that a request takes, which the form of its name shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Route {
    /// `publish`: a service of the protocol, over ZeroMQ.
    Service,
    /// `chat.postMessage`
    Slack,
    /// `GET /scim/v2/Users`
    Http,
    /// `papo people`
    Command,
}

impl Route {
    pub(super) fn of(name: &str) -> Self {
        if name.starts_with("papo ") {
            Self::Command
        } else if name.contains(" /") {
            Self::Http
        } else if name.contains('.') {
            Self::Slack
        } else {
            Self::Service
        }
    }
}

/// Who sends a request.
#[derive(Clone, Debug)]
pub(super) enum Sender {
    /// An operator, at the servidor.
    Operator,
    /// An operator, at the broker.
    Importer,
    /// A gateway in its own name.
    Gateway,
    /// The holder of this session or token.
    Bearer(String),
}

#[derive(Clone, Debug)]
pub(super) struct Request {
    pub(super) name: String,
    pub(super) sender: Sender,
    pub(super) keys: Map<String, Value>,
}

/// The answer to a request that has succeeded.
#[derive(Default)]
pub(super) struct Answer {
    /// For a command, the words that it has printed.
    pub(super) body: Value,
    pub(super) bytes: usize,
    /// What the process of a command took.
    pub(super) own_cpu_ms: f64,
    pub(super) own_peak_mib: f64,
}

/// A ZeroMQ connection.
pub(super) struct Line(Asker);

impl Line {
    pub(super) fn ask(&mut self, service: &str, mut keys: Value) -> Result<Answer, Failure> {
        if keys["request_id"].is_null() {
            keys["request_id"] = papo_client::RequestId::random().to_string().into();
        }
        let request = rmp_serde::to_vec_named(&json!({ "service": service, "data": keys }))?;
        let began = Instant::now();
        loop {
            let reply = self.0.put_frames(vec![request.clone()], PATIENCE);
            let reply = reply.ok_or_else(|| Failure::failed(format!("`{service}` has no answer")))?;
            // Some replies have bytes, which JSON's values cannot be read from.
            let body = serde_json::to_value(rmp_serde::from_slice::<rmpv::Value>(&reply)?)?["data"].take();
            match body["reason"].as_str().filter(|_| body["status"] == "erro") {
                None => return Ok(Answer { body, bytes: reply.len(), ..Answer::default() }),
                Some(reason) if PASSING.contains(&reason) && began.elapsed() < RETRY_TIME => {
                    sleep(RETRY_PAUSE);
                }
                Some(reason) => {
                    return Err(Failure::failed(format!("`{service}`: {reason}: {}", body["description"])));
                }
            }
        }
    }
}

pub(super) struct Chat {
    pub(super) gateway: Gateway,
    pub(super) cluster: Cluster,
    gateway_keys: ZmqContext,
    to_broker: Line,
    to_servidor: Line,
    importer: Line,
    /// Stands for the servers of mail and of pushes. It never answers, so no work of theirs is measured.
    pub(super) outside: TcpListener,
}

impl Chat {
    pub(super) fn start(dir: &Path, programs: Option<&Path>) -> Result<Self, Failure> {
        let outside = TcpListener::bind(local(0))?;
        let address = outside.local_addr()?;
        let shape = Shape { servidores: 1, brokers: 1, proxies: 1, ..Shape::default() };
        let mut cluster = Cluster::lay_out(shape, dir, &|_, _, port| local(port));
        cluster.comes_from(programs);
        cluster.process(SERVIDOR).add_arguments(&[
            format!("--smtp-url=smtp://{address}"),
            format!("--push-allow={address}"),
            "--mail-from=papo@example.org".to_owned(),
            "--page-url=http://localhost/".to_owned(),
        ]);
        // In 0.5.0, administrators cannot choose who registers.
        if programs.is_none() {
            cluster.process(SERVIDOR).add_arguments(&["--registration=auto".to_owned()]);
        }
        // One administrator sets the whole team up. These are variables, because releases without quotas ignore those.
        for quota in ["PAPO_ACCOUNT_DISK_QUOTA", "PAPO_ACCOUNT_WRITE_QUOTA", "PAPO_ACCOUNT_MEMORY_QUOTA"] {
            cluster.process(SERVIDOR).set_variable(quota, "1000GiB");
        }
        cluster.start_all();
        cluster.wait_until_whole();
        let gateway = Gateway::start(&cluster, "gateway", &NO_RATE_LIMITS);
        let gateway_keys =
            ZmqContext::with_keys(keys::read(&cluster.reach().keys.with_file_name(keys::GATEWAYS))?)?;
        let to_broker = connect(&gateway_keys, cluster.port(BROKER))?;
        let to_servidor = connect(&cluster.reach().context, cluster.port(SERVIDOR))?;
        let importer = connect(&cluster.reach().context, cluster.port(BROKER))?;
        Ok(Self { gateway, cluster, gateway_keys, to_broker, to_servidor, importer, outside })
    }

    /// Opens another connection with a gateway's keys.
    pub(super) fn connect(&self) -> Result<Line, Failure> {
        connect(&self.gateway_keys, self.cluster.port(BROKER))
    }

    /// Opens another connection with an operator's keys.
    pub(super) fn connect_operator(&self) -> Result<Line, Failure> {
        connect(&self.cluster.reach().context, self.cluster.port(SERVIDOR))
    }

    pub(super) fn pids(&mut self) -> Vec<u32> {
        self.cluster.processes().chain([self.gateway.process()]).filter_map(|process| process.pid()).collect()
    }

    /// The length of the log.
    pub(super) fn applied(&mut self) -> Result<Index, Failure> {
        let features = self.to_servidor.ask("features", json!({}))?;
        features.body["index"].as_u64().ok_or_else(|| Failure::failed("`features` has no index"))
    }

    /// Fails if the request is refused.
    pub(super) fn send(&mut self, request: &Request) -> Result<Answer, Failure> {
        let Request { name, sender, keys } = request;
        let mut keys = Value::Object(keys.clone());
        match (Route::of(name), sender) {
            (Route::Command, _) => self.run(name),
            (Route::Service, Sender::Operator) => self.to_servidor.ask(name, keys),
            (Route::Service, Sender::Importer) => self.importer.ask(name, keys),
            (Route::Service, Sender::Gateway) => self.to_broker.ask(name, keys),
            (Route::Service, Sender::Bearer(bearer)) => {
                keys["session"] = bearer.as_str().into();
                self.to_broker.ask(name, keys)
            }
            (Route::Slack, Sender::Bearer(bearer)) => self.fetch(&format!("POST /api/{name}"), bearer, &keys),
            (Route::Http, Sender::Bearer(bearer)) => self.fetch(name, bearer, &keys),
            (Route::Slack | Route::Http, _) => Err(Failure::failed("only a bearer can send this")),
        }
    }

    fn fetch(&self, request: &str, bearer: &str, keys: &Value) -> Result<Answer, Failure> {
        let sent = if request.starts_with("GET") { String::new() } else { keys.to_string() };
        let authorization = format!("authorization: Bearer {bearer}");
        let length = format!("content-length: {}", sent.len());
        let headers = [&authorization, &length, "content-type: application/json", "host: localhost"];
        let began = Instant::now();
        loop {
            // The kit's own way panics if an answer stalls, which must fail only this request.
            let mut stream = self.gateway.send_head(&format!("{request} HTTP/1.0"), &headers);
            stream.write_all(sent.as_bytes())?;
            let mut answer = Vec::new();
            stream.read_to_end(&mut answer)?;
            let head = answer.windows(4).position(|bytes| bytes == b"\r\n\r\n");
            let head = head.ok_or_else(|| Failure::failed(format!("`{request}` has no answer")))?;
            let (head, content) = (String::from_utf8_lossy(&answer[..head]), &answer[head + 4..]);
            let body: Value = serde_json::from_slice(content).unwrap_or_default();
            match head.split(' ').nth(1).unwrap_or_default() {
                "429" | "503" if began.elapsed() < RETRY_TIME => sleep(RETRY_PAUSE),
                status if status.starts_with('2') && body["ok"] != false => {
                    return Ok(Answer { body, bytes: content.len(), ..Answer::default() });
                }
                status => return Err(Failure::failed(format!("`{request}`: {status} {body}"))),
            }
        }
    }

    /// Runs a command. What it writes to the path of its last argument counts as its answer too.
    fn run(&mut self, line: &str) -> Result<Answer, Failure> {
        let arguments: Vec<_> = line.split(' ').skip(1).map(str::to_owned).collect();
        let written =
            arguments.last().map(|last| self.cluster.folder().join(last)).filter(|path| !path.exists());
        let log = self.cluster.folder().join("command.log");
        fs::write(&log, "")?;
        let mut command = Process::from_folder(self.cluster.programs(), line, "papo", arguments, log.clone());
        for (variable, process) in
            [("PAPO_FROM", SERVIDOR), ("PAPO_SERVIDOR", SERVIDOR), ("PAPO_BROKER", BROKER)]
        {
            command.set_variable(variable, &local(self.cluster.port(process)).to_string());
        }
        command.set_variable("PAPO_KEYS", &self.cluster.reach().keys.display().to_string());
        let (own_cpu_ms, own_peak_mib) = run_to_end(&mut command)?;
        let printed = fs::read_to_string(log)?;
        if command.ended() != Some(ProcessExit::Exited(0)) {
            return Err(Failure::failed(format!("`{line}`: {}", command.log_tail(3).replace('\n', " "))));
        }
        let written = written.and_then(|path| old_chat::size(&path).ok()).unwrap_or(0);
        let bytes = printed.len() + usize::try_from(written)?;
        Ok(Answer { body: printed.split_whitespace().collect(), bytes, own_cpu_ms, own_peak_mib })
    }

    /// The methods that the gateway names when it is asked for one that it lacks.
    pub(super) fn slack_methods(&self) -> Result<Vec<String>, Failure> {
        let refusal =
            self.gateway.send("POST /api/no.method", &["accept-language: en"], b"").body.to_string();
        let list = refusal.split_once("these methods: ").and_then(|(_, rest)| rest.split_once(".\""));
        let (list, _) =
            list.ok_or_else(|| Failure::failed(format!("the gateway lists no methods: {refusal}")))?;
        Ok(list.split(", ").map(str::to_owned).collect())
    }

    /// The commands that `papo --help` lists.
    pub(super) fn commands(&mut self) -> Result<Vec<String>, Failure> {
        self.run("papo --help")?;
        let help = fs::read_to_string(self.cluster.folder().join("command.log"))?;
        let listed = help.lines().take_while(|line| *line != "Options:");
        let names = listed.filter_map(|line| line.strip_prefix("  ")?.split(' ').next());
        Ok(names.filter(|name| !name.is_empty()).map(|name| format!("papo {name}")).collect())
    }
}

fn connect(context: &ZmqContext, port: u16) -> Result<Line, Failure> {
    Ok(Line(Asker::new(context, local(port).into())?))
}

/// Returns its processor time in milliseconds, and its peak memory in MiB.
fn run_to_end(command: &mut Process) -> Result<(f64, f64), Failure> {
    let (began, mut peak) = (Instant::now(), 0.0);
    command.start();
    let pid = command.pid().and_then(|pid| Pid::from_raw(pid.cast_signed())).expect("it has started");
    // The kernel shows the peak only while the process runs, and its time only until it is waited for.
    let has_ended = WaitIdOptions::EXITED | WaitIdOptions::NOHANG | WaitIdOptions::NOWAIT;
    while waitid(WaitId::Pid(pid), has_ended)?.is_none() {
        if began.elapsed() > PATIENCE {
            return Err(Failure::failed(format!("`{}` does not end", command.name())));
        }
        peak = footprint::peak(command).unwrap_or(peak);
        sleep(LOOK);
    }
    Ok((1000.0 * footprint::seconds(footprint::ticks(command)?), peak))
}
