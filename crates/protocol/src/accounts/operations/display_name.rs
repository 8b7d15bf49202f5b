use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{ConflictKey, Effects};
use crate::log::{NameKind, NameRef, Text};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};

/// Sets or removes somebody's display name, as they would with `profile`. The author is an administrator or an operator.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct SetDisplayName {
    /// The account.
    pub user: NameRef,
    /// The name that others see.
    pub display_name: Option<Text>,
    /// Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub display_key: Option<Text>,
}

impl OperationHandler for SetDisplayName {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::AuthenticatedOrOperator,
            author_key: "by",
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
        let texts = [("display_name", &mut self.display_name), ("display_key", &mut self.display_key)];
        let texts = texts.into_iter().filter_map(|(key, text)| Some(Field::Text(key, text.as_mut()?)));
        [Field::ExistingName(NameKind::User, "user", &mut self.user)].into_iter().chain(texts).collect()
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new().sets(ConflictKey::DisplayName.of_user(&self.user)).confidential()
    }
}
