//! Everything that needs an operator.

use papo_protocol::log::Index;
use papo_protocol::wire::reply::{Role, Status};
use serde::Serialize;
use strum::IntoStaticStr;

use crate::{Flaw, OLDEST_PEER_VERSION, coordinator, log, places, reach};

/// The same limit as that of the alert `PapoDiskFillsUp`.
const LEAST_FREE_PERCENT: u128 = 15;
/// Timestamps may be this far ahead of the machines' clocks.
const MOST_AHEAD_MS: u64 = 60_000;

/// Something that needs an operator. The list is exhaustive, so that a program which lacks the words for one does not compile.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, IntoStaticStr)]
#[serde(tag = "kind", rename_all = "snake_case")]
#[strum(serialize_all = "snake_case")]
#[allow(missing_docs, reason = "the variants explain their fields")]
pub enum Problem {
    /// No servidor has answered.
    NoAnswer,
    /// None of those that have answered coordinates.
    NoCoordinator,
    /// A servidor has not answered.
    Missing { servidor: String },
    /// Two servidores belong to different chats, or have different digests at one entry.
    Diverged { servidor: String, other: String },
    /// The log of a servidor cannot grow.
    DiskFull { servidor: String },
    /// The disk of a servidor has only its reserve left.
    DiskReserve { servidor: String },
    /// The disk of a servidor is nearly full.
    DiskFillsUp { servidor: String },
    /// Other services refuse the keys of a servidor.
    KeysRefused { servidor: String },
    /// A servidor does not hear another one, which runs.
    CutOff { servidor: String, other: String },
    /// There is a coordinator, but a servidor does not vote, does not serve, or is far behind.
    NotReady { servidor: String },
    /// The chat is a restored copy that was not promoted.
    Rehearsal,
    /// Nothing can be judged, because the asker has no operator's key.
    NoKey,
    /// Nothing can be judged, because the asker's key is refused.
    WrongKey,
    /// The path of a servidor's data no longer leads to its log.
    FolderGone { servidor: String },
    /// The data of a servidor was set aside, and there is no coordinator to copy from.
    SetAside { servidor: String },
    /// No servidor hears a broker.
    NoBroker,
    /// No gateway hears what the coordinator publishes.
    NoProxy,
    /// A gateway should run, but none reports.
    NoGateway,
    /// The web server of a gateway does not get on.
    GatewayStuck { gateway: String },
    /// A gateway hears no publications, although another one does.
    GatewayCutOff { gateway: String },
    /// Nobody has a good copy of some files. `files` has the ids of the first ones.
    FilesLost { count: u64, files: Vec<String> },
    /// A servidor has failed to repair its copies of some files.
    FilesUnmended { servidor: String, count: u64 },
    /// A servidor no longer repairs some files, because its copies keep vanishing.
    FilesGivenUp { servidor: String, count: u64 },
    /// The disk of a servidor refuses to remove deleted files.
    FilesUnerased { servidor: String },
    /// No servidor has some entries of the log. `entries` has the first ones, and `place` is an archive that should have them.
    EntriesLost { count: u64, entries: Vec<Index>, place: Option<String> },
    /// The same for entries of which only a text or a name is lost.
    TextsLost { count: u64, entries: Vec<Index>, place: Option<String> },
    /// A servidor has failed to repair some entries of its log.
    EntriesUnmended { servidor: String, count: u64, entries: Vec<Index> },
    /// A servidor neither votes nor serves until another one gives it an entry.
    WaitsForEntry { servidor: String, entries: [Index; 1] },
    /// Damage has cost a servidor its vote, and there is no coordinator to give it back.
    VoteLost { servidor: String },
    /// New messages get timestamps in the future.
    ClockAhead { ahead_ms: u64 },
    /// The mail server takes no mails. `reason` is what the last attempt has shown.
    Mail { reason: String },
    /// The coordinator cannot use LiveKit. `reason` is what the last attempt has shown.
    Calls { reason: String },
    /// A place of the archive has a flaw. `reason` is what its archiver says.
    Archive { place: String, flaw: Flaw, reason: String, silent_ms: u64, behind_ms: u64 },
}

