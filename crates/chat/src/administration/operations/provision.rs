use papo_protocol::Refusal;
use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::consequences::AuditAction;
use papo_protocol::log::Index;
use papo_protocol::operation::Provision;

use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, accounts, channels};

impl Rule for Provision {
    fn check_texts(&self, chat: &ChatState, author: Index) -> Result<(), Refusal> {
        chat.accounts.require_free_user_name(author, &self.name, self.user_name.as_ref())
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require(chat.accounts.administers(context.author))?;
        let user = chat.accounts.add_account(context, &self.name, None)?;
        channels::replace_topics_of(chat, user, context.index);
        accounts::list_user(chat, user);
        chat.accounts.note_provisioned_user(user);
        accounts::set_directory_entry(
            chat,
            user,
            context.index,
            [&self.user_name, &self.external_id, &self.attributes],
        );
        if context.is_restored {
            chat.accounts.note_imported_people();
        }
        // Importers write as an operator, and directories with an administrator's token.
        if context.author != OPERATOR {
            chat.accounts.note_blank(user);
        }
        if self.user_name.is_some() {
            chat.accounts.note_listed(user);
        }
        accounts::note_person(chat, context.author);
        Ok(())
    }
}

impl Consequences for Provision {
    fn withdrawal(&self, _: Context<'_>) -> Option<String> {
        None
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        Some(context.act(AuditAction::Provision))
    }
}
