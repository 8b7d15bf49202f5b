//! One request: its token and arguments, and the way to the chat in its sender's name.

use std::collections::HashMap;

use axum::body::Bytes;
use axum::http::header::{AUTHORIZATION, CONTENT_TYPE};
use axum::http::request::Parts;
use papo_core::chat::{FileId, MAX_FILES};
use papo_slack::{Message, PayloadError};
use papo_wire::limits::REQUEST_BYTES;
use percent_encoding::percent_decode;
use serde_json::{Map, Value, json};

use super::error::Error;
use super::ids;
use crate::admission::body;
use crate::admission::visit::{Visit, Visitor};
use crate::routes::Web;
use crate::routes::api::{calls, files};
use crate::routes::credentials::{as_bearer, bearer, prove};
use crate::routes::refused::Refused;

const FORM: &str = "application/x-www-form-urlencoded";

pub(super) struct Call<'a> {
    pub(super) web: &'a Web,
    head: &'a Parts,
    pub(super) token: String,
    pub(super) arguments: Arguments,
}

/// What the methods need of the arguments. The parsed JSON is not kept, because it may be far larger than the body.
pub(super) struct Arguments {
    scalars: HashMap<String, String>,
    /// The text, blocks and attachments, or the comment of an upload.
    pub(super) message: Option<Message>,
    pub(super) has_attachments: bool,
    /// The ids in `files`.
    pub(super) files: Vec<String>,
    /// The files that the message names by their addresses or ids.
    pub(super) linked: Vec<FileId>,
}

impl Arguments {
    fn parse(query: &str, body: &[u8], media_type: &str) -> Result<Self, PayloadError> {
        let mut all = papo_slack::arguments(query.as_bytes(), FORM)?;
        all.extend(papo_slack::arguments(body, media_type)?);
        // As in Slack, the comment of an upload replaces its blocks.
        if let Some(comment) = all.remove("initial_comment").filter(|it| it != "" && !it.is_null()) {
            all.remove("blocks");
            all.entry("text").or_insert(comment);
        }
        let message = match Message::from_arguments(&all) {
            Err(PayloadError::NoText) => None,
            message => Some(message?),
        };
        let has_attachments = all.get("attachments").is_some_and(|it| !it.is_null());
        let content = ["text", "markdown_text", "blocks", "attachments"].map(|key| all.remove(key));
        let linked = ids::linked_files(content.iter().flatten());
        // One more than fits, so that the chat refuses them.
        let files = all.get("files").and_then(Value::as_array).into_iter().flatten().take(MAX_FILES + 1);
        let files = files.map(|file| file["id"].as_str().unwrap_or_default().to_owned()).collect();
        let scalars = all.into_iter().filter_map(|(key, value)| Some((key, scalar(value)?))).collect();
        Ok(Self { scalars, message, has_attachments, files, linked })
    }

    /// Go's clients send an empty text for what is absent.
    pub(super) fn get(&self, key: &str) -> Option<&str> {
        self.scalars.get(key).map(|it| it.trim()).filter(|it| !it.is_empty())
    }

    pub(super) fn require(&self, key: &str) -> Result<&str, Error> {
        self.get(key).ok_or_else(|| Error::bad_argument(key))
    }

    pub(super) fn is_set(&self, key: &str) -> bool {
        self.get(key).is_some_and(|it| it == "1" || it.eq_ignore_ascii_case("true"))
    }
}

/// Returns a value as a form has it.
fn scalar(value: Value) -> Option<String> {
    match value {
        Value::String(text) => Some(text),
        Value::Number(_) | Value::Bool(_) => Some(value.to_string()),
        Value::Array(items) => Some(items.into_iter().filter_map(scalar).collect::<Vec<_>>().join(",")),
        Value::Null | Value::Object(_) => None,
    }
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
        web: &'a Web,
        visitor: Visitor,
        head: &'a Parts,
        body: Bytes,
    ) -> Result<Self, Error> {
        let media_type = head.headers.get(CONTENT_TYPE).and_then(|it| it.to_str().ok()).unwrap_or(FORM);
        let token = match bearer(&head.headers) {
            Ok(token) => token.to_owned(),
            Err(refused) => match token_in(web, body.clone(), media_type.to_owned()).await? {
                Some(token) => as_bearer(Some(&token))?.to_owned(),
                None if head.headers.contains_key(AUTHORIZATION) => return Err(refused.into()),
                None => return Err(Error::from(refused).named("not_authed")),
            },
        };
        web.limits.admit_call(visitor.home, &token)?;
        // First, because strangers must not keep the parser from the hooks.
        prove(&web.people, &token, None).await?;
        let query = head.uri.query().filter(|it| it.contains('=')).unwrap_or_default().to_owned();
        let media_type = media_type.to_owned();
        let arguments =
            body::parse_in_turn(&web.memory, move || Arguments::parse(&query, &body, &media_type)).await??;
        Ok(Self { web, head, token, arguments })
    }

    /// The address of the page, with its last slash.
    pub(super) fn root(&self) -> String {
        Visit::new(self.web.exposure, &self.head.headers, &self.head.uri).root()
    }

    /// The address of a path of this gateway.
    pub(super) fn address(&self, path: &str) -> String {
        format!("{}{}", self.root(), path.trim_start_matches('/'))
    }

    /// Makes a request of Papo's API, without the keys that are null.
    pub(super) async fn ask(&self, service: &str, data: Value) -> Result<Value, Refused> {
        let service = calls::offered(service).ok_or_else(Refused::unknown_service)?;
        let mut data = if let Value::Object(data) = data { data } else { Map::new() };
        data.retain(|_, value| !value.is_null());
        match calls::call(&self.web.people, calls::request(service, data, &self.token)?, &self.token).await {
            Ok(reply) => Ok(papo_wire::json::reply(&reply)),
            Err(refused) => Err(files::name_limit(self.web, &self.token, refused).await),
        }
    }

    /// Like [`Call::ask`], under the sender's `Idempotency-Key`. Each `variant` of a refused request needs an id of its own.
    pub(super) async fn write(
        &self,
        service: &str,
        mut data: Value,
        variant: usize,
    ) -> Result<Value, Refused> {
        let id = |key| blake3::hash(format!("{service} {variant} {key}").as_bytes()).to_string();
        // A file is sent only once, so its id is as good as a key.
        let key =
            calls::idempotency_key(&self.head.headers)?.or_else(|| self.arguments.files.first().cloned());
        data["request_id"] = key.map(id).into();
        self.ask(service, data).await
    }

    /// Asks who the token belongs to. The coordinator answers that, so later reads see all that was confirmed at other gateways.
    pub(super) async fn log_in(&self) -> Result<Value, Refused> {
        self.ask(calls::LOGIN, json!({})).await
    }
}
