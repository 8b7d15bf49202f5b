//! Sets the [quotas](papo_chat::usage) by this servidor's disk and memory, and holds each write against them before it is ordered.

use std::time::Duration;

use papo_access::Received;
use papo_chat::replica::{Replica, RequestToken};
use papo_chat::usage::{self, Excess, Quotas, Writer};
use papo_chat::{ChatState, channels};
use papo_protocol::Operation;
use papo_protocol::clock::{Instant, Now};
use papo_protocol::log::{Index, NameKind, RequestId};
use papo_protocol::query::StorageInfo;
use papo_protocol::wire::reply::{Failure, Reason};
use papo_protocol::wire::request::Body;
use papo_service::{Buckets, LogLimiter, LogLine, RateLimit, size};

use super::budget::Budget;
use super::{ClientRequests, Outgoing};
use crate::storage::Storage;

/// How fast an account logs in and deletes when it is far beyond its allowance of writes.
const RESCUE_RATE: RateLimit = RateLimit::every(Duration::from_secs(10), 60);

/// A limit that follows a resource: this part of it, but at least so much.
#[derive(Clone, Copy)]
struct Share {
    part: u64,
    least: u64,
}

const DISK: Share = Share { part: 3, least: 4 << 20 };
const LOG: Share = Share { part: 8, least: 2 << 20 };
const MEMORY: Share = Share { part: 16, least: 1 << 20 };
const NAMES: Share = Share { part: 4, least: 2 << 20 };
/// Of the ids from which all writes are slowed down. In a day, an account can use its allowance twice.
const REQUESTS: Share = Share { part: 3, least: 1000 };

impl Share {
    fn of(self, resource: u64) -> u64 {
        (resource / self.part).max(self.least)
    }
}

/// The quotas, as an operator sets them. A member shares them with their bots and hooks.
#[derive(Clone, Copy, Debug, Default, clap::Args)]
pub(crate) struct QuotaSettings {
    /// How much of the disk the long messages and the files of one account may take; 0 is no limit [default: a third of the room on
    /// the disk]
    #[arg(long, value_name = "SIZE", value_parser = size)]
    account_disk_quota: Option<u64>,

    /// How much memory the channels, bots, hooks and files of one account may take; a channel takes 1KiB, and 0 is no limit [default: a
    /// 16th of the memory limit]
    #[arg(long, value_name = "SIZE", value_parser = size)]
    account_memory_quota: Option<u64>,

    /// How much of the disk the recent writes of one account may take for good; a short message takes 500B, a 20th returns each day,
    /// and 0 is no limit [default: an eighth of the room on the disk]
    #[arg(long, value_name = "SIZE", value_parser = size)]
    account_write_quota: Option<u64>,
}

#[derive(Debug)]
pub(super) struct QuotaGuard {
    settings: QuotaSettings,
    rescues: Buckets<Index>,
    refusals: LogLimiter,
}

impl QuotaSettings {
    /// `room` is what the chat has and may still take of the disk, and `ids` the number of request ids that the memory holds.
    fn quotas(self, room: Option<u64>, memory: u64, ids: u64) -> Quotas {
        let limit = |setting, default: Option<u64>| match setting {
            Some(0) => Quotas::NO_LIMIT,
            Some(bytes) => bytes,
            None => default.unwrap_or(Quotas::NO_LIMIT),
        };
        let of_writes =
            |default| if self.account_write_quota == Some(0) { Quotas::NO_LIMIT } else { default };
        Quotas {
            disk: limit(self.account_disk_quota, room.map(|room| DISK.of(room))),
            memory: limit(self.account_memory_quota, Some(MEMORY.of(memory))),
            log: limit(self.account_write_quota, room.map(|room| LOG.of(room))),
            residue: of_writes(MEMORY.of(memory)),
            requests: of_writes(REQUESTS.of(ids)),
            names: NAMES.of(memory),
        }
    }
}

impl QuotaGuard {
    pub(super) fn new(settings: QuotaSettings) -> Self {
        Self { settings, rescues: Buckets::new(RESCUE_RATE), refusals: LogLimiter::new(log_refusals) }
    }

    fn quotas(&self, chat: &ChatState, storage: &Storage, budget: &Budget) -> Quotas {
        // The size of the volume would say too much where other servidores or programs use it too.
        let room = storage.disk.last().map(|disk| disk.used + chat.files.file_usage().written + disk.free);
        self.settings.quotas(room, budget.memory(), budget.threshold(chat.history_memory()))
    }

