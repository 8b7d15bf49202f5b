use papo_protocol::Refusal;
use papo_protocol::consequences::AuditAction;
use papo_protocol::log::Index;
use papo_protocol::operation::{DirectoryStatus, SetDirectoryEntry};

use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, accounts};

impl Rule for SetDirectoryEntry {
    fn check_texts(&self, chat: &ChatState, author: Index) -> Result<(), Refusal> {
        chat.accounts.require_free_user_name(author, &self.user, self.user_name.as_ref())
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let user = chat.accounts.require_managed_person(context, &self.user)?;
        accounts::set_directory_entry(
            chat,
            user,
            context.index,
            [&self.user_name, &self.external_id, &self.attributes],
        );
        chat.accounts.return_to_directory(user);
        if self.unlisted {
            chat.accounts.hide_from_directory(user);
            chat.accounts.set_directory_status(user, DirectoryStatus::Deleted);
        } else if self.user_name.is_some() {
            chat.accounts.note_listed(user);
        }
        Ok(())
    }
}

impl Consequences for SetDirectoryEntry {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        let had_one = context.chat.accounts.directory.entries.contains_key(&context.id(&self.user));
        had_one
            .then(|| format!("the directory entry of {} was replaced or removed", context.user(&self.user)))
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        context.unless_personal(context.act(AuditAction::EditAccount))
    }
}
