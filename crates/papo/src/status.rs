//! `papo status`: the status of every servidor, side by side.

mod archive;
mod findings;
mod help;
mod table;

use std::collections::{BTreeMap, BTreeSet};
use std::ffi::OsString;
use std::process::ExitCode;
use std::thread;
use std::time::{Duration, Instant, SystemTime};

use papo_archive::in_parallel;
use papo_protocol::Refusal;
use papo_protocol::clock::{Lamport, WallTime};
use papo_protocol::log::Index;
use papo_protocol::operation::SendToChannel;
use papo_protocol::wire::names;
use papo_protocol::wire::reply::{Answer, Reason, Role, Status};
use papo_protocol::wire::request::{Body, Request};
use papo_service::{Boot, Failure, LocalChat, Settings};
pub(crate) use papo_status::place_name;
use papo_status::{Note, Place, Problem};
use papo_transport::{HostPort, KEYS_REMEDY, ZmqContext};
use serde::Serialize;
use uuid::Uuid;

use self::archive::Archiving;
use self::findings::Finding;
use crate::ask::{Client, hint, resolve};
use crate::upgrade::{self, FINISH};
use crate::{members, operator};

/// Shows which servidores are alive, which one coordinates, how far each has applied the log, and their clocks and disks
///
/// Asks one servidor through a broker, and then directly every servidor that it knows. If no broker answers, it asks
/// the servidores given by --servidor, or those on this machine. It also shows each destination of the archive, and everything
/// that needs an operator, the first cause first. That includes brokers, proxies and gateways that keep people from chatting.
///
/// Exit codes: 0 there is a coordinator and every servidor answered, 1 otherwise, 64 usage, 78 configuration. With --check,
/// 0 also means that nothing needs an operator.
#[derive(clap::Parser)]
#[command(name = "papo status", version, after_long_help = help::REFERENCE)]
pub(crate) struct StatusSettings {
    /// Client addresses of the brokers [default: 127.0.0.1:5557]
    #[arg(long, value_name = "HOST:PORT,...", value_delimiter = ',')]
    broker: Vec<HostPort>,
    /// Servidores to ask directly, in addition to those that the others know
    #[arg(long, value_name = "HOST:PORT,...", value_delimiter = ',')]
    servidor: Vec<HostPort>,
    /// Names of the initial servidores. Before the cluster has formed, those that do not answer are reported
    #[arg(long, value_name = "NAME,...", value_delimiter = ',')]
    genesis: Vec<String>,
    /// Also test a write: a majority must store it, and every servidor must apply it within the timeout. It is
    /// invisible in the chat
    #[arg(long)]
    write: bool,
    /// Fail if anything needs an operator, such as a gateway that hangs, an archive that is not whole or a full disk
    #[arg(long)]
    check: bool,
    /// Fail if the chat has a lower cluster version than this, because an upgrade is unfinished. --check alone lets that pass
    #[arg(long, value_name = "VERSION")]
    min_cluster_version: Option<u32>,
    /// Timeout for each answer
    #[arg(long, value_name = "TIME", default_value = "2s", value_parser = papo_service::duration)]
    timeout: Duration,
    /// Print JSON instead of a table
    #[arg(long)]
    json: bool,
    #[command(flatten)]
    local: LocalChat,
}

impl Settings for StatusSettings {
    fn has_public_output(&self) -> bool {
        true
    }
}

/// The interval at which `--write` checks whether every servidor has applied the write.
const PAUSE: Duration = Duration::from_millis(100);
/// How long to wait for a further servidor, once one has answered.
const PEER_PATIENCE: Duration = Duration::from_secs(2);

