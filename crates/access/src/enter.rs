//! Registration, login, and changes of passwords.
//!
//! Checking and hashing passwords is slow, so the caller does it ([`Step::Check`], [`Step::Hash`]) and then calls [`Received::step`] again.
//!
//! **No login returns a session for a name with a password before that password was checked.** This includes a first
//! login that lost the race for its name, and a retry with the same request id.
//!
//! An invitation lets a new user register, or an existing user set a new password. A retry finds that the invitation is
//! used and the password is set, and continues like any login.

use papo_chat::{ChatState, Password, accounts, channels, credentials, invitations, invited_email_to_keep};
use papo_protocol::clock::WallTime;
use papo_protocol::log::{Name, NameKind};
use papo_protocol::operation::Field;
use papo_protocol::wire::reply::Reason;
use papo_protocol::wire::request::{Body, Registration};
use papo_protocol::{InvitationGrant, Operation, PasswordHash, Refusal};

use crate::{Moment, PreliminaryWrite, Received, Step};

impl Received {
    /// The writes that may prove their author by a password or an invitation.
    pub(crate) fn login_step(&mut self, chat: &ChatState, at: &Moment) -> Result<Option<Step>, Reason> {
        let next = match self.body {
            Body::Write(Operation::Login(_)) => self.enter(chat, at)?,
            Body::Write(Operation::SetPassword(_)) => self.change_password(chat, at)?,
            _ => return Ok(None),
        };
        self.within_password_rules(chat, at, next).map(Some)
    }

    pub(crate) fn is_login(&self) -> bool {
        matches!(self.body, Body::Write(Operation::Login(_)))
    }

    /// Whether this is a login to a name with a password. Then the password must be checked, whatever the log decided.
    pub fn is_to_be_checked(&self, chat: &ChatState) -> bool {
        self.is_login() && accounts::is_protected(chat, &self.author())
    }

    /// Stores the hash of the password that is being set.
    pub fn hashed(&mut self, hash: &str) {
        if let Some(place) = self.hash() {
            *place = Some(PasswordHash::new(hash));
        }
    }

    fn hash(&mut self) -> Option<&mut Option<PasswordHash>> {
        let Body::Write(operation) = &mut self.body else { return None };
        operation.fields_mut().into_iter().find_map(|field| match field {
            Field::Hash(hash) => Some(hash),
            Field::ExistingName(..) | Field::NewName(..) | Field::Text(..) | Field::InvitationGrant(_) => {
                None
            }
        })
    }

    fn enter(&mut self, chat: &ChatState, at: &Moment) -> Result<Step, Reason> {
        if self.is_of_deleted_account(chat) {
            // If a user deletes their account, their other devices must not create it again on their own.
            return Err(Reason::InvalidSession);
        }
        // By this answer, a gateway tells such a session from one that has merely expired.
        let has_ended = |session| credentials::is_ended_sign_on(chat, session, at.now);
        if self.password.is_none()
            && self.invitation.is_none()
            && self.session.as_deref().is_some_and(has_ended)
        {
            return Err(Reason::InvalidSession);
        }
        // Only somebody who was invited under this name learns that it is no person's.
        if let Some((invitation, author)) = self.invitation.as_ref().zip(self.author.as_ref())
            && invitations::is_invitation_for(chat, invitation.reveal(), author, at.now)
        {
            invitations::require_invitable(chat, author)?;
        }
        let made = self.hash().and_then(|hash| hash.clone());
        // The invitation comes before the session, because it may make a logged-in user an administrator.
        if let Some(grant) = self.invitation_grant(chat, at.now) {
            let next = self.use_invitation(grant, made.is_some())?;
            return self.after_code(chat, at, next);
        }
        self.resume_by_address(chat, at.now);
        // A new password that came with an invalid invitation was not set: the session must not hide that.
        let sets_password = self.invitation.is_some() && self.password.is_some();
        if !sets_password && self.proof(chat, at.now).is_some() {
            return Ok(Step::Answer(self.done(chat, at)));
        }
        if let Some(check) = self.try_as_address(chat, at)? {
            return Ok(check);
        }
        // Only the session could have said whose login this is.
        let author = self.author.clone().ok_or(Reason::InvalidSession)?;
        let Some(password) = self.password.clone() else { return self.enter_without_password(chat, &author) };
        let known = match self.known_password(chat) {
            Some(known) => known,
            None if chat.accounts.is_taken(&author) => return Err(Refusal::UserExists.into()),
            None if self.invitation.is_some() => return Err(self.refusal(chat, at)),
            None if made.is_some() => return Ok(Step::Order),
            None => return Ok(Step::Hash(password)),
        };
        // The stored hash was made from the password of this request.
        let is_ours = made.is_some_and(|made| made.as_str() == Some(&*known.hash));
        match at.found(&known) {
            _ if is_ours => self.let_in(chat, at),
            None => Ok(Step::Check { password: known, tried: vec![password] }),
            Some(Some(_)) => self.let_in(chat, at),
            Some(None) if self.link_grant(chat, at.now).is_some() || self.sets_up_taken_name(chat, at) => {
                Err(Refusal::UserExists.into())
            }
            Some(None) => Err(self.refusal(chat, at)),
        }
    }

