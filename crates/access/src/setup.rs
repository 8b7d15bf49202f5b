//! The requests that make and use a setup link.

use papo_core::chat::{ChatState, Refusal};
use papo_wire::reply::Reason;

use crate::{Moment, Received, Step};

impl Received {
    /// Returns the note for the audit trail that must be logged before a setup link is made.
    pub(crate) fn before_setup_link(&self, chat: &ChatState, at: &Moment) -> Result<Option<Step>, Reason> {
        // The read refuses these, and a refusal is no act.
        if self.authenticated_user.is_some() || chat.has_admin() {
            return Ok(None);
        }
        Ok(self.audit_note(chat, at.random).map(|note| Step::Prelude(Box::new(note))))
    }

    /// Checks the link of a `setup`. The author is proven by now.
    pub(crate) fn set_up(&self, chat: &ChatState, at: &Moment) -> Result<Step, Reason> {
        // The first attempt has ended the link, and a retry gets its answer.
        if self.is_retry(chat, self.authenticated_user) {
            return Ok(Step::Order);
        }
        let code = self.invitation.as_ref().ok_or(Refusal::InvitationUsed)?;
        chat.check_setup_link(code.reveal(), at.now)?;
        Ok(Step::Order)
    }

    /// Whether a login has a setup link that still works, for a name that is taken.
    pub(crate) fn sets_up_taken_name(&self, chat: &ChatState, at: &Moment) -> bool {
        let link = self.invitation.as_ref().map(|code| chat.check_setup_link(code.reveal(), at.now));
        matches!(link, Some(Ok(_))) && chat.is_taken(&self.author())
    }
}
