//! When a session of single sign-on is due for [renewal](super::oidc), as its token claims. Only the servidores can check a token.

use std::time::Duration;

use papo_protocol::clock::WallTime;
use papo_protocol::{SessionClaims, SessionKind};
use serde_json::{Value, json};

/// A page may renew in the last tenth of a session, but no earlier than this before its end.
const LONGEST_LEAD: Duration = Duration::from_hours(1);
/// How far a servidor's clock may be ahead. An open page asks at the very moment of the expiry.
const CLOCK_SKEW: Duration = Duration::from_secs(2);

/// What the token of a session of single sign-on claims.
#[derive(Clone, Copy)]
pub(super) struct SignOnSession(pub(super) SessionClaims);

impl SignOnSession {
    /// Returns `None` for any other kind of session.
    pub(super) fn of(token: &str) -> Option<Self> {
        SessionClaims::parse(token).filter(|it| SessionKind::of(it.id) == SessionKind::SignOn).map(Self)
    }

    /// Whether its age explains that the chat refuses it. Otherwise somebody has ended it.
    pub(super) fn has_expired(self, now: WallTime) -> bool {
        self.0.until <= now.plus(CLOCK_SKEW)
    }

    /// Describes it to the page while it is valid. `renew_in` is in milliseconds, because a device's clock may be wrong.
    pub(super) fn describe(self, age: Duration, now: WallTime) -> Value {
        let renew_in = self.0.until.nanos_after(now.plus(LONGEST_LEAD.min(age / 10))).max(0) / 1_000_000;
        json!({ "id": self.0.id.to_string(), "renew_in": renew_in })
    }

    /// Describes it to the page once the chat refuses it, unless it was ended before its time.
    pub(super) fn describe_expired(self, now: WallTime) -> Option<Value> {
        self.has_expired(now).then(|| json!({ "id": self.0.id.to_string(), "expired": true }))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const DAY: Duration = Duration::from_hours(24);
    const START: WallTime = WallTime::UNIX_EPOCH;

    fn session(kind: SessionKind, age: Duration) -> Option<SignOnSession> {
        SignOnSession::of(&format!("v1.7.7.{}.{:x}.signature", START.plus(age).as_nanos(), kind.id(1)))
    }

    #[test]
    fn a_session_from_a_password_is_never_renewed() {
        assert!(session(SessionKind::Page, DAY).is_none() && session(SessionKind::Program, DAY).is_none());
    }

    #[test]
    fn a_renewal_is_due_in_the_last_tenth_or_hour() {
        for (age, passed, minutes) in [(24, 0, 23 * 60), (1, 0, 54), (24, 23, 0), (24, 25, 0)] {
            let (age, now) = (Duration::from_hours(age), START.plus(Duration::from_hours(passed)));
            let described = session(SessionKind::SignOn, age).unwrap().describe(age, now);
            assert_eq!(described["renew_in"], minutes * 60_000);
        }
    }

    #[test]
    fn a_session_that_is_refused_before_its_time_has_not_expired() {
        let session = session(SessionKind::SignOn, DAY).unwrap();
        assert!(session.describe_expired(START.plus(Duration::from_hours(23))).is_none());
        assert_eq!(session.describe_expired(START.plus(DAY)).unwrap()["expired"], true);
    }
}
