//! Whether the author of a request must be proven, and the proof.

use papo_chat::{ChatState, accounts, channels, credentials, programs};
use papo_protocol::clock::WallTime;
use papo_protocol::log::{Index, Name, NameKind};
use papo_protocol::operation::Requester;
use papo_protocol::query::{Audience, Query};
use papo_protocol::wire::reply::Reason;
use papo_protocol::wire::request::{Body, Sender};
use papo_protocol::{Refusal, SessionClaims};

use crate::Received;

impl Received {
    /// Whether the author must be proven. That is so for private matters, for names with a password, for requests with
    /// a session, and for every sender that is not trusted.
    pub fn takes_proof(&self, chat: &ChatState) -> bool {
        let is_trusted = self.access.sender != Sender::Client;
        match &self.body {
            Body::Status | Body::Features => false,
            // The login form needs them.
            Body::Read(
                Query::LoginRules(_)
                | Query::DescribeAdmission(_)
                | Query::Greet(_)
                | Query::ForgotPassword(_)
                | Query::StopMail(_),
            ) if self.session.is_none()
                && (self.access.sender >= Sender::Trusted || self.access.is_gateway) =>
            {
                false
            }
            Body::Invitation { .. } => self.access.sender != Sender::Operator,
            _ if !is_trusted || self.has_hook() => true,
            Body::Read(_)
                if self
                    .session
                    .as_deref()
                    .is_some_and(|session| credentials::is_restricted(chat, session)) =>
            {
                true
            }
            Body::Read(query) => match query.facts().audience {
                Audience::Anybody | Audience::Tools | Audience::Backups => false,
                Audience::Authenticated => true,
                Audience::AuthenticatedOrOperator => self.access.sender != Sender::Operator,
                Audience::ReadersOf(channel) => {
                    let channel =
                        channel.name().and_then(|name| channels::id_of(chat, NameKind::Channel, name));
                    channel.is_some_and(|channel| !chat.channels.may_read(None, channel))
                }
            },
            Body::Write(operation) => {
                let is_private = match operation.facts().requester {
                    requester if requester.may_be_operator() => self.access.sender != Sender::Operator,
                    requester => requester == Requester::Authenticated,
                };
                is_private || self.session.is_some() || accounts::is_protected(chat, &self.author())
            }
            // These need a key instead.
            Body::Import { .. } | Body::Restore(_) | Body::Export { .. } => false,
        }
    }

    /// Refuses a request whose author [must be proven](Received::takes_proof) and is not.
    pub(crate) fn prove(&mut self, chat: &ChatState, now: WallTime) -> Result<(), Reason> {
        if self.has_hook() {
            return self.prove_hook(chat);
        }
        if self.takes_proof(chat) {
            let session = self.proof(chat, now).ok_or(Reason::InvalidSession)?;
            self.limit_token()?;
            self.limit_without_second_factor(chat, session.user())?;
            self.limit_inviting(chat, session.user())?;
            if let Body::Write(operation) = &mut self.body {
                operation.handler_mut().use_session(&session);
            }
        }
        self.limit_by_admission(chat)?;
        let author = self.authenticated_user.unwrap_or(0);
        match self.rule().map_or(Ok(()), |rule| rule.check_texts(chat, author)) {
            // A retry finds the section that its first attempt has made.
            Err(Refusal::SectionExists) if self.is_retry(chat, self.authenticated_user) => Ok(()),
            checked => Ok(checked?),
        }
    }

    /// Whether the session of the request belongs to a deleted account.
    pub(crate) fn is_of_deleted_account(&self, chat: &ChatState) -> bool {
        self.session.as_deref().is_some_and(|session| credentials::is_of_deleted_account(chat, session))
    }

    /// Returns the session of the request, if it is valid and belongs to the author. If the request names no author,
    /// the session's user becomes the author.
    pub(crate) fn proof(&mut self, chat: &ChatState, now: WallTime) -> Option<SessionClaims> {
        let session = credentials::verify_session(chat, self.session.as_deref()?, now)?;
        let author = self.author.get_or_insert_with(|| credentials::owner(chat, &session));
        self.authenticated_user = Some(session.user()).filter(|_| credentials::owns(chat, author, &session));
        self.authenticated_user.map(|_| session)
    }

    /// Whether the sender may have lost the right to something that a read found, which began after the entry `began`.
    pub fn may_have_lost_access(&self, chat: &ChatState, now: WallTime, began: Index) -> bool {
        let has_ended = |session: &str| {
            credentials::verify_session(chat, session, now).is_none()
                && programs::verify_hook(chat, session).is_none()
        };
        chat.channels.access_narrowed_at(self.authenticated_user) > began
            || self.authenticated_user.is_some() && self.session.as_deref().is_some_and(has_ended)
    }

    pub(crate) fn author(&self) -> Name {
        self.author.clone().unwrap_or_default()
    }
}
