//! The requests that make and use a setup link.

use papo_chat::{ChatState, invitations};
use papo_protocol::query::Query;
use papo_protocol::wire::reply::Reason;
use papo_protocol::wire::request::Body;
use papo_protocol::{Operation, Refusal};

use crate::{Moment, Received, Step};

impl Received {
    pub(crate) fn setup_step(&mut self, chat: &ChatState, at: &Moment) -> Result<Option<Step>, Reason> {
        match &self.body {
            Body::Write(Operation::SetUp(_)) => self.set_up(chat, at).map(Some),
            _ => Ok(None),
        }
    }

    /// Returns the note for the audit trail that must be logged before a setup link is made.
    pub(crate) fn before_setup_link(
        &mut self,
        chat: &ChatState,
        at: &Moment,
    ) -> Result<Option<Step>, Reason> {
        let Body::Read(Query::MakeSetupLink(_)) = self.body else { return Ok(None) };
        // The read refuses these, and a refusal is no act.
        if self.authenticated_user.is_some() || chat.accounts.has_admin() {
            return Ok(None);
        }
        Ok(self.audit_note(chat, at.random).map(|note| Step::PreliminaryWrite(Box::new(note))))
    }

    /// Checks the link of a `setup`. The author is proven by now.
    fn set_up(&self, chat: &ChatState, at: &Moment) -> Result<Step, Reason> {
        // The first attempt has ended the link, and a retry gets its answer.
        if self.is_retry(chat, self.authenticated_user) {
            return Ok(Step::Order);
        }
        let code = self.invitation.as_ref().ok_or(Refusal::InvitationUsed)?;
        invitations::check_setup_link(chat, code.reveal(), at.now)?;
        Ok(Step::Order)
    }

    /// Whether a login has a setup link that still works, for a name that is taken.
    pub(crate) fn sets_up_taken_name(&self, chat: &ChatState, at: &Moment) -> bool {
        let link =
            self.invitation.as_ref().map(|code| invitations::check_setup_link(chat, code.reveal(), at.now));
        matches!(link, Some(Ok(_))) && chat.accounts.is_taken(&self.author())
    }
}
