//! Turns what a provider says about a person into writes. Texts are erased by the entry, so each needs a write of its own.

use std::time::Duration;

use papo_protocol::log::{Index, Name, Text};
use papo_protocol::operation::{
    RefuseLogin, RefuseLoginFields, SetProfile, SetProfileField, SsoClaims, SsoClaimsFields, SsoEmail,
};
use papo_protocol::{Doubt, Operation, Refusal, Trace};

use crate::matching::identify::Source;
use crate::operation::ApplyContext;
use crate::{ChatState, Claims, Identification, channels, credentials, matching};

/// The same refusal is logged only once in this time.
const REPEAT: Duration = Duration::from_hours(1);

/// What a servidor does next for [`SsoClaims`]. After a write without a refusal, it asks again.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SignOnStep {
    /// The author of the write.
    pub author: Option<Index>,
    /// What to write.
    pub write: Option<Operation>,
    /// The answer, if the login must not go on.
    pub refusal: Option<Refusal>,
}

/// `name` is the one that a new account would get.
pub fn sign_on_step(
    chat: &ChatState,
    said: &SsoClaimsFields,
    name: &Name,
    may_administrators_invite: bool,
) -> SignOnStep {
    let source = Source::SignOn { is_verified: said.verified, may_administrators_invite };
    let claims = Claims {
        external_id: plain(said.external_id.as_ref()),
        user_name: plain(said.user_name.as_ref()),
        address: plain(said.email.as_ref()),
        // Anybody can speak under a name without a password, so such a name is nobody's.
        namesake: chat.accounts.user_names().find(name).filter(|user| chat.accounts.is_protected(*user)),
        ..claims_of_identity(chat, source, &said.identity)
    };
    let (author, write) = match matching::identify_account(chat, &claims) {
        Identification::Stranger => return SignOnStep::default(),
        Identification::Doubtful(account, doubt) => return refuse(chat, said, account, doubt),
        Identification::Proven(user) => (user, Some(SsoClaims::new(said.identity.clone()).into())),
        Identification::Known(user) => (user, refresh(chat, user, said)),
    };
    SignOnStep { author: Some(author), write, refusal: None }
}

/// The account that this changes, if any. Gateways send it while an upgrade is unfinished.
///
/// # Errors
/// If the login would make a second account.
pub fn account_to_tell(chat: &ChatState, told: &SsoEmail) -> Result<Option<Index>, Refusal> {
    let Some(address) = plain(told.email.as_ref()) else { return Ok(None) };
    let source = Source::SignOn { is_verified: true, may_administrators_invite: false };
    match matching::identify_account(
        chat,
        &Claims { address: Some(address), ..claims_of_identity(chat, source, &told.identity) },
    ) {
        Identification::Stranger => Ok(None),
        Identification::Doubtful(account, doubt) => Err(refusal_for(chat, account, doubt, true)),
        Identification::Proven(user) => Ok(Some(user)),
        Identification::Known(user) => Ok((!chat.accounts.has_had_email(user)).then_some(user)),
    }
}

