use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{ConflictKey, Effects};
use crate::log::{NameRef, Text};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};

/// Sets or removes the author's display name. The previous one is erased.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct SetProfile {
    /// The name that others see; `None` removes it. Several people may have the same.
    pub display_name: Option<Text>,
    /// Its [key](crate::log::Name::key), by which mentions find it. Set by the servidor; a client's value is ignored.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schemars(skip)]
    pub display_key: Option<Text>,
}

impl OperationHandler for SetProfile {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Authenticated,
            author_key: "user",
            gives_a_session: false,
            for_guests: true,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: true,
            is_logged: false,
        }
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        let texts = [("display_name", &mut self.display_name), ("display_key", &mut self.display_key)];
        texts.into_iter().filter_map(|(key, text)| Some(Field::Text(key, text.as_mut()?))).collect()
    }

    fn effects(&self, author: &NameRef) -> Effects {
        Effects::new().sets(ConflictKey::DisplayName.of_user(author))
    }
}