/// The collected status of the system.
#[derive(Debug, Serialize)]
struct Overview {
    /// The coordinator of the highest epoch. Empty if none is known.
    coordinator: String,
    coordinator_since: String,
    epoch: u64,
    /// The cluster version in force; 0 if unknown.
    cluster_version: u32,
    /// The highest cluster version that a servidor supports, and the release of that servidor.
    supported_version: u32,
    release: String,
    /// Whether there is a coordinator and every servidor answered.
    healthy: bool,
    servidores: Vec<Row>,
    #[serde(flatten)]
    archiving: Archiving,
    /// The requests that failed and why, the keys that are refused, and a release or a cluster version that is too old.
    problems: Vec<String>,
    /// What makes `--check` fail.
    needs_operator: Vec<Finding<Problem>>,
    /// What is worth knowing, but fails nothing.
    notes: Vec<Finding<Note>>,
    /// The gateways that report.
    gateways: Vec<String>,
    #[serde(skip)]
    are_keys_refused: bool,
}

/// A servidor.
#[derive(Debug, Serialize)]
struct Row {
    name: String,
    /// Its own report, or `None` if it did not answer.
    #[serde(flatten)]
    status: Option<Status>,
    answered: bool,
}

pub(crate) fn run(arguments: Vec<OsString>) -> ExitCode {
    papo_service::run_tool_from(arguments, show)
}

fn show(boot: Boot<StatusSettings>) -> Result<(), Failure> {
    let Boot { settings, context, .. } = boot;
    let written = settings.write.then(|| write(&context, &settings)).transpose()?;
    let deadline = Instant::now() + settings.timeout;
    let mut overview = look(&context, &settings);
    while written.is_some_and(|index| !overview.has_everywhere(index)) {
        if Instant::now() >= deadline {
            overview.healthy = false;
            overview.problems.push("not every servidor has applied the write".to_owned());
            break;
        }
        thread::sleep(PAUSE);
        overview = look(&context, &settings);
    }
    if settings.json {
        // As a value first: a servidor's own report repeats its name, and JSON should have it once.
        println!("{:#}", serde_json::to_value(&overview)?);
    } else {
        print!("{}", table::render(&overview, SystemTime::now()));
    }
    let is_unexplained = overview.servidores.is_empty() && overview.key_problem().is_none();
    let hint = if is_unexplained { hint(&context) } else { "" };
    let outdated = || overview.outdated(settings.min_cluster_version?);
    let checked = overview.findings().filter(|_| settings.check);
    let trouble = checked.or_else(|| Some(overview.trouble()? + hint)).or_else(outdated);
    trouble.map_or(Ok(()), |trouble| Err(Failure::failed(trouble)))
}

impl Overview {
    /// The problem with this command's key. It hides everything else.
    fn key_problem(&self) -> Option<&Finding<Problem>> {
        self.needs_operator
            .first()
            .filter(|finding| matches!(finding.facts, Problem::NoKey | Problem::WrongKey))
    }

    /// The main problem in one sentence, or `None` if everything is fine.
    fn trouble(&self) -> Option<String> {
        if let Some(finding) = self.key_problem().filter(|_| !self.healthy) {
            return Some(finding.to_string());
        }
        let missing: Vec<&str> =
            self.servidores.iter().filter(|row| !row.answered).map(|row| row.name.as_str()).collect();
        let trouble = match (self.healthy, &missing[..]) {
            (true, _) => return None,
            (false, _) if self.servidores.is_empty() => "no servidor answered".to_owned(),
            (false, []) => "there is no coordinator".to_owned(),
            (false, missing) => format!("no answer from {}", missing.join(", ")),
        };
        Some(if self.are_keys_refused {
            format!("{trouble}, and keys are refused. {KEYS_REMEDY}")
        } else {
            trouble
        })
    }

    /// Says how many problems need an operator, if any does.
    fn findings(&self) -> Option<String> {
        match &self.needs_operator[..] {
            [] => None,
            [only] => Some(format!("a problem needs an operator. {only}")),
            all @ [first, ..] => Some(format!("{} problems need an operator. {first}", all.len())),
        }
    }

