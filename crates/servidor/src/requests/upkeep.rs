//! The writes that a servidor makes by itself: batches of read markers, due reminders, the end of guests, statuses and unanswered commands,
//! the erasure of deleted channels, and the flags that close the chat.
//!
//! They go through the core like any write, so they reach whoever coordinates.

use std::time::Duration;

use papo_core::chat::operation::SetAdmission;
use papo_core::chat::query::QueryReply;
use papo_core::chat::{DueReminder, MarkerCopies, Operation, Outcome};
use papo_core::clock::{Instant, Now};
use papo_core::log::{Epoch, Index, Payload, RequestId, Salt};
use papo_core::replica::{
    Answer as Verdict, ClientRequest, Input, Replica, ReplicaRequest, RequestToken, WriteRequest,
};
use papo_wire::reply::Reason;

use super::direct::PATIENCE;
use super::lookup::{Lookup, Read};
use super::{ClientRequests, Outgoing};

/// How long the coordinator collects markers. In that time most people read a channel several times, and only the last
/// marker is logged.
const MARKER_INTERVAL: Duration = Duration::from_mins(5);
/// This many markers are logged at once, which bounds their memory.
const MANY_MARKERS: usize = 20_000;
/// The pause after a failure, and the time for which another servidor than the coordinator keeps markers.
pub(super) const SOON: Duration = Duration::from_secs(1);

/// About how many chunks of a deleted channel's files one entry erases.
const PURGE_CHUNKS: usize = 1024;

/// The most reminders that are on their way. Many people choose the same minute.
const REMINDERS_AT_ONCE: usize = 64;

/// The progress of these writes.
#[derive(Debug, Default)]
pub(super) struct Upkeep {
    /// Since when there are markers that no batch has.
    unsaved_since: Option<Instant>,
    /// The batches that are on their way, and whether one has failed.
    batches: Vec<RequestToken>,
    has_failed: bool,
    /// Requests that wait for the next batches, and for those on their way.
    next: Vec<(RequestToken, QueryReply)>,
    current: Vec<(RequestToken, QueryReply)>,
    /// The read or the write with which a channel is being purged, and its deadline.
    purge: Option<(RequestToken, Instant)>,
    /// The reminders and the ends of guests that are on their way. A reminder has its user and its message.
    reminders: Vec<(RequestToken, Option<(Index, Index)>)>,
    /// The reminders that have appeared by those writes.
    appeared: Vec<DueReminder>,
    paused_until: Instant,
}

impl Upkeep {
    pub(super) fn answer_after_markers(&mut self, token: RequestToken, reply: QueryReply) {
        self.next.push((token, reply));
    }
}

impl<B> ClientRequests<B> {
    /// Starts the writes that are due, and answers the requests that waited for them. Call it at least once a second.
    pub fn keep_up(&mut self, now: Now, replica: &mut Replica) -> Vec<Outgoing<B>> {
        let mut answers = self.order_chunks(now, replica);
        for token in std::mem::take(&mut self.repeats.held) {
            answers.extend(self.decided(now, replica, token, Verdict::Overloaded));
        }
        self.keep_up_files(now, replica);
        self.keep_up_expiry(now, replica);
        self.keep_up_deleting(now, replica);
        self.keep_up_schedule(now, replica);
        self.keep_up_mail(now, replica);
        self.keep_up_devices(now, replica);
        self.live.keep_up_streams(replica.has_taken_over(), now.instant);
        answers.extend(self.finish_markers(now, replica));
        answers.extend(self.give_up_on_mender(now, replica));
        answers.extend(self.give_up_on_bucket(now, replica));
        answers.extend(self.finish_survey(now, replica));
        if let Some(epoch) = applied_epoch(replica) {
            self.live.adopt_markers(epoch);
        }
        if now.instant < self.upkeep.paused_until {
            return answers;
        }
        let unsaved = self.live.unsaved_markers();
        let since = (unsaved > 0).then(|| *self.upkeep.unsaved_since.get_or_insert(now.instant));
        let interval = if replica.coordinates() { MARKER_INTERVAL } else { SOON };
        let is_due = since.is_some_and(|since| now.instant >= since + interval) || unsaved >= MANY_MARKERS;
        if self.upkeep.batches.is_empty() && (is_due || !self.upkeep.next.is_empty()) {
            self.save_markers(now, replica);
            answers.extend(self.finish_markers(now, replica));
        }
        if replica.coordinates() && self.upkeep.reminders.is_empty() {
            let time = replica.due_time(now);
            let reminders =
                replica.chat().due_reminders(time).map(|(user, it)| (Some((user, it.target)), it.into()));
            let guests = replica.chat().due_deactivations(time).map(|it| (None, it));
            let overdue =
                replica.chat().overdue_interactions(replica.agreed_time(now)).map(|it| (None, it.into()));
            let statuses = replica.chat().ended_statuses(time).map(|it| (None, it.into()));
            let flag = SetAdmission::keeping(replica.chat(), self.registration, self.has_strict_broker)
                .map(|it| (None, it.into()));
            let due: Vec<(_, Operation)> = flag
                .into_iter()
                .chain(guests)
                .chain(overdue)
                .chain(reminders)
                .chain(statuses)
                .take(REMINDERS_AT_ONCE)
                .collect();
            for (reminder, operation) in due {
                let user = reminder.map(|(user, _)| user);
                let token = self.submit(now, replica, user, operation.into());
                self.upkeep.reminders.push((token, reminder));
            }
        }
        if let Some(channel) = replica.chat().channel_to_purge().filter(|_| replica.coordinates())
            && self.upkeep.purge.is_none_or(|(_, deadline)| deadline < now.instant)
        {
            let (token, deadline) = (self.token(), now.instant + PATIENCE);
            self.upkeep.purge = Some((token, deadline));
            self.reads.add(deadline, Lookup { token, read: Read::Purge(channel) });
        }
        answers
    }

