use papo_protocol::consequences::AuditAction;
use papo_protocol::log::{Index, NameRef};
use papo_protocol::operation::MailInvitation;
use papo_protocol::{Doubt, Refusal};

use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::outbox::{MailId, MailKind, OutgoingMail};
use crate::{ChatState, Claims, Identification, invitations, mail, matching, timekeeping};

/// A second account would split a person's messages, or let them escape a deactivation.
fn require_stranger(chat: &ChatState, address: &str) -> Result<(), Refusal> {
    if chat.accounts.accounts_with_address(address).next().is_some() {
        return Err(Refusal::AddressTaken);
    }
    match matching::identify_account(chat, &Claims::invited(address, chat.last_applied() + 1)) {
        Identification::Stranger => Ok(()),
        Identification::Doubtful(_, Doubt::Deactivated) => Err(Refusal::AccountDeactivated),
        Identification::Known(_) | Identification::Proven(_) | Identification::Doubtful(..) => {
            Err(Refusal::AddressTaken)
        }
    }
}

/// Leaves a link that has ended, or is not the author's to give, to the log.
fn require_place(chat: &ChatState, author: Index, link: u64, address: &str) -> Result<(), Refusal> {
    let invitee = chat.invitations.mailed.invitee_at(address);
    let is_full = invitations::may_pass_on_link(chat, author, link)
        && !invitations::has_free_place(chat, link, invitee, timekeeping::wall_time(chat));
    if is_full { Err(Refusal::NoFreePlace) } else { Ok(()) }
}

impl Rule for MailInvitation {
    fn use_state(&mut self, chat: &ChatState) {
        self.repeats = self.address().and_then(|address| chat.invitations.mailed.invitee_at(address));
    }

    fn check_texts(&self, chat: &ChatState, author: Index) -> Result<(), Refusal> {
        if !chat.accounts.administers(author) {
            return Err(Refusal::Denied);
        }
        if let Some(address) = self.address() {
            require_stranger(chat, address)?;
            self.link_id.map_or(Ok(()), |link| require_place(chat, author, link, address))?;
        }
        if let Some(name) = self.user.as_ref().and_then(NameRef::name) {
            invitations::require_invitable(chat, name)?;
        }
        match &self.user {
            Some(user) if chat.accounts.email(chat.accounts.named_user(user)?).is_none() => {
                Err(Refusal::NoAddress)
            }
            Some(_) | None => Ok(()),
        }
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let ApplyContext { author, index, .. } = context;
        let time = timekeeping::wall_time(chat);
        context.require_native()?;
        context.require(chat.accounts.administers(author))?;
        chat.outbox.require_room()?;
        let outgoing = |kind| OutgoingMail::new(kind, context, time, self.language, self.email.as_ref());
        let id = |user| MailId { entry: index, user };
        if self.email.is_some() {
            if self.link_id.is_some_and(|link| !invitations::may_pass_on_link(chat, author, link)) {
                return Err(Refusal::NoSuchInvitation);
            }
            // Single sign-on would make a full member of somebody who is meant to be a guest.
            if self.link_id.is_some() && !chat.credentials.allows_password(None) {
                return Err(Refusal::PasswordsOff);
            }
            let outgoing = outgoing(MailKind::Invitation { link: self.link_id });
            invitations::add_mailed_invitation(chat, id(0), self.repeats.unwrap_or(index), outgoing);
        } else if let Some(user) = &self.user {
            let user = chat.accounts.require_managed_person(context, user)?;
            if chat.accounts.is_removed(user) {
                return Err(Refusal::AccountDeactivated);
            }
            if !invitations::needs_invitation(chat, user) {
                return Err(Refusal::AccountInUse);
            }
            context.require(invitations::may_offer(chat, author, user))?;
            if chat.cluster.rules().tracks_invitations() && chat.accounts.has_unconfirmed_address(user) {
                return Err(Refusal::NoAddress);
            }
            invitations::add_mailed_invitation(chat, id(user), user, outgoing(MailKind::Claim));
        } else if self.everybody {
            let users: Vec<_> = mail::uninvited(chat, author, time)
                .filter(|user| chat.accounts.has_had_email(*user))
                .collect();
            for user in users {
                invitations::add_mailed_invitation(chat, id(user), user, outgoing(MailKind::Claim));
            }
        }
        Ok(())
    }
}

impl Consequences for MailInvitation {
    fn withdrawal(&self, _: Context<'_>) -> Option<String> {
        None
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        // The invitation for an account gets a note of its own.
        self.email.as_ref().map(|_| context.act(AuditAction::Invitation))
    }
}
