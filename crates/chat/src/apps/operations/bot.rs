use papo_protocol::Refusal;
use papo_protocol::consequences::AuditAction;
use papo_protocol::log::Index;
use papo_protocol::operation::CreateBot;

use crate::accounts::bots::Bot;
use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, accounts, invitations, programs};

impl Rule for CreateBot {
    fn check_texts(&self, chat: &ChatState, author: Index) -> Result<(), Refusal> {
        let is_allowed = programs::may_create_bot(chat, author);
        if is_allowed && invitations::is_promised(chat, &self.name) {
            Err(Refusal::UserExists)
        } else {
            Ok(())
        }
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require(programs::may_create_bot(chat, context.author))?;
        let bot = programs::add_bot(chat, context, &self.name, Bot::Program { owner: context.author })?;
        accounts::list_user(chat, bot);
        accounts::note_person(chat, context.author);
        Ok(())
    }
}

impl Consequences for CreateBot {
    fn withdrawal(&self, _: Context<'_>) -> Option<String> {
        None
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        Some(context.act(AuditAction::CreateBot))
    }
}
