//! Sends scheduled messages: the coordinator reads those that are due, logs them, and returns those that are refused.

use std::collections::BTreeMap;

use papo_access::find_mentions;
use papo_chat::replica::{Answer as Verdict, RequestToken};
use papo_chat::{DueMessage, Live, schedule};
use papo_protocol::clock::Instant;
use papo_protocol::{Operation, Outcome, Refusal};

use super::SOON;
use crate::lookup::OwnRead;
use crate::submitter::Context;

#[derive(Debug, Default)]
pub(super) struct ScheduledMessages {
    read: Option<RequestToken>,
    /// The writes that are on their way, each with the message that it sends.
    writes: BTreeMap<RequestToken, Option<DueMessage>>,
    has_failed: bool,
    /// When the next round may begin, or the present one is given up.
    next_round: Instant,
}

impl ScheduledMessages {
    pub(super) fn keep_up(&mut self, cx: &mut Context<'_>) {
        let chat = cx.replica.chat();
        // One clock that is ahead must not send a message early. Most turns need not ask the others.
        if cx.now.instant >= self.next_round
            && cx.replica.coordinates()
            && schedule::due_messages(chat, cx.replica.wall_time(cx.now)).is_some()
            && let Some(due) = schedule::due_messages(chat, cx.replica.due_time(cx.now))
        {
            let token = cx.read(OwnRead::Due(due));
            *self = Self { read: Some(token), next_round: cx.deadline(), ..Self::default() };
        }
    }

    /// Submits what that read has found.
    pub(super) fn found(
        &mut self,
        cx: &mut Context<'_>,
        live: &Live,
        token: RequestToken,
        due: Vec<DueMessage>,
    ) {
        if self.read.take_if(|read| *read == token).is_none() {
            return;
        }
        for due in due {
            match due.message(cx.replica.chat()) {
                Ok(message) => self.send_message(cx, live, due, message),
                Err(refusal) => self.return_message(cx, &due, refusal),
            }
        }
    }

    fn send_message(&mut self, cx: &mut Context<'_>, live: &Live, due: DueMessage, mut message: Operation) {
        let author = cx.replica.chat().accounts.account_name(due.author());
        find_mentions(cx.replica.chat(), Some(&author), &mut message, &|user| {
            live.online.is_online(user, cx.now.instant)
        });
        let salt = cx.salt();
        let (id, payload) = due.attempt(cx.replica.chat(), message, salt);
        let token = cx.write_under(id, cx.deadline(), Some(due.author()), payload);
        self.writes.insert(token, Some(due));
    }

    fn return_message(&mut self, cx: &mut Context<'_>, due: &DueMessage, refusal: Refusal) {
        let token = cx.write(None, due.returned(refusal));
        self.writes.insert(token, None);
    }

    /// Notes that the core has answered a write, which may be one of these. What has failed is found again.
    pub(super) fn decided(&mut self, cx: &mut Context<'_>, token: RequestToken, verdict: Verdict) {
        let Some(due) = self.writes.remove(&token) else { return };
        if let (Verdict::Written { outcome, index }, Some(due)) = (verdict, due) {
            if let Outcome::Refused(refusal) = outcome {
                self.return_message(cx, &due, refusal);
            } else if let Some(controls) = due.controls(cx.replica.chat(), index) {
                let token = cx.write(Some(due.author()), controls);
                self.writes.insert(token, None);
            }
        }
        self.has_failed |= !matches!(verdict, Verdict::Written { .. });
        if self.writes.is_empty() {
            self.next_round = if self.has_failed { cx.now.instant + SOON } else { cx.now.instant };
        }
    }
}