    /// Asks for the finish of an upgrade, if the cluster version is below `least`.
    fn outdated(&self, least: u32) -> Option<String> {
        let version = self.cluster_version;
        (version < least).then(|| {
            format!(
                "the chat is at cluster version {version}, and needs at least version {least}: run `{FINISH}`. If a servidor still \
                 runs an earlier release, first stop all, replace them and start them (CHANGELOG.md)"
            )
        })
    }
}

impl StatusSettings {
    /// The brokers given on the command line, or the one on this machine.
    fn brokers(&self) -> Vec<HostPort> {
        self.local.brokers(&self.broker)
    }
}

/// Stores an entry that changes nothing. It publishes in a channel whose name is invalid, which is only refused when
/// the entry is applied. It does not register its author's name either.
///
/// The message is sent as an import, because that is the only write through a broker that needs a key and no account.
fn write(context: &ZmqContext, settings: &StatusSettings) -> Result<Index, Failure> {
    let name = |text| names::refer(text).expect("it is short");
    let publish = SendToChannel::new(name(":").into(), "papo status --write".into());
    let import =
        Body::Import { operation: publish.into(), time: WallTime::UNIX_EPOCH, clock: Lamport::default() };
    let request = Request {
        author: Some(name("papo")),
        request_id: Some(Uuid::new_v4().simple().to_string()),
        // No part of the log has this message, so the servidor need not search for it.
        known: Some(Index::MAX),
        ..Request::new(import)
    };
    let reply = Client::new(context, &settings.brokers(), settings.timeout)?.reply(&request)?;
    match reply.answer {
        Err(failure) if failure.reason == Reason::Refused(Refusal::NoSuchChannel) => Ok(reply.index),
        Err(failure) => Err(Failure::failed(format!("cannot write: {failure}"))),
        Ok(_) => Err(Failure::broken_invariant("a message was accepted in an impossible channel")),
    }
}

fn look(context: &ZmqContext, settings: &StatusSettings) -> Overview {
    let mut found = StatusSearch { founders: settings.genesis.clone(), ..StatusSearch::default() };
    found.take(ask_one(context, &settings.brokers(), settings.timeout));
    found.ask_all(context, &settings.servidor, settings.timeout);
    if found.answered.is_empty() {
        // A name may stand for several servidores, and the time was up before a second one was tried.
        let names = settings.servidor.chunks(1).flat_map(resolve).filter(|addresses| addresses.len() > 1);
        let addresses: Vec<_> = names.flatten().map(HostPort::from).collect();
        found.ask_all(context, &addresses, settings.timeout);
    }
    if found.answered.is_empty() {
        found.ask_all(context, &members::alone(&settings.local), settings.timeout);
    }
    // If a broker was given, an unrelated `papo local` on this machine must not answer.
    if found.answered.is_empty() && settings.broker.is_empty() {
        found.ask_all(context, &members::of_papo_local(&settings.local), settings.timeout);
    }
    found.ask_peers(context, settings.timeout);
    found.refused_by = context.refusals().of_our_keys(Duration::MAX);
    if found.answered.is_empty() {
        found.key_problem = found.shut_out(context, &settings.brokers());
    }
    let mut overview = found.overview();
    if let Some(folder) = settings.local.folder().filter(|_| settings.broker.is_empty()) {
        findings::add_causes(&mut overview.needs_operator, folder);
    }
    overview
}

/// The places of the archive, as these servidores and their peers know them.
pub(crate) fn places(context: &ZmqContext, servidores: &[HostPort]) -> Result<Vec<Place>, Failure> {
    let mut found = StatusSearch::default();
    found.take(Ok(ask_one(context, servidores, operator::PATIENCE)?));
    found.ask_peers(context, PEER_PATIENCE);
    Ok(found.overview().archiving.archives)
}

