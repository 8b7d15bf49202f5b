//! The figures of both companies, side by side.

use std::collections::BTreeMap;
use std::fmt;

use hdrhistogram::Histogram;
use serde::Serialize;

use crate::rounds::{self, Spread};

/// The same play at two sizes.
#[derive(Debug, Serialize)]
pub(crate) struct Companies {
    pub(super) tenth: Figures,
    /// The round whose pages took the median time to come back.
    pub(super) whole: Figures,
    /// That time in all rounds.
    pub(super) back_s: Spread,
    pub(super) previous: Option<Previous>,
    /// Why rounds of the previous release have no figures.
    pub(super) previous_failures: Vec<String>,
}

/// The whole company with the previous release.
#[derive(Debug, Serialize)]
pub(super) struct Previous {
    pub(super) whole: Figures,
    pub(super) back_s: Spread,
    /// The time of this build, divided by that of the release.
    pub(super) back_ratio: Spread,
    /// The same for the p99 of usual messages, and for the processor time of all services.
    pub(super) p99_ratio: Spread,
    pub(super) processor_ratio: Spread,
}

impl Previous {
    /// Both lists have the same rounds. Returns `None` if there are none.
    pub(super) fn compare(current: &[Figures], previous: &[Figures]) -> Option<Self> {
        let back_s = |figures: &Figures| figures.back_s;
        Some(Self {
            back_ratio: Spread::of_ratios(current, previous, back_s)?,
            p99_ratio: Spread::of_ratios(current, previous, |figures: &Figures| figures.usual.p99_ms)?,
            processor_ratio: Spread::of_ratios(current, previous, Figures::all_processor)?,
            whole: rounds::middle(previous, back_s).clone(),
            back_s: Spread::of(previous.iter().map(back_s)),
        })
    }
}

/// The requests of programs whose times are reported together.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Work {
    Find,
    List,
    Add,
    Rename,
    Deactivate,
    DeleteAccount,
    DeleteChannel,
    Post,
    DeleteMessage,
}

pub(super) const ALL_WORK: [(Work, &str); 9] = [
    (Work::Find, "SCIM finds a person"),
    (Work::List, "SCIM lists 100 people"),
    (Work::Add, "SCIM adds a person"),
    (Work::Rename, "SCIM renames a person"),
    (Work::Deactivate, "SCIM deactivates a person"),
    (Work::DeleteAccount, "an account is deleted"),
    (Work::DeleteChannel, "a channel is deleted"),
    (Work::Post, "a bot posts"),
    (Work::DeleteMessage, "a bot deletes a message"),
];

/// The time that one kind of [`Work`] takes.
#[derive(Clone, Debug, Serialize)]
pub(super) struct Cost {
    requests: u64,
    p50_ms: f64,
}

impl From<&Histogram<u64>> for Cost {
    fn from(times: &Histogram<u64>) -> Self {
        Self { requests: times.len(), p50_ms: Latency::from(times).p50_ms }
    }
}

#[derive(Clone, Debug, Serialize)]
pub(super) struct Figures {
    pub(super) accounts: usize,
    pub(super) channels: usize,
    pub(super) pages: usize,
    pub(super) messages: usize,
    pub(super) usual: Latency,
    pub(super) to_everybody: Latency,
    pub(super) in_private_channels: Latency,
    pub(super) during_outage: Latency,
    pub(super) work: BTreeMap<Work, Cost>,
    /// What the page of a member and that of a guest receive in a minute, in KiB.
    pub(super) member_kib: f64,
    pub(super) guest_kib: f64,
    /// What a reloaded page sends and receives on its WebSocket until it is back, in KiB.
    pub(super) reload_kib: f64,
    /// From killing one of two gateways until all its pages are back, in seconds.
    pub(super) back_s: f64,
    pub(super) failed: u64,
    pub(super) dropped: u64,
    /// The share of a core that each service has used until then, in per cent.
    pub(super) processor: BTreeMap<String, f64>,
    /// The peak memory of each service, in MiB.
    pub(super) memory: BTreeMap<String, f64>,
}

impl Figures {
    fn all_processor(&self) -> f64 {
        self.processor.values().sum()
    }
}

/// The time from sending a message to its arrival at a page.
#[derive(Clone, Debug, Default, Serialize)]
pub(super) struct Latency {
    deliveries: u64,
    p50_ms: f64,
    p99_ms: f64,
}

impl From<&Histogram<u64>> for Latency {
    fn from(times: &Histogram<u64>) -> Self {
        let [p50_ms, p99_ms] = [0.5, 0.99].map(|quantile| times.value_at_quantile(quantile) as f64 / 1e6);
        Self { deliveries: times.len(), p50_ms, p99_ms }
    }
}

impl fmt::Display for Latency {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:.1}, {:.1} ({})", self.p50_ms, self.p99_ms, self.deliveries)
    }
}

impl fmt::Display for Companies {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.previous.is_some() {
            writeln!(f, "{:>106}{:>26}", "this build", "the previous release")?;
        }
        let mut row = |what: &str, cell: &dyn Fn(&Figures) -> String| {
            let previous =
                self.previous.as_ref().map(|it| format!("{:>26}", cell(&it.whole))).unwrap_or_default();
            writeln!(f, "{what:<56}{:>24}{:>26}{previous}", cell(&self.tenth), cell(&self.whole))
        };
        row("a company's accounts, channels, open pages", &|it| {
            format!("{}, {}, {}", it.accounts, it.channels, it.pages)
        })?;
        row("messages, each once on all its screens", &|it| it.messages.to_string())?;
        row("from sending to a screen: p50, p99 ms (deliveries)", &|it| it.usual.to_string())?;
        row("  in the channel with everybody", &|it| it.to_everybody.to_string())?;
        row("  in private channels", &|it| it.in_private_channels.to_string())?;
        row("  at connected pages, while the others come back", &|it| it.during_outage.to_string())?;
        row("KiB a minute to the page of a member, of a guest", &|it| {
            format!("{:.0}, {:.0}", it.member_kib, it.guest_kib)
        })?;
        row("KiB of a reload", &|it| format!("{:.0}", it.reload_kib))?;
        for (work, what) in ALL_WORK {
            let cell = |it: &Figures| format!("{:.1} ({})", it.work[&work].p50_ms, it.work[&work].requests);
            row(&format!("{what}: p50 ms (requests)"), &cell)?;
        }
        row("from kill -9 of a gateway until its pages are back", &|it| format!("{:.2} s", it.back_s))?;
        row("repeated requests, dropped connections", &|it| format!("{}, {}", it.failed, it.dropped))?;
        row("all services: % of a core", &|it| format!("{:.1}", it.all_processor()))?;
        self.whole.processor.keys().try_for_each(|name| {
            let cell = |it: &Figures| format!("{:.1}, {:.0}", it.processor[name], it.memory[name]);
            row(&format!("{name}: % of a core, peak MiB"), &cell)
        })?;
        writeln!(f, "seconds until the pages are back, in all rounds: {:.2}", self.back_s)?;
        for failure in &self.previous_failures {
            writeln!(f, "  a round of the previous release failed: {failure}")?;
        }
        self.previous.iter().try_for_each(
            |Previous { back_s, back_ratio, p99_ratio, processor_ratio, .. }| {
                writeln!(
                    f,
                    "  with the previous release: {back_s:.2}; this build ÷ that release: {back_ratio:.2}"
                )?;
                writeln!(
                    f,
                    "the same ratio for the p99: {p99_ratio:.2}; for processor time: {processor_ratio:.2}"
                )
            },
        )
    }
}
