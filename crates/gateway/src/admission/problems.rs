//! Signs of a wrong setup, mostly of a reverse proxy, or of limits that are too low. The page and the log both name the cause.

use std::collections::HashMap;
use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

use axum::Json;
use axum::http::header::RETRY_AFTER;
use axum::http::{HeaderMap, StatusCode};
use axum::response::{IntoResponse, Response};
use serde_json::json;

/// The shortest time between two log lines about one problem. A wrong setup shows in every request, for weeks.
const PAUSE: Duration = Duration::from_secs(60);
/// How many bytes of a header are logged.
const SHOWN: usize = 100;
/// When a client that was turned away should come back.
pub(crate) const RETRY_SECONDS: &str = "10";

/// What is wrong with a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, strum::IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
pub(crate) enum Problem {
    ForeignOrigin,
    UnknownHost,
    HttpsRequired,
    WebsocketRequired,
    GatewayFull,
    TooManyPages,
    LivekitUnreachable,
    LivekitRefused,
    /// Only logged: the request is served.
    UntrustedProxy,
}

impl Problem {
    const fn description(self) -> &'static str {
        match self {
            Self::ForeignOrigin => {
                "the Origin and Host headers differ: another site's page made this request, or a reverse proxy does not pass the \
                 browser's Host header with its port (docs/proxies.md)"
            }
            Self::UnknownHost => {
                "open this page at its IP address or a local name, allow this name with --page-url http://NAME:PORT (PAPO_PAGE_URL), \
                 or serve it over HTTPS: with --certificate, or with --behind-proxy (PAPO_BEHIND_PROXY=true) behind a proxy"
            }
            Self::HttpsRequired => {
                "this chat is served only over HTTPS (--https-only), but the proxy reports plain HTTP"
            }
            Self::WebsocketRequired => {
                "this address needs a WebSocket: a reverse proxy must use HTTP/1.1, and pass the headers Upgrade and Connection \
                 (docs/proxies.md)"
            }
            Self::GatewayFull => {
                "this gateway has all the connections that it admits: add gateways, or raise its memory limit (or --connections, if set)"
            }
            Self::TooManyPages => "too many pages at this address (--connections-per-address)",
            Self::LivekitUnreachable => {
                "LiveKit does not serve this gateway: check that a current release runs at --livekit-url (docs/optional-services.md#calls)"
            }
            Self::LivekitRefused => {
                "LiveKit refuses this gateway's token: it needs the secret in --livekit-secret-file under the key `papo`, and the same \
                 time of day (docs/optional-services.md#calls)"
            }
            Self::UntrustedProxy => {
                "a proxy's headers are ignored without --behind-proxy (PAPO_BEHIND_PROXY=true): all its clients share the limits of one \
                 address, and cookies are not marked Secure"
            }
        }
    }
}

impl IntoResponse for Problem {
    fn into_response(self) -> Response {
        let status = match self {
            Self::WebsocketRequired => StatusCode::UPGRADE_REQUIRED,
            Self::GatewayFull | Self::TooManyPages | Self::LivekitUnreachable | Self::LivekitRefused => {
                StatusCode::SERVICE_UNAVAILABLE
            }
            _ => StatusCode::FORBIDDEN,
        };
        let retry = (status == StatusCode::SERVICE_UNAVAILABLE).then_some([(RETRY_AFTER, RETRY_SECONDS)]);
        (status, retry, Json(json!({ "reason": <&str>::from(self), "description": self.description() })))
            .into_response()
    }
}

/// A rate-limited log of problems.
#[derive(Debug, Default)]
pub(crate) struct ProblemLog(Mutex<HashMap<Problem, Instant>>);

impl ProblemLog {
    pub(crate) fn report(&self, problem: Problem, headers: &HeaderMap) {
        if !self.is_due(problem, Instant::now()) {
            return;
        }
        let header = |name| {
            let value = headers.get(name)?.as_bytes();
            Some(value[..value.len().min(SHOWN)].escape_ascii().to_string())
        };
        tracing::warn!(
            reason = <&str>::from(problem),
            origin = header("origin"),
            host = header("host"),
            forwarded_host = header("x-forwarded-host"),
            forwarded_proto = header("x-forwarded-proto"),
            "{}",
            problem.description()
        );
    }

    fn is_due(&self, problem: Problem, now: Instant) -> bool {
        let mut logged = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let is_due = logged.get(&problem).is_none_or(|last| now.duration_since(*last) >= PAUSE);
        if is_due {
            logged.insert(problem, now);
        }
        is_due
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_problem_is_logged_once_a_minute() {
        let (log, start) = (ProblemLog::default(), Instant::now());
        assert!(log.is_due(Problem::ForeignOrigin, start));
        assert!(!log.is_due(Problem::ForeignOrigin, start + PAUSE / 2));
        assert!(log.is_due(Problem::UnknownHost, start + PAUSE / 2));
        assert!(log.is_due(Problem::ForeignOrigin, start + PAUSE));
    }
}
