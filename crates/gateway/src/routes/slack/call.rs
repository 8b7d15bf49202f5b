//! One request: its token and arguments, and the way to the chat in its sender's name.

use std::ops::Deref;

use axum::body::Bytes;
use axum::http::HeaderMap;
use axum::http::header::{AUTHORIZATION, CONTENT_TYPE};
use axum::http::request::Parts;
use papo_client::operation::{Login, OperationReply};
use papo_client::query::{About, Describe, Descriptions, FindIds, LastingIds};
use papo_client::{ChannelInfo, Operation};
use papo_protocol::log::{NameKind, NameRef};
use papo_protocol::wire::limits::REQUEST_BYTES;
use papo_protocol::wire::request::{Body, Request};
use papo_slack::IdNames;
use percent_encoding::percent_decode;

use super::arguments::{Arguments, FORM, JSON, scalar};
use super::error::Error;
use super::mentions;
use super::names::{Names, Place, in_requests};
use super::replies::{Read, Written, unexpected};
use crate::admission::body;
use crate::admission::visit::{Visit, Visitor};
use crate::routes::Web;
use crate::routes::api::{calls, files};
use crate::routes::credentials::{after_slack_prefix, as_bearer, bearer, bearer_as_sent, prove};
use crate::routes::posting::{self, Additions, Sent};
use crate::routes::refused::Refused;
use crate::routes::validation::validate;

/// The sender of a request, or the bot of a socket.
#[derive(Clone)]
pub(super) struct Caller {
    pub(super) web: Web,
    pub(super) token: String,
    /// Whether the token came with a prefix.
    pub(super) has_slack_ids: bool,
    /// The address of the page, with its last slash.
    pub(super) root: String,
}

pub(super) struct Call<'a> {
    pub(super) caller: Caller,
    headers: &'a HeaderMap,
    pub(super) arguments: Arguments,
    /// The conversation or the person that gets its message.
    readers: Option<String>,
}

impl Deref for Call<'_> {
    type Target = Caller;

    fn deref(&self) -> &Caller {
        &self.caller
    }
}

pub(super) fn media_type(headers: &HeaderMap) -> &str {
    headers.get(CONTENT_TYPE).and_then(|it| it.to_str().ok()).unwrap_or(FORM)
}

/// Returns the argument `token` of a body. The query is no place for one, because proxies log addresses.
async fn token_in(web: &Web, body: Bytes, media_type: String) -> Result<Option<String>, Error> {
    // Its sender is unknown so far, so a large body is only scanned.
    if body.len() > REQUEST_BYTES {
        let field = body.split(|byte| *byte == b'&').find_map(|field| field.strip_prefix(b"token="));
        return Ok(field.map(|token| percent_decode(token).decode_utf8_lossy().into_owned()));
    }
    let mut arguments =
        body::parse_in_turn(&web.memory, move || papo_slack::arguments(&body, &media_type)).await??;
    Ok(arguments.remove("token").and_then(scalar))
}

impl<'a> Call<'a> {
    pub(super) async fn read(
        web: &Web,
        visitor: Visitor,
        head: &'a Parts,
        body: Bytes,
    ) -> Result<Self, Error> {
        let media_type = media_type(&head.headers);
        let sent = match bearer(&head.headers) {
            Ok(_) => bearer_as_sent(&head.headers).unwrap_or_default().to_owned(),
            Err(refused) => match token_in(web, body.clone(), media_type.to_owned()).await? {
                Some(token) => token,
                None if head.headers.contains_key(AUTHORIZATION) => return Err(refused.into()),
                None => return Err(Error::from(refused).named("not_authed")),
            },
        };
        let token = as_bearer(Some(&sent))?;
        // The pieces of a stream cost no entries, and must not use up what messages need.
        if super::method_in(head.uri.path()) == Some("chat.appendStream") {
            web.limits.admit_transfer(visitor.home, token)?;
        } else {
            web.limits.admit_call(visitor.home, token)?;
        }
        // First, because strangers must not keep the parser from the hooks.
        prove(&web.people, token, None).await?;
        let caller = Caller::new(web, head, token.to_owned(), after_slack_prefix(&sent).is_some());
        let query = head.uri.query().filter(|it| it.contains('=')).unwrap_or_default();
        let keys: &[_] = match super::method_in(head.uri.path()) {
            Some("chat.postEphemeral") => &["user"],
            Some("files.completeUploadExternal") => &["channel_id", "channels", "channel"],
            _ => &["channel"],
        };
        let readers =
            |arguments: &Arguments| keys.iter().find_map(|key| arguments.get(key)).map(str::to_owned);
        Self::parse(caller, &head.headers, query, body, media_type, readers).await
    }

