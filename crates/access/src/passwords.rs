//! Enforces the chat's rules for passwords.

use papo_chat::{ChatState, accounts, channels, credentials, invitations};
use papo_protocol::log::NameKind;
use papo_protocol::wire::reply::Reason;
use papo_protocol::wire::request::Body;
use papo_protocol::{Operation, Refusal, SessionKind, check_new_password};

use crate::{Moment, Received, Step};

impl Received {
    pub(crate) fn password_step(&mut self, chat: &ChatState, at: &Moment) -> Result<Option<Step>, Reason> {
        match &self.body {
            Body::Write(Operation::DropPassword(_)) => self.drop_password(chat, at).map(Some),
            _ => Ok(None),
        }
    }

    pub(crate) fn session_kind(&self, chat: &ChatState) -> SessionKind {
        self.session
            .as_deref()
            .map_or(SessionKind::Program, |session| credentials::session_kind(chat, session))
    }

    pub(crate) fn is_from_page(&self, chat: &ChatState) -> bool {
        self.extras.from_page || self.session_kind(chat) != SessionKind::Program
    }

    /// Whether the request needs a reasonable new password, and the present one.
    pub(crate) fn is_guarded(&self, chat: &ChatState) -> bool {
        credentials::guards_passwords(chat) || self.is_from_page(chat)
    }

    /// Lets the next step of a login or a change of password pass, if the rules allow it.
    pub(crate) fn within_password_rules(
        &self,
        chat: &ChatState,
        at: &Moment,
        next: Step,
    ) -> Result<Step, Reason> {
        if !chat.credentials.allows_password(None)
            && self.uses_password(chat, at, &next)
            && !self.is_exempt(chat, at)
        {
            return Err(Refusal::PasswordsOff.into());
        }
        if let Step::Hash(new) = &next
            && self.is_guarded(chat)
        {
            check_new_password(&self.author().display, new.reveal())?;
        }
        Ok(next)
    }

    /// Whether that step sets a password, or lets the author in by one.
    fn uses_password(&self, chat: &ChatState, at: &Moment, next: &Step) -> bool {
        let session = self.session.as_deref().and_then(|it| credentials::verify_session(chat, it, at.now));
        let has_session = session.is_some_and(|it| credentials::owns(chat, &self.author(), &it));
        match next {
            Step::Hash(_) => true,
            // Only a right password gets past its check, so a stranger does not learn who is exempt.
            Step::Check { .. } => false,
            _ => !has_session && (self.password.is_some() || self.new.is_some()),
        }
    }

    /// Whether an operator lets the author use a password while they are off.
    fn is_exempt(&self, chat: &ChatState, at: &Moment) -> bool {
        match self.invitation.as_ref().filter(|_| self.is_invited(chat, at)) {
            Some(invitation) => invitations::is_operators_invitation(chat, invitation.reveal()),
            None => chat.credentials.allows_password(channels::id_of(chat, NameKind::User, &self.author())),
        }
    }

    fn is_invited(&self, chat: &ChatState, at: &Moment) -> bool {
        self.is_login() && self.invitation_grant(chat, at.now).is_some()
    }

    /// Returns the step that checks the present password, until it is found right. One that is given is checked even if it is not needed.
    pub(crate) fn check_present_password(
        &self,
        chat: &ChatState,
        at: &Moment,
        is_needed: bool,
    ) -> Result<Option<Step>, Reason> {
        let is_checked =
            accounts::password(chat, &self.author()).is_some() && (is_needed || self.password.is_some());
        if is_checked { self.confirm_password(chat, at) } else { Ok(None) }
    }

    fn drop_password(&self, chat: &ChatState, at: &Moment) -> Result<Step, Reason> {
        // The thief of a session could connect a login of their own, so single sign-on is no proof here.
        let check =
            self.check_present_password(chat, at, chat.credentials.allows_password(self.authenticated_user))?;
        check.map_or_else(|| self.after_code(chat, at, Step::Order), Ok)
    }
}
