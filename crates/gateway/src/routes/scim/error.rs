//! Failures in SCIM's form.

use std::borrow::Cow;

use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use papo_client::{Reason, Refusal};
use serde_json::json;

use crate::routes::language::Language;
use crate::routes::refused::Refused;

/// Why a request has failed.
#[derive(Debug)]
pub(super) struct Error {
    refused: Box<Refused>,
    /// The `scimType`.
    kind: Option<&'static str>,
}

impl Error {
    pub(super) fn bad(
        kind: &'static str,
        english: impl Into<Cow<'static, str>>,
        portuguese: impl Into<Cow<'static, str>>,
    ) -> Self {
        Self { refused: Refused::new(Reason::BadRequest, english, portuguese).into(), kind: Some(kind) }
    }

    pub(super) fn value(attribute: &str) -> Self {
        Self::bad(
            "invalidValue",
            format!("`{attribute}` is missing, or of the wrong type."),
            format!("`{attribute}` está faltando, ou tem o tipo errado."),
        )
    }

    pub(super) fn no_such_path() -> Self {
        let english = "There is nothing at this address. People are at /scim/v2/Users.";
        Refused::new(
            Reason::UnknownService,
            english,
            "Não há nada neste endereço. As pessoas estão em /scim/v2/Users.",
        )
        .into()
    }

    pub(super) fn only_users() -> Self {
        let english = "Papo provisions only users, one at a time. Turn off groups at the provider.";
        let portuguese = "O Papo só provisiona usuários, um de cada vez. Desligue os grupos no provedor.";
        Refused::new(Reason::UnknownService, english, portuguese)
            .with_status(StatusCode::NOT_IMPLEMENTED)
            .into()
    }

    pub(super) const fn reason(&self) -> Reason {
        self.refused.failure.reason
    }

    pub(super) fn detail(&self, language: Language) -> &str {
        language.explain(&self.refused.failure)
    }

    pub(super) fn respond(self, language: Language) -> Response {
        let mut body = json!({
            "schemas": ["urn:ietf:params:scim:api:messages:2.0:Error"],
            "status": self.refused.status.as_str(),
            "detail": self.detail(language),
        });
        if let Some(kind) = self.kind {
            body["scimType"] = kind.into();
        }
        (self.refused.header(), super::respond(self.refused.status, &body)).into_response()
    }
}

impl<T: Into<Refused>> From<T> for Error {
    fn from(refused: T) -> Self {
        let refused = Box::new(refused.into());
        let kind = match refused.failure.reason {
            Reason::Refused(Refusal::UserExists | Refusal::UserNameTaken) => Some("uniqueness"),
            _ => (refused.status == StatusCode::BAD_REQUEST).then_some("invalidValue"),
        };
        Self { refused, kind }
    }
}
