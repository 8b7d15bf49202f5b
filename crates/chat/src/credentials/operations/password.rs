use papo_protocol::Refusal;
use papo_protocol::consequences::AuditAction;
use papo_protocol::log::{ErasableData, Name, NameRef};
use papo_protocol::operation::{OperationReply, SetPassword};

use crate::consequences::{Act, Consequences, Context};
use crate::credentials::welcome::welcome_reply;
use crate::ending::{EndedSessions, Ending};
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, channels};

impl Rule for SetPassword {
    fn erases(&self, chat: &ChatState, context: ApplyContext) -> Vec<ErasableData> {
        chat.accounts.password_data_to_erase(context.author)
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        chat.accounts.user_names().require(&NameRef::ById(context.author), Refusal::NoSuchUser)?;
        // An import must not take over accounts that exist here.
        if context.is_imported && !context.is_restored && chat.accounts.has(context.author) {
            return Err(Refusal::UserExists);
        }
        // The session may have ended after it was checked.
        let is_disabled = chat.accounts.is_removed(context.author);
        // A password would let somebody in whom the provider of single sign-on no longer does.
        if !context.is_restored && (is_disabled || chat.accounts.is_without_password(context.author)) {
            return Err(Refusal::Denied);
        }
        chat.accounts.set_password(context, Some(self.hash.as_ref().ok_or(Refusal::Denied)?));
        chat.accounts.note_password(context.author);
        channels::replace_topics_of(chat, context.author, context.index);
        chat.end(Ending::Sessions(context.author, EndedSessions::All));
        Ok(())
    }

    fn answer(&self, chat: &ChatState, author: &Name) -> OperationReply {
        welcome_reply(chat, author)
    }
}

impl Consequences for SetPassword {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        Some(format!("{} changed their password", context.author()))
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        context.own_change(AuditAction::ChangePassword)
    }
}
