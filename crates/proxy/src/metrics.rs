use std::sync::atomic::Ordering;

use papo_service::Metrics;
use papo_transport::Audience;
use prometheus_client::metrics::counter::Counter;
use prometheus_client::metrics::family::Family;
use prometheus_client::metrics::gauge::Gauge;
use strum::VariantArray;

use crate::fan_out::{Dropped, FanOut, Kind};
use crate::subscriptions::Refusal;

type Labelled = Family<[(&'static str, &'static str); 1], Counter>;

/// The metrics of the proxy.
#[derive(Clone, Debug)]
pub struct ProxyMetrics {
    forwarded: Labelled,
    dropped: Labelled,
    subscriptions: Labelled,
    pub(crate) cancelled: Counter,
    garbage: Counter,
    missed: Counter,
    held: Gauge,
    subscribers: Gauge,
    turned_away: Counter,
    active: Gauge,
    index: Gauge,
    epoch: Gauge,
}

impl ProxyMetrics {
    /// Registers all metrics, at zero.
    pub fn new(metrics: &Metrics) -> Self {
        let family = |name, help, label, values: &[&'static str]| {
            let family = Labelled::default();
            values.iter().for_each(|value| drop(family.get_or_create(&[(label, value)])));
            metrics.register(name, help, family.clone());
            family
        };
        let kinds: Vec<&str> = Kind::VARIANTS.iter().map(Into::into).collect();
        let drops: Vec<&str> = Dropped::VARIANTS.iter().map(Into::into).collect();
        let verdicts: Vec<&str> = Refusal::VARIANTS.iter().map(Into::into).chain(["accepted"]).collect();
        Self {
            forwarded: family(
                "forwarded",
                "Publications forwarded to subscribers, by `kind`: `message`, `announcement` (of a \
                 coordinator) or `tip` (a topic's last index)",
                "kind",
                &kinds,
            ),
            dropped: family(
                "dropped",
                "Publications not forwarded, by `reason`. `stale` and `repeated` are normal. `frames`, \
                 `stamp`, `topic` and `absurd` are invalid publications",
                "reason",
                &drops,
            ),
            subscriptions: family(
                "subscriptions",
                "Subscriptions, by `verdict`: `accepted`, or refused as `replication` (the log's own \
                 topic), `not_a_topic` or `too_many`",
                "verdict",
                &verdicts,
            ),
            cancelled: metrics.counter("cancellations", "Subscriptions that were given up, also by leaving"),
            garbage: metrics.counter("garbage", "Unreadable input from subscribers"),
            missed: metrics.counter(
                "missed",
                "Publications that a subscriber missed because it did not read the ones before",
            ),
            held: metrics.gauge(
                "held_bytes",
                "Bytes that wait for subscribers; an upper bound, because they are counted for each \
                 subscriber",
            ),
            subscribers: metrics.gauge("subscribers", "Subscribers that are connected"),
            turned_away: metrics
                .counter("refused_connections", "Subscribers turned away because too many files were open"),
            active: metrics
                .gauge("active_subscriptions", "Subscriptions that are accepted and were not given up"),
            index: metrics.gauge("index", "The index that was forwarded last"),
            epoch: metrics.gauge("epoch", "The epoch that was announced last"),
        }
    }

    pub(crate) fn forwarded(&self, kind: Kind) {
        self.forwarded.get_or_create(&[("kind", kind.into())]).inc();
    }

    pub(crate) fn dropped(&self, why: Dropped) {
        self.dropped.get_or_create(&[("reason", why.into())]).inc();
    }

    pub(crate) fn judged(&self, verdict: Result<(), Refusal>) {
        let verdict = verdict.map_or_else(Into::into, |()| "accepted");
        self.subscriptions.get_or_create(&[("verdict", verdict)]).inc();
    }

    /// Updates the metrics of subscribers. The socket does the counting; the metric is a copy.
    pub(crate) fn heard_by(&self, audience: &Audience) {
        let gauge = |number: usize| i64::try_from(number).unwrap_or(i64::MAX);
        self.subscribers.set(gauge(audience.connected));
        self.active.set(gauge(audience.subscriptions));
        self.held.set(gauge(audience.held_bytes));
        self.turned_away.inner().store(audience.refused, Ordering::Relaxed);
        self.missed.inner().store(audience.missed, Ordering::Relaxed);
        self.garbage.inner().store(audience.garbage, Ordering::Relaxed);
    }

    /// Updates the last index and epoch.
    pub(crate) fn reached(&self, fan_out: &FanOut) {
        self.index.set(fan_out.index().cast_signed());
        self.epoch.set(fan_out.epoch().cast_signed());
    }
}
