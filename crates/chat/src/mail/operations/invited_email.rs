use papo_protocol::Refusal;
use papo_protocol::log::{Index, NameRef};
use papo_protocol::operation::KeepInvitedEmail;

use crate::ChatState;
use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};

/// What to write before the user's login is answered, if anything.
pub fn invited_email_to_keep(chat: &ChatState, user: Index) -> Option<KeepInvitedEmail> {
    chat.invitation_with_address_of(user)?;
    Some(KeepInvitedEmail { email: Some(chat.email(user)?.into()) })
}

impl Rule for KeepInvitedEmail {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let ApplyContext { author, index, .. } = context;
        context.require(true)?;
        chat.user_names().require(&NameRef::ById(author), Refusal::NoSuchUser)?;
        if let Some(invitation) = chat.invitation_with_address_of(author) {
            chat.move_invited_address(invitation, index);
        } else {
            // A change of address or the directory's deletion may have come first.
            context.require(!chat.has_had_email(author) && !chat.is_removed(author))?;
        }
        // A recovery may have come first, and repeating the address must not reinstate it.
        let is_suspended = chat.has_suspended_address(author);
        chat.set_confirmed_email(author, index, self.email.as_ref());
        if is_suspended {
            chat.set_address_suspended(author, true);
        }
        Ok(())
    }
}

impl NoConsequences for KeepInvitedEmail {}
