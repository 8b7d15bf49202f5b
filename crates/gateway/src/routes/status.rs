//! The HTTP status of each failure, and when to try again.

use axum::http::StatusCode;
use papo_client::{Failure, Reason, Refusal};

/// Returns the status that tells a program what to do: correct the request (4xx), or repeat it later (429, 503).
pub(super) fn of(reason: Reason) -> StatusCode {
    match reason {
        Reason::BadRequest
        | Reason::PasswordRequired
        | Reason::Refused(
            Refusal::BadGroup
            | Refusal::BadEndpoint
            | Refusal::BadExpectation
            | Refusal::QueryTooLong
            | Refusal::NotAPicture
            | Refusal::BadEmojiPicture
            | Refusal::WeakPassword
            | Refusal::TimeHasPassed
            | Refusal::CannotRepeat
            | Refusal::AmbiguousControl
            | Refusal::TitleRequired
            | Refusal::InvalidValues,
        ) => StatusCode::BAD_REQUEST,
        Reason::InvalidSession
        | Reason::WrongPassword
        | Reason::Refused(
            Refusal::NotAuthenticated | Refusal::CodeRequired | Refusal::WrongCode | Refusal::CodeUsed,
        ) => StatusCode::UNAUTHORIZED,
        Reason::InvitationRequired
        | Reason::Refused(
            Refusal::Denied
            | Refusal::Banned
            | Refusal::InvitationUsed
            | Refusal::SecondFactorRequired
            | Refusal::AnnouncementsOnly
            | Refusal::GuestOutOfReach
            | Refusal::PasswordsOff
            | Refusal::ConnectFirst
            | Refusal::AddressUnverified
            | Refusal::AskAdministrator
            | Refusal::AddressSuspended
            | Refusal::LoginSuspended
            | Refusal::ReadOnlyToken
            | Refusal::BadMailLink
            | Refusal::BotCannotRead
            | Refusal::NotifyAnywayForbidden
            | Refusal::NotABot,
        ) => StatusCode::FORBIDDEN,
        Reason::UnknownService => StatusCode::NOT_FOUND,
        Reason::Refused(refusal) if refusal.as_str().starts_with("no_such_") => StatusCode::NOT_FOUND,
        Reason::Refused(Refusal::FileLost) => StatusCode::GONE,
        Reason::Refused(Refusal::FileTooLarge | Refusal::AccountQuota | Refusal::DiskQuota) => {
            StatusCode::PAYLOAD_TOO_LARGE
        }
        Reason::Refused(
            Refusal::ChatQuota
            | Refusal::NoRoom
            | Refusal::DiskFull
            | Refusal::TooManyFiles
            | Refusal::NamesFull,
        ) => StatusCode::INSUFFICIENT_STORAGE,
        Reason::RateLimited | Reason::Refused(Refusal::TooManyCodes) => StatusCode::TOO_MANY_REQUESTS,
        Reason::Refused(Refusal::Bug) => StatusCode::INTERNAL_SERVER_ERROR,
        Reason::Refused(Refusal::BucketFailed) => StatusCode::SERVICE_UNAVAILABLE,
        // `BotLoop` and `TooManyInteractions` get no 429: a retry would keep the loop alive, or run a command late.
        // Nor does `WriteQuota`: it takes hours to pass.
        // `Other` is a refusal of a later release.
        Reason::Refused(_) | Reason::Ahead | Reason::Behind | Reason::Other => StatusCode::CONFLICT,
        Reason::IdReused => StatusCode::UNPROCESSABLE_ENTITY,
        Reason::UpgradeUnfinished
        | Reason::NotOrdered
        | Reason::Unknown
        | Reason::Unavailable
        | Reason::Internal => StatusCode::SERVICE_UNAVAILABLE,
    }
}

/// Whether the same request may succeed later.
pub(super) fn is_passing(status: StatusCode) -> bool {
    [StatusCode::REQUEST_TIMEOUT, StatusCode::TOO_MANY_REQUESTS, StatusCode::SERVICE_UNAVAILABLE]
        .contains(&status)
}

/// The value of `Retry-After`.
pub(super) fn retry_seconds(failure: &Failure) -> u64 {
    match (failure.retry_after, failure.reason) {
        (Some(wait), _) => wait.as_millis().div_ceil(1000).max(1) as u64,
        // An upgrade waits for its operator, and wrong codes lock an account for at least a minute.
        (None, Reason::UpgradeUnfinished | Reason::Refused(Refusal::TooManyCodes)) => 60,
        (None, _) => 1,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn programs_are_told_to_retry_what_our_own_client_retries() {
        let slow = [Reason::UpgradeUnfinished, Refusal::TooManyCodes.into(), Refusal::BucketFailed.into()];
        // After `ahead`, our client corrects its request.
        for reason in Reason::all().filter(|reason| *reason != Reason::Ahead) {
            assert_eq!(
                is_passing(of(reason)),
                reason.is_worth_a_retry() || slow.contains(&reason),
                "{reason:?}"
            );
        }
    }
}
