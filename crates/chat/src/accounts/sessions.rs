use std::borrow::Cow;
use std::fmt;

use data_encoding::HEXLOWER;
use papo_protocol::clock::WallTime;
use papo_protocol::log::{ClusterId, Index};
use papo_protocol::{ConversationId, INVITATION_PREFIX, SessionClaims};
use serde::{Deserialize, Serialize};

use super::Accounts;
use super::devices::Devices;

/// The content of an invitation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Invitation {
    /// Distinguishes it from all others.
    pub id: u64,
    /// When it expires.
    pub until: WallTime,
    /// Makes its user an administrator.
    pub is_admin: bool,
    /// The key of the only name that it is valid for. If the name has an account, the invitation replaces its
    /// password.
    pub user: Option<String>,
}

/// The key that signs sessions. All servidores of a cluster share it.
///
/// A session is `v1.<user>.<valid_from>.<until>.<id>.<keyed BLAKE3 of all before it, in hexadecimal>`. Any
/// servidor can check it with the log alone.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct SessionKey(Vec<u8>, Vec<(Index, ClusterId)>);

impl SessionKey {
    pub(super) fn new(key: &[u8]) -> Self {
        Self(key.to_vec(), Vec::new())
    }

    /// Signs differently from now on, so that nothing from a rehearsal opens its original. Earlier signatures stay valid for
    /// what began up to that entry: the session of an account that a restore has lost must not open the one that gets its index.
    pub(super) fn fork(&mut self, after: Index, history: ClusterId) {
        self.1.push((after, history));
    }

