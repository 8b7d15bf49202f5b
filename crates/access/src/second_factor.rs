//! Which requests need a code of the second factor, and what a session may do while it lacks a required one.

use papo_chat::{ChatState, channels, credentials};
use papo_protocol::log::{Index, NameKind, NameRef};
use papo_protocol::operation::UseCode;
use papo_protocol::query::Query;
use papo_protocol::wire::reply::Reason;
use papo_protocol::wire::request::Body;
use papo_protocol::{Operation, Refusal, SessionKind};

use crate::{Moment, PreliminaryWrite, Received, Step};

impl Received {
    pub(crate) fn second_factor_step(
        &mut self,
        chat: &ChatState,
        at: &Moment,
    ) -> Result<Option<Step>, Reason> {
        match &self.body {
            Body::Write(Operation::EnableSecondFactor(_)) => self.enable_second_factor(chat, at).map(Some),
            Body::Write(Operation::DisableSecondFactor(disable)) => {
                self.disable_second_factor(chat, at, disable.user.as_ref()).map(Some)
            }
            _ => Ok(None),
        }
    }

    pub(crate) fn user_with_second_factor(&self, chat: &ChatState) -> Option<Index> {
        channels::id_of(chat, NameKind::User, self.author.as_ref()?)
            .filter(|user| chat.credentials.has_second_factor(*user))
    }

    /// Returns `next` once the author's code is used up, or if they have no second factor. Call it only after their password,
    /// session or invitation was found right: otherwise a stranger could lock them out.
    pub(crate) fn after_code(&self, chat: &ChatState, at: &Moment, next: Step) -> Result<Step, Reason> {
        let Some(user) = self.user_with_second_factor(chat).filter(|_| !self.has_had_preliminary_write)
        else {
            return Ok(next);
        };
        let typed = self.code.as_ref().ok_or(Refusal::CodeRequired)?.reveal();
        let code = credentials::check_code(chat, user, typed, at.now)?;
        let is_wrong = code == UseCode::default();
        // A retry is no further guess, unless the right codes have changed since.
        let subject = if is_wrong {
            format!("{} {typed}", at.now.as_micros() / 30_000_000)
        } else {
            format!("{code:?}")
        };
        let refusal = is_wrong.then_some(Refusal::WrongCode);
        Ok(Step::PreliminaryWrite(Box::new(PreliminaryWrite {
            author: Some(user),
            payload: Operation::from(code).into(),
            subject: subject.into(),
            refusal,
        })))
    }

    /// The password keeps the thief of a session from locking out its owner, and the code shows that the app works.
    fn enable_second_factor(&mut self, chat: &ChatState, at: &Moment) -> Result<Step, Reason> {
        if let Some(check) = self.confirm_password(chat, at)? {
            return Ok(check);
        }
        let typed = self.code.clone().ok_or(Refusal::CodeRequired)?;
        let Body::Write(Operation::EnableSecondFactor(enable)) = &mut self.body else {
            return Err(Reason::BadRequest);
        };
        enable.step = enable
            .totp()
            .and_then(|totp| totp.check(typed.reveal(), at.now).step)
            .ok_or(Refusal::WrongCode)?;
        Ok(Step::Order)
    }

    fn disable_second_factor(
        &self,
        chat: &ChatState,
        at: &Moment,
        user: Option<&NameRef>,
    ) -> Result<Step, Reason> {
        let user = self.whose(chat, user);
        let is_own = user == self.authenticated_user;
        if !is_own {
            self.require_right_to_invite(chat, user)?;
        }
        if let Some(check) = self.check_present_password(chat, at, false)? {
            return Ok(check);
        }
        let has_no_code =
            is_own && user.is_some_and(|user| chat.credentials.has_just_used_last_code(user, at.now));
        if has_no_code && self.password.is_some() {
            Ok(Step::Order)
        } else {
            self.after_code(chat, at, Step::Order)
        }
    }

    /// Refuses most requests of a user who lacks a required second factor. Tokens and single sign-on are no passwords, and go on.
    pub(crate) fn limit_without_second_factor(&self, chat: &ChatState, user: Index) -> Result<(), Reason> {
        let is_allowed = matches!(
            self.body,
            Body::Read(Query::SecondFactor(_))
                | Body::Write(
                    Operation::EnableSecondFactor(_)
                        | Operation::Logout(_)
                        | Operation::SetUp(_)
                        | Operation::ConfirmEmail(_)
                )
        );
        // Every request passes here, and finding a session's kind checks its signature again.
        let is_exempt = || self.has_token() || self.session_kind(chat) == SessionKind::SignOn;
        if is_allowed || !credentials::needs_second_factor(chat, user) || is_exempt() {
            Ok(())
        } else {
            Err(Refusal::SecondFactorRequired.into())
        }
    }
}
