//! Lets one servidor at a time rewrite its log, and shows how that goes.
//!
//! The agreed time is divided into turns, which go round the voters. That needs no messages, so it works beside earlier releases and
//! without a coordinator, and a servidor that is down holds up nobody. Only speed depends on it: two rewrites at once are safe.

use std::time::{Duration, Instant};

use papo_chat::replica::Replica;
use papo_protocol::clock::{Now, WallTime};
use papo_protocol::log::Index;
use papo_store::Writer;
use prometheus_client::metrics::counter::Counter;
use prometheus_client::metrics::gauge::Gauge;

use crate::metrics::int;

/// A turn has at least a second for this many entries, so that a rewrite usually fits into one. Otherwise it goes on in the next.
const ENTRIES_PER_SECOND: Index = 1 << 14;
/// The length of a turn for a log with fewer entries.
const SHORT_TURN_MS: u64 = 250;
/// A rewrite waits until nothing was erased for this long, because it would copy texts that are about to go.
const QUIET: Duration = Duration::from_millis(250);
/// It waits no longer than this, because in some chats erasures never end.
const LONGEST_WAIT: Duration = Duration::from_secs(30);

#[derive(Debug)]
pub(crate) struct Rewrites {
    next_turn: Instant,
    last_grant: Instant,
    quiet_from: Instant,
    erased: Gauge,
    missing: Gauge,
    running: Gauge,
    completed: Counter,
    abandoned: Counter,
}

impl Rewrites {
    pub(crate) fn new(metrics: &papo_service::Metrics) -> Self {
        Self {
            next_turn: Instant::now(),
            last_grant: Instant::now(),
            quiet_from: Instant::now(),
            erased: metrics.gauge(
                "log_erased_bytes",
                "Bytes of erased texts that a rewrite of the log would free; counted anew after each \
                 start",
            ),
            missing: metrics.gauge(
                "log_rewrite_missing_bytes",
                "Further free bytes that the rewrite of a repaired log needs; 0 unless the disk is too full \
                 for it",
            ),
            running: metrics.gauge("log_rewriting", "1 while it rewrites its log"),
            completed: metrics.counter("log_rewrites", "Times that it rewrote its log"),
            abandoned: metrics
                .counter("log_rewrites_abandoned", "Rewrites of the log that it gave up. It logs the reason"),
        }
    }

    /// When [`Rewrites::grant_turn`] must be called.
    pub(crate) const fn deadline(&self) -> Instant {
        self.next_turn
    }

    pub(crate) fn note_erasure(&mut self) {
        self.quiet_from = Instant::now() + QUIET;
    }

    /// Tells the writer if this servidor's turn has begun.
    pub(crate) fn grant_turn(&mut self, now: Now, replica: &Replica, writer: &Writer) {
        if Instant::now() < self.next_turn {
            return;
        }
        let turn = Turn::at(replica.agreed_time(now), replica.chat().last_applied());
        self.next_turn = Instant::now() + turn.left;
        let may_begin = Instant::now() >= self.quiet_from.min(self.last_grant + LONGEST_WAIT);
        if !may_begin && !writer.rewrite_status().is_running() {
            return;
        }
        let voters = replica.voter_history().current().voters();
        let place = voters.iter().position(|voter| voter.id.name == replica.me().name);
        if let Some(span) = place.and_then(|place| turn.span_for(place, voters.len())) {
            self.last_grant = Instant::now();
            writer.rewrite_for(span);
        }
    }

    pub(crate) fn update_metrics(&self, writer: &Writer) {
        let status = writer.rewrite_status();
        self.erased.set(int(status.erased_bytes));
        self.missing.set(int(status.missing_bytes));
        self.running.set(i64::from(status.is_running()));
        self.completed.inc_by(status.completed - self.completed.get());
        self.abandoned.inc_by(status.abandoned - self.abandoned.get());
    }
}

struct Turn {
    number: u64,
    length: Duration,
    left: Duration,
}

impl Turn {
    fn at(time: WallTime, entries: Index) -> Self {
        // A power of two, so that servidores agree although their logs differ by a few entries.
        let seconds = entries.div_ceil(ENTRIES_PER_SECOND).next_power_of_two();
        let time = Duration::from_nanos(time.as_nanos().unsigned_abs());
        let millis = if seconds == 1 { SHORT_TURN_MS } else { seconds * 1000 };
        let number = time.as_millis() as u64 / millis;
        let end = Duration::from_millis((number + 1) * millis);
        Self { number, length: Duration::from_millis(millis), left: end.saturating_sub(time) }
    }

    /// How long the voter at `place` may work from now on. The last quarter is kept for a slow last step, and for clocks that differ.
    fn span_for(&self, place: usize, voters: usize) -> Option<Duration> {
        let is_own = self.number % voters as u64 == place as u64;
        (is_own && self.left > self.length / 2).then(|| self.left.saturating_sub(self.length / 4))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_voter_gets_turns_and_no_two_overlap() {
        for (voters, entries) in [(1, 0), (3, 100), (3, 50_000), (5, 1_000_000)] {
            let mut works_until = vec![Duration::ZERO; voters];
            for now in (1..10_000).map(|tick| Duration::from_millis(70 * tick)) {
                for (place, until) in works_until.iter_mut().enumerate() {
                    let clock = WallTime::UNIX_EPOCH.plus(now + Duration::from_millis(20 * place as u64));
                    if let Some(span) = Turn::at(clock, entries + place as Index).span_for(place, voters) {
                        *until = now + span;
                    }
                }
                assert!(works_until.iter().filter(|until| **until > now).count() <= 1, "at {now:?}");
            }
            assert!(!works_until.contains(&Duration::ZERO), "{works_until:?}");
        }
    }
}