/// The order in which problems are listed.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Urgency {
    /// A restart, which other problems suggest, would lose data.
    DataAtRisk,
    Cause,
    Outage,
    Other,
}

impl Problem {
    const fn urgency(&self) -> Urgency {
        match self {
            Self::FolderGone { .. } | Self::SetAside { .. } => Urgency::DataAtRisk,
            Self::NoKey
            | Self::WrongKey
            | Self::KeysRefused { .. }
            | Self::Diverged { .. }
            | Self::DiskFull { .. }
            | Self::DiskReserve { .. }
            | Self::EntriesLost { .. }
            | Self::EntriesUnmended { .. }
            | Self::WaitsForEntry { .. }
            | Self::VoteLost { .. } => Urgency::Cause,
            Self::NoAnswer
            | Self::NoCoordinator
            | Self::NoBroker
            | Self::NoProxy
            | Self::NoGateway
            | Self::GatewayStuck { .. }
            | Self::GatewayCutOff { .. } => Urgency::Outage,
            Self::Missing { .. }
            | Self::CutOff { .. }
            | Self::NotReady { .. }
            | Self::DiskFillsUp { .. }
            | Self::TextsLost { .. }
            | Self::FilesLost { .. }
            | Self::FilesUnmended { .. }
            | Self::FilesGivenUp { .. }
            | Self::FilesUnerased { .. }
            | Self::ClockAhead { .. }
            | Self::Rehearsal
            | Self::Mail { .. }
            | Self::Calls { .. }
            | Self::Archive { .. } => Urgency::Other,
        }
    }
}

/// Whether the servidores have answered as they answer strangers.
pub fn lacks_key(servidores: &[&Status]) -> bool {
    servidores
        .iter()
        .any(|servidor| servidor.details.is_none() && servidor.supported_version >= OLDEST_PEER_VERSION)
}

/// Lists what needs an operator, the first cause first. `missing` names the servidores that should have answered too.
pub fn judge(servidores: &[&Status], missing: &[&str]) -> Vec<Problem> {
    let Some(furthest) = servidores.iter().max_by_key(|it| it.applied) else {
        return vec![Problem::NoAnswer];
    };
    if lacks_key(servidores) {
        return vec![Problem::NoKey];
    }
    let coordinator = coordinator(servidores);
    let has_coordinator = coordinator.is_some();
    let mut problems: Vec<_> =
        servidores.iter().filter_map(|servidor| folder_problem(servidor, has_coordinator)).collect();
    problems.extend(log::log_problems(servidores));
    let disabled = servidores
        .iter()
        .filter(|servidor| log::cannot_vote(servidor) || folder_problem(servidor, has_coordinator).is_some());
    let have_disks_cost_the_majority = 2 * disabled.count() >= servidores.len() + missing.len();
    if !has_coordinator && !have_disks_cost_the_majority {
        problems.push(Problem::NoCoordinator);
    }
    problems.extend(reach::problems(servidores));
    problems.extend(missing.iter().map(|name| Problem::Missing { servidor: (*name).to_owned() }));
    for (position, status) in servidores.iter().enumerate() {
        if let Some(other) = servidores[..position].iter().find(|it| have_diverged(status, it)) {
            problems.push(Problem::Diverged { servidor: status.name.clone(), other: other.name.clone() });
        }
    }
    // Without its folder, a servidor is not ready and misses its files.
    let with_folder = || {
        servidores
            .iter()
            .copied()
            .filter(|servidor| servidor.details.as_ref().is_none_or(|details| !details.folder_gone))
    };
    for servidor in with_folder() {
        problems.extend(disk_problem(servidor));
        problems.extend(cluster_problem(servidor, servidores, has_coordinator));
    }
    let with_chat = || with_folder().filter(|servidor| !log::is_waiting(servidor));
    problems.extend(lost_files(with_chat()));
    problems.extend(with_chat().flat_map(copy_problems));
    let ahead_ms = coordinator
        .and_then(|servidor| servidor.details.as_ref())
        .map_or(0, |details| details.clock.ahead_ms);
    if ahead_ms > MOST_AHEAD_MS {
        problems.push(Problem::ClockAhead { ahead_ms });
    }
    if furthest.rehearsal && !log::is_waiting(furthest) {
        problems.push(Problem::Rehearsal);
    }
    // Without a coordinator, every archiver waits or goes unheard.
    problems.extend(places(servidores).into_iter().filter(|_| has_coordinator).filter_map(|place| {
        Some(Problem::Archive {
            flaw: place.flaw?,
            place: place.name,
            reason: place.archive.problem,
            silent_ms: place.archive.silent_ms,
            behind_ms: place.archive.behind_ms,
        })
    }));
    let mail = servidores.iter().find_map(|it| it.details.as_ref()?.mail_problem.clone());
    problems.extend(mail.map(|reason| Problem::Mail { reason }));
    let calls = coordinator.and_then(|servidor| servidor.details.as_ref()?.calls_problem.clone());
    problems.extend(calls.map(|reason| Problem::Calls { reason }));
    problems.sort_by_key(Problem::urgency);
    problems
}

