//! Slows writes down before their request ids fill the memory.
//!
//! Every write is remembered for a day, so that a retry takes no effect. Three quarters of the room for that can be used at
//! any rate. The rest is spread over a day, by which time the oldest ids are forgotten. It takes several accounts to
//! get there, because [each has a quota](super::quotas).

use std::time::Duration;

use papo_access::Received;
use papo_chat::replica::{Replica, RequestToken};
use papo_chat::{ChatState, channels};
use papo_protocol::clock::{Instant, Now};
use papo_protocol::log::{NameKind, RequestId};
use papo_protocol::wire::reply::Failure;
use papo_protocol::wire::request::Body;
use papo_service::{Bucket, Buckets, LogLimiter, LogLine, RateLimit};

use super::{ClientRequests, Outgoing, Pending};

/// What a servidor needs besides request ids and [`ChatState::history_memory`].
const BASE_BYTES: u64 = 80 << 20;
/// The most that one id takes.
const ID_BYTES: u64 = 36;
/// However small the limit is, there is room for one id in each of this many bytes.
const LEAST_SHARE: u64 = 1024;
/// How long an id is remembered at most.
const REMEMBERED: Duration = Duration::from_hours(25);
/// What one author may take of the slow rate, so that others still get through.
const AUTHOR_RATE: RateLimit = RateLimit::per_second(1, 10);
const BURST: u32 = 20;

#[derive(Debug)]
pub(super) struct Budget {
    /// The memory limit in bytes.
    memory: u64,
    all: Bucket,
    authors: Buckets<String>,
    slowed: LogLimiter,
}

impl Budget {
    pub(super) fn new(memory: u64) -> Self {
        let slowed = LogLimiter::new(log_slowed);
        Self { memory, all: Bucket::default(), authors: Buckets::new(AUTHOR_RATE), slowed }
    }

    pub(super) const fn memory(&self) -> u64 {
        self.memory
    }

    /// How many ids fit beside `history` bytes.
    fn capacity(&self, history: u64) -> u64 {
        (self.memory.saturating_sub(BASE_BYTES + history) / ID_BYTES).max(self.memory / LEAST_SHARE)
    }

    /// From how many ids on writes are slowed down.
    pub(super) fn threshold(&self, history: u64) -> u64 {
        self.capacity(history) / 4 * 3
    }

    fn take(&mut self, now: Instant, author: &str, ids: u64, history: u64) -> bool {
        if ids < self.threshold(history) {
            return true;
        }
        let rate = u32::try_from(self.capacity(history) / 4 / REMEMBERED.as_secs()).unwrap_or(u32::MAX);
        self.authors.take(now, author) && self.all.take(now, RateLimit::per_second(rate.max(1), BURST))
    }

    /// Counts a request. Returns false if it must wait. `fallback` is its id if it has none.
    pub(super) fn admits(
        &mut self,
        now: Instant,
        chat: &ChatState,
        request: &Received,
        fallback: &RequestId,
    ) -> bool {
        let (ids, history) = (chat.request_ids(), chat.history_memory());
        if !request.service().is_write() || ids < self.threshold(history) {
            return true;
        }
        let user =
            request.author.as_ref().map_or(Some(0), |author| channels::id_of(chat, NameKind::User, author));
        // The ids of imports have a bound of their own.
        let is_import = matches!(request.body, Body::Import { .. } | Body::Restore(_));
        let is_retry = user.is_some_and(|user| request.earlier_verdict_of(chat, user, fallback).is_some());
        // Anybody can claim a name, and would use up the share of its owner.
        let proven = request.author.as_ref().filter(|_| request.authenticated_user.is_some());
        is_import || is_retry || self.take(now, proven.map_or("", |author| &author.key), ids, history)
    }
}

impl<B> ClientRequests<B> {
    /// Makes it plan for this many bytes of memory.
    pub(crate) fn with_memory_limit(self, bytes: u64) -> Self {
        Self { budget: Budget::new(bytes), ..self }
    }

    /// From how many remembered request ids on writes are slowed down.
    pub(crate) fn request_id_threshold(&self, chat: &ChatState) -> u64 {
        self.budget.threshold(chat.history_memory())
    }

    /// Answers a write that the budget does not admit.
    pub(super) fn slow_down(
        &mut self,
        now: Now,
        replica: &Replica,
        token: RequestToken,
    ) -> Option<Outgoing<B>> {
        let Pending { origin, request, .. } = self.pending.remove(&token)?;
        self.budget.slowed.happened("memory", format_args!("{} request ids", replica.chat().request_ids()));
        let failure =
            Failure { retry_after: Some(AUTHOR_RATE.pause()), ..Failure::slowed_down(request.service()) };
        Some(self.reply(now, replica, origin, Err(failure), None))
    }
}

fn log_slowed(LogLine { count, what, .. }: LogLine) {
    tracing::warn!(
        count,
        kept = what,
        "writes are slowed down, because their ids fill the memory: raise the memory limit"
    );
}

#[cfg(test)]
mod tests {
    use super::*;

    const CHART_LIMIT: u64 = 160 << 20;

    #[test]
    fn a_million_writes_a_day_pass_at_any_rate_beside_a_long_history() {
        let mut budget = Budget::new(CHART_LIMIT);
        assert!((0..100).all(|_| budget.take(Instant::ZERO, "ana", 1_000_000, 30 << 20)));
    }

    #[test]
    fn a_day_of_flooding_stays_within_the_limit_and_lets_others_through() {
        let mut budget = Budget::new(CHART_LIMIT);
        let at = |second| Instant::ZERO + Duration::from_secs(second);
        let (mut ids, full) = (budget.threshold(0), budget.threshold(0));
        for second in 0..REMEMBERED.as_secs() {
            for author in ["a", "b", "c", "d", "e", "f", "g", "h"] {
                ids += u64::from(budget.take(at(second), author, ids, 0));
            }
        }
        assert!(ids > full + 100_000 && BASE_BYTES + ids * ID_BYTES <= CHART_LIMIT, "{ids}");

        let mut budget = Budget::new(CHART_LIMIT);
        assert_eq!((0..1000).filter(|_| budget.take(at(0), "eva", full, 0)).count(), 10);
        assert!(budget.take(at(0), "ana", full, 0));
    }
}