    /// Why a login fails that neither its password nor its invitation lets in.
    fn refusal(&self, chat: &ChatState, at: &Moment) -> Reason {
        self.invitation.as_ref().map_or(Reason::WrongPassword, |invitation| {
            invitations::refusal_of_invitation(chat, invitation.reveal(), &self.author(), at.now).into()
        })
    }

    /// The last steps of a login whose password is right.
    fn let_in(&self, chat: &ChatState, at: &Moment) -> Result<Step, Reason> {
        let author = channels::id_of(chat, NameKind::User, &self.author());
        let next = match author.and_then(|user| invited_email_to_keep(chat, user)) {
            Some(keep) => {
                // All attempts share one entry.
                let subject = "invited address".to_owned().into();
                Step::PreliminaryWrite(Box::new(PreliminaryWrite {
                    author,
                    payload: Operation::from(keep).into(),
                    subject,
                    refusal: None,
                }))
            }
            None => Step::Answer(self.done(chat, at)),
        };
        self.after_code(chat, at, next)
    }

    /// A client may have saved its session under the address with which it logged in.
    fn resume_by_address(&mut self, chat: &ChatState, now: WallTime) {
        if self.invitation.is_none()
            && let Some(owner) = chat.accounts.account_with_login_address(&self.author().display)
            && let Some(session) =
                self.session.as_deref().and_then(|session| credentials::verify_session(chat, session, now))
            && credentials::owns(chat, &owner, &session)
        {
            self.author = Some(owner);
        }
    }

    /// If the author's name is the address of an account, returns the step that checks that account's password. The right one makes
    /// the account the author. A wrong one must not register the address as a name, which everybody could read.
    fn try_as_address(&mut self, chat: &ChatState, at: &Moment) -> Result<Option<Step>, Reason> {
        let typed = self.author();
        let Some(tried) = self.password.clone().filter(|_| self.invitation.is_none()) else {
            return Ok(None);
        };
        let Some(owner) = chat.accounts.account_with_login_address(&typed.display) else { return Ok(None) };
        let is_registering = self.hash().is_some_and(|hash| hash.is_some());
        let Some(password) = accounts::password(chat, &owner).filter(|_| !is_registering) else {
            return Ok(None);
        };
        match at.found(password) {
            // An account with that very name is tried first.
            None if accounts::password(chat, &typed).is_some_and(|own| at.found(own) != Some(None)) => {}
            None => return Ok(Some(Step::Check { password: password.clone(), tried: vec![tried] })),
            Some(Some(_)) => self.author = Some(owner),
            Some(None) => return Err(Reason::WrongPassword),
        }
        Ok(None)
    }

    /// Returns the password that proves the author's name. Bots, expelled people, and unused names where registration is not
    /// open, appear to have one too. So strangers cannot tell them apart, not even from the response time.
    fn known_password(&self, chat: &ChatState) -> Option<Password> {
        let is_open =
            self.access.registration == Registration::Open && !accounts::is_protected(chat, &self.author());
        accounts::password(chat, &self.author()).cloned().or_else(|| (!is_open).then(Password::unusable))
    }

    fn enter_without_password(&self, chat: &ChatState, author: &Name) -> Result<Step, Reason> {
        if self.access.registration != Registration::Open {
            Err(Reason::InvitationRequired)
        } else if accounts::is_protected(chat, author) {
            Err(Refusal::UserExists.into())
        } else if !self.may_go_without_password() && !chat.accounts.is_taken(author) {
            Err(Reason::PasswordRequired)
        } else {
            // Only the log knows whether this is a retry of the login that took the name.
            Ok(Step::Order)
        }
    }

