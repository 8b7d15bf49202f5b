//! What the coordinator has last heard from the mail server. It is outside the log, because an answer may quote an address.

use std::collections::VecDeque;

use papo_protocol::query::MailAttempt;

use crate::ChatState;

/// How many attempts are remembered.
const REMEMBERED: usize = 20;

/// Whether mail can be sent, as the coordinator has last seen it.
#[derive(Clone, Debug, Default)]
pub struct MailHealth {
    is_on: bool,
    /// Why the last attempt has failed, if that was the server's fault and not the recipient's.
    pub(super) problem: Option<String>,
    pub(super) last_sent: Option<String>,
    /// Failures and tests, the newest first.
    pub(super) attempts: VecDeque<MailAttempt>,
}

impl MailHealth {
    pub(super) fn note(&mut self, attempt: MailAttempt) {
        if attempt.error.is_none() {
            self.problem = None;
            self.last_sent = Some(attempt.timestamp.clone());
        }
        self.attempts.retain(|earlier| earlier.index != attempt.index || earlier.email != attempt.email);
        if attempt.test || attempt.error.is_some() {
            self.attempts.push_front(attempt);
            self.attempts.truncate(REMEMBERED);
        }
    }
}

impl MailHealth {
    /// Notes that the operator has named a mail server.
    pub const fn turn_on_mail(&mut self) {
        self.is_on = true;
    }

    /// Whether this servidor sends mail when it coordinates.
    pub fn sends_mail(&self, chat: &ChatState) -> bool {
        self.is_on && !chat.cluster.is_rehearsal()
    }

    /// Why the mail server takes no mails, if the last attempt has shown that.
    pub fn mail_problem(&self) -> Option<&str> {
        self.problem.as_deref()
    }
}

/// How many mails wait to be sent.
pub fn waiting_mails(chat: &ChatState) -> usize {
    chat.outbox.outgoing_mails.len()
}
