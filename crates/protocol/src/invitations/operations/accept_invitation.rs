use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{ConflictKey, Effects, MergeRule};
use crate::log::{Index, NameRef};
use crate::operation::{OperationFacts, OperationHandler, Requester};

/// Lets a guest into the channels of a link for guests, which the request has as its `invitation`. The guest's end date stays.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct AcceptInvitation {
    /// The id of the link. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub id: u64,
    /// The entry that has mailed the invitation, if one has. Set by the servidor; a client's value is ignored.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schemars(skip)]
    pub mail: Option<Index>,
}

impl OperationHandler for AcceptInvitation {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Authenticated,
            author_key: "user",
            gives_a_session: false,
            for_guests: true,
            for_tokens: true,
            fast_path: false,
            may_give_access: true,
            in_backups: true,
            is_logged: true,
        }
    }

    fn effects(&self, author: &NameRef) -> Effects {
        Effects::new()
            .also(MergeRule::Set, ConflictKey::GuestLinkUse.of_key(&self.id))
            .requires(ConflictKey::Activation.of_user(author))
            .allowed_by(ConflictKey::InvitationLink.of_key(&self.id))
            .confidential()
    }
}
