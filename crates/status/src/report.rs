//! The answer to the service `cluster`.

use papo_protocol::clock::WallTime;
use papo_protocol::log::Index;
use papo_protocol::query::{HealthProblem, HealthReport, PlaceHealth, ServidorHealth};
use papo_protocol::wire::reply::Status;

use crate::{
    Note, Place, Problem, coordinator, expected_names, judge, merge_elections, notes, places, sentence,
};

/// Describes the cluster from the answers of its servidores. Those that are known but not among them count as missing.
pub fn report(servidores: &[&Status], now: WallTime) -> HealthReport {
    let status_of = |name: &str| servidores.iter().find(|status| status.name == name);
    let names = expected_names(servidores, &[]);
    let missing: Vec<&str> =
        names.iter().map(String::as_str).filter(|name| status_of(name).is_none()).collect();
    let details = servidores.iter().filter_map(|it| it.details.as_ref());

    let mut report = HealthReport::default();
    if let Some(coordinator) = coordinator(servidores) {
        report.coordinator.clone_from(&coordinator.name);
    }
    report.commit = servidores.iter().map(|status| status.commit).max().unwrap_or(0);
    report.cluster_version = servidores.iter().map(|status| status.cluster_version).max().unwrap_or(0);
    report.supported_version = servidores.iter().map(|status| status.supported_version).max().unwrap_or(0);
    for name in &names {
        report.servidores.push(match status_of(name) {
            Some(status) => answering(status, report.commit),
            None => silent(name, servidores),
        });
    }
    report.elections = merge_elections(details.flat_map(|details| &details.elections));
    report.archives = Some(places(servidores).into_iter().map(place).collect());
    report.needs_operator = judge(servidores, &missing).into_iter().map(problem).collect();
    report.notes = notes(servidores, now).into_iter().map(note).collect();
    report
}

/// Takes out what only a present administrator may learn: the places of the archive, and which files and texts are lost.
pub fn withhold(report: &mut HealthReport) {
    report.archives = None;
    report.notes.clear();
    report.needs_operator.retain(|problem| {
        problem.place.is_none() && problem.files.is_empty() && problem.kind != "texts_lost"
    });
}

fn answering(status: &Status, commit: Index) -> ServidorHealth {
    let mut servidor = ServidorHealth::default();
    servidor.name.clone_from(&status.name);
    servidor.answered = true;
    servidor.rank = status.rank;
    servidor.role = Some(status.role.as_str().to_owned());
    servidor.applied = Some(status.applied);
    servidor.behind = Some(commit.saturating_sub(status.applied));
    servidor.catch_up_to = status.catch_up_to;
    servidor.catch_up_seconds = status.catch_up_seconds;
    servidor.clock_offset_ns = Some(status.clock_offset_ns);
    servidor.clock_bound_ns = Some(status.clock_bound_ns);
    servidor.disk_bytes = Some(status.disk_bytes);
    servidor.disk_free_bytes = Some(status.disk_free_bytes);
    servidor.uptime_ms = Some(status.uptime_ms);
    servidor.release = Some(status.version.clone());
    servidor
}

fn silent(name: &str, others: &[&Status]) -> ServidorHealth {
    let mut members = others.iter().flat_map(|status| &status.members);
    let mut servidor = ServidorHealth::default();
    name.clone_into(&mut servidor.name);
    servidor.rank = members.find(|member| member.name == name).map_or(0, |member| member.rank);
    servidor
}

fn place(place: Place) -> PlaceHealth {
    PlaceHealth {
        place: place.name,
        of_original: place.of_original,
        flaw: place.flaw.map(|flaw| <&str>::from(flaw).to_owned()),
        index: place.archive.index,
        behind_ms: place.archive.behind_ms,
        verified: place.archive.verified,
    }
}

fn problem(mut problem: Problem) -> HealthProblem {
    // This may be all that explains an outage, so it must have nothing that is withheld.
    if let Problem::EntriesLost { place, .. } = &mut problem {
        *place = None;
    }
    let mut shown = HealthProblem::default();
    <&str>::from(&problem).clone_into(&mut shown.kind);
    shown.text = sentence(&problem);
    match problem {
        Problem::NoAnswer
        | Problem::NoCoordinator
        | Problem::Rehearsal
        | Problem::NoKey
        | Problem::WrongKey
        | Problem::NoBroker
        | Problem::NoProxy
        | Problem::NoGateway => {}
        Problem::GatewayStuck { gateway } | Problem::GatewayCutOff { gateway } => {
            shown.gateway = Some(gateway);
        }
        Problem::FilesLost { count, files } => {
            shown.count = Some(count);
            shown.files = files;
        }
        Problem::FilesUnmended { servidor, count } | Problem::FilesGivenUp { servidor, count } => {
            shown.servidor = Some(servidor);
            shown.count = Some(count);
        }
        Problem::EntriesLost { count, entries, place } | Problem::TextsLost { count, entries, place } => {
            shown.count = Some(count);
            shown.entries = entries;
            shown.place = place;
        }
        Problem::EntriesUnmended { servidor, count, entries } => {
            shown.servidor = Some(servidor);
            shown.count = Some(count);
            shown.entries = entries;
        }
        Problem::WaitsForEntry { servidor, entries } => {
            shown.servidor = Some(servidor);
            shown.entries = entries.into();
        }
        Problem::ClockAhead { ahead_ms } => shown.ahead_ms = Some(ahead_ms),
        Problem::Missing { servidor }
        | Problem::FolderGone { servidor }
        | Problem::SetAside { servidor }
        | Problem::VoteLost { servidor }
        | Problem::FilesUnerased { servidor }
        | Problem::DiskFull { servidor }
        | Problem::DiskReserve { servidor }
        | Problem::DiskFillsUp { servidor }
        | Problem::KeysRefused { servidor }
        | Problem::NotReady { servidor } => shown.servidor = Some(servidor),
        Problem::Diverged { servidor, other } | Problem::CutOff { servidor, other } => {
            shown.servidor = Some(servidor);
            shown.other = Some(other);
        }
        Problem::Mail { reason } | Problem::Calls { reason } => shown.reason = Some(reason),
        Problem::Archive { place, flaw, reason, silent_ms, behind_ms } => {
            shown.place = Some(place);
            shown.flaw = Some(<&str>::from(flaw).to_owned());
            shown.reason = Some(reason);
            shown.silent_ms = Some(silent_ms);
            shown.behind_ms = Some(behind_ms);
        }
    }
    shown
}

fn note(note: Note) -> HealthProblem {
    let mut shown = HealthProblem::default();
    <&str>::from(&note).clone_into(&mut shown.kind);
    shown.text = note.sentence();
    match note {
        Note::ErasingWaits { step_ms, until } | Note::ClockWaits { step_ms, until } => {
            shown.step_ms = Some(step_ms);
            shown.until = Some(until);
        }
        Note::GatewaySilent { gateway, silent_ms } => {
            shown.gateway = Some(gateway);
            shown.silent_ms = Some(silent_ms);
        }
        Note::DiskFailing { servidor, occasions } => {
            shown.servidor = Some(servidor);
            shown.occasions = Some(occasions);
        }
        Note::LogDamaged { servidor, count, occasions } => {
            shown.servidor = Some(servidor);
            shown.count = Some(count);
            shown.occasions = Some(occasions);
        }
        Note::Bugs { servidor, count } | Note::LogMending { servidor, count } => {
            shown.servidor = Some(servidor);
            shown.count = Some(count);
        }
        Note::Unprotected => {}
    }
    shown
}
