//! What the coordinator has last heard from the mail server. It is outside the log, because an answer may quote an address.

use std::collections::VecDeque;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::{ChatState, Live};
use crate::log::Index;

/// How many attempts are remembered.
const REMEMBERED: usize = 20;

#[derive(Clone, Debug, Default)]
pub(in crate::chat) struct MailHealth {
    is_on: bool,
    /// Why the last attempt has failed, if that was the server's fault and not the recipient's.
    pub(super) problem: Option<String>,
    pub(super) last_sent: Option<String>,
    /// Failures and tests, the newest first.
    pub(super) attempts: VecDeque<MailAttempt>,
}

/// One attempt to send a mail.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct MailAttempt {
    /// The `index` of the request that asked for the mail.
    pub index: Index,
    /// When the attempt ended.
    pub timestamp: String,
    /// The address, if the mail was an invitation or a test. Who has private messages is not for administrators.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    /// Whether it was a test.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub test: bool,
    /// Why it failed, in the words of the mail server or the network. Absent if the server has taken the mail.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub error: Option<String>,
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

impl Live {
    /// Notes that the operator has named a mail server.
    pub const fn turn_on_mail(&mut self) {
        self.mail.is_on = true;
    }

    /// Whether this servidor sends mail when it coordinates.
    pub fn sends_mail(&self, chat: &ChatState) -> bool {
        self.mail.is_on && !chat.is_rehearsal()
    }

    /// Why the mail server takes no mails, if the last attempt has shown that.
    pub fn mail_problem(&self) -> Option<&str> {
        self.mail.problem.as_deref()
    }
}

impl ChatState {
    /// How many mails wait to be sent.
    pub fn waiting_mails(&self) -> usize {
        self.mails.letters.len()
    }
}
