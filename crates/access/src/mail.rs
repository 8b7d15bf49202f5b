//! The requests that concern e-mail.

use papo_chat::{
    ChatState, choice_to_stop_mail, mail, note_before_reading, reset_note, traces_before_erasing_address,
};
use papo_protocol::query::Query;
use papo_protocol::wire::names;
use papo_protocol::wire::reply::Reason;
use papo_protocol::wire::request::Body;
use papo_protocol::{Operation, Refusal};

use crate::{Moment, PreliminaryWrite, Received, Step};

impl Received {
    pub(crate) fn mail_step(&mut self, chat: &ChatState, at: &Moment) -> Result<Option<Step>, Reason> {
        match &self.body {
            Body::Write(Operation::RequestEmail(_)) => {
                Ok(Some(self.confirm_password(chat, at)?.unwrap_or(Step::Order)))
            }
            Body::Write(Operation::ConfirmEmail(_)) => self.confirm_email(chat, at).map(Some),
            // Only the servidor knows whether anybody would send them.
            Body::Write(Operation::MailInvitation(_) | Operation::TestMail(_)) => {
                Ok(Some(self.ordinary_step(chat)))
            }
            _ => Ok(None),
        }
    }

    /// Whether the request is of no use unless the chat sends mail.
    pub fn asks_for_mail(&self) -> bool {
        matches!(
            self.body,
            Body::Read(Query::ForgotPassword(_))
                | Body::Write(
                    Operation::MailInvitation(_) | Operation::TestMail(_) | Operation::RequestEmail(_)
                )
        )
    }

    /// Returns the write that must be logged before a query is answered, if it needs one.
    pub(crate) fn before_mail_read(&mut self, chat: &ChatState, at: &Moment) -> Result<Option<Step>, Reason> {
        match &self.body {
            Body::Read(query) if !self.has_had_preliminary_write => {
                Ok(self.preliminary_write(chat, at, query))
            }
            _ => Ok(None),
        }
    }

    fn preliminary_write(&self, chat: &ChatState, at: &Moment, query: &Query) -> Option<Step> {
        if let Query::ForgotPassword(forgot) = query {
            let name = names::refer(forgot.account.trim()).ok();
            let operation: Operation = reset_note(forgot, chat, name.as_ref(), at.now)?.into();
            // All attempts share one note, and so one mail.
            let subject = format!("{operation:?}").into();
            Some(Step::PreliminaryWrite(Box::new(PreliminaryWrite {
                author: None,
                payload: operation.into(),
                subject,
                refusal: None,
            })))
        } else if let Query::StopMail(stop) = query {
            let (user, choice) = choice_to_stop_mail(stop, chat)?;
            Some(PreliminaryWrite::step(chat, Some(user), choice.into(), None))
        } else if let Query::MarkRead(_) = query {
            let note = note_before_reading(chat, self.authenticated_user?)?;
            Some(PreliminaryWrite::step(chat, None, note.into(), None))
        } else {
            None
        }
    }

    /// Checks the code of a `confirm_email`, and gives its address to the operation. The author is proven by now.
    fn confirm_email(&mut self, chat: &ChatState, at: &Moment) -> Result<Step, Reason> {
        let (user, code) =
            self.authenticated_user.zip(self.invitation.as_ref()).ok_or(Refusal::BadMailLink)?;
        let Some(address) = mail::confirmed_address(chat, user, code.reveal(), at.now)? else {
            return Ok(Step::Answer(self.done(chat, at)));
        };
        if let Some(traces) = traces_before_erasing_address(chat, user) {
            return Ok(PreliminaryWrite::step(chat, Some(user), traces.into(), None));
        }
        if let Body::Write(Operation::ConfirmEmail(confirm)) = &mut self.body {
            confirm.email = Some(address.into());
        }
        Ok(Step::Order)
    }
}
