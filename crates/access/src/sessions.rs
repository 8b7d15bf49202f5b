//! The session that a request gives or ends, and the reads that depend on theirs.

use std::time::Duration;

use papo_chat::{ChatState, channels, credentials, is_repeated_logout};
use papo_protocol::log::{NameKind, RequestId};
use papo_protocol::operation::OperationReply;
use papo_protocol::query::Query;
use papo_protocol::wire::reply::Reason;
use papo_protocol::wire::request::Body;
use papo_protocol::{Operation, SessionClaims, SessionKind};

use crate::{Moment, Received, Step};

impl Received {
    /// Answers the retry of a write whose first attempt has ended its own session.
    pub(crate) fn ended_session_step(
        &mut self,
        chat: &ChatState,
        at: &Moment,
    ) -> Result<Option<Step>, Reason> {
        let is_repeated = match &self.body {
            Body::Write(Operation::DeleteAccount(deletion)) if self.is_of_deleted_account(chat) => {
                let owner =
                    self.session.as_deref().and_then(|session| credentials::deleted_owner(chat, session));
                if deletion.user.is_some() && !self.is_retry(chat, owner) {
                    return Err(Reason::InvalidSession);
                }
                true
            }
            Body::Write(Operation::Logout(logout)) => {
                let attempt = self.session.as_ref().zip(self.request_id.clone());
                attempt.is_some_and(|(session, id)| {
                    is_repeated_logout(logout, chat, session, &RequestId::Client(id))
                })
            }
            _ => false,
        };
        Ok(is_repeated.then(|| Step::Answer(self.done(chat, at))))
    }

    /// Tells a read about devices, calls or pushes from which device it comes. A token is none.
    pub(crate) fn tell_session(&self, query: &mut Query, session: Option<SessionClaims>) {
        let device = session.filter(|_| !self.has_token());
        match query {
            Query::ListDevices(list) => list.asker = device,
            Query::JoinCall(join) => join.asker = device,
            Query::PushStatus(status) => status.asker = device,
            _ => {}
        }
    }

    /// Adds a session to the reply, if the operation gives one.
    pub(crate) fn give_session(&self, chat: &ChatState, at: &Moment, done: &mut OperationReply) {
        if !matches!(&self.body, Body::Write(operation) if operation.facts().gives_a_session) {
            return;
        }
        done.session = self.next_session(chat, at);
        // A request with a token that is not valid may have been proven by its password.
        let keeps_token = self.has_token() && done.session == self.session;
        let is_signed_on = done
            .session
            .as_deref()
            .is_some_and(|it| credentials::session_kind(chat, it) == SessionKind::SignOn);
        if !keeps_token
            && !is_signed_on
            && channels::id_of(chat, NameKind::User, &self.author())
                .is_some_and(|it| credentials::needs_second_factor(chat, it))
        {
            (done.second_factor_required, done.inbox) = (true, None);
        }
    }

    /// A login extends the session of its request, which keeps its id. A token stays as it is. So does a session from
    /// single sign-on: the provider must be asked again in time.
    fn next_session(&self, chat: &ChatState, at: &Moment) -> Option<String> {
        let author = self.author();
        let before =
            self.session.as_deref().and_then(|session| credentials::verify_session(chat, session, at.now));
        let id =
            before.filter(|session| credentials::owns(chat, &author, session)).map(|session| session.id());
        let is_limited = chat.accounts.is_without_password(channels::id_of(chat, NameKind::User, &author)?);
        let is_kept = self.has_token() || self.session_kind(chat) == SessionKind::SignOn;
        match &self.body {
            Body::Write(Operation::SingleSignOn(login)) => {
                let until = at.now.plus(Duration::from_secs(login.session_seconds.into()));
                credentials::sign_session_until(
                    chat,
                    &author,
                    at.now,
                    SessionKind::SignOn.id(at.random),
                    until,
                )
            }
            _ if is_limited || id.is_some() && is_kept => id.and(self.session.clone()),
            _ => {
                let kind = if self.is_from_page(chat) { SessionKind::Page } else { SessionKind::Program };
                credentials::sign_session(chat, &author, at.now, id.unwrap_or_else(|| kind.id(at.random)))
            }
        }
    }
}
