//! The report of a hook, which takes as many writes as the chat needs to show it.

use papo_chat::ChatState;
use papo_chat::reports::{self, ReportWrite};
use papo_protocol::log::Payload;
use papo_protocol::wire::reply::Reason;
use papo_protocol::wire::request::Body;
use papo_protocol::{Operation, Refusal};

use crate::{IsOnline, Moment, PreliminaryWrite, Received, Step, find_mentions};

impl Received {
    pub(crate) fn report_step(&mut self, chat: &ChatState, at: &Moment) -> Result<Option<Step>, Reason> {
        let Body::Write(operation @ Operation::Report(report)) = &self.body else { return Ok(None) };
        if !self.has_hook() {
            return Err(Refusal::Denied.into());
        }
        if operation.since_version() > chat.cluster.cluster_version() {
            return Err(Reason::UpgradeUnfinished);
        }
        if let Some(write) = reports::next_write(chat, &report.0) {
            return Ok(Some(Step::Report(Box::new(write))));
        }
        // Only the log can tell for certain that a state is no news, because this servidor may lag behind.
        let is_needed = report.0.state.is_some() || reports::expects_calls(chat, report.0.hook);
        Ok(Some(if is_needed && !self.has_had_preliminary_write {
            Step::Order
        } else {
            Step::Answer(self.done(chat, at))
        }))
    }
}

impl PreliminaryWrite {
    /// The write of a [`Step::Report`].
    pub fn of_report(chat: &ChatState, write: ReportWrite, is_online: IsOnline<'_>) -> Self {
        Self {
            author: Some(write.author),
            payload: report_payload(chat, write, is_online),
            subject: chat.last_applied().to_string().into(),
            refusal: None,
        }
    }
}

/// What is logged for one write of a report.
pub fn report_payload(chat: &ChatState, write: ReportWrite, is_online: IsOnline<'_>) -> Payload {
    let author = chat.accounts.account_name(write.author);
    write.payload(chat, |message| find_mentions(chat, Some(&author), message, is_online))
}