/// A value that the provider only repeats replaces nothing that was chosen here.
fn refresh(chat: &ChatState, user: Index, said: &SsoClaimsFields) -> Option<Operation> {
    let before = chat.accounts.claimed_traces(user);
    let has_changed = |kind: Trace, value| Some(kind.find(before?)? != kind.of(value));
    let address = plain(said.email.as_ref());
    let verified = address.filter(|_| said.verified);
    if let Some(address) = verified {
        let was_verified = matching::has_verified_address(chat, user);
        let is_unchosen =
            !chat.accounts.has_had_email(user) || was_verified && chat.accounts.email(user).is_some();
        let is_due = match chat.accounts.email(user) {
            Some(present) if present.eq_ignore_ascii_case(address) => {
                !was_verified && !chat.accounts.has_suspended_address(user)
            }
            _ => has_changed(Trace::VerifiedAddress, address).unwrap_or(is_unchosen),
        };
        if is_due {
            return Some(SsoEmail { identity: said.identity.clone(), email: said.email.clone() }.into());
        }
    }
    let name = plain(said.display_name.as_ref());
    let shown = chat.accounts.display_name(user);
    if let Some(name) =
        name.filter(|name| *name != shown.unwrap_or_else(|| chat.accounts.user_names().display(user)))
        && has_changed(Trace::DisplayName, name).unwrap_or(shown.is_none())
    {
        let SsoClaimsFields { display_name, display_key, .. } = said.clone();
        return Some(SetProfile { display_name, display_key }.into());
    }
    let mut traces = vec![
        (Trace::Address, address),
        (Trace::VerifiedAddress, verified),
        (Trace::UserName, plain(said.user_name.as_ref())),
        (Trace::DisplayName, name),
    ];
    for (&field, value) in said.profile.iter().filter(|_| chat.cluster.rules().has_profile_fields()) {
        let present = chat.accounts.profile_fields.value(user, field);
        if present != Some(value) && has_changed(Trace::Profile(field), value).unwrap_or(present.is_none()) {
            return Some(SetProfileField { user: None, field, value: Some(value.as_str().into()) }.into());
        }
        traces.push((Trace::Profile(field), Some(value)));
    }
    let traces = Trace::join(&traces);
    (before.unwrap_or_default() != traces).then(|| {
        let mut note = SsoClaims::new(said.identity.clone());
        note.0.traces = Some(traces.into());
        note.into()
    })
}

fn refuse(chat: &ChatState, said: &SsoClaimsFields, user: Index, doubt: Doubt) -> SignOnStep {
    let account = (doubt != Doubt::Deleted).then_some(user);
    let is_logged = chat.credentials.refused_login(&said.identity).is_some_and(|last| {
        (last.doubt, last.account, last.is_verified) == (doubt, account, said.verified)
            && chat.time() < last.time.plus(REPEAT)
    });
    let SsoClaimsFields { identity, email, verified, user_name, display_name, .. } = said.clone();
    let name = account.map(|user| chat.accounts.account_name(user).into());
    let note = RefuseLoginFields { identity, doubt, user: name, email, verified, user_name, display_name };
    SignOnStep {
        author: None,
        write: (!is_logged).then(|| RefuseLogin(Box::new(note)).into()),
        refusal: Some(if chat.credentials.is_suspended_login(user, &said.identity) {
            Refusal::LoginSuspended
        } else {
            refusal_for(chat, user, doubt, said.verified)
        }),
    }
}

/// Tells the person what they can do.
fn refusal_for(chat: &ChatState, account: Index, doubt: Doubt, is_verified: bool) -> Refusal {
    if doubt == Doubt::Deactivated {
        Refusal::Denied
    } else if doubt == Doubt::Unverified && !is_verified {
        Refusal::AddressUnverified
    } else if chat.accounts.password(account).is_some() && chat.credentials.allows_password(Some(account)) {
        Refusal::ConnectFirst
    } else {
        Refusal::AskAdministrator
    }
}

fn plain(text: Option<&Text>) -> Option<&str> {
    text?.as_str()
}

/// What the chat itself knows of an identity.
pub(crate) fn claims_of_identity(chat: &ChatState, source: Source, identity: &str) -> Claims<'static> {
    let identities = &chat.credentials.identities;
    let admitted_beside = identities.admitted_beside(identity);
    Claims {
        connected: identities.get(identity).copied(),
        disconnected: identities.former.get(identity).copied().filter(|_| admitted_beside.is_none()),
        admitted_beside,
        ..Claims::from(source)
    }
}

/// Gives the author's account to a new identity, if nobody has used it. An identity that it has already changes nothing.
pub(super) fn claim_by_sign_on(
    chat: &mut ChatState,
    context: ApplyContext,
    identity: &str,
) -> Result<(), Refusal> {
    let user = context.author;
    let known = chat.credentials.identities.get(identity).copied();
    let is_open = chat.accounts.is_claimable(user) && !chat.accounts.has_suspended_address(user);
    context.require(!chat.accounts.is_removed(user) && known.map_or(is_open, |it| it == user))?;
    if let Some(other) = known {
        // A backup may have another account for the same login.
        matching::decide_duplicates(chat, user, other, true);
    } else {
        credentials::connect(chat, user, identity, context.index);
        channels::join_default_channels(chat, user);
    }
    Ok(())
}
