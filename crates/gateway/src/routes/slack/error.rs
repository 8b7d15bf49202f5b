//! Failures as Slack reports them: `ok: false`, with a word for programs and a sentence for people.

use std::borrow::Cow;

use axum::Json;
use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use papo_client::{Failure, Reason, Refusal};
use papo_slack::PayloadError;
use serde_json::json;

use crate::admission::body::Unread;
use crate::routes::language::Language;
use crate::routes::refused::Refused;
use crate::routes::status;

pub(super) struct Error {
    code: &'static str,
    refused: Box<Refused>,
    /// The status, unless the failure may pass.
    status: StatusCode,
}

impl Error {
    pub(super) fn new(
        code: &'static str,
        english: impl Into<Cow<'static, str>>,
        portuguese: impl Into<Cow<'static, str>>,
    ) -> Self {
        Self::from(Refused::new(Reason::BadRequest, english, portuguese)).named(code)
    }

    pub(super) fn named(self, code: &'static str) -> Self {
        Self { code, ..self }
    }

    /// For the paths that are no methods, whose clients look only at the status.
    pub(super) fn with_status(self, status: StatusCode) -> Self {
        Self { status, ..self }
    }

    pub(super) const fn code(&self) -> &'static str {
        self.code
    }

    pub(super) fn may_pass(&self) -> bool {
        status::is_passing(self.refused.status)
    }

    pub(super) fn bad_cursor() -> Self {
        Self::bad_argument("cursor").named("invalid_cursor")
    }

    /// Gives a method's own word to one reason.
    pub(super) fn naming(reason: impl Into<Reason>, code: &'static str) -> impl FnOnce(Refused) -> Self {
        move |refused| {
            if refused.failure.reason == reason.into() {
                Self::from(refused).named(code)
            } else {
                refused.into()
            }
        }
    }

    pub(super) fn unknown_method(known: &[&str]) -> Self {
        let known = known.join(", ");
        Self::new(
            "unknown_method",
            format!("Papo has only these methods: {known}."),
            format!("O Papo só tem estes métodos: {known}."),
        )
    }

    pub(super) fn bad_argument(key: &str) -> Self {
        Self::new(
            "invalid_arguments",
            format!("`{key}` is missing or not valid."),
            format!("`{key}` falta ou não é válido."),
        )
    }

    /// Slack's clients repeat a request after any status but 200, so only a failure that may pass keeps its status.
    pub(super) fn respond(self, language: Language) -> Response {
        let Self { code, refused, status } = self;
        let sentence = format!("[ERROR] {}", language.explain(&refused.failure));
        let body =
            Json(json!({ "ok": false, "error": code, "response_metadata": { "messages": [sentence] } }));
        if status::is_passing(refused.status) {
            (refused.status, refused.header(), body).into_response()
        } else {
            (status, body).into_response()
        }
    }
}

impl From<Refused> for Error {
    fn from(refused: Refused) -> Self {
        let code = match refused.failure.reason {
            Reason::BadRequest => "invalid_arguments",
            Reason::InvalidSession => "invalid_auth",
            Reason::RateLimited => "ratelimited",
            // Slack's word for a request that may have taken effect.
            Reason::Unknown | Reason::Internal => "fatal_error",
            Reason::NotOrdered | Reason::Unavailable => "service_unavailable",
            Reason::Refused(refusal) => match refusal {
                Refusal::NoSuchChannel | Refusal::NoSuchRecipient | Refusal::NoSuchUser => {
                    "channel_not_found"
                }
                Refusal::NoSuchMessage => "message_not_found",
                Refusal::NoSuchFile => "file_not_found",
                Refusal::ChannelExists => "name_taken",
                Refusal::TimeHasPassed => "time_in_past",
                Refusal::TooManyScheduled => "restricted_too_many",
                Refusal::NoSuchEmoji => "invalid_name",
                Refusal::EmptyMessage => "no_text",
                Refusal::Archived => "is_archived",
                Refusal::Banned => "not_in_channel",
                Refusal::Denied | Refusal::AnnouncementsOnly | Refusal::GuestOutOfReach => {
                    "restricted_action"
                }
                Refusal::FileTooLarge => "file_upload_size_restricted",
                Refusal::AccountQuota
                | Refusal::ChatQuota
                | Refusal::NoRoom
                | Refusal::DiskFull
                | Refusal::DiskQuota => "storage_limit_reached",
                Refusal::WriteQuota => "message_limit_exceeded",
                other => other.as_str(),
            },
            other => other.as_str(),
        };
        Self { code, refused: Box::new(refused), status: StatusCode::OK }
    }
}

impl From<Failure> for Error {
    fn from(failure: Failure) -> Self {
        Refused::from(failure).into()
    }
}

impl From<PayloadError> for Error {
    fn from(error: PayloadError) -> Self {
        let code = if matches!(error, PayloadError::NoText) { "no_text" } else { "invalid_json" };
        Self::new(code, error.to_string(), error.description())
    }
}

impl From<Unread> for Error {
    fn from(unread: Unread) -> Self {
        match unread {
            Unread::TooLarge => Self::new(
                "msg_too_long",
                "The body is too large: the limit is 1 MiB.",
                "O corpo é grande demais: o máximo é 1 MiB.",
            ),
            other => Refused::from(other).into(),
        }
    }
}