    /// A message with ids is parsed a second time, because its JSON must not wait in memory for their names.
    pub(super) async fn parse(
        caller: Caller,
        headers: &'a HeaderMap,
        query: &str,
        body: Bytes,
        media_type: &str,
        readers: impl FnOnce(&Arguments) -> Option<String>,
    ) -> Result<Self, Error> {
        let parse = |names: IdNames| {
            let (query, body, media_type) = (query.to_owned(), body.clone(), media_type.to_owned());
            body::parse_in_turn(&caller.web.memory, move || {
                Arguments::parse(&query, &body, &media_type, &names)
            })
        };
        let mut arguments = parse(IdNames::default()).await??;
        let readers = readers(&arguments);
        let mut names = IdNames {
            in_texts: mentions::names_of(&caller, &arguments.mentioned, readers.as_deref()).await?,
            ..IdNames::default()
        };
        if let Some(readers) = &readers {
            names.in_menus = mentions::picks_of(&caller, &arguments.picked, readers).await?;
        }
        if !names.in_texts.is_empty() || !names.in_menus.is_empty() {
            arguments = parse(names).await??;
        }
        Ok(Self { caller, headers, arguments, readers })
    }

    /// The same call with the arguments in this JSON.
    pub(super) async fn with_arguments(&self, json: Bytes) -> Result<Self, Error> {
        Self::parse(self.caller.clone(), self.headers, "", json, JSON, |_| self.readers.clone()).await
    }

    /// The conversation in the argument `channel`.
    pub(super) async fn place(&self) -> Result<Place, Error> {
        Place::find(self, self.arguments.require("channel")?).await
    }

    /// Like [`Caller::submit`], under the sender's `Idempotency-Key`.
    pub(super) async fn write(&self, operation: Operation, variant: usize) -> Result<Written, Refused> {
        let request_id = self.request_id(operation.wire_name(), variant)?;
        self.submit(operation, request_id).await
    }

    /// Each `variant` of a refused request needs an id of its own.
    pub(super) fn request_id(&self, service: &str, variant: usize) -> Result<Option<String>, Refused> {
        let id = |key| blake3::hash(format!("{service} {variant} {key}").as_bytes()).to_string();
        // A file is sent only once, so its id is as good as a key.
        let key = calls::idempotency_key(self.headers)?.or_else(|| self.arguments.files.first().cloned());
        Ok(key.map(id))
    }
}

impl Caller {
    pub(super) fn new(web: &Web, head: &Parts, token: String, has_slack_ids: bool) -> Self {
        let root = Visit::new(web.exposure, &head.headers, &head.uri).root();
        Self { web: web.clone(), token, has_slack_ids, root }
    }

    /// Returns a translator that knows no ids yet.
    pub(super) fn names(&self) -> Names {
        Names::new(self.has_slack_ids, LastingIds::default())
    }

    /// The address of a path of this gateway.
    pub(super) fn address(&self, path: &str) -> String {
        format!("{}{}", self.root, path.trim_start_matches('/'))
    }

    pub(super) async fn ask<Q: Read>(&self, query: Q) -> Result<Q::Reply, Refused> {
        let sent = self.send(Body::read(query), None, Additions::default()).await?;
        Q::reply_in(sent.reply.answer?).ok_or_else(unexpected)
    }

    /// Writes to the chat. Without a request id, it gets a random one.
    pub(super) async fn submit(
        &self,
        operation: Operation,
        request_id: Option<String>,
    ) -> Result<Written, Refused> {
        self.send(operation.into(), request_id, Additions::default()).await?.reply.try_into()
    }

    /// Makes any request. A message or an edit gets the additions.
    pub(super) async fn send(
        &self,
        body: Body,
        request_id: Option<String>,
        additions: Additions,
    ) -> Result<Sent, Refused> {
        let register = !matches!(body, Body::Write(Operation::Login(_)));
        let session = Some(self.token.clone());
        let request = validate(&Request { session, request_id, register, ..Request::new(body) })?;
        match posting::send(&self.web, &self.token, request, additions).await {
            Ok(sent) => Ok(sent),
            Err(refused) => Err(files::name_limit(&self.web, &self.token, refused).await),
        }
    }

    /// Describes a channel, without asking for its members.
    pub(super) async fn about(&self, channel: impl Into<NameRef>) -> Result<ChannelInfo, Refused> {
        self.ask(About { count: Some(0), ..About::of(channel) }).await
    }

    pub(super) async fn is_member(&self, channel: impl Into<NameRef>, user: &str) -> Result<bool, Refused> {
        let about = self.ask(About { member: Some(user.into()), ..About::of(channel) }).await?;
        Ok(about.users.iter().any(|member| member == user))
    }

    /// The ids of the team and of the token's account.
    pub(super) async fn own_ids(&self) -> Result<LastingIds, Refused> {
        Ok(self.ask(FindIds::default()).await?.ids)
    }

    pub(super) async fn describe(&self, kind: NameKind, names: &[String]) -> Result<Descriptions, Refused> {
        let mut all = Descriptions::default();
        for some in in_requests(names) {
            let query = match kind {
                NameKind::User => Describe { users: some, ..Describe::default() },
                NameKind::Channel => Describe { channels: some, ..Describe::default() },
            };
            let found = self.ask(query).await?;
            all.people.extend(found.people);
            all.channels.extend(found.channels);
        }
        Ok(all)
    }

    pub(super) async fn own_name(&self) -> Result<String, Refused> {
        Ok(self.log_in().await?.user.unwrap_or_default())
    }

    /// Asks who the token belongs to. The coordinator answers that, so later reads see all that was confirmed at other gateways.
    pub(super) async fn log_in(&self) -> Result<OperationReply, Refused> {
        Ok(self.submit(Login::default().into(), None).await?.done)
    }
}