/// The results so far.
#[derive(Default)]
struct StatusSearch {
    answered: BTreeMap<String, Status>,
    founders: Vec<String>,
    asked: Vec<HostPort>,
    /// The addresses that have refused the keys of this command.
    refused_by: Vec<String>,
    /// Why nothing has answered, if the cause is this command's key.
    key_problem: Option<Problem>,
    problems: Vec<String>,
}

impl StatusSearch {
    fn ask_all(&mut self, context: &ZmqContext, servidores: &[HostPort], timeout: Duration) {
        let answers = in_parallel(servidores, |at| {
            let client = Client::new(context, std::slice::from_ref(at), timeout);
            (at.clone(), client.map(Client::without_hint).and_then(status_of))
        });
        for (at, answer) in answers {
            self.take(answer);
            self.asked.push(at);
        }
    }

    fn ask_peers(&mut self, context: &ZmqContext, timeout: Duration) {
        // A second round for servidores that are known only to those asked in the first.
        for _ in 0..2 {
            self.ask_all(context, &self.unasked(), timeout);
        }
    }

    fn take(&mut self, answer: Result<Status, Failure>) {
        match answer {
            Ok(status) => _ = self.answered.insert(status.name.clone(), status),
            Err(failure) => self.problems.push(failure.to_string()),
        }
    }

    /// Tells a chat that does not answer this command from one that does not run.
    fn shut_out(&self, context: &ZmqContext, brokers: &[HostPort]) -> Option<Problem> {
        if context.has_keys() {
            return (!self.refused_by.is_empty()).then_some(Problem::WrongKey);
        }
        let addresses = brokers.chunks(1).chain(self.asked.chunks(1)).flat_map(resolve).flatten();
        (!members::listening(addresses).is_empty()).then_some(Problem::NoKey)
    }

    /// One sentence for each side that refuses keys or is refused.
    fn refusals(&self) -> Vec<String> {
        let mut sides = vec![("the keys of this command are refused by".to_owned(), &self.refused_by)];
        for (name, status) in &self.answered {
            sides.push((format!("the keys of {name} are refused by"), &status.keys_refused_by));
            sides.push((format!("{name} refuses the keys of"), &status.refuses_keys_of));
        }
        sides.retain(|(_, addresses)| !addresses.is_empty());
        sides.into_iter().map(|(side, addresses)| format!("{side} {}", addresses.join(", "))).collect()
    }

    /// The addresses of known servidores that were not asked yet.
    fn unasked(&self) -> Vec<HostPort> {
        let peers = self.answered.values().flat_map(papo_status::known_peers);
        let mut unasked = BTreeMap::new();
        for peer in peers.filter(|peer| !self.answered.contains_key(&peer.name)) {
            if let Ok(address) = peer.address.parse::<HostPort>()
                && !self.asked.contains(&address)
            {
                unasked.insert(&peer.name, address);
            }
        }
        unasked.into_values().collect()
    }

