use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{AuditDetails, AuditSource, Effects};
use crate::log::NameRef;
use crate::operation::{OperationFacts, OperationHandler, Requester};

/// Makes the author the administrator of a chat that has none. The request has the code of a setup link as its `invitation`.
///
/// A script can set up a chat like this. It sends `login` with a new name, a password and that `invitation`, and then `setup`
/// with the new session. `team_name`, `channel` and `default_channel` do the rest. Colleagues register with `login` and the line
/// from `papo invite`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct SetUp {}

impl OperationHandler for SetUp {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Authenticated,
            author_key: "user",
            gives_a_session: false,
            for_guests: true,
            for_tokens: false,
            fast_path: false,
            may_give_access: true,
            in_backups: true,
            is_logged: true,
        }
    }

    fn effects(&self, author: &NameRef) -> Effects {
        Effects::new().with_appointment(author)
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails { source: Some(AuditSource::Operator), ..AuditDetails::default() }
    }
}
