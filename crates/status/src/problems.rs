//! Everything that needs an operator.

use papo_wire::reply::{Role, Status};
use serde::Serialize;
use strum::IntoStaticStr;

use crate::{Flaw, Servidor, places};

/// The same limit as that of the alert `PapoDiskFillsUp`.
const LEAST_FREE_PERCENT: u128 = 15;
/// Builds that support this cluster version send details to everybody with a key.
const DETAILS_VERSION: u32 = 4;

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
    /// The servidores tell nothing about archives, because the asker has no key.
    NoKey,
    /// The mail server takes no mails. `reason` is what the last attempt has shown.
    Mail { reason: String },
    /// A place of the archive has a flaw. `reason` is what its archiver says.
    Archive { place: String, flaw: Flaw, reason: String, silent_ms: u64, behind_ms: u64 },
}

/// Lists what needs an operator. `missing` names the servidores that should have answered too.
pub fn judge(servidores: &[Servidor<'_>], missing: &[&str]) -> Vec<Problem> {
    let Some(furthest) = servidores.iter().max_by_key(|it| it.status.applied) else {
        return vec![Problem::NoAnswer];
    };
    let mut problems = Vec::new();
    let has_coordinator = servidores.iter().any(|it| it.status.role == Role::Coordinator);
    if !has_coordinator {
        problems.push(Problem::NoCoordinator);
    }
    problems.extend(missing.iter().map(|name| Problem::Missing { servidor: (*name).to_owned() }));
    for (position, Servidor { status, .. }) in servidores.iter().enumerate() {
        if let Some(other) = servidores[..position].iter().find(|it| have_diverged(status, it.status)) {
            problems
                .push(Problem::Diverged { servidor: status.name.clone(), other: other.status.name.clone() });
        }
    }
    for servidor in servidores {
        problems.extend(disk_problem(servidor));
        problems.extend(cluster_problem(servidor, servidores, has_coordinator));
    }
    if furthest.status.rehearsal {
        problems.push(Problem::Rehearsal);
    }
    if servidores.iter().any(|it| it.details.is_none() && it.status.supported_version >= DETAILS_VERSION) {
        problems.push(Problem::NoKey);
    }
    problems.extend(places(servidores).into_iter().filter_map(|place| {
        Some(Problem::Archive {
            flaw: place.flaw?,
            place: place.name,
            reason: place.archive.problem,
            silent_ms: place.archive.silent_ms,
            behind_ms: place.archive.behind_ms,
        })
    }));
    let mail = servidores.iter().find_map(|it| it.details?.mail_problem.clone());
    problems.extend(mail.map(|reason| Problem::Mail { reason }));
    problems
}

fn have_diverged(one: &Status, other: &Status) -> bool {
    let are_founded = !one.cluster.is_empty() && !other.cluster.is_empty();
    are_founded && one.cluster != other.cluster || one.applied == other.applied && one.digest != other.digest
}

fn disk_problem(&Servidor { status, details }: &Servidor<'_>) -> Option<Problem> {
    let servidor = status.name.clone();
    if details.is_some_and(|details| details.disk_full) {
        return Some(Problem::DiskFull { servidor });
    }
    let free = u128::from(status.disk_free_bytes);
    let total = free + u128::from(status.disk_bytes);
    (100 * free < LEAST_FREE_PERCENT * total).then_some(Problem::DiskFillsUp { servidor })
}

/// Only the first cause is named, because it brings about the later ones.
fn cluster_problem(
    &Servidor { status, details }: &Servidor<'_>,
    all: &[Servidor<'_>],
    has_coordinator: bool,
) -> Option<Problem> {
    let servidor = status.name.clone();
    if !status.keys_refused_by.is_empty() {
        return Some(Problem::KeysRefused { servidor });
    }
    // One name may have had several disks, and the live one counts.
    let hears =
        |name: &str| status.peers.iter().filter(|peer| peer.name == name).map(|peer| peer.alive).max();
    let mut others = all.iter().map(|it| &it.status.name).filter(|name| **name != servidor);
    if let Some(other) = others.find(|name| hears(name) == Some(false)).cloned() {
        return Some(Problem::CutOff { servidor, other });
    }
    let is_ready = matches!(status.role, Role::Coordinator | Role::Follower)
        && status.catch_up_to.is_none()
        && details.is_none_or(|details| details.serving || details.disk_full);
    (has_coordinator && !is_ready).then_some(Problem::NotReady { servidor })
}
