use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{AuditDetails, Effects, Origin};
use crate::log::{NameKind, NameRef};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};
use crate::{HOOK_PREFIX, TokenDigest};

/// Creates a hook: a token with which other programs post to one channel, at `/hooks/TOKEN`. Only the reply has it.
///
/// A channel can have 50 hooks.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct CreateHook {
    /// The channel, which the author moderates.
    pub channel: NameRef,
    /// The name that its messages appear under. Other hooks may have it, but no person or bot.
    pub name: NameRef,
    /// Set by the servidor; a client's value is ignored.
    #[serde(default)]
    #[schemars(skip)]
    pub digest: TokenDigest,
}

impl CreateHook {
    /// The request, without what the servidor sets.
    pub fn new(channel: NameRef, name: NameRef) -> Self {
        Self { channel, name, digest: TokenDigest::default() }
    }
}

impl OperationHandler for CreateHook {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::AuthenticatedOrOperator,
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

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        vec![
            Field::ExistingName(NameKind::Channel, "channel", &mut self.channel),
            Field::NewName(NameKind::User, "name", &mut self.name),
        ]
    }

    fn token_mut(&mut self) -> Option<(&'static str, &mut TokenDigest)> {
        Some((HOOK_PREFIX, &mut self.digest))
    }

    fn effects(&self, author: &NameRef) -> Effects {
        Effects::new().introduces(Origin::Hook, &self.name).confidential().allowed_in(&self.channel, author)
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails { created: Some(self.digest.id()), ..AuditDetails::default() }
    }
}
