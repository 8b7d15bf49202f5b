//! The account of a person whom the provider has confirmed.

use std::time::Duration;

use papo_client::operation::{OperationReply, SetProfile, SingleSignOn};
use papo_client::{Answer, Operation, Reason, Refusal};
use papo_core::log::Name;
use papo_wire::request::{Body, Request};
use tokio::time::timeout;

use super::claims::Identity;
use super::failure::{Cause, Failure};
use super::provider::Provider;
use crate::web::Web;
use crate::web::cookie::Proof;

/// How long a login waits for the display name to be stored.
const GLANCE: Duration = Duration::from_secs(5);
const TAKEN: Reason = Reason::Refused(Refusal::UserExists);

/// A session that the servidores have granted.
pub(super) struct Entered {
    pub(super) chat: String,
    pub(super) proof: Proof,
    pub(super) is_new: bool,
}

/// Enters the identity's account, or creates one under the first name that is free.
pub(super) async fn enter(web: &Web, provider: &Provider, identity: &Identity) -> Result<Entered, Failure> {
    let login = login_of(provider, identity)?;
    for name in identity.user_names() {
        let done = match write(web, login.clone(), Some(name), None).await {
            Err(why) if why.reason == TAKEN => continue,
            other => other.map_err(|why| explain(&why))?,
        };
        let (Some(chat), Some(user), Some(token)) = (done.cluster, done.user, done.session) else {
            return Err(Cause::Unavailable.because("the servidor's answer has no session"));
        };
        if let Some(name) = identity.display_name().filter(|name| done.registered && name.display != user) {
            let profile = SetProfile { display_name: Some(name.display.into()), display_key: None };
            if !matches!(timeout(GLANCE, write(web, profile.into(), None, Some(&token))).await, Ok(Ok(_))) {
                tracing::warn!("a new account has not got its display name");
            }
        }
        return Ok(Entered { chat, proof: Proof { user, token }, is_new: done.registered });
    }
    Err(Cause::Unavailable.because("every name that was tried is taken"))
}

/// Makes the identity another way into the account of `session`.
pub(super) async fn connect(
    web: &Web,
    provider: &Provider,
    identity: &Identity,
    session: &str,
) -> Result<(), Failure> {
    let login = login_of(provider, identity)?;
    match write(web, login, identity.user_names().next(), Some(session)).await {
        Ok(_) => Ok(()),
        Err(why) if why.reason == TAKEN => {
            Err(Cause::AlreadyConnected.because(format!("subject {} has another account", identity.subject)))
        }
        Err(why) => Err(explain(&why)),
    }
}

/// Translates a refusal of the chat.
pub(super) fn explain(why: &papo_client::Failure) -> Failure {
    match why.reason {
        _ if why.is_key_required() => {
            Cause::Misconfigured.because("the servidores need a gateway's key: --keys gateways.yaml")
        }
        Reason::Refused(Refusal::Denied) => {
            Cause::Removed.because("an administrator has removed this person from the chat")
        }
        Reason::UpgradeUnfinished | Reason::UnknownService => {
            Cause::UpgradeUnfinished.because("the upgrade is unfinished: see `papo upgrade`")
        }
        Reason::InvalidSession => {
            Cause::SessionEnded.because("the session has ended while its account was being connected")
        }
        Reason::RateLimited => Cause::RateLimited.because("the servidores refuse more requests"),
        Reason::BadRequest => {
            Cause::Misconfigured.because(format!("the servidores refuse the identity: {}", why.description))
        }
        reason => Cause::Unavailable.because(format!("the chat answers {}", reason.as_str())),
    }
}

fn login_of(provider: &Provider, identity: &Identity) -> Result<Operation, Failure> {
    let admin = identity.admit(&provider.settings)?;
    let seconds = provider.settings.session_age.as_secs().try_into().expect("it is at most 30 days");
    Ok(SingleSignOn::new(&provider.issuer, &identity.subject, admin, seconds).into())
}

async fn write(
    web: &Web,
    operation: Operation,
    author: Option<Name>,
    session: Option<&str>,
) -> Result<OperationReply, papo_client::Failure> {
    let request =
        Request { author, session: session.map(str::to_owned), ..Request::new(Body::Write(operation)) };
    match web.people.call(request).await.answer? {
        Answer::Done(_, done) => Ok(done),
        _ => Err(papo_client::Failure::new(None, Reason::Unavailable)),
    }
}
