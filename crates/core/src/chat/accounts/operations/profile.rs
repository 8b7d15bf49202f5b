use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{Act, Consequences, Effects, Matter, Scene};
use crate::chat::operation::{ApplyContext, Field, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::views::Change;
use crate::chat::{ChatState, Refusal};
use crate::log::{NameRef, Text};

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
        Effects::new().sets(Matter::DisplayName.of_user(author))
    }
}

impl Rule for SetProfile {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let user = context.author;
        chat.accounts.names.require(&NameRef::ById(user), Refusal::NoSuchUser)?;
        match &self.display_name {
            Some(name) => {
                chat.set_display_name(user, context.index, name, self.display_key.as_ref().unwrap_or(name));
            }
            None => chat.remove_display_name(user),
        }
        chat.note(Change::Person { user });
        Ok(())
    }
}

impl Consequences for SetProfile {
    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        let had_one = scene.chat.display_name(scene.context.author).is_some();
        had_one.then(|| format!("the display name of {} was replaced or removed", scene.author()))
    }

    fn audited_act(&self, _: Scene<'_>) -> Option<Act> {
        None
    }
}
