use papo_protocol::Refusal;
use papo_protocol::consequences::AuditAction;
use papo_protocol::log::Index;
use papo_protocol::operation::CreateBot;

use crate::ChatState;
use crate::accounts::bots::Bot;
use crate::consequences::{Act, Consequences, Scene};
use crate::operation::{ApplyContext, Rule};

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
