use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{Act, AuditAction, Consequences, Effects, Matter, Scene};
use crate::chat::operation::{ApplyContext, Field, OperationHandler, Requester, SetProfile};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, Refusal};
use crate::log::{NameKind, NameRef, Text};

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
        Effects::new().sets(Matter::DisplayName.of_user(&self.user)).confidential()
    }
}

impl Rule for SetDisplayName {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let author = chat.require_managed(context, &self.user)?;
        let Self { display_name, display_key, .. } = self.clone();
        SetProfile { display_name, display_key }.apply(chat, ApplyContext { author, ..context })
    }
}

impl Consequences for SetDisplayName {
    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        let had_one = scene.chat.display_name(scene.id(&self.user)).is_some();
        had_one.then(|| format!("the display name of {} was replaced or removed", scene.user(&self.user)))
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        scene.unless_personal(scene.act(AuditAction::EditAccount))
    }
}