    /// Checks a write that is about to be ordered. `fallback` is its id if it has none.
    fn check(
        &mut self,
        now: Now,
        replica: &Replica,
        quotas: &Quotas,
        (request, fallback): (&Received, &RequestId),
    ) -> Result<(), Failure> {
        let (Body::Write(operation), chat) = (&request.body, replica.chat()) else { return Ok(()) };
        let writer = Writer { name: request.author.as_ref(), authenticated_user: request.authenticated_user };
        let Err(excess) = quotas.check(chat, replica.agreed_time(now), writer, operation) else {
            return Ok(());
        };
        let author = writer.name.map_or(Some(0), |name| channels::id_of(chat, NameKind::User, name));
        // A retry must not be refused for what its first attempt has done.
        if author.is_some_and(|author| request.earlier_verdict_of(chat, author, fallback).is_some()) {
            return Ok(());
        }
        match excess {
            Excess::Refused(refusal) => {
                self.refusals.happened(refusal.as_str(), request.service());
                Err(Failure::new(request.service(), refusal.into()))
            }
            Excess::Slowed(payer) => self.pace(now.instant, payer, request),
        }
    }

    fn pace(&mut self, now: Instant, payer: Index, request: &Received) -> Result<(), Failure> {
        if self.rescues.take(now, &payer) {
            return Ok(());
        }
        let failure = Failure::new(request.service(), Reason::RateLimited);
        Err(Failure { retry_after: Some(RESCUE_RATE.pause()), ..failure })
    }
}

impl<B> ClientRequests<B> {
    pub(crate) fn with_quotas(self, settings: QuotaSettings) -> Self {
        Self { quota_guard: QuotaGuard::new(settings), ..self }
    }

    /// The limits that are in force now.
    pub(crate) fn quotas(&self, chat: &ChatState) -> Quotas {
        self.quota_guard.quotas(chat, &self.storage, &self.budget)
    }

    /// Answers a pending write if its account has no room for it.
    pub(super) fn refuse_beyond_quota(
        &mut self,
        now: Now,
        replica: &Replica,
        token: RequestToken,
    ) -> Option<Outgoing<B>> {
        let quotas = self.quotas(replica.chat());
        let pending = self.pending.get(&token)?;
        let failure =
            self.quota_guard.check(now, replica, &quotas, (&pending.request, &pending.fallback)).err()?;
        let origin = self.pending.remove(&token)?.origin;
        Some(self.reply(now, replica, origin, Err(failure), None))
    }

    /// Checks a request that is answered without being ordered. If it is a login, its device is logged all the same.
    pub(super) fn check_login(
        &mut self,
        now: Now,
        replica: &Replica,
        request: &Received,
    ) -> Result<(), Failure> {
        let chat = replica.chat();
        let name =
            request.author.as_ref().filter(|_| matches!(request.body, Body::Write(Operation::Login(_))));
        let user = name.and_then(|name| channels::id_of(chat, NameKind::User, name));
        match user.filter(|user| self.quotas(chat).is_slowed(chat, replica.agreed_time(now), *user)) {
            Some(user) => self.quota_guard.pace(now.instant, user, request),
            None => Ok(()),
        }
    }

    /// Tells a user what they use, and of which limits.
    pub(super) fn add_usage(&self, now: Now, replica: &Replica, user: Index, reply: &mut StorageInfo) {
        let chat = replica.chat();
        usage::add_usage(chat, &self.quotas(chat), replica.agreed_time(now), user, reply);
    }
}

fn log_refusals(LogLine { kind, count, what }: LogLine) {
    tracing::warn!(
        count,
        reason = kind,
        example = what,
        "writes were refused beyond a quota: administrators see whose under Storage"
    );
}

#[cfg(test)]
mod tests {
    use super::*;

    const CHART_DISK: u64 = 2 << 30;
    const CHART_MEMORY: u64 = 160 << 20;

    #[test]
    fn the_defaults_follow_the_disk_and_the_memory_and_leave_most_of_both_to_others() {
        let ids = Budget::new(CHART_MEMORY).threshold(0);
        let quotas = QuotaSettings::default().quotas(Some(CHART_DISK), CHART_MEMORY, ids);
        assert!(quotas.disk > 500 << 20 && quotas.memory >= 10_000 << 10 && quotas.requests > 500_000);
        assert!(quotas.disk + quotas.log * 5 / 4 < CHART_DISK / 2, "{quotas:?}");
        assert!(quotas.requests * 2 * 5 / 4 < ids, "{quotas:?}");
        let larger = QuotaSettings::default().quotas(Some(10 * CHART_DISK), 10 * CHART_MEMORY, ids);
        assert_eq!((larger.log, larger.memory), (10 * quotas.log, 10 * quotas.memory));
    }

    #[test]
    fn an_operator_sets_a_limit_or_turns_it_off() {
        let settings = QuotaSettings {
            account_disk_quota: Some(7),
            account_memory_quota: Some(0),
            account_write_quota: Some(0),
        };
        let Quotas { disk, memory, log, residue, requests, .. } =
            settings.quotas(Some(CHART_DISK), CHART_MEMORY, 1);
        assert_eq!((disk, [memory, log, residue, requests]), (7, [Quotas::NO_LIMIT; 4]));
    }
}
