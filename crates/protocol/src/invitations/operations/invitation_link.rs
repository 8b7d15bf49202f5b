use std::hash::{Hash, Hasher};

use data_encoding::HEXLOWER;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{AuditDetails, ConflictKey, Effects, MergeRule};
use crate::log::{NameKind, NameRef, Salt, Text};
use crate::operation::invalid::{InvalidKey, normalize_time, require};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};

/// Creates an invitation that several people can use. The author is an administrator.
///
/// A chat can have 100 open links.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct CreateInvitationLink {
    /// How many people may use it; any number if absent.
    pub uses: Option<u32>,
    /// For how many seconds it is valid: seven days if absent, and for ever if 0.
    pub expires_in: Option<u32>,
    /// Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub id: u64,
    /// Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub secret: Option<Text>,
    /// Up to 50 channels. Whoever registers with the link is a guest, who sees only these.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub guest_of: Option<Vec<NameRef>>,
    /// When these guests are deactivated (RFC 3339).
    #[serde(skip_serializing_if = "Option::is_none")]
    pub guest_until: Option<String>,
}

/// Leaves out what each attempt of a request draws anew.
impl Hash for CreateInvitationLink {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (self.uses, self.expires_in, &self.guest_of, &self.guest_until).hash(state);
    }
}

impl CreateInvitationLink {
    /// The most links that can be open at once.
    pub const MAX_OPEN: usize = 100;

    /// The longest validity that has an end: ten years.
    pub const MAX_SECONDS: u32 = 3653 * 24 * 3600;

    /// The request, without what the servidor sets.
    pub const fn new(uses: Option<u32>, expires_in: Option<u32>) -> Self {
        Self { uses, expires_in, id: 0, secret: None, guest_of: None, guest_until: None }
    }
}

impl OperationHandler for CreateInvitationLink {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Authenticated,
            author_key: "user",
            gives_a_session: false,
            for_guests: false,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: true,
            is_logged: true,
        }
    }

    fn check(&mut self, is_restored: bool) -> Result<(), InvalidKey> {
        // A backup lacks deleted channels. The log stores fields by position, so `guest_until` needs `guest_of`.
        let fits = |channels: &Vec<_>| is_restored || (1..=50).contains(&channels.len());
        let is_valid = self.guest_of.as_ref().map_or(self.guest_until.is_none(), fits);
        require(is_valid, "guest_of", "uma lista de 1 a 50 canais", "a list of 1 to 50 channels")?;
        normalize_time("guest_until", &mut self.guest_until)
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        let channels = self
            .guest_of
            .iter_mut()
            .flatten()
            .map(|it| Field::ExistingName(NameKind::Channel, "guest_of", it));
        self.secret.as_mut().map(|secret| Field::Text("secret", secret)).into_iter().chain(channels).collect()
    }

    fn use_random(&mut self, Salt(salt): Salt) {
        let draw = |purpose| blake3::derive_key(purpose, &salt);
        let id = u64::from_le_bytes(*draw("papo invitation id").first_chunk().expect("a key is longer"));
        // Pages read numbers as floats, which keep 52 bits exact.
        self.id = id >> 12;
        self.secret = Some(HEXLOWER.encode(&draw("papo invitation secret")[..16]).into());
    }

    fn effects(&self, author: &NameRef) -> Effects {
        Effects::new()
            .decides(MergeRule::Create, ConflictKey::InvitationLink.of_key(&self.id))
            .requires(ConflictKey::Role.of_user(author))
            .with_loose_names()
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails { created: Some(self.id), until: self.guest_until.clone(), ..AuditDetails::default() }
    }
}