    /// The reminders that have appeared by writes of this servidor since the last call. No other servidor pushes them.
    pub fn take_reminders(&mut self) -> Vec<DueReminder> {
        std::mem::take(&mut self.upkeep.appeared)
    }

    /// Submits all markers that the log may lack. A servidor that is about to stop calls this.
    pub fn save_markers(&mut self, now: Now, replica: &mut Replica) {
        self.upkeep.unsaved_since = None;
        self.upkeep.current.append(&mut self.upkeep.next);
        for batch in self.live.save(replica.chat()) {
            let token = self.submit(now, replica, None, Operation::from(batch).into());
            self.upkeep.batches.push(token);
        }
        if self.upkeep.batches.is_empty() {
            // All of them were of channels or accounts that are gone.
            self.live.saved();
        }
    }

    /// Returns the read markers to send to all other servidores. Call it after each turn.
    pub fn take_marker_copies(&mut self, now: Now, replica: &Replica) -> Option<MarkerCopies> {
        let epoch = applied_epoch(replica).filter(|_| replica.has_taken_over());
        self.live.take_marker_copies(replica.chat(), epoch, now.instant)
    }

    /// Holds the read markers that a coordinator has sent.
    pub fn hold_markers(&mut self, copies: MarkerCopies) {
        self.live.hold_markers(copies);
    }

    fn finish_markers(&mut self, now: Now, replica: &Replica) -> Vec<Outgoing<B>> {
        if !self.upkeep.batches.is_empty() {
            return Vec::new();
        }
        let has_failed = std::mem::take(&mut self.upkeep.has_failed);
        let waiting = std::mem::take(&mut self.upkeep.current).into_iter();
        let answers = waiting.filter_map(|(token, reply)| {
            self.answer(
                now,
                replica,
                token,
                if has_failed { Err(Reason::Unavailable) } else { Ok(reply.into()) },
            )
        });
        answers.collect()
    }

    /// Erases the oldest entries that the views still have of a deleted channel.
    pub(super) fn purge(&mut self, now: Now, replica: &mut Replica, channel: Index, mut entries: Vec<Index>) {
        let mut chunks = 0;
        entries.retain(|entry| {
            let fits = chunks < PURGE_CHUNKS;
            chunks += replica.chat().chunks_in(*entry);
            fits
        });
        let token = self.submit(now, replica, None, Payload::Purge { channel, entries });
        self.upkeep.purge = Some((token, now.instant + PATIENCE));
    }

    /// Handles the core's answer to one of these writes. Other tokens are ignored.
    pub(super) fn upkeep_decided(&mut self, now: Now, token: RequestToken, verdict: Verdict) {
        let is_done = matches!(verdict, Verdict::Written { outcome: Outcome::Done, .. });
        self.file_write_decided(now, token, is_done);
        self.expiry_decided(now, token, is_done);
        self.deleting.decided(now, token, verdict);
        let upkeep = &mut self.upkeep;
        if let Some(at) = upkeep.reminders.iter().position(|(submitted, _)| *submitted == token) {
            let (_, reminder) = upkeep.reminders.swap_remove(at);
            if let Some((user, message)) = reminder
                && let Verdict::Written { outcome: Outcome::Done, index } = verdict
            {
                upkeep.appeared.push(DueReminder::new(user, message, index));
            }
        } else if upkeep.purge.take_if(|(purge, _)| *purge == token).is_none() {
            let Some(at) = upkeep.batches.iter().position(|batch| *batch == token) else { return };
            upkeep.batches.swap_remove(at);
            upkeep.has_failed |= !is_done;
            if upkeep.batches.is_empty() && !upkeep.has_failed {
                self.live.saved();
            }
        }
        if !is_done {
            upkeep.paused_until = now.instant + SOON;
        }
    }

    /// Submits a write of this servidor, in the name of `user` if there is one.
    pub(super) fn submit(
        &mut self,
        now: Now,
        replica: &mut Replica,
        user: Option<Index>,
        payload: Payload,
    ) -> RequestToken {
        let Some(hash) = self.repeats.admit(now.instant, user, &payload) else {
            let token = self.token();
            self.repeats.held.push(token);
            return token;
        };
        let Salt(random) = (self.salts)();
        let request_id = RequestId::Operator(format!("{:016x}", u128::from_le_bytes(random) as u64));
        let token = self.submit_under(now, replica, request_id, user, payload);
        self.repeats.submitted(token, hash);
        token
    }

    /// The same under a given id.
    pub(super) fn submit_under(
        &mut self,
        now: Now,
        replica: &mut Replica,
        request_id: RequestId,
        user: Option<Index>,
        payload: Payload,
    ) -> RequestToken {
        let write = Box::new(WriteRequest {
            author: user.map(|user| replica.chat().account_name(user)),
            authenticated_user: user,
            request_id,
            payload,
            lamport: self.clock,
            salt: (self.salts)(),
        });
        let (token, deadline, request) = (self.token(), now.instant + PATIENCE, ClientRequest::Write(write));
        replica.handle(now, Input::Request(ReplicaRequest { token, deadline, request }));
        token
    }
}

/// The epoch of the last applied entry.
fn applied_epoch(replica: &Replica) -> Option<Epoch> {
    replica.recent_entry(replica.chat().last_applied()).map(|entry| entry.epoch)
}
