use papo_protocol::Refusal;
use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::consequences::AuditAction;
use papo_protocol::operation::SetRole;

use crate::accounts::credentials::Role;
use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, accounts, logins};

impl Rule for SetRole {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let is_operator = context.author == OPERATOR;
        context.require(is_operator || chat.accounts.is_admin(context.author))?;
        chat.accounts.user_names().require(&self.user, Refusal::NoSuchUser)?;
        let user = self.user.id(context.index);
        let role = chat.accounts.role(user);
        match (self.admin, role) {
            _ if context.is_restored => {}
            (true, _) if !chat.accounts.is_protected(user) => return Err(Refusal::NoPassword),
            (true, _)
                if chat.accounts.is_removed(user)
                    || !chat.accounts.is_person(user)
                    || chat.channels.is_guest(user) =>
            {
                return Err(Refusal::Denied);
            }
            // Even the last administrator: an operator can appoint another.
            _ if is_operator => {}
            (false, Role::AdminByOperator) if user != context.author => return Err(Refusal::Denied),
            (false, _) if chat.accounts.is_last_admin(user) => return Err(Refusal::LastAdmin),
            _ => {}
        }
        if !self.admin {
            accounts::tell_of_leaving_admin(chat, context, user);
        }
        logins::set_admin(chat, user, self.admin);
        if is_operator {
            chat.accounts.remove_shield(user);
        }
        if is_operator && self.admin {
            chat.accounts.set_role(user, Role::AdminByOperator);
        }
        Ok(())
    }
}

impl Consequences for SetRole {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        (!self.admin).then(|| format!("{} was dismissed as an administrator", context.user(&self.user)))
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        let action = if self.admin { AuditAction::Appoint } else { AuditAction::Dismiss };
        Some(context.act(action))
    }
}
