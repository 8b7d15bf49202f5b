use papo_protocol::Refusal;
use papo_protocol::log::{Index, NameRef};
use papo_protocol::operation::KeepInvitedEmail;

use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, accounts, invitations};

/// What to write before the user's login is answered, if anything.
pub fn invited_email_to_keep(chat: &ChatState, user: Index) -> Option<KeepInvitedEmail> {
    invitations::invitation_with_address_of(chat, user)?;
    Some(KeepInvitedEmail { email: Some(chat.accounts.email(user)?.into()) })
}

impl Rule for KeepInvitedEmail {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let ApplyContext { author, index, .. } = context;
        context.require(true)?;
        chat.accounts.user_names().require(&NameRef::ById(author), Refusal::NoSuchUser)?;
        if let Some(invitation) = invitations::invitation_with_address_of(chat, author) {
            chat.invitations.move_invited_address(invitation, index);
        } else {
            // A change of address or the directory's deletion may have come first.
            context.require(!chat.accounts.has_had_email(author) && !chat.accounts.is_removed(author))?;
        }
        // A recovery may have come first, and repeating the address must not reinstate it.
        let is_suspended = chat.accounts.has_suspended_address(author);
        accounts::set_confirmed_email(chat, author, index, self.email.as_ref());
        if is_suspended {
            accounts::set_address_suspended(chat, author, true);
        }
        Ok(())
    }
}

impl NoConsequences for KeepInvitedEmail {}