    fn purpose_at(&self, purpose: &'static str, entry: Index) -> Cow<'static, str> {
        let fork = self.1.iter().rfind(|(after, _)| *after < entry);
        fork.map_or(purpose.into(), |(_, history)| format!("{purpose} {history}").into())
    }

    pub(crate) fn sign(&self, session: &SessionClaims) -> String {
        let SessionClaims { user, valid_from, until, id } = session;
        let signed_part = format!("v1.{user}.{valid_from}.{}.{id:x}", until.as_nanos());
        let signature = self.mac(&self.purpose_at("session", Index::MAX), &signed_part);
        format!("{signed_part}.{signature}")
    }

    /// The secret part of a private topic. It differs for each conversation, and for each entry that gave it
    /// a new topic.
    pub(crate) fn topic_secret(&self, of: ConversationId, topic_set_at: Index) -> String {
        let (kind, id) = match of {
            ConversationId::Channel(channel) => ("channel", channel),
            ConversationId::User(user) => ("user", user),
        };
        let secret =
            self.mac(&self.purpose_at("topic", topic_set_at), &format!("{kind}.{id}.{topic_set_at}"));
        HEXLOWER.encode(&secret.as_bytes()[..16])
    }

    /// Signs an invitation. `version` is the entry that last replaced the account that it is for, 0 for none.
    /// `issuer` is the administrator who made it. Earlier releases ignore that part.
    pub(crate) fn sign_invitation(
        &self,
        invitation: &Invitation,
        version: Index,
        issuer: Option<Index>,
    ) -> String {
        let role = if invitation.is_admin { "admin" } else { "user" };
        self.sign_invitation_as(role, invitation, version, issuer)
    }

    /// The same, with the word that says what kind of invitation it is.
    pub(crate) fn sign_invitation_as(
        &self,
        role: &str,
        invitation: &Invitation,
        version: Index,
        issuer: Option<Index>,
    ) -> String {
        let Invitation { id, until, user, .. } = invitation;
        let user = HEXLOWER.encode(user.as_deref().unwrap_or_default().as_bytes());
        let issuer = issuer.map(|issuer| format!(".{issuer}")).unwrap_or_default();
        let signed_part =
            format!("{INVITATION_PREFIX}.{id:x}.{}.{role}.{user}.{version}{issuer}", until.as_nanos());
        let signature = self.mac(&self.purpose_at("invitation", Index::MAX), &signed_part);
        format!("{signed_part}.{signature}")
    }

    /// Reads an invitation that was signed with this key, and the `version` and `issuer` with which it was signed.
    pub(crate) fn read_invitation(&self, invitation: &str) -> Option<(Invitation, Index, Option<Index>)> {
        let (signed_part, signature) = invitation.trim().rsplit_once('.')?;
        let mut parts = signed_part.split('.').skip(1);
        let invitation = Invitation {
            id: u64::from_str_radix(parts.next()?, 16).ok()?,
            until: WallTime::from_nanos(parts.next()?.parse().ok()?),
            is_admin: parts.next()? == "admin",
            user: String::from_utf8(unhex(parts.next()?)?).ok().filter(|user| !user.is_empty()),
        };
        let (version, issuer) =
            (parts.next()?.parse().ok()?, parts.next().and_then(|issuer| issuer.parse().ok()));
        self.verify("invitation", issuer.unwrap_or(0).max(version), signed_part, signature)?;
        Some((invitation, version, issuer))
    }

    /// Reads a session that was signed with this key. The time it takes does not depend on how much of the
    /// signature is right.
    pub(crate) fn read(&self, session: &str) -> Option<SessionClaims> {
        let (signed_part, signature) = session.rsplit_once('.')?;
        let claims = SessionClaims::parse(session)?;
        self.verify("session", claims.valid_from, signed_part, signature)?;
        Some(claims)
    }

    /// Signs the code in a link of a mail.
    pub(crate) fn sign_code(&self, purpose: &'static str, signed_part: &str) -> String {
        format!("{signed_part}.{}", self.mac(&self.purpose_at(purpose, Index::MAX), signed_part))
    }

    /// Returns the parts of such a code, if this key has signed it. The first part is the last entry that the code refers to.
    pub(crate) fn read_code<'a>(&self, purpose: &'static str, code: &'a str) -> Option<Vec<&'a str>> {
        let (signed_part, signature) = code.trim().rsplit_once('.')?;
        let parts: Vec<_> = signed_part.split('.').collect();
        self.verify(purpose, parts.first()?.parse().ok()?, signed_part, signature)?;
        Some(parts)
    }

    /// `purpose` prevents a signature of one kind from being accepted as another.
    fn mac(&self, purpose: &str, signed_part: &str) -> blake3::Hash {
        let key = blake3::derive_key(&format!("papo {purpose}"), &self.0);
        blake3::keyed_hash(&key, signed_part.as_bytes())
    }

    /// `entry` is the last one that the signed part refers to.
    fn verify(&self, purpose: &'static str, entry: Index, signed_part: &str, signature: &str) -> Option<()> {
        let signature: [u8; 32] = unhex(signature)?.try_into().ok()?;
        let ends = self.1.iter().map(|(after, _)| *after).filter(|after| entry <= *after).chain([Index::MAX]);
        let is_signed_in = |end| {
            self.mac(&self.purpose_at(purpose, end), signed_part) == blake3::Hash::from_bytes(signature)
        };
        ends.rev().any(is_signed_in).then_some(())
    }

    /// The secret from which other keys are derived.
    pub(crate) fn secret(&self) -> &[u8] {
        &self.0
    }
}

impl fmt::Debug for SessionKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("SessionKey(..)")
    }
}

/// Accepts lowercase digits only, so that every signature has one spelling.
pub(crate) fn unhex(text: &str) -> Option<Vec<u8>> {
    HEXLOWER.decode(text.as_bytes()).ok()
}

impl Accounts {
    /// `None` before the cluster is founded.
    pub(crate) fn session_key(&self) -> Option<&SessionKey> {
        self.session_key.as_ref()
    }

    /// Ends all sessions and invitations that the key before has signed.
    pub(crate) fn set_session_key(&mut self, key: &[u8]) {
        self.session_key = Some(SessionKey::new(key));
        self.all_devices_mut().for_each(|devices| *devices = Devices::default());
    }

    /// See [`SessionKey::fork`].
    pub(crate) fn fork_session_key(&mut self, after: Index, history: ClusterId) {
        self.session_key.iter_mut().for_each(|key| key.fork(after, history));
    }
}
