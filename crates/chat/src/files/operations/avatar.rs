use papo_protocol::Refusal;
use papo_protocol::log::NameRef;
use papo_protocol::operation::SetAvatar;

use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::views::Change;
use crate::{ChatState, files};

impl Rule for SetAvatar {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let user = context.author;
        chat.accounts.user_names().require(&NameRef::ById(user), Refusal::NoSuchUser)?;
        match files::set_avatar(chat, user, self.file) {
            // A backup lacks the pictures that were replaced.
            Err(_) if context.is_restored => {}
            result => result?,
        }
        chat.note(Change::Person { user });
        Ok(())
    }
}

impl Consequences for SetAvatar {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        let had_one = context.chat.files.avatar(context.entry.author).is_some();
        had_one.then(|| format!("the picture of {} was replaced or removed", context.author()))
    }

    fn audited_act(&self, _: Context<'_>) -> Option<Act> {
        None
    }
}
