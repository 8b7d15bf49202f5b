use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{Act, Consequences, Effects, Matter, Scene};
use crate::chat::erasable_text::ErasableText;
use crate::chat::operation::invalid::{InvalidKey, normalize_line, normalize_time, require};
use crate::chat::operation::{ApplyContext, Field, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, Refusal};
use crate::clock::timestamp;
use crate::log::{NameRef, Text};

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
        Effects::new().sets(Matter::Status.of_user(author))
    }
}

impl Rule for SetStatus {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let until = self.until.as_deref().and_then(timestamp::parse);
        let status = self.text.as_ref().map(|text| (ErasableText::new(context.index, text), until));
        chat.replace_status(context.author, status);
        Ok(())
    }
}

impl Consequences for SetStatus {
    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        let had_one = scene.chat.personal(scene.context.author).status.is_some();
        had_one.then(|| format!("the status of {} was replaced or removed", scene.author()))
    }

    fn audited_act(&self, _: Scene<'_>) -> Option<Act> {
        None
    }
}
