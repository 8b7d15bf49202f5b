//! The account of a person whom the provider has confirmed.

use std::time::Duration;

use papo_client::operation::{
    Logout, OperationReply, SetProfile, SingleSignOn, SsoClaims, SsoDismiss, SsoGroups,
};
use papo_client::{Answer, Operation, Reason, Refusal, Secret};
use papo_protocol::Profile;
use papo_protocol::log::Name;
use papo_protocol::wire::request::{Body, Request, RequestExtras};
use serde::{Deserialize, Serialize};
use tokio::time::{Instant, timeout, timeout_at};

use super::claims::Identity;
use super::failure::{Cause, Failure};
use super::provider::Provider;
use crate::routes::login::cookie::Proof;
use crate::routes::{Web, naming};

/// How long a login waits for the display name to be stored.
const GLANCE: Duration = Duration::from_secs(5);
/// Longer claims are left out, because they must fit into a cookie.
const CLAIM_BYTES: usize = 254;
const MAY_HAVE_ACCOUNT: &str = "this person may have an account already: see `papo logins`";
pub(super) const TAKEN: Reason = Reason::Refused(Refusal::UserExists);

/// A session that the servidores have granted.
pub(super) struct Entered {
    pub(super) chat: String,
    pub(super) proof: Proof,
    pub(super) is_new: bool,
}

/// What the servidores are told about somebody who may log in.
#[derive(Serialize, Deserialize)]
pub(super) struct Admitted {
    pub(super) subject: String,
    admin: Option<bool>,
    /// Only a verified address.
    email: Option<String>,
    unverified_email: Option<String>,
    user_name: Option<String>,
    display_name: Option<String>,
    /// No cookie has room for it, so a connected login brings it the next time.
    #[serde(skip)]
    profile: Profile,
}

impl Admitted {
    pub(super) fn new(provider: &Provider, identity: &Identity) -> Result<Self, Failure> {
        let short = |claim| identity.text(claim).filter(|text| text.len() <= CLAIM_BYTES).map(str::to_owned);
        let email = identity
            .verified_email(&provider.settings)
            .filter(|it| it.len() <= CLAIM_BYTES)
            .map(str::to_owned);
        Ok(Self {
            subject: identity.subject.clone(),
            admin: identity.admit(&provider.settings)?,
            unverified_email: short("email").filter(|_| email.is_none()),
            email,
            user_name: short("preferred_username"),
            display_name: identity.display_name().map(|name| name.display),
            profile: identity.profile(),
        })
    }

    fn login(&self, provider: &Provider) -> Operation {
        let seconds = provider.settings.session_age.as_secs().try_into().expect("it is at most 30 days");
        SingleSignOn::new(&provider.issuer, &self.subject, self.admin, seconds).into()
    }

    /// Lets the chat find the person's account and bring it up to date. `name` is the one that a new account would get.
    async fn introduce(&self, web: &Web, provider: &Provider, name: Option<Name>) -> Result<(), Failure> {
        let mut claims = SsoClaims::new(provider.identity_of(&self.subject));
        claims.0.external_id = Some(self.subject.as_str().into());
        claims.0.email = self.email.as_deref().or(self.unverified_email.as_deref()).map(Into::into);
        claims.0.verified = self.email.is_some();
        claims.0.user_name = self.user_name.as_deref().map(Into::into);
        claims.0.display_name = self.display_name.as_deref().map(Into::into);
        claims.0.profile.clone_from(&self.profile);
        write(web, claims.into(), name, None, None).await.map(drop).map_err(|why| explain(&why))
    }

    /// Gives the address, the display name and the profile to the identity's account. If that fails, the next login does it.
    pub(super) async fn update_account(&self, web: &Web, provider: &Provider) {
        drop(timeout(GLANCE, self.introduce(web, provider, any_name())).await);
    }
}

/// Enters the identity's account, claims the one that waits for its address, or creates one under the first name that is free.
pub(super) async fn enter(
    web: &Web,
    provider: &Provider,
    identity: &Identity,
    extras: RequestExtras,
) -> Result<Entered, Failure> {
    let person = Admitted::new(provider, identity)?;
    // A login that went on after a failure here would make a second account, for good.
    person.introduce(web, provider, identity.user_names().next()).await?;
    for name in identity.user_names() {
        let Some(entered) = sign_on(web, provider, &person, name, extras).await? else { continue };
        let Proof { user, token } = &entered.proof;
        if let Some(name) = identity.display_name().filter(|name| entered.is_new && name.display != *user) {
            let profile = SetProfile { display_name: Some(name.display.into()), display_key: None };
            if !matches!(
                timeout(GLANCE, write(web, profile.into(), None, Some(token), None)).await,
                Ok(Ok(_))
            ) {
                tracing::warn!("a new account has not got its display name");
            }
        }
        if entered.is_new {
            person.update_account(web, provider).await;
        }
        return Ok(entered);
    }
    Err(Cause::Unavailable.because("every name that was tried is taken"))
}

