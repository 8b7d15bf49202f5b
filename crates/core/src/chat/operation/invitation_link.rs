use std::hash::{Hash, Hasher};
use std::time::Duration;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{ApplyContext, Field, OperationHandler, Requester};
use crate::chat::erasable_text::ErasableText;
use crate::chat::invitation_links::InvitationLink;
use crate::chat::sessions::hex;
use crate::chat::{ChatState, INVITATION_LIFETIME, Refusal};
use crate::clock::WallTime;
use crate::log::{Salt, Text};

/// Creates an invitation that several people can use. The author is an administrator.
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
}

/// Leaves out what each attempt of a request draws anew.
impl Hash for CreateInvitationLink {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (self.uses, self.expires_in).hash(state);
    }
}

impl CreateInvitationLink {
    /// The most links that can be open at once.
    pub const MAX_OPEN: usize = 100;
    /// The longest validity that has an end: ten years.
    pub const MAX_SECONDS: u32 = 3653 * 24 * 3600;

    /// The request, without what the servidor sets.
    pub const fn new(uses: Option<u32>, expires_in: Option<u32>) -> Self {
        Self { uses, expires_in, id: 0, secret: None }
    }
}

impl OperationHandler for CreateInvitationLink {
    fn since_version(&self) -> u32 {
        2
    }

    fn requester(&self) -> Requester {
        Requester::Authenticated
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        self.secret.as_mut().map(|secret| Field::Text("secret", secret)).into_iter().collect()
    }

    fn use_random(&mut self, Salt(salt): Salt) {
        let draw = |purpose| blake3::derive_key(purpose, &salt);
        let id = u64::from_le_bytes(*draw("papo invitation id").first_chunk().expect("a key is longer"));
        // Pages read numbers as floats, which keep 52 bits exact.
        self.id = id >> 12;
        self.secret = Some(hex(&draw("papo invitation secret")[..16]).into());
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        chat.require_admin(context)?;
        let open = chat.invitation_links.values().filter(|link| link.is_open(chat.time));
        if !context.is_restored && open.count() >= Self::MAX_OPEN {
            return Err(Refusal::TooManyInvitations);
        }
        let until = match self.expires_in {
            None => context.time.plus(INVITATION_LIFETIME),
            Some(0) => WallTime::NEVER,
            Some(seconds) => context.time.plus(Duration::from_secs(seconds.into())),
        };
        // A backup lacks the secret of a revoked link.
        let secret = ErasableText::new(context.index, self.secret.as_ref().unwrap_or(&"".into()));
        let ApplyContext { author, time: created, .. } = context;
        let link = InvitationLink { secret, author, created, until, uses: self.uses, used: 0, is_revoked: false };
        chat.invitation_links.entry(self.id).or_insert(link);
        Ok(())
    }
}
