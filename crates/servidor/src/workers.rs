//! What a servidor does besides answering clients.
//!
//! Each worker owns its state, and knows nothing of clients' requests or of other workers. Most have the same three methods: `keep_up`
//! starts what is due, `found` takes the result of a read, and `decided` the outcome of a write. They read and write through a `Context`,
//! and use no socket, disk or clock.

mod archivers;
mod bulk_deletion;
pub(crate) mod calls;
mod clearing;
mod elections;
mod file_texts;
mod file_upkeep;
mod mail;
mod markers;
mod members;
mod plain_text;
mod purge;
mod repair;
mod retention;
mod schedule;
mod silence;
mod surveys;
mod timers;

use std::time::Duration;

use papo_chat::Live;
use papo_chat::replica::{Answer as Verdict, RequestToken};
use papo_protocol::clock::Instant;
use papo_protocol::{Outcome, RegistrationRule};

pub use self::archivers::Archivers;
use self::bulk_deletion::BulkDeleter;
use self::clearing::Clearer;
pub use self::elections::Elections;
use self::file_texts::FileTexts;
use self::file_upkeep::FileUpkeeper;
pub use self::mail::Mailing;
use self::markers::ReadMarkers;
use self::members::Members;
pub(crate) use self::members::OperatorReply;
use self::purge::Purger;
pub use self::repair::Repair;
use self::retention::Retention;
use self::schedule::ScheduledMessages;
use self::silence::Silences;
pub(crate) use self::surveys::HealthSurveys;
pub use self::timers::Timers;
use crate::lookup::OwnFound;
use crate::metrics::Metrics;
use crate::storage::Storage;
use crate::submitter::Context;

/// The pause after a failure, and the time for which another servidor than the coordinator keeps markers.
const SOON: Duration = Duration::from_secs(1);

/// The flags of the services that decide how open the chat is.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Flags {
    pub(crate) registration: RegistrationRule,
    pub(crate) has_strict_broker: bool,
}

/// All workers.
#[derive(Debug, Default)]
pub struct Workers {
    /// Has the mails to send.
    pub mail: Mailing,
    /// Checks and repairs the copies of files.
    pub repair: Repair,
    /// Has the reminders to push.
    pub timers: Timers,
    pub(crate) file_upkeep: FileUpkeeper,
    pub(crate) file_texts: FileTexts,
    pub(crate) retention: Retention,
    pub(crate) markers: ReadMarkers,
    pub(crate) members: Members,
    pub(crate) surveys: HealthSurveys,
    bulk_deletion: BulkDeleter,
    clearing: Clearer,
    schedule: ScheduledMessages,
    silences: Silences,
    purge: Purger,
    /// Markers, timers and the purge have no pace of their own, so they wait until then after a failure of any of them.
    paused_until: Instant,
}

impl Workers {
    pub(crate) fn new(metrics: &Metrics) -> Self {
        Self { retention: Retention::new(metrics.expired.clone()), ..Self::default() }
    }

    /// Starts what is due in the workers that set their own pace.
    pub(crate) fn keep_up(
        &mut self,
        cx: &mut Context<'_>,
        live: &mut Live,
        storage: &mut Storage,
        is_serving: bool,
    ) {
        self.file_upkeep.tell_room(cx, storage);
        self.file_texts.keep_up(cx, storage);
        if cx.replica.coordinates() {
            self.file_upkeep.keep_up_as_coordinator(cx, storage);
        }
        self.retention.keep_up(cx, live);
        self.bulk_deletion.keep_up(cx);
        self.clearing.keep_up(cx);
        self.schedule.keep_up(cx);
        self.silences.keep_up(cx, is_serving);
        self.mail.keep_up(cx, live, is_serving);
    }

    /// Starts what is due in the others, unless they pause.
    pub(crate) fn keep_up_unless_paused(&mut self, cx: &mut Context<'_>, live: &mut Live, flags: Flags) {
        if cx.now.instant >= self.paused_until {
            self.markers.keep_up(cx, live);
            self.timers.keep_up(cx, flags);
            self.purge.keep_up(cx);
        }
    }

    /// Gives the result of a read to its worker.
    pub(crate) fn found(
        &mut self,
        cx: &mut Context<'_>,
        live: &Live,
        storage: &mut Storage,
        token: RequestToken,
        found: OwnFound,
    ) {
        match found {
            OwnFound::FileText(chunk) => self.file_texts.found(cx, storage, token, chunk),
            OwnFound::Purge(channel, entries) => self.purge.found(cx, channel, entries),
            OwnFound::Sweep(found) => self.retention.found(cx, token, found),
            OwnFound::Deletions(found) => self.bulk_deletion.found(cx, token, found),
            OwnFound::Due(due) => self.schedule.found(cx, live, token, due),
            OwnFound::Mail(found) => self.mail.found(cx, live, found),
        }
    }

    /// Tells the workers of the core's answer to a request. Each ignores the tokens of others.
    pub(crate) fn decided(
        &mut self,
        cx: &mut Context<'_>,
        live: &mut Live,
        token: RequestToken,
        verdict: Verdict,
    ) {
        let now = cx.now;
        let is_done = matches!(verdict, Verdict::Written { outcome: Outcome::Done, .. });
        self.file_texts.end_step(now.instant, token, is_done);
        self.file_upkeep.decided(now, token, is_done);
        self.retention.decided(now, token, is_done);
        self.bulk_deletion.decided(now, token, verdict);
        self.clearing.decided(now, token, verdict);
        self.silences.decided(token);
        let may_pause = self.timers.decided(token, verdict)
            || self.purge.decided(token)
            || self.markers.decided(live, token, is_done);
        if may_pause && !is_done {
            self.paused_until = now.instant + SOON;
        }
        self.schedule.decided(cx, token, verdict);
    }
}