/// Enters the identity's account, or creates one under `name`. Returns `None` if it has none, and that name is taken.
pub(super) async fn sign_on(
    web: &Web,
    provider: &Provider,
    person: &Admitted,
    name: Name,
    extras: RequestExtras,
) -> Result<Option<Entered>, Failure> {
    let login = Request { author: Some(name), extras, ..Request::new(Body::Write(person.login(provider))) };
    let done = match send(web, login).await {
        Err(why) if why.reason == TAKEN => return Ok(None),
        other => other.map_err(|why| explain(&why))?,
    };
    let (Some(chat), Some(user), Some(token)) = (done.cluster, done.user, done.session) else {
        return Err(Cause::Unavailable.because("the servidor's answer has no session"));
    };
    Ok(Some(Entered { chat, proof: Proof { user, token }, is_new: done.registered }))
}

/// Ends a session that no browser gets. Otherwise it would be listed as a device that nobody has.
pub(super) async fn discard(web: &Web, session: &str) {
    drop(timeout(GLANCE, write(web, Logout::default().into(), None, Some(session), None)).await);
}

/// Makes the identity another way into the account of `session`.
pub(super) async fn connect(
    web: &Web,
    provider: &Provider,
    person: &Admitted,
    session: &str,
    code: Option<Secret>,
) -> Result<(), papo_client::Failure> {
    let done = write(web, person.login(provider), any_name(), Some(session), code).await?;
    // The browser keeps its own session.
    if let Some(unused) = &done.session {
        discard(web, unused).await;
    }
    person.update_account(web, provider).await;
    Ok(())
}

/// Takes away the role that a login would have taken, for a sign-on that ends without one.
pub(super) async fn dismiss(web: &Web, provider: &Provider, identity: &Identity, deadline: Instant) {
    if !identity.lacks_admin_group(&provider.settings) {
        return;
    }
    let dismissal = SsoDismiss::new(provider.identity_of(&identity.subject));
    let (web, subject) = (web.clone(), identity.subject.clone());
    // A task of its own goes on after the deadline, and after the browser has hung up.
    let task = tokio::spawn(async move {
        if let Err(why) = write(&web, dismissal.into(), any_name(), None, None).await {
            tracing::warn!(
                subject,
                reason = why.reason.as_str(),
                "the chat was not told that this person is no administrator: check their role"
            );
        }
    });
    drop(timeout_at(deadline, task).await);
}

/// Tells the chat the groups of the identity's account, if it has one and the provider has named them all.
pub(super) async fn tell_groups(web: &Web, provider: &Provider, identity: &Identity) -> Result<(), Failure> {
    let Some(groups) = identity.known_groups(&provider.settings) else { return Ok(()) };
    let Some(told) = SsoGroups::new(provider.identity_of(&identity.subject), groups) else {
        tracing::warn!(
            subject = identity.subject,
            "this login changes no channels, because it has too many groups"
        );
        return Ok(());
    };
    match write(web, told.into(), any_name(), None, None).await {
        // No channel is tied to a group before the upgrade is finished.
        Err(why) if !matches!(why.reason, Reason::UpgradeUnfinished | Reason::UnknownService) => {
            Err(explain(&why))
        }
        _ => Ok(()),
    }
}

/// Translates a refusal of the chat.
pub(super) fn explain(why: &papo_client::Failure) -> Failure {
    match why.reason {
        _ if why.is_key_required() => {
            Cause::Misconfigured.because("the servidores need a gateway's key: --keys gateways.yaml")
        }
        Reason::Refused(Refusal::Denied) => {
            Cause::Removed.because("an administrator has deactivated this account")
        }
        Reason::Refused(Refusal::ConnectFirst) => Cause::ConnectFirst.because(MAY_HAVE_ACCOUNT),
        Reason::Refused(Refusal::AddressUnverified) => Cause::AddressUnverified.because(MAY_HAVE_ACCOUNT),
        Reason::Refused(Refusal::AskAdministrator) => Cause::AskAdministrator.because(MAY_HAVE_ACCOUNT),
        Reason::Refused(Refusal::LoginSuspended) => {
            Cause::LoginSuspended.because("a recovery has suspended this login: see `papo review`")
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

/// A gateway's requests need an author, even where the identity or the session decides.
fn any_name() -> Option<Name> {
    naming::numbered(None, "").next()
}

pub(super) async fn write(
    web: &Web,
    operation: Operation,
    author: Option<Name>,
    session: Option<&str>,
    code: Option<Secret>,
) -> Result<OperationReply, papo_client::Failure> {
    let request =
        Request { author, code, session: session.map(str::to_owned), ..Request::new(Body::Write(operation)) };
    send(web, request).await
}

async fn send(web: &Web, request: Request) -> Result<OperationReply, papo_client::Failure> {
    match web.people.call(request).await.answer? {
        Answer::Done(_, done) => Ok(done),
        _ => Err(papo_client::Failure::new(None, Reason::Unavailable)),
    }
}
