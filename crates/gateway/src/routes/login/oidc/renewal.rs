//! Renews a session of single sign-on without the person's help, with `prompt=none`.
//!
//! Nobody watches a renewal, so it only continues what there was. It creates no account, enters no other one, and does not undo the
//! end of a session. In any doubt the person gets the login form.

use axum::extract::State;
use axum::http::StatusCode;
use axum::http::header::{CONTENT_SECURITY_POLICY, CONTENT_TYPE};
use axum::response::{IntoResponse, Response};
use papo_client::Reason;
use papo_client::operation::Login;
use papo_protocol::SessionClaims;
use papo_protocol::log::{Name, NameKind};
use papo_protocol::wire::check;
use papo_protocol::wire::request::RequestExtras;
use papo_service::wall_time;
use serde::{Deserialize, Serialize};
use serde_json::json;

use super::account::{self, Admitted, Entered};
use super::claims::Identity;
use super::failure::{Cause, Failure};
use super::provider::Provider;
use crate::routes::Web;
use crate::routes::login::cookie::Proof;
use crate::routes::login::sign_on_session::SignOnSession;

/// What the page is told if only an ordinary login can help.
const LOGIN_REQUIRED: &str = "login_required";

/// The session that an attempt renews.
#[derive(Serialize, Deserialize)]
pub(super) struct Renewal {
    user: String,
    token: String,
}

impl Renewal {
    /// Returns `None` unless the browser's session is one of single sign-on, and is `valid` or has expired. `stored` is its cookie.
    pub(super) fn new(valid: Option<Proof>, stored: Option<&Proof>) -> Option<Self> {
        let is_valid = valid.is_some();
        let Proof { user, token } = valid.or_else(|| stored.cloned())?;
        let session = SignOnSession::of(&token)?;
        (is_valid || session.has_expired(wall_time())).then_some(Self { user, token })
    }

    /// Gives the account a new session, if the identity is still its own.
    pub(super) async fn enter(
        &self,
        web: &Web,
        provider: &Provider,
        identity: &Identity,
        extras: RequestExtras,
    ) -> Result<Entered, Failure> {
        let person = Admitted::new(provider, identity)?;
        let former = SignOnSession::of(&self.token).zip(check::takes(NameKind::User, &self.user).ok());
        let (former, name) = former.ok_or_else(|| ended("the session to renew is damaged"))?;
        self.require_account(web, former, name.clone()).await?;
        // The account has this name, so an identity that the chat does not know cannot register.
        let entered = account::sign_on(web, provider, &person, name, extras).await?;
        let entered = entered.ok_or_else(|| ended("the provider has named somebody without an account"))?;
        if !SessionClaims::parse(&entered.proof.token).is_some_and(|new| continues(&former.0, &new)) {
            account::discard(web, &entered.proof.token).await;
            return Err(ended("the provider has named somebody else, or all sessions were ended"));
        }
        person.update_account(web, provider).await;
        Ok(entered)
    }

    /// Fails if the account was deleted, or if somebody has ended the session.
    async fn require_account(&self, web: &Web, former: SignOnSession, name: Name) -> Result<(), Failure> {
        match account::write(web, Login::default().into(), Some(name), Some(&self.token), None).await {
            Ok(_) => Ok(()),
            // A session that has merely expired is refused like a login without a password.
            Err(why) if why.reason == Reason::InvalidSession => {
                Err(ended("the account or the session was ended"))
            }
            Err(why) if why.reason.is_worth_a_retry() => Err(account::explain(&why)),
            Err(_) if former.has_expired(wall_time()) => Ok(()),
            Err(_) => Err(ended("the session was ended")),
        }
    }
}

/// Whether both are of one account, whose sessions were not all ended in between.
const fn continues(former: &SessionClaims, new: &SessionClaims) -> bool {
    former.user == new.user && former.valid_from == new.valid_from
}

fn ended(detail: &str) -> Failure {
    Cause::SessionEnded.because(detail).at("the renewal")
}

/// Returns what the page is told of a failed renewal. It is told nothing if a later attempt may work.
pub(super) fn outcome(failure: &Failure) -> Option<&'static str> {
    let is_passing = matches!(failure.cause, Cause::ProviderDown | Cause::Unavailable | Cause::RateLimited);
    // These happen every day, and need no operator.
    if matches!(failure.cause, Cause::Refused | Cause::SessionEnded) {
        failure.note();
    } else {
        failure.report();
    }
    (!is_passing).then_some(LOGIN_REQUIRED)
}

/// `GET /oidc/probe.js`: a worker that reports whether the browser reaches the provider, which may be behind a VPN.
///
/// A worker has a content security policy of its own, so the page's stays closed to other sites.
pub(super) async fn probe(State(web): State<Web>) -> Response {
    let Some(provider) = &web.oidc else { return StatusCode::NOT_FOUND.into_response() };
    let address = provider.discovery_address();
    let policy = format!("default-src 'none'; connect-src {}", address.origin().ascii_serialization());
    // Providers differ in which mode they allow.
    let script = format!(
        "const ask = (mode) => fetch({}, {{ mode, cache: 'no-store', credentials: 'omit' }});\n\
         ask('cors').then(({{ ok }}) => ok, () => ask('no-cors').then(() => true, () => false)).then((is) => postMessage(is));\n",
        json!(address.as_str())
    );
    ([(CONTENT_TYPE, "text/javascript".to_owned()), (CONTENT_SECURITY_POLICY, policy)], script)
        .into_response()
}

#[cfg(test)]
mod tests {
    use papo_protocol::clock::WallTime;

    use super::*;

    #[test]
    fn a_renewal_continues_only_the_same_account_with_the_same_sessions() {
        let former = SessionClaims { user: 7, valid_from: 9, until: WallTime::UNIX_EPOCH, id: 1 };
        let new = SessionClaims { until: WallTime::NEVER, id: 2, ..former };
        assert!(continues(&former, &new));
        assert!(!continues(&former, &SessionClaims { user: 8, ..new }));
        assert!(!continues(&former, &SessionClaims { valid_from: 10, ..new }));
    }

    #[test]
    fn only_an_outage_lets_the_page_try_again() {
        for cause in [Cause::ProviderDown, Cause::Unavailable, Cause::RateLimited] {
            assert_eq!(outcome(&cause.because("")), None);
        }
        for cause in [Cause::Refused, Cause::SessionEnded, Cause::NotInGroup, Cause::Removed, Cause::Clock] {
            assert_eq!(outcome(&cause.because("")), Some(LOGIN_REQUIRED));
        }
    }
}
