//! What this servidor hears of brokers and gateways. None of it is written to the log.

use std::collections::BTreeMap;
use std::time::Duration;

use papo_protocol::ConversationTopic;
use papo_protocol::clock::Instant;
use papo_protocol::wire::Service;
use papo_protocol::wire::envelope::Trust;
use papo_protocol::wire::gateway::GatewayReport;
use papo_protocol::wire::reply::{HeardGateway, Reachability};

use crate::bugs::decoding;

/// A broker answers ten heartbeats a second.
const BROKER_SILENCE: Duration = Duration::from_secs(2);
const MAX_REPORTS: usize = 128;
const NAME_BYTES: usize = 128;

/// The last report of each gateway, and since when reports can arrive.
#[derive(Clone, Debug, Default)]
pub struct Gateways {
    is_expected: bool,
    broker_heard: Option<Instant>,
    listening_since: Option<Instant>,
    reports: BTreeMap<u32, (Instant, GatewayReport)>,
    echoes: Vec<ConversationTopic>,
}

impl Gateways {
    pub(crate) fn new(is_expected: bool) -> Self {
        Self { is_expected, ..Self::default() }
    }

    pub(super) fn reachability(&self, now: Instant) -> Reachability {
        let mut reach = Reachability {
            has_broker: self.has_broker(now),
            listening_ms: self.listening_since.map_or(0, |since| age_ms(now, since)),
            expects_gateway: self.is_expected,
            ..Reachability::default()
        };
        for (heard, report) in self.reports.values() {
            let mut gateway = HeardGateway::default();
            gateway.report.clone_from(report);
            gateway.silent_ms = age_ms(now, *heard);
            reach.gateways.push(gateway);
        }
        reach
    }

    fn has_broker(&self, now: Instant) -> bool {
        self.broker_heard.is_some_and(|heard| now.duration_since(heard) < BROKER_SILENCE)
    }

    /// Returns the topics on which gateways wait for a tip.
    pub(crate) fn take_echoes(&mut self) -> Vec<ConversationTopic> {
        std::mem::take(&mut self.echoes)
    }

    /// Notes that a broker has sent something.
    pub(crate) fn hear_broker(&mut self, now: Instant, coordinates: bool) {
        let unbroken = self.listening_since.filter(|_| self.has_broker(now));
        self.listening_since = coordinates.then_some(unbroken.unwrap_or(now));
        self.broker_heard = Some(now);
    }

    /// Looks at every request from a broker. Only a key makes it count, so strangers cannot report.
    pub(super) fn hear_request(&mut self, now: Instant, trust: Trust, service: Service, payload: &[u8]) {
        if matches!(trust, Trust::Gateway { .. } | Trust::Key)
            && service == Service::FEATURES
            && let Some(report) = decoding(|| GatewayReport::decode(payload)).flatten()
        {
            self.hear_report(now, report);
        }
    }

    fn hear_report(&mut self, now: Instant, mut report: GatewayReport) {
        report.name.truncate(report.name.floor_char_boundary(NAME_BYTES));
        // A slow broker may bring a report after the last one.
        report.has_stopped |= self.reports.get(&report.id).is_some_and(|(_, known)| known.has_stopped);
        if self.listening_since.is_some() {
            self.echoes.push(report.echo_topic());
        }
        self.reports.insert(report.id, (now, report));
        if self.reports.len() > MAX_REPORTS
            && let Some((&oldest, _)) = self.reports.iter().min_by_key(|(_, (heard, _))| *heard)
        {
            self.reports.remove(&oldest);
        }
    }
}

fn age_ms(now: Instant, then: Instant) -> u64 {
    now.duration_since(then).as_millis() as u64
}

#[cfg(test)]
mod tests {
    use super::*;

    fn at(seconds: u64) -> Instant {
        Instant::ZERO + Duration::from_secs(seconds)
    }

    fn listening() -> Gateways {
        let mut gateways = Gateways::default();
        gateways.hear_broker(at(1), true);
        gateways
    }

    #[test]
    fn only_a_report_with_a_key_is_kept_and_echoed() {
        for (trust, count) in
            [(Trust::None, 0), (Trust::OpenMode, 0), (Trust::Gateway { keyless: None }, 1), (Trust::Key, 1)]
        {
            let mut gateways = listening();
            gateways.hear_request(at(1), trust, Service::FEATURES, &GatewayReport::default().encode());
            assert_eq!(gateways.reachability(at(1)).gateways.len(), count, "{trust:?}");
            assert_eq!(gateways.echoes.len(), count, "{trust:?}");
        }
    }

    #[test]
    fn listening_begins_anew_when_a_broker_returns() {
        let mut gateways = listening();
        gateways.hear_broker(at(2), true);
        assert_eq!(gateways.reachability(at(3)).listening_ms, 2000);
        assert!(!gateways.reachability(at(60)).has_broker);
        gateways.hear_broker(at(60), true);
        assert_eq!(gateways.reachability(at(61)).listening_ms, 1000);
    }
}
