use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::accounts::operations::directory_entry::{check_texts, text_fields};
use crate::consequences::{Effects, Origin};
use crate::log::{NameKind, NameRef, Text};
use crate::operation::invalid::InvalidKey;
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};

/// Creates an account for somebody who has not come yet. Their first single sign-on with its address claims it, or an invitation for
/// its name. The author is an administrator or an operator.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct Provision {
    /// The name of the account.
    pub name: NameRef,
    /// The person's `userName` in the company's directory; the account's name if absent.
    pub user_name: Option<Text>,
    /// Their id there.
    pub external_id: Option<Text>,
    /// Whatever else the directory wants back, in up to 4 KiB.
    pub attributes: Option<Text>,
}

impl OperationHandler for Provision {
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

    fn check(&mut self, _: bool) -> Result<(), InvalidKey> {
        check_texts([&mut self.user_name, &mut self.external_id, &mut self.attributes])
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        [Field::NewName(NameKind::User, "name", &mut self.name)]
            .into_iter()
            .chain(text_fields([&mut self.user_name, &mut self.external_id, &mut self.attributes]))
            .collect()
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new().introduces(Origin::Provision, &self.name).confidential()
    }
}
