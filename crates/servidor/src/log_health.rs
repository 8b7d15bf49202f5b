//! Tells operators of damage to the log: in the status, the metrics and the servidor's own log.

use std::ops::RangeInclusive;

use papo_chat::repair::Condition;
use papo_chat::replica::{DamageStatus, Notice};
use papo_protocol::log::Index;
use papo_protocol::wire::reply::{DamagedEntries, LogHealth};
use papo_service::{LogLimiter, LogLine};
use prometheus_client::metrics::counter::Counter;
use prometheus_client::metrics::gauge::Gauge;

use crate::metrics::int;

const DAMAGED: &str = "an entry of the log is damaged";
const MENDED: &str = "entries of the log were repaired with the copy of another servidor";
const LOST: &str = "an entry of the log is lost, because no servidor has a good copy: see `papo status`";
const TEXT_LOST: &str = "a text is lost, because no servidor has a good copy: see `papo status`";

/// Counts and names the damaged entries.
pub(crate) fn summarize(damage: &DamageStatus) -> LogHealth {
    let runs = |wanted: &[Condition]| {
        name(
            damage
                .runs
                .iter()
                .filter(|(_, condition)| wanted.contains(condition))
                .map(|(run, _)| run.clone()),
        )
    };
    LogHealth {
        mending: runs(&[Condition::Mending]),
        unmended: runs(&[Condition::Unmended, Condition::GivenUp]),
        lost: runs(&[Condition::Lost]),
        lost_texts: name(damage.lost_texts.iter().map(|index| *index..=*index)),
        waits_for: damage.waits_for.as_ref().map(|entries| *entries.start()),
        had: damage.waits_for.as_ref().map(|entries| *entries.end()),
        ..LogHealth::default()
    }
}

fn name(runs: impl Iterator<Item = RangeInclusive<Index>> + Clone) -> DamagedEntries {
    DamagedEntries {
        count: runs.clone().map(|run| run.end() - run.start() + 1).sum(),
        first: runs.flatten().take(DamagedEntries::NAMED).collect(),
    }
}

/// The metrics and the log lines.
pub(crate) struct DamageReporter {
    damaged: Gauge,
    unmended: Gauge,
    lost: Gauge,
    lost_texts: Gauge,
    occasions: Gauge,
    mended: Counter,
    log: LogLimiter,
}

impl DamageReporter {
    pub(crate) fn new(metrics: &papo_service::Metrics) -> Self {
        Self {
            damaged: metrics.gauge("damaged_entries", "Damaged entries of its log that are not known to be lost"),
            unmended: metrics.gauge("unmended_entries", "Damaged entries of its log that it has failed to repair so far"),
            lost: metrics.gauge("lost_entries", "Entries of the log of which no servidor has a good copy"),
            lost_texts: metrics.gauge("lost_texts", "Entries of the log whose text no servidor has"),
            occasions: metrics.gauge(
                "log_damage_occasions",
                "Separate occasions in the last 30 days on which its log was damaged; from 3 on, replace its disk",
            ),
            mended: metrics.counter("mended_entries", "Damaged entries of its log that it has replaced by a good copy"),
            log: LogLimiter::new(log),
        }
    }

    pub(crate) fn found(&mut self, what: impl std::fmt::Display) {
        self.log.happened(DAMAGED, what);
    }

    pub(crate) fn tell(&mut self, notice: &Notice) {
        match notice {
            Notice::Mended { first, count: count @ 1.. } => {
                self.mended.inc_by(*count);
                self.log.happened(MENDED, format_args!("{count} from entry {first} on"));
            }
            Notice::EntryLost(index) => self.log.happened(LOST, format_args!("entry {index}")),
            Notice::TextLost(index) => self.log.happened(TEXT_LOST, format_args!("entry {index}")),
            _ => {}
        }
    }

    pub(crate) fn show(&mut self, health: &LogHealth) {
        self.log.log_overdue();
        self.damaged.set(int(health.mending.count + health.unmended.count));
        self.unmended.set(int(health.unmended.count));
        self.lost.set(int(health.lost.count));
        self.lost_texts.set(int(health.lost_texts.count));
        self.occasions.set(int(health.occasions));
    }
}

fn log(LogLine { kind, count, what }: LogLine) {
    match kind {
        MENDED => tracing::info!(count, example = what, "{kind}"),
        DAMAGED => tracing::warn!(count, example = what, "{kind}"),
        _ => tracing::error!(count, example = what, "{kind}"),
    }
}