    fn overview(mut self) -> Overview {
        // A follower knows only since when it has followed.
        let informed = self.answered.values().filter(|status| !status.coordinator.is_empty());
        let newest = informed.max_by_key(|status| (status.epoch, status.name == status.coordinator));
        let (coordinator, coordinator_since) =
            newest.map(|s| (s.coordinator.clone(), s.coordinator_since.clone())).unwrap_or_default();
        let epoch = self.answered.values().map(|status| status.epoch).max().unwrap_or(0);
        let statuses: Vec<&Status> = self.answered.values().collect();
        let names = papo_status::expected_names(&statuses, &self.founders);
        let cluster_version = self.answered.values().map(|status| status.cluster_version).max().unwrap_or(0);
        let builds = self.answered.values().map(|status| (status.supported_version, status.release.clone()));
        let (supported_version, release) = builds.max().unwrap_or_default();
        let mut refusals = self.refusals();
        let builds = statuses.iter().map(|status| (status.name.as_str(), status.supported_version));
        let too_old = upgrade::too_old(cluster_version, builds);
        let missing: Vec<_> =
            names.iter().map(String::as_str).filter(|name| !self.answered.contains_key(*name)).collect();
        if self.key_problem.is_some() || papo_status::lacks_key(&statuses) {
            // Servidores ignore strangers, so these requests were bound to fail.
            self.problems.clear();
            refusals.clear();
        }
        let serves = |status: &&Status| status.details.as_ref().is_some_and(|details| details.serving);
        if !statuses.iter().any(serves) && !papo_status::log_problems(&statuses).is_empty() {
            // A broker has no servidor to ask then, so its silence is no sign of a stopped chat or of wrong keys.
            self.problems.clear();
        }
        let judged =
            self.key_problem.map_or_else(|| papo_status::judge(&statuses, &missing), |only| vec![only]);
        let needs_operator = judged.into_iter().map(Finding::from).collect();
        let notes = papo_status::notes(&statuses, papo_service::wall_time());
        let notes = notes.into_iter().map(Finding::from).collect();
        let gateways = papo_status::running_gateways(&statuses);
        let archiving = Archiving::of(&statuses);
        let mut answered = self.answered;
        let servidores: Vec<Row> = names
            .into_iter()
            .map(|name| {
                // The findings have what the details say.
                let status = answered.remove(&name).map(|status| Status { details: None, ..status });
                Row { name, answered: status.is_some(), status }
            })
            .collect();
        let coordinates =
            |row: &Row| row.status.as_ref().is_some_and(|status| status.role == Role::Coordinator);
        let healthy = servidores.iter().any(coordinates) && servidores.iter().all(|row| row.answered);
        Overview {
            coordinator,
            coordinator_since,
            epoch,
            cluster_version,
            supported_version,
            release,
            healthy,
            servidores,
            archiving,
            needs_operator,
            notes,
            gateways,
            are_keys_refused: !refusals.is_empty(),
            problems: self.problems.into_iter().chain(refusals).chain(too_old).collect(),
        }
    }
}

impl Overview {
    fn has_everywhere(&self, index: Index) -> bool {
        self.servidores.iter().all(|row| row.status.as_ref().is_some_and(|status| status.applied >= index))
    }
}

/// Asks every address of these names at once, and returns those that answer.
pub(crate) fn ask_each(
    context: &ZmqContext,
    names: &[HostPort],
    timeout: Duration,
) -> Vec<(HostPort, Status)> {
    let addresses: BTreeSet<_> = names.chunks(1).flat_map(resolve).flatten().collect();
    let ask = |at: HostPort| Some((at.clone(), ask_one(context, &[at], timeout).ok()?));
    in_parallel(addresses.into_iter().map(HostPort::from), ask).into_iter().flatten().collect()
}

/// The answers of every address of these names, and of the servidores that those know.
pub(crate) fn ask_with_peers(context: &ZmqContext, names: &[HostPort], timeout: Duration) -> Vec<Status> {
    let mut found = StatusSearch::default();
    for (at, status) in ask_each(context, names, timeout) {
        found.take(Ok(status));
        found.asked.push(at);
    }
    found.ask_peers(context, PEER_PATIENCE);
    found.answered.into_values().collect()
}

pub(crate) fn ask_one(context: &ZmqContext, at: &[HostPort], timeout: Duration) -> Result<Status, Failure> {
    status_of(Client::new(context, at, timeout)?)
}

fn status_of(mut client: Client) -> Result<Status, Failure> {
    match client.ask(&Request::new(Body::Status))? {
        // Release 0.1.0 does not report these keys, and must be named as too old.
        Answer::Status(status) if status.supported_version == 0 => Ok(Status {
            cluster_version: 1,
            supported_version: 1,
            release: status.version.clone(),
            ..*status
        }),
        Answer::Status(status) => Ok(*status),
        _ => Err(Failure::failed("unexpected answer")),
    }
}

#[cfg(test)]
mod tests;
