//! Requests that create a token, or come with one.
//!
//! A token is derived from its request and the session key. Only its hash is stored, yet a retry at another servidor must return the same
//! token.

use papo_chat::{ChatState, channels, programs};
use papo_protocol::log::{NameKind, RequestId, Salt};
use papo_protocol::operation::OperationReply;
use papo_protocol::wire::reply::Reason;
use papo_protocol::wire::request::{Body, Request};
use papo_protocol::{HOOK_PREFIX, Operation, Refusal, TOKEN_PREFIX, TokenDigest, check_token};

use crate::{Moment, Received, Step};

impl Received {
    pub(crate) fn token_step(&mut self, chat: &ChatState, at: &Moment) -> Result<Option<Step>, Reason> {
        self.creates_token().then(|| self.after_code(chat, at, Step::Order)).transpose()
    }

    pub(crate) fn creates_token(&self) -> bool {
        matches!(self.body, Body::Write(Operation::CreateToken(_) | Operation::CreateReadToken(_)))
    }

    pub(crate) fn has_token(&self) -> bool {
        self.session.as_deref().is_some_and(|session| session.starts_with(TOKEN_PREFIX))
    }

    pub(crate) fn has_hook(&self) -> bool {
        self.session.as_deref().is_some_and(|session| session.starts_with(HOOK_PREFIX))
    }

    /// Refuses what would let the holder of a token stay in after it is revoked.
    pub(crate) fn limit_token(&self) -> Result<(), Reason> {
        let outlasts = match &self.body {
            Body::Write(operation) => !operation.facts().for_tokens,
            Body::Invitation { user: Some(user), .. } => user.key == self.author().key,
            Body::Invitation { user: None, .. }
            | Body::Read(_)
            | Body::Import { .. }
            | Body::Restore(_)
            | Body::Export { .. }
            | Body::Features
            | Body::Status => false,
        };
        if outlasts && self.has_token() { Err(Refusal::Denied.into()) } else { Ok(()) }
    }

    /// Refuses all but reading to a token that only reads.
    pub(crate) fn limit_read_token(&self, chat: &ChatState) -> Result<(), Reason> {
        let only_reads = match &self.body {
            Body::Read(query) => query.facts().only_reads,
            Body::Features | Body::Status => true,
            // Such a login writes nothing, and returns the same token.
            Body::Write(Operation::Login(_)) => self.password.is_none() && self.invitation.is_none(),
            Body::Write(_)
            | Body::Invitation { .. }
            | Body::Import { .. }
            | Body::Restore(_)
            | Body::Export { .. } => false,
        };
        if !only_reads && self.session.as_deref().is_some_and(|token| chat.programs.is_read_token(token)) {
            return Err(Refusal::ReadOnlyToken.into());
        }
        Ok(())
    }

    /// Makes the request a message of its hook, in the hook's channel, or the preview or the file of one, or its report. Otherwise a
    /// hook can only ask for `features`, which shows a gateway that the token is valid.
    pub(crate) fn prove_hook(&mut self, chat: &ChatState) -> Result<(), Reason> {
        let hook = self.session.as_deref().and_then(|token| programs::verify_hook(chat, token));
        let id = self.session.as_deref().and_then(|token| chat.programs.token_id(token));
        match (hook, &mut self.request.body) {
            (Some((user, channel)), Body::Write(Operation::SendToChannel(message)))
                if message.extensions.reply_to.is_none() =>
            {
                message.channel = channel.into();
                (self.author, self.authenticated_user) = (Some(chat.accounts.account_name(user)), Some(user));
                Ok(())
            }
            // Only a gateway may request a preview, and only for a message of the same author. A file holds a text that is too long.
            (
                Some((user, _)),
                Body::Write(
                    Operation::AddPreview(_)
                    | Operation::StartUpload(_)
                    | Operation::UploadChunk(_)
                    | Operation::CancelUpload(_),
                ),
            ) => {
                (self.author, self.authenticated_user) = (Some(chat.accounts.account_name(user)), Some(user));
                Ok(())
            }
            (Some((user, _)), Body::Write(Operation::Report(report))) => {
                (report.0.hook, report.0.silence) = (id.unwrap_or(0), None);
                (self.author, self.authenticated_user) = (Some(chat.accounts.account_name(user)), Some(user));
                Ok(())
            }
            (Some(_), Body::Features) => Ok(()),
            _ => Err(Reason::InvalidSession),
        }
    }

    /// Makes the token, if the request creates one. The operation gets its hash.
    pub(crate) fn draw_token(&mut self, chat: &ChatState, id: &RequestId, Salt(random): Salt) {
        let Request { body: Body::Write(operation), session, new, token, .. } = &mut self.request else {
            return;
        };
        let Some((prefix, digest)) = operation.handler_mut().token_mut() else { return };
        // An operator has no session, and sends a secret instead.
        let secret = session.as_deref().or_else(|| new.as_ref().map(|new| new.reveal()));
        // `papo apply` brings tokens that its operator has made.
        let brought = secret.filter(|secret| session.is_none() && check_token(prefix, secret).is_ok());
        let drawn = brought.map(str::to_owned).or_else(|| {
            programs::derive_token(
                chat,
                prefix,
                secret.map_or(&random, str::as_bytes),
                format!("{id:?}").as_bytes(),
            )
        });
        *digest = TokenDigest::of(drawn.as_deref().unwrap_or_default());
        *token = drawn.map(Into::into);
    }

    /// Call it before the write is ordered.
    pub(crate) fn note_own_tokens(&mut self, chat: &ChatState) {
        if self.body.operation().is_some_and(Operation::ends_tokens)
            && let Some(user) = channels::id_of(chat, NameKind::User, &self.author())
        {
            self.own_tokens = chat.programs.own_tokens(user);
        }
    }

    pub(crate) fn list_ended_tokens(&self, chat: &ChatState, reply: &mut OperationReply) {
        let ended = self.own_tokens.iter().filter(|(id, _)| chat.programs.has_token_ended(*id));
        reply.list_ended_tokens(&ended.map(|(_, label)| label.as_str()).collect::<Vec<_>>());
    }

    /// Adds the token to the reply, unless an earlier attempt has stored another one.
    pub(crate) fn show_token(&self, chat: &ChatState, reply: &mut OperationReply) {
        let token = self.token.as_ref().map(|token| token.reveal());
        reply.id = token.and_then(|token| chat.programs.token_id(token));
        reply.token = token.filter(|_| reply.id.is_some()).map(str::to_owned);
    }
}