    /// Returns what the request's invitation allows, if it is valid for the author's name. An invitation
    /// without a name is not valid for a name that is in use.
    pub(crate) fn invitation_grant(&self, chat: &ChatState, now: WallTime) -> Option<InvitationGrant> {
        // A login with a session need not name anybody. Its account would get the number that stands for operators.
        let author = self.author.as_ref()?;
        let single = invitations::invitation_grant(chat, self.invitation.as_ref()?.reveal(), author, now);
        single
            .filter(|grant| self.admits_issuer_of(chat, *grant))
            .or_else(|| self.link_grant(chat, now))
            .filter(|grant| grant.is_named() || !chat.accounts.is_taken(author))
    }

    /// Returns what the request's invitation allows, if it is an open link. Administrators make links, so these end when
    /// registration is closed.
    fn link_grant(&self, chat: &ChatState, now: WallTime) -> Option<InvitationGrant> {
        let invitation =
            self.invitation.as_ref().filter(|_| self.access.registration != Registration::Closed)?;
        invitations::free_place_of_link(chat, invitation.reveal(), now)
    }

    /// Logs the author in, with an invitation and a new password.
    fn use_invitation(&mut self, grant: InvitationGrant, is_hashed: bool) -> Result<Step, Reason> {
        let password = self.password.clone().ok_or(Reason::PasswordRequired)?;
        if !is_hashed {
            return Ok(Step::Hash(password));
        }
        let Body::Write(operation) = &mut self.body else { return Err(Reason::BadRequest) };
        for field in operation.fields_mut() {
            if let Field::InvitationGrant(field) = field {
                *field = Some(grant);
            }
        }
        Ok(Step::Order)
    }

    /// Whether the log alone decides about this login.
    pub(crate) fn takes_free_name(&self) -> bool {
        let proofs = [&self.password, &self.invitation];
        let has_proof = self.session.is_some() || proofs.into_iter().any(Option::is_some);
        !has_proof && self.may_go_without_password() && self.access.registration == Registration::Open
    }

    /// Checks the password of a request that has a session too. Returns the step that does so, until it is found right.
    pub(crate) fn confirm_password(&self, chat: &ChatState, at: &Moment) -> Result<Option<Step>, Reason> {
        let known = accounts::password(chat, &self.author()).cloned().ok_or(Refusal::Denied)?;
        let tried = vec![self.password.clone().ok_or(Reason::PasswordRequired)?];
        match at.found(&known) {
            None => Ok(Some(Step::Check { password: known, tried })),
            Some(right) => right.map(|_| None).ok_or(Reason::WrongPassword),
        }
    }

    fn change_password(&mut self, chat: &ChatState, at: &Moment) -> Result<Step, Reason> {
        self.limit_token()?;
        let new = self.new.clone().ok_or(Reason::BadRequest)?;
        // Hashing takes a while. The author must still be allowed to set the password after it.
        let is_hashed = self.hash().is_some_and(|hash| hash.is_some());
        let next = if is_hashed { Step::Order } else { Step::Hash(new.clone()) };
        if self.proof(chat, at.now).is_some() {
            let check = self.check_present_password(chat, at, self.is_guarded(chat))?;
            return check.map_or_else(|| self.after_code(chat, at, next), Ok);
        }
        let known = self.known_password(chat).ok_or(Reason::InvalidSession)?;
        match at.found(&known) {
            None => {
                // An earlier attempt may have set the new password and ended the session before its answer was lost.
                let tried = [new].into_iter().chain(self.password.clone()).collect();
                Ok(Step::Check { password: known, tried })
            }
            Some(Some(0)) => self.after_code(chat, at, Step::Answer(self.done(chat, at))),
            Some(Some(_)) => {
                self.authenticated_user = channels::id_of(chat, NameKind::User, &self.author());
                self.after_code(chat, at, next)
            }
            Some(None) if self.password.is_some() => Err(Reason::WrongPassword),
            Some(None) => Err(Reason::InvalidSession),
        }
    }
}

impl Moment {
    /// Returns the result of checking the request's passwords against this one: the position of the right one, or
    /// `Some(None)` if all are wrong. `None` if they were not checked yet.
    fn found(&self, password: &Password) -> Option<Option<usize>> {
        self.checked.filter(|checked| checked.against == password.set).map(|checked| checked.right)
    }
}
