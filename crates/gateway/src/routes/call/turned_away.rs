//! The door's refusals.
//!
//! LiveKit's library ends a call for good at 401 or 403, and takes 404 for an old server. After any other status it keeps the media
//! flowing, and tries again.

use axum::http::{HeaderMap, StatusCode};
use axum::response::{IntoResponse, Response};
use papo_client::{Failure, Reason};

use crate::admission::problems::Problem;
use crate::routes::language::Language;
use crate::routes::refused::Refused;
use crate::routes::{Web, status};

/// Why a browser does not get into a call.
pub(super) enum TurnedAway {
    Refused(Failure),
    Problem(Problem),
}

impl TurnedAway {
    pub(super) fn bad_request(english: &'static str, portuguese: &'static str) -> Self {
        Self::Refused(Refused::new(Reason::BadRequest, english, portuguese).failure)
    }

    pub(super) fn respond(self, web: &Web, headers: &HeaderMap) -> Response {
        match self {
            Self::Refused(failure) => {
                let status = status_of(failure.reason);
                Refused::from(failure).with_status(status).respond(Language::of(headers))
            }
            Self::Problem(problem) => {
                web.problems.report(problem, headers);
                problem.into_response()
            }
        }
    }
}

impl From<Failure> for TurnedAway {
    fn from(failure: Failure) -> Self {
        Self::Refused(failure)
    }
}

impl From<Problem> for TurnedAway {
    fn from(problem: Problem) -> Self {
        Self::Problem(problem)
    }
}

fn status_of(reason: Reason) -> StatusCode {
    match status::of(reason) {
        usual @ (StatusCode::BAD_REQUEST | StatusCode::UNAUTHORIZED | StatusCode::TOO_MANY_REQUESTS) => usual,
        usual if usual.is_client_error() && matches!(reason, Reason::Refused(_)) => StatusCode::FORBIDDEN,
        _ => StatusCode::SERVICE_UNAVAILABLE,
    }
}

#[cfg(test)]
mod tests {
    use papo_client::Refusal;

    use super::*;

    #[test]
    fn lost_access_ends_a_call_and_an_outage_does_not() {
        let is_final = |reason| matches!(status_of(reason).as_u16(), 401 | 403 | 404);
        for reason in Reason::all().filter(|reason| reason.is_worth_a_retry()) {
            assert!(!is_final(reason), "{reason:?}");
        }
        assert!(!is_final(Reason::UnknownService));
        assert_eq!(status_of(Reason::InvalidSession), StatusCode::UNAUTHORIZED);
        for refusal in [Refusal::NoSuchCall, Refusal::NoCalls, Refusal::Denied] {
            assert_eq!(status_of(refusal.into()), StatusCode::FORBIDDEN);
        }
    }
}
