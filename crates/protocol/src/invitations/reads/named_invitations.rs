use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::RegistrationRule;
use crate::invitations::mailed::MailDelivery;
use crate::query::{Audience, QueryFacts, QueryHandler};

/// Lists the open invitations that are for one name, or were mailed to one address. For administrators and operators.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct NamedInvitations {
    /// The `next` of the page before.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub after: Option<u64>,
    /// The servidor's `--registration`. Set by the servidor.
    #[serde(skip)]
    pub registration_flag: RegistrationRule,
}

/// A page of invitations.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct NamedInvitationPage {
    /// In the order of their ids.
    pub invitations: Vec<NamedInvitation>,
    /// Where the next page begins, if there is one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub next: Option<u64>,
}

/// One invitation, without its secret.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct NamedInvitation {
    /// What revokes it.
    pub id: u64,
    /// The name that it is for, or the address of a newcomer.
    pub user: String,
    /// Who made it, unless an operator did.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub by: Option<String>,
    /// Whether it makes an administrator.
    pub admin: bool,
    /// When it expires.
    pub until: String,
    /// What has become of its last mail, if it was mailed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub mail: Option<MailDelivery>,
    /// The address of that mail. That of a newcomer may be unknown.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    /// Whether its reader chooses their own name.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub newcomer: bool,
    /// The invitation link of which it gives one place.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub link_id: Option<u64>,
    /// Whether that link is for guests.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub guest: bool,
    /// Why it is refused at present: `registration_closed`, `passwords_off`, or `account_protected` if only an operator may
    /// invite that person now. It works again when that changes, unless it is revoked.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub obstacle: Option<String>,
}

impl QueryHandler for NamedInvitations {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::AuthenticatedOrOperator,
            for_people: true,
            only_reads: true,
            is_live: false,
            compares_timestamps: false,
        }
    }
}