fn folder_problem(status: &Status, has_coordinator: bool) -> Option<Problem> {
    let servidor = status.name.clone();
    if status.details.as_ref()?.folder_gone {
        return Some(Problem::FolderGone { servidor });
    }
    (status.details.as_ref()?.set_aside && !has_coordinator).then_some(Problem::SetAside { servidor })
}

/// Each servidor finds the same lost files, at its own pace.
fn lost_files<'a>(servidores: impl Iterator<Item = &'a Status>) -> Option<Problem> {
    let health = &servidores
        .filter_map(|servidor| servidor.details.as_ref())
        .max_by_key(|details| details.files.lost)?
        .files;
    let files = health.lost_files.iter().map(ToString::to_string).collect();
    (health.lost > 0).then_some(Problem::FilesLost { count: health.lost, files })
}

fn copy_problems(status: &Status) -> Vec<Problem> {
    let mut problems = Vec::new();
    let Some(files) = status.details.as_ref().map(|details| &details.files) else { return problems };
    if files.unmended > 0 {
        problems.push(Problem::FilesUnmended { servidor: status.name.clone(), count: files.unmended });
    }
    if files.given_up > 0 {
        problems.push(Problem::FilesGivenUp { servidor: status.name.clone(), count: files.given_up });
    }
    if files.unerased > 0 {
        problems.push(Problem::FilesUnerased { servidor: status.name.clone() });
    }
    problems
}

fn have_diverged(one: &Status, other: &Status) -> bool {
    let are_founded = !one.cluster.is_empty() && !other.cluster.is_empty();
    let are_comparable = one.applied == other.applied && !log::is_waiting(one) && !log::is_waiting(other);
    are_founded && one.cluster != other.cluster || are_comparable && one.digest != other.digest
}

fn disk_problem(status: &Status) -> Option<Problem> {
    let servidor = status.name.clone();
    if status.details.as_ref().is_some_and(|details| details.disk_full) {
        return Some(Problem::DiskFull { servidor });
    }
    if status.details.as_ref().is_some_and(|details| details.disk_reserve) {
        return Some(Problem::DiskReserve { servidor });
    }
    let free = u128::from(status.disk_free_bytes);
    let total = free + u128::from(status.disk_bytes);
    (100 * free < LEAST_FREE_PERCENT * total).then_some(Problem::DiskFillsUp { servidor })
}

/// Only the first cause is named, because it brings about the later ones.
fn cluster_problem(status: &Status, all: &[&Status], has_coordinator: bool) -> Option<Problem> {
    let servidor = status.name.clone();
    if !status.keys_refused_by.is_empty() {
        return Some(Problem::KeysRefused { servidor });
    }
    // One name may have had several disks, and the live one counts.
    let hears =
        |name: &str| status.peers.iter().filter(|peer| peer.name == name).map(|peer| peer.alive).max();
    let mut others = all.iter().map(|it| &it.name).filter(|name| **name != servidor);
    if let Some(other) = others.find(|name| hears(name) == Some(false)).cloned() {
        return Some(Problem::CutOff { servidor, other });
    }
    let is_ready = matches!(status.role, Role::Coordinator | Role::Follower)
        && status.catch_up_to.is_none()
        && status.details.as_ref().is_none_or(|details| details.serving || details.disk_full);
    (has_coordinator && !is_ready && !log::is_waiting(status)).then_some(Problem::NotReady { servidor })
}
