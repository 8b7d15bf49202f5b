//! Who may invite whom, and how an invitation is made.

use papo_chat::{ChatState, Invitation, accounts, channels, invitations};
use papo_protocol::log::{Index, Name, NameKind, Payload};
use papo_protocol::wire::reply::{Answer, Reason};
use papo_protocol::wire::request::{Body, Registration};
use papo_protocol::{INVITATION_LIFETIME, InvitationGrant, Operation, Refusal, RegistrationRule};

use crate::{Moment, PreliminaryWrite, Received, Step};

impl Received {
    pub(crate) fn invitation_step(&mut self, chat: &ChatState, at: &Moment) -> Result<Option<Step>, Reason> {
        match &self.body {
            Body::Write(Operation::AcceptInvitation(_)) => self.accept_invitation(chat, at).map(Some),
            _ => Ok(None),
        }
    }

    /// Refuses a user who may not decide who gets into that account, or into a new one. Operators always may.
    pub(crate) fn require_right_to_invite(
        &self,
        chat: &ChatState,
        user: Option<Index>,
    ) -> Result<(), Refusal> {
        let Some(author) = self.authenticated_user else { return Ok(()) };
        let is_open = self.access.registration != Registration::Closed;
        if is_open && chat.accounts.may_give_away(author, user.unwrap_or(author)) {
            Ok(())
        } else {
            Err(Refusal::Denied)
        }
    }

    /// Whether an invitation counts under the present registration. One that is closed accepts only an operator's.
    pub(crate) fn admits_issuer_of(&self, chat: &ChatState, grant: InvitationGrant) -> bool {
        // A request without `register` counts as closed in every chat, and can still replace a password.
        let is_closed = self
            .route
            .is_some_and(|route| chat.accounts.registration_rule(route.flag) == RegistrationRule::Closed);
        let only_resets = !is_closed
            && !self.register
            && grant.is_named()
            && accounts::password(chat, &self.author()).is_some();
        self.access.registration != Registration::Closed
            || chat.invitations.issuer_of(grant).is_none()
            || only_resets
    }

    /// Refuses an invitation or a link that this user may not make.
    pub(crate) fn limit_inviting(&self, chat: &ChatState, author: Index) -> Result<(), Refusal> {
        if let Body::Invitation { is_admin, user } = &self.body {
            let user = user.as_ref().and_then(|user| channels::id_of(chat, NameKind::User, user));
            self.require_right_to_invite(chat, user)?;
            // The new password would outlast the decision of a provider, or replace one that the author need not know.
            let is_escape =
                user == Some(author) && (chat.accounts.is_without_password(author) || self.is_guarded(chat));
            if *is_admin || is_escape {
                return Err(Refusal::Denied);
            }
            if !chat.credentials.allows_password(None) {
                return Err(Refusal::PasswordsOff);
            }
        }
        let is_link = matches!(
            self.body,
            Body::Write(Operation::CreateInvitationLink(_) | Operation::MailInvitation(_))
        );
        if is_link && self.access.registration == Registration::Closed {
            Err(Refusal::Denied)
        } else {
            Ok(())
        }
    }

    pub(crate) fn invite(
        &self,
        chat: &ChatState,
        at: &Moment,
        user: Option<&Name>,
        is_admin: bool,
    ) -> Result<Step, Reason> {
        if let Some(name) = user {
            invitations::require_invitable(chat, name)?;
        }
        let author = self.authenticated_user;
        let (id, until) = match user {
            Some(name) if self.has_had_preliminary_write => {
                chat.invitations.noted_invitation(author, name).ok_or(Refusal::InvitationUsed)?
            }
            Some(name) => {
                let operation = invitations::invitation_note(chat, name, is_admin).into();
                // All attempts share one note, or a late one would end the invitation that was returned.
                let subject = format!("{is_admin} {}", name.key).into();
                return Ok(Step::PreliminaryWrite(Box::new(PreliminaryWrite {
                    author,
                    payload: Payload::Chat(operation),
                    subject,
                    refusal: None,
                })));
            }
            None => match self.audit_note(chat, at.random) {
                Some(note) => return Ok(Step::PreliminaryWrite(Box::new(note))),
                None => (at.random, at.now.plus(INVITATION_LIFETIME)),
            },
        };
        let invitation = Invitation { id, until, is_admin, user: user.map(|user| user.key.clone()) };
        let invitation =
            invitations::sign_invitation_by(chat, author, &invitation).ok_or(Reason::Unavailable)?;
        Ok(Step::Answer(Answer::Invitation(invitation.into())))
    }

    /// Checks the secret of a guest's link or mail, and gives its id to the operation. The log decides whether the link is still open.
    fn accept_invitation(&mut self, chat: &ChatState, at: &Moment) -> Result<Step, Reason> {
        let invitation =
            self.invitation.as_ref().filter(|_| self.access.registration != Registration::Closed);
        let code = invitation.ok_or(Refusal::InvitationUsed)?.reveal();
        let user = self.authenticated_user.ok_or(Reason::InvalidSession)?;
        let (link, mail) = match invitations::mailed_guest_link(chat, code, user, at.now) {
            Some((link, mail)) => (link, Some(mail)),
            None if invitations::has_accepted_mail(chat, code, user) => {
                return Ok(Step::Answer(self.done(chat, at)));
            }
            None => (chat.invitations.guest_link(code).ok_or(Refusal::InvitationUsed)?, None),
        };
        // An entry would use up a place of the link. A mail must be used up all the same.
        if mail.is_none() && invitations::has_channels_of_link(chat, user, link) {
            return Ok(Step::Answer(self.done(chat, at)));
        }
        if mail.is_none() && !invitations::has_free_place(chat, link, None, at.now) {
            return Err(Refusal::InvitationUsed.into());
        }
        if let Body::Write(Operation::AcceptInvitation(accept)) = &mut self.body {
            accept.id = link;
            accept.mail = mail;
        }
        Ok(Step::Order)
    }
}
