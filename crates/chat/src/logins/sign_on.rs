//! Turns what a provider says about a person into writes. Texts are erased by the entry, so each needs a write of its own.

use std::time::Duration;

use papo_protocol::log::{Index, Name, Text};
use papo_protocol::operation::{
    RefuseLogin, RefuseLoginFields, SetProfile, SsoClaims, SsoClaimsFields, SsoEmail,
};
use papo_protocol::{Doubt, Operation, Refusal, Trace};

use crate::ChatState;
use crate::accounts::identify::{Claims, Identification, Source};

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

impl ChatState {
    /// `name` is the one that a new account would get.
    pub fn sign_on_step(
        &self,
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
            namesake: self.user_names().find(name).filter(|user| self.accounts.is_protected(*user)),
            ..self.claims_of_identity(source, &said.identity)
        };
        let (author, write) = match self.identify(&claims) {
            Identification::Stranger => return SignOnStep::default(),
            Identification::Doubtful(account, doubt) => return self.refuse(said, account, doubt),
            Identification::Proven(user) => (user, Some(SsoClaims::new(said.identity.clone()).into())),
            Identification::Known(user) => (user, self.refresh(user, said)),
        };
        SignOnStep { author: Some(author), write, refusal: None }
    }

    /// The account that this changes, if any. Gateways send it while an upgrade is unfinished.
    ///
    /// # Errors
    /// If the login would make a second account.
    pub fn account_to_tell(&self, told: &SsoEmail) -> Result<Option<Index>, Refusal> {
        let Some(address) = plain(told.email.as_ref()) else { return Ok(None) };
        let source = Source::SignOn { is_verified: true, may_administrators_invite: false };
        match self
            .identify(&Claims { address: Some(address), ..self.claims_of_identity(source, &told.identity) })
        {
            Identification::Stranger => Ok(None),
            Identification::Doubtful(account, doubt) => Err(self.refusal_for(account, doubt, true)),
            Identification::Proven(user) => Ok(Some(user)),
            Identification::Known(user) => Ok((!self.has_had_email(user)).then_some(user)),
        }
    }

    /// A value that the provider only repeats replaces nothing that was chosen here.
    fn refresh(&self, user: Index, said: &SsoClaimsFields) -> Option<Operation> {
        let before = self.claimed_traces(user);
        let has_changed = |kind: Trace, value| Some(kind.find(before?)? != kind.of(value));
        let address = plain(said.email.as_ref());
        let verified = address.filter(|_| said.verified);
        if let Some(address) = verified {
            let was_verified = self.has_verified_address(user);
            let is_unchosen = !self.has_had_email(user) || was_verified && self.email(user).is_some();
            let is_due = match self.email(user) {
                Some(present) if present.eq_ignore_ascii_case(address) => {
                    !was_verified && !self.has_suspended_address(user)
                }
                _ => has_changed(Trace::VerifiedAddress, address).unwrap_or(is_unchosen),
            };
            if is_due {
                return Some(SsoEmail { identity: said.identity.clone(), email: said.email.clone() }.into());
            }
        }
        let name = plain(said.display_name.as_ref());
        let shown = self.display_name(user);
        if let Some(name) =
            name.filter(|name| *name != shown.unwrap_or_else(|| self.user_names().display(user)))
            && has_changed(Trace::DisplayName, name).unwrap_or(shown.is_none())
        {
            let SsoClaimsFields { display_name, display_key, .. } = said.clone();
            return Some(SetProfile { display_name, display_key }.into());
        }
        let traces = Trace::join(&[
            (Trace::Address, address),
            (Trace::VerifiedAddress, verified),
            (Trace::UserName, plain(said.user_name.as_ref())),
            (Trace::DisplayName, name),
        ]);
        (before.unwrap_or_default() != traces).then(|| {
            let mut note = SsoClaims::new(said.identity.clone());
            note.0.traces = Some(traces.into());
            note.into()
        })
    }

    fn refuse(&self, said: &SsoClaimsFields, user: Index, doubt: Doubt) -> SignOnStep {
        let account = (doubt != Doubt::Deleted).then_some(user);
        let is_logged = self.refused_login(&said.identity).is_some_and(|last| {
            (last.doubt, last.account, last.is_verified) == (doubt, account, said.verified)
                && self.time() < last.time.plus(REPEAT)
        });
        let SsoClaimsFields { identity, email, verified, user_name, display_name, .. } = said.clone();
        let name = account.map(|user| self.account_name(user).into());
        let note =
            RefuseLoginFields { identity, doubt, user: name, email, verified, user_name, display_name };
        SignOnStep {
            author: None,
            write: (!is_logged).then(|| RefuseLogin(Box::new(note)).into()),
            refusal: Some(if self.is_suspended_login(user, &said.identity) {
                Refusal::LoginSuspended
            } else {
                self.refusal_for(user, doubt, said.verified)
            }),
        }
    }

    /// Tells the person what they can do.
    fn refusal_for(&self, account: Index, doubt: Doubt, is_verified: bool) -> Refusal {
        if doubt == Doubt::Deactivated {
            Refusal::Denied
        } else if doubt == Doubt::Unverified && !is_verified {
            Refusal::AddressUnverified
        } else if self.accounts.password(account).is_some() && self.allows_password(Some(account)) {
            Refusal::ConnectFirst
        } else {
            Refusal::AskAdministrator
        }
    }
}

fn plain(text: Option<&Text>) -> Option<&str> {
    text?.as_str()
}
