//! Why a login has failed. The page has a sentence for each cause, under `sso-failures` in the catalogues.

use axum::Json;
use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use serde_json::json;

/// How many characters of a detail are logged. The provider or the browser may have written it.
const LOGGED: usize = 1000;

/// What the person is told.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::IntoStaticStr, strum::EnumIter)]
#[strum(serialize_all = "snake_case")]
pub(super) enum Cause {
    NotConfigured,
    ForeignOrigin,
    RateLimited,
    ProviderDown,
    ProviderUntrusted,
    Misconfigured,
    Refused,
    StateLost,
    Clock,
    NotInGroup,
    TooManyGroups,
    Removed,
    ConnectFirst,
    AddressUnverified,
    AskAdministrator,
    LoginSuspended,
    Unavailable,
    SessionEnded,
    AlreadyConnected,
}

/// A failed login.
#[derive(Clone, Debug, thiserror::Error)]
#[error("{detail}")]
pub(super) struct Failure {
    pub(super) cause: Cause,
    /// What the operator is told. It holds no secret.
    detail: String,
}

impl Cause {
    pub(super) fn because(self, detail: impl Into<String>) -> Failure {
        Failure { cause: self, detail: detail.into() }
    }
}

impl Failure {
    /// Names the part that has failed.
    pub(super) fn at(self, part: &str) -> Self {
        self.cause.because(format!("{part}: {}", self.detail))
    }

    /// Logs the failure, and returns the word that the page knows it by.
    pub(super) fn report(&self) -> &'static str {
        let reason = self.cause.into();
        // Every other cause has passed the rate limit, so nobody can flood the log.
        if self.cause != Cause::RateLimited {
            tracing::warn!(reason, detail = self.logged_detail(), "single sign-on has failed");
        }
        reason
    }

    /// Logs a refused renewal, which is no fault.
    pub(super) fn note(&self) {
        tracing::info!(detail = self.logged_detail(), "a session was not renewed");
    }

    fn logged_detail(&self) -> String {
        self.detail.chars().take(LOGGED).collect()
    }
}

impl IntoResponse for Failure {
    fn into_response(self) -> Response {
        let status = match self.cause {
            Cause::NotConfigured => StatusCode::NOT_FOUND,
            Cause::ForeignOrigin | Cause::LoginSuspended => StatusCode::FORBIDDEN,
            Cause::SessionEnded => StatusCode::UNAUTHORIZED,
            Cause::RateLimited => StatusCode::TOO_MANY_REQUESTS,
            Cause::StateLost | Cause::AlreadyConnected => StatusCode::CONFLICT,
            _ => StatusCode::SERVICE_UNAVAILABLE,
        };
        (status, Json(json!({ "reason": self.report() }))).into_response()
    }
}

#[cfg(test)]
mod tests {
    use strum::IntoEnumIterator;

    use super::*;

    #[test]
    fn the_page_has_a_sentence_for_each_cause() {
        let english = include_str!("../../../../../texts/languages/en.ftl");
        for word in Cause::iter().map(<&str>::from) {
            assert!(english.contains(&format!("\nsso-failures-{word} =")), "{word}");
        }
    }
}
