use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::accounts::profile::ProfileField;
use crate::consequences::{ConflictKey, Effects};
use crate::log::{NameKind, NameRef, Text};
use crate::operation::invalid::{InvalidKey, require};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};

/// Sets or removes one field of a person's profile. The previous value is erased. Guests see only their own profiles.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct SetProfileField {
    /// The person, if it is not the author. The author is then an administrator or an operator.
    pub user: Option<NameRef>,
    /// The field.
    pub field: ProfileField,
    /// Up to 128 characters. Without it, or if it is empty, the field is removed.
    pub value: Option<Text>,
}

impl OperationHandler for SetProfileField {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::AuthenticatedOrOperator,
            author_key: "by",
            gives_a_session: false,
            for_guests: true,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: true,
            is_logged: false,
        }
    }

    fn adjust(&self, facts: &mut OperationFacts) {
        (facts.for_guests, facts.is_logged) = (self.user.is_none(), self.user.is_some());
    }

    fn check(&mut self, _: bool) -> Result<(), InvalidKey> {
        let value = ProfileField::tidy_text(self.value.as_ref());
        let fits = value.as_ref().is_none_or(|value| value.chars().count() <= ProfileField::MAX_CHARACTERS);
        self.value = value.map(Text::from);
        require(fits, "value", "um texto de até 128 caracteres", "a text of up to 128 characters")
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        let user = self.user.as_mut().map(|user| Field::ExistingName(NameKind::User, "user", user));
        user.into_iter().chain(self.value.as_mut().map(|value| Field::Text("value", value))).collect()
    }

    fn effects(&self, author: &NameRef) -> Effects {
        let user = self.user.as_ref().unwrap_or(author);
        Effects::new().sets(ConflictKey::ProfileField.of_user(user).keyed(&self.field.as_str()))
    }
}
