use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{ConflictKey, Effects};
use crate::log::{NameRef, Text};
use crate::operation::invalid::{InvalidKey, normalize_line, normalize_time, require};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};

const MAX_TEXT: usize = 100;

/// Sets or removes the author's status, which everybody sees. The previous one is erased.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct SetStatus {
    /// Up to 100 characters. Without them, the status is removed.
    pub text: Option<Text>,
    /// When it ends by itself, and is erased (RFC 3339).
    pub until: Option<String>,
}

impl OperationHandler for SetStatus {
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

    fn check(&mut self, is_restored: bool) -> Result<(), InvalidKey> {
        if !is_restored {
            self.text =
                self.text.as_ref().and_then(Text::as_str).map(|it| papo_markup::with_emoji(it).into());
        }
        let length = normalize_line(&mut self.text).unwrap_or(0);
        self.text.take_if(|_| length == 0);
        require(
            length <= MAX_TEXT,
            "text",
            "um texto de até 100 caracteres",
            "a text of up to 100 characters",
        )?;
        normalize_time("until", &mut self.until)
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        self.text.iter_mut().map(|text| Field::Text("text", text)).collect()
    }

    fn effects(&self, author: &NameRef) -> Effects {
        Effects::new().sets(ConflictKey::Status.of_user(author))
    }
}
