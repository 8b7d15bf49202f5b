use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::accounts::bots::Bot;
use crate::chat::consequences::{Act, AuditAction, Consequences, Effects, Origin, Scene};
use crate::chat::operation::{ApplyContext, Field, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, Refusal};
use crate::log::{Index, NameKind, NameRef};

/// Creates an account for a program, which its author owns. It has no password: give it a token.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct CreateBot {
    /// The name of the account.
    pub name: NameRef,
}

impl OperationHandler for CreateBot {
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

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        vec![Field::NewName(NameKind::User, "name", &mut self.name)]
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new().introduces(Origin::Bot, &self.name).confidential()
    }
}

impl Rule for CreateBot {
    fn check_texts(&self, chat: &ChatState, author: Index) -> Result<(), Refusal> {
        let is_allowed = chat.may_create_bot(author);
        if is_allowed && chat.is_promised(&self.name) { Err(Refusal::UserExists) } else { Ok(()) }
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require(chat.may_create_bot(context.author))?;
        let bot = chat.add_bot(context, &self.name, Bot::Program { owner: context.author })?;
        chat.list_user(bot);
        chat.note_person(context.author);
        Ok(())
    }
}

impl Consequences for CreateBot {
    fn withdrawal(&self, _: Scene<'_>) -> Option<String> {
        None
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        Some(scene.act(AuditAction::CreateBot))
    }
}
