//! Whether people reach the servidores: through a broker and a gateway, and back through a proxy.

use std::collections::BTreeMap;

use papo_protocol::wire::reply::{HeardGateway, Reachability, Status};

use crate::{Note, Problem, coordinator, log};

/// A gateway reports every second.
const GATEWAY_SILENCE_MS: u64 = 10_000;
/// So many reports in a row must show a fault, because restarts and bursts of work cause short ones.
const LASTING_REPORTS: u32 = 10;
/// After this long, a silent gateway beside working ones counts as removed.
const FORGOTTEN_MS: u64 = 600_000;

/// Names the first part of the way that fails, because that hides the state of the later ones.
pub(crate) fn problems(servidores: &[&Status]) -> Vec<Problem> {
    let lacks_broker = |servidor| reach_of(servidor).is_some_and(|reach| !reach.has_broker);
    // A servidor that waits for an entry does not serve, so its word on brokers does not count.
    let working: Vec<_> = servidores.iter().copied().filter(|servidor| !log::is_waiting(servidor)).collect();
    if !working.is_empty() && working.into_iter().all(lacks_broker) {
        let are_keys_refused = servidores.iter().any(|servidor| !servidor.keys_refused_by.is_empty());
        return if are_keys_refused { Vec::new() } else { vec![Problem::NoBroker] };
    }
    let Some(reach) = listener(servidores) else { return Vec::new() };
    let gateways = merged(servidores);
    let running: Vec<_> =
        gateways.iter().filter(|gateway| is_running(gateway)).map(|gateway| &gateway.report).collect();
    if running.is_empty() {
        let last = gateways.iter().min_by_key(|gateway| gateway.silent_ms);
        let has_vanished = last.is_some_and(|gateway| !gateway.report.has_stopped);
        return Vec::from_iter((has_vanished || reach.expects_gateway).then_some(Problem::NoGateway));
    }
    let has_proxy = running.iter().any(|report| report.missed_echoes < LASTING_REPORTS);
    let mut problems = Vec::new();
    for report in running {
        let gateway = report.name.clone();
        if report.missed_turns >= LASTING_REPORTS {
            problems.push(Problem::GatewayStuck { gateway });
        } else if has_proxy && report.missed_echoes >= LASTING_REPORTS {
            problems.push(Problem::GatewayCutOff { gateway });
        }
    }
    problems.extend((!has_proxy).then_some(Problem::NoProxy));
    problems
}

/// Names the gateways that fell silent while others serve. That is no problem, because they may have been removed.
pub(crate) fn notes(servidores: &[&Status]) -> Vec<Note> {
    let (running, others): (Vec<_>, Vec<_>) =
        merged(servidores).into_iter().partition(|gateway| is_running(gateway));
    let youngest_ms = running.iter().map(|gateway| gateway.report.uptime_ms).min();
    let (Some(youngest_ms), Some(_)) = (youngest_ms, listener(servidores)) else { return Vec::new() };
    // A gateway that started after another fell silent has replaced it.
    others
        .into_iter()
        .filter(|gateway| !gateway.report.has_stopped && gateway.silent_ms < youngest_ms.min(FORGOTTEN_MS))
        .map(|gateway| Note::GatewaySilent {
            gateway: gateway.report.name.clone(),
            silent_ms: gateway.silent_ms,
        })
        .collect()
}

/// The names of the gateways that report now.
pub fn running_gateways(servidores: &[&Status]) -> Vec<String> {
    let running = merged(servidores).into_iter().filter(|gateway| is_running(gateway));
    let mut names: Vec<_> = running.map(|gateway| gateway.report.name.clone()).collect();
    names.sort_unstable();
    names.dedup();
    names
}

fn reach_of(servidor: &Status) -> Option<&Reachability> {
    servidor.details.as_ref()?.reach.as_ref()
}

/// What the coordinator hears, once every gateway has had time to report to it.
fn listener<'a>(servidores: &[&'a Status]) -> Option<&'a Reachability> {
    let reach = reach_of(coordinator(servidores)?)?;
    let has_listened = reach.has_broker && reach.listening_ms > GATEWAY_SILENCE_MS;
    has_listened.then_some(reach)
}

const fn is_running(gateway: &HeardGateway) -> bool {
    !gateway.report.has_stopped && gateway.silent_ms <= GATEWAY_SILENCE_MS
}

/// The newest report of each gateway. Former coordinators know those that fell silent in their time.
fn merged<'a>(servidores: &[&'a Status]) -> Vec<&'a HeardGateway> {
    let mut newest = BTreeMap::new();
    for gateway in servidores.iter().copied().filter_map(reach_of).flat_map(|reach| &reach.gateways) {
        let known = newest.entry(gateway.report.id).or_insert(gateway);
        if gateway.silent_ms < known.silent_ms {
            *known = gateway;
        }
    }
    newest.into_values().collect()
}
