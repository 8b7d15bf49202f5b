use papo_protocol::Refusal;
use papo_protocol::consequences::AuditAction;
use papo_protocol::log::NameRef;
use papo_protocol::operation::SetProfileField;

use crate::ChatState;
use crate::accounts::profile_fields::set_profile_field;
use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::views::Change;

impl Rule for SetProfileField {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let user = match &self.user {
            Some(user) if user.id(context.index) != context.author => {
                chat.accounts.require_managed(context, user)?
            }
            _ => context.author,
        };
        chat.accounts.names.require(&NameRef::ById(user), Refusal::NoSuchUser)?;
        set_profile_field(chat, user, self.field, context.index, self.value.as_ref());
        chat.note(Change::Person { user });
        Ok(())
    }
}

impl Consequences for SetProfileField {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        let user = self.user.as_ref().map_or(context.entry.author, |user| context.id(user));
        context.chat.accounts.profile_fields.value(user, self.field)?;
        let (field, name) = (self.field.as_str(), context.user_or_author(self.user.as_ref()));
        Some(format!("the {field} of {name} was replaced or removed"))
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        let act = context.own_act(AuditAction::EditAccount);
        (act.user != context.entry.author).then_some(act)
    }
}
