//! What a gateway reports from a provider of single sign-on. Its key stands for a session.

use papo_chat::{ChatState, account_with_other_groups, credentials, logins, provider_dismissal};
use papo_protocol::wire::reply::Reason;
use papo_protocol::wire::request::{Body, Registration};
use papo_protocol::{Operation, Refusal};

use crate::{Moment, PreliminaryWrite, Received, Step};

impl Received {
    pub(crate) fn provider_step(&mut self, chat: &ChatState, at: &Moment) -> Result<Option<Step>, Reason> {
        Ok(Some(match &self.body {
            Body::Write(Operation::SingleSignOn(_)) => self.sign_on(chat, at)?,
            Body::Write(Operation::SsoClaims(_)) => self.weigh_claims(chat, at)?,
            Body::Write(Operation::SsoDismiss(told)) => match provider_dismissal(told, chat) {
                Some((user, write)) => PreliminaryWrite::step(chat, Some(user), write, None),
                None => Step::Answer(self.done(chat, at)),
            },
            Body::Write(Operation::SsoGroups(_)) if !chat.cluster.rules().has_user_groups() => {
                return Err(Reason::UpgradeUnfinished);
            }
            Body::Write(Operation::SsoGroups(told)) => match account_with_other_groups(told, chat) {
                // Another login with other groups may have followed, and the two must not undo each other for ever.
                Some(user) if !self.has_had_preliminary_write => {
                    PreliminaryWrite::step(chat, Some(user), told.clone().into(), None)
                }
                _ => Step::Answer(self.done(chat, at)),
            },
            Body::Write(Operation::SsoEmail(told)) => match logins::account_to_tell(chat, told)? {
                Some(user) => {
                    self.author = Some(chat.accounts.account_name(user));
                    self.ordinary_step(chat)
                }
                None => Step::Answer(self.done(chat, at)),
            },
            _ => return Ok(None),
        }))
    }

    /// Decides whose account an identity of single sign-on enters.
    fn sign_on(&mut self, chat: &ChatState, at: &Moment) -> Result<Step, Reason> {
        let Body::Write(Operation::SingleSignOn(login)) = &self.body else { return Err(Reason::BadRequest) };
        let known = credentials::account_of_identity(chat, &login.identity);
        if self.has_token() {
            return Err(Refusal::Denied.into());
        }
        if self.session.is_some() {
            self.author = None;
            let session = self.proof(chat, at.now).ok_or(Reason::InvalidSession)?;
            self.limit_without_second_factor(chat, session.user())?;
            return self.after_code(chat, at, Step::Order);
        } else if known.is_some() {
            self.author = known;
        }
        Ok(Step::Order)
    }

    /// Answers `sso_claims`, which is not logged as it is.
    fn weigh_claims(&self, chat: &ChatState, at: &Moment) -> Result<Step, Reason> {
        let Body::Write(Operation::SsoClaims(said)) = &self.body else { return Err(Reason::BadRequest) };
        let next = logins::sign_on_step(
            chat,
            &said.0,
            &self.author(),
            self.access.registration != Registration::Closed,
        );
        match (next.write, next.refusal) {
            (Some(write), refusal) => Ok(PreliminaryWrite::step(chat, next.author, write, refusal)),
            (None, Some(refusal)) => Err(refusal.into()),
            (None, None) => Ok(Step::Answer(self.done(chat, at))),
        }
    }
}
