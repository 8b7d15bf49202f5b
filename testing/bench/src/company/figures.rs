//! The figures of both companies, side by side.

use std::collections::BTreeMap;
use std::fmt;

use hdrhistogram::Histogram;
use serde::Serialize;

use super::timings::Latency;
use crate::rounds::{self, Spread};

/// The same play at two sizes.
#[derive(Debug, Serialize)]
pub(crate) struct Companies {
    pub(super) tenth: Rounds,
    pub(super) whole: Rounds,
}

/// All rounds of one company.
#[derive(Debug, Serialize)]
pub(super) struct Rounds {
    /// The round whose pages took the median time to come back.
    #[serde(flatten)]
    middle: Figures,
    all: Targets,
    previous: Option<Previous>,
    /// Why rounds of the previous release have no figures.
    previous_failures: Vec<String>,
}

/// The same company with the previous release.
#[derive(Debug, Serialize)]
struct Previous {
    #[serde(flatten)]
    middle: Figures,
    all: Targets,
    /// The figures of this build, divided by those of the release.
    ratios: Targets,
}

/// The figures that are compared over all rounds.
#[derive(Debug, Serialize)]
struct Targets {
    /// Of usual messages.
    p99_ms: Spread,
    back_s: Spread,
    /// Of all services.
    processor: Spread,
}

impl Rounds {
    /// `previous` has the rounds of the previous release, if that was measured, or why they have failed.
    pub(super) fn new(current: &[Figures], previous: &[Result<Figures, String>]) -> Self {
        let middle = |all: &[Figures]| rounds::middle(all, |figures| figures.back_s).clone();
        let spreads = |all: &[Figures]| Targets::new(|figure| Spread::of(all.iter().map(figure)));
        let pairs =
            current.iter().zip(previous).filter_map(|(ours, theirs)| Some((ours, theirs.clone().ok()?)));
        let (ours, theirs): (Vec<&Figures>, Vec<Figures>) = pairs.unzip();
        let ratios = |figure: fn(&Figures) -> f64| {
            Spread::of(ours.iter().zip(&theirs).map(|(ours, theirs)| figure(ours) / figure(theirs)))
        };
        Self {
            middle: middle(current),
            all: spreads(current),
            previous: (!theirs.is_empty()).then(|| Previous {
                middle: middle(&theirs),
                all: spreads(&theirs),
                ratios: Targets::new(ratios),
            }),
            previous_failures: previous.iter().filter_map(|round| round.as_ref().err().cloned()).collect(),
        }
    }

    /// The figures of this build, and then those of the previous release.
    fn columns(&self) -> impl Iterator<Item = (&'static str, &Figures)> {
        let previous = self.previous.iter().map(|previous| ("the previous release", &previous.middle));
        [("this build", &self.middle)].into_iter().chain(previous)
    }
}

impl Targets {
    fn new(spread: impl Fn(fn(&Figures) -> f64) -> Spread) -> Self {
        Self {
            p99_ms: spread(|figures| figures.usual.p99_ms),
            back_s: spread(|figures| figures.back_s),
            processor: spread(Figures::all_processor),
        }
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
        Self { requests: times.len(), p50_ms: times.value_at_quantile(0.5) as f64 / 1e6 }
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

impl fmt::Display for Companies {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let columns: Vec<_> = self.tenth.columns().chain(self.whole.columns()).collect();
        let titles: String = columns.iter().map(|(title, _)| format!("{title:>22}")).collect();
        writeln!(f, "{:<52}{titles}", "")?;
        let mut row = |what: &str, cell: &dyn Fn(&Figures) -> String| {
            let cells: String = columns.iter().map(|(_, figures)| format!("{:>22}", cell(figures))).collect();
            writeln!(f, "{what:<52}{cells}")
        };
        row("a company's accounts, channels, open pages", &|it| {
            format!("{}, {}, {}", it.accounts, it.channels, it.pages)
        })?;
        row("messages, each once on all its screens", &|it| it.messages.to_string())?;
        row("from sending to a screen: p50, p99 ms (messages)", &|it| it.usual.to_string())?;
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
        self.whole.middle.processor.keys().try_for_each(|name| {
            let cell = |it: &Figures| format!("{:.1}, {:.0}", it.processor[name], it.memory[name]);
            row(&format!("{name}: % of a core, peak MiB"), &cell)
        })?;
        write!(f, "{}{}", self.tenth, self.whole)
    }
}

impl fmt::Display for Rounds {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "{} people, in all rounds: {}", self.middle.accounts, self.all)?;
        if let Some(Previous { all, ratios: Targets { p99_ms, back_s, processor }, .. }) = &self.previous {
            writeln!(f, "  with the previous release: {all}")?;
            writeln!(
                f,
                "  this build ÷ that release: p99 {p99_ms}, time to come back {back_s}, processor {processor}"
            )?;
        }
        for failure in &self.previous_failures {
            writeln!(f, "  a round of the previous release failed: {failure}")?;
        }
        for (title, figures) in self.columns() {
            writeln!(f, "  the slowest usual messages of {title}:")?;
            figures.usual.slowest.iter().try_for_each(|trace| writeln!(f, "    {trace}"))?;
        }
        Ok(())
    }
}

impl fmt::Display for Targets {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { p99_ms, back_s, processor } = self;
        write!(f, "p99 {p99_ms:.1} ms, pages back in {back_s:.2} s, {processor:.1} % of a core")
    }
}
