//! Failures as the API reports them: the wire's keys, a fitting status, and a sentence in the client's language.

use std::borrow::Cow;

use axum::Json;
use axum::http::header::{ALLOW, RETRY_AFTER, WWW_AUTHENTICATE};
use axum::http::{HeaderName, HeaderValue, StatusCode};
use axum::response::{IntoResponse, Response};
use papo_client::{Failure, Reason};
use papo_protocol::clock::Lamport;
use papo_protocol::wire::json;
use papo_protocol::wire::limits::REQUEST_BYTES;
use papo_protocol::wire::reply::Reply;
use papo_protocol::wire::request::BadRequest;
use serde_json::Value;

use super::language::Language;
use super::status;
use crate::admission::body::{NO_MEMORY, Unread};
use crate::feed::position::wall_time;

/// Why a request has failed.
#[derive(Debug)]
pub(super) struct Refused {
    pub(super) status: StatusCode,
    pub(super) failure: Failure,
    /// The method to use instead.
    allow: Option<&'static str>,
}

impl Refused {
    pub(super) fn too_large(limit: usize) -> Self {
        Self::new(
            Reason::BadRequest,
            format!("The body is too large: the limit is {limit} bytes."),
            format!("O corpo é grande demais: o máximo é {limit} bytes."),
        )
        .with_status(StatusCode::PAYLOAD_TOO_LARGE)
    }

    pub(super) fn new(
        reason: Reason,
        english: impl Into<Cow<'static, str>>,
        portuguese: impl Into<Cow<'static, str>>,
    ) -> Self {
        Failure::explained(None, reason, portuguese).in_english(english).into()
    }

    pub(super) fn with_status(self, status: StatusCode) -> Self {
        Self { status, ..self }
    }

    pub(super) fn method(allowed: &'static str) -> Self {
        let english = format!("This address takes only {allowed}.");
        let refused = Self::new(Reason::BadRequest, english, format!("Este endereço só aceita {allowed}."));
        Self { status: StatusCode::METHOD_NOT_ALLOWED, allow: Some(allowed), ..refused }
    }

    /// The path is not repeated, since a token may have slipped into it.
    pub(super) fn unknown_service() -> Self {
        Self::new(
            Reason::UnknownService,
            "There is no such service. /api/v1/docs lists them all.",
            "Serviço não encontrado. /api/v1/docs lista todos.",
        )
    }

    pub(super) fn gateway_full() -> Self {
        Self::new(
            Reason::Unavailable,
            "The gateway has too many connections. Try again later.",
            "O gateway tem conexões demais. Tente de novo mais tarde.",
        )
    }

    pub(super) fn invalid_bearer() -> Self {
        Self::new(
            Reason::InvalidSession,
            "The token or session is not valid: it is mistyped, revoked or expired, or its person has not used their single sign-on for 30 days.",
            "O token ou a sessão não vale: tem um erro, foi revogado, venceu, ou a pessoa não usa o login único há 30 dias.",
        )
    }

    pub(super) fn respond(self, language: Language) -> Response {
        self.respond_with(language, &[])
    }

    /// Answers with further keys.
    pub(super) fn respond_with(self, language: Language, keys: &[(&str, Value)]) -> Response {
        let (status, header) = (self.status, self.header());
        let failure =
            Failure { description: language.explain(&self.failure).to_owned().into(), ..self.failure };
        let reply = Reply { time: wall_time(), clock: Lamport::default(), index: 0, answer: Err(failure) };
        let mut body = json::reply(&reply);
        for (key, value) in keys {
            body[key] = value.clone();
        }
        (status, header, Json(body)).into_response()
    }

    /// Answers with only the sentence.
    pub(super) fn respond_in_text(self, language: Language) -> Response {
        (self.status, self.header(), language.explain(&self.failure).to_owned()).into_response()
    }

    /// The header that belongs to the status.
    pub(super) fn header(&self) -> Option<[(HeaderName, HeaderValue); 1]> {
        let header = match self.status {
            StatusCode::UNAUTHORIZED => {
                Some((WWW_AUTHENTICATE, HeaderValue::from_static("Bearer realm=\"papo\"")))
            }
            passing if status::is_passing(passing) => {
                Some((RETRY_AFTER, status::retry_seconds(&self.failure).into()))
            }
            _ => self.allow.map(|method| (ALLOW, HeaderValue::from_static(method))),
        };
        header.map(|header| [header])
    }
}

impl From<Failure> for Refused {
    fn from(failure: Failure) -> Self {
        Self { status: status::of(failure.reason), failure, allow: None }
    }
}

impl From<BadRequest> for Refused {
    fn from(bad: BadRequest) -> Self {
        Failure::from(&bad).in_english(format!("The request is not valid: {bad}.")).into()
    }
}

impl From<Unread> for Refused {
    fn from(unread: Unread) -> Self {
        match unread {
            Unread::TooLarge => Self::too_large(REQUEST_BYTES),
            Unread::Broken => Self::new(
                Reason::BadRequest,
                "The body did not arrive completely.",
                "O corpo não chegou por inteiro.",
            ),
            Unread::NoMemory => Self::new(Reason::Unavailable, NO_MEMORY.0, NO_MEMORY.1),
        }
    }
}
