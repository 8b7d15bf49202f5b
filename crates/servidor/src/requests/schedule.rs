//! Sends scheduled messages: the coordinator reads those that are due, logs them, and returns those that are refused.

use std::collections::BTreeMap;

use papo_access::find_mentions;
use papo_core::chat::{DueMessage, Operation, Outcome, Refusal};
use papo_core::clock::{Instant, Now};
use papo_core::replica::{Answer as Verdict, Replica, RequestToken};

use super::ClientRequests;
use super::direct::PATIENCE;
use super::lookup::{Lookup, Read};
use super::upkeep::SOON;

#[derive(Debug, Default)]
pub(super) struct Sending {
    read: Option<RequestToken>,
    /// The writes that are on their way, each with the message that it sends.
    writes: BTreeMap<RequestToken, Option<DueMessage>>,
    has_failed: bool,
    /// When the next round may begin, or the present one is given up.
    next_round: Instant,
}

impl<B> ClientRequests<B> {
    pub(super) fn keep_up_schedule(&mut self, now: Now, replica: &Replica) {
        let chat = replica.chat();
        // One clock that is ahead must not send a message early. Most turns need not ask the others.
        if now.instant >= self.sending.next_round
            && replica.coordinates()
            && chat.due_messages(replica.wall_time(now)).is_some()
            && let Some(due) = chat.due_messages(replica.due_time(now))
        {
            let token = self.token();
            let deadline = now.instant + PATIENCE;
            self.sending = Sending { read: Some(token), next_round: deadline, ..Sending::default() };
            self.reads.add(deadline, Lookup { token, read: Read::Due(due) });
        }
    }

    /// Submits what that read has found.
    pub(super) fn send_due(
        &mut self,
        now: Now,
        replica: &mut Replica,
        token: RequestToken,
        due: Vec<DueMessage>,
    ) {
        if self.sending.read.take_if(|read| *read == token).is_none() {
            return;
        }
        for due in due {
            match due.message(replica.chat()) {
                Ok(message) => self.send_message(now, replica, due, message),
                Err(refusal) => self.return_message(now, replica, &due, refusal),
            }
        }
    }

    fn send_message(&mut self, now: Now, replica: &mut Replica, due: DueMessage, mut message: Operation) {
        let author = replica.chat().account_name(due.author());
        find_mentions(replica.chat(), Some(&author), &mut message, &|user| {
            self.live.is_online(user, now.instant)
        });
        let (id, payload) = due.attempt(replica.chat(), message, (self.salts)());
        let token = self.submit_under(now, replica, id, Some(due.author()), payload);
        self.sending.writes.insert(token, Some(due));
    }

    fn return_message(&mut self, now: Now, replica: &mut Replica, due: &DueMessage, refusal: Refusal) {
        let token = self.submit(now, replica, None, due.returned(refusal).into());
        self.sending.writes.insert(token, None);
    }

    /// Notes that the core has answered a write, which may be one of these. What has failed is found again.
    pub(super) fn schedule_decided(
        &mut self,
        now: Now,
        replica: &mut Replica,
        token: RequestToken,
        verdict: Verdict,
    ) {
        let Some(due) = self.sending.writes.remove(&token) else { return };
        if let (Verdict::Written { outcome, index }, Some(due)) = (verdict, due) {
            if let Outcome::Refused(refusal) = outcome {
                self.return_message(now, replica, &due, refusal);
            } else if let Some(controls) = due.controls(replica.chat(), index) {
                let token = self.submit(now, replica, Some(due.author()), controls.into());
                self.sending.writes.insert(token, None);
            }
        }
        self.sending.has_failed |= !matches!(verdict, Verdict::Written { .. });
        if self.sending.writes.is_empty() {
            self.sending.next_round = if self.sending.has_failed { now.instant + SOON } else { now.instant };
        }
    }
}
