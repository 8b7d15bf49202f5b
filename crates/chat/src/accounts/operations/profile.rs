use papo_protocol::Refusal;
use papo_protocol::log::NameRef;
use papo_protocol::operation::SetProfile;

use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::views::Change;
use crate::{ChatState, accounts};

impl Rule for SetProfile {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let user = context.author;
        chat.accounts.names.require(&NameRef::ById(user), Refusal::NoSuchUser)?;
        match &self.display_name {
            Some(name) => {
                accounts::set_display_name(
                    chat,
                    user,
                    context.index,
                    name,
                    self.display_key.as_ref().unwrap_or(name),
                );
            }
            None => accounts::remove_display_name(chat, user),
        }
        chat.note(Change::Person { user });
        Ok(())
    }
}

impl Consequences for SetProfile {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        let had_one = context.chat.accounts.display_name(context.entry.author).is_some();
        had_one.then(|| format!("the display name of {} was replaced or removed", context.author()))
    }

    fn audited_act(&self, _: Context<'_>) -> Option<Act> {
        None
    }
}
