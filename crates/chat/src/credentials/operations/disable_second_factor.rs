use papo_protocol::Refusal;
use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::consequences::AuditAction;
use papo_protocol::log::NameRef;
use papo_protocol::operation::DisableSecondFactor;

use crate::accounts::notices::NoticeKind;
use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, accounts, credentials};

impl Rule for DisableSecondFactor {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let user = self.user.as_ref().map_or(context.author, |user| user.id(context.index));
        let may_reset = context.author == OPERATOR
            || chat.cluster.rules().lets_admins_reset_second_factors()
                && chat.accounts.may_give_away(context.author, user);
        context.require(context.author == user || may_reset)?;
        chat.accounts.user_names().require(&NameRef::ById(user), Refusal::NoSuchUser)?;
        if chat.credentials.has_second_factor(user) {
            accounts::tell_owner(chat, context, user, NoticeKind::SecondFactorReset);
        }
        credentials::remove_second_factor(chat, user);
        credentials::bar_without_second_factor(chat, user, context.index);
        Ok(())
    }
}

impl Consequences for DisableSecondFactor {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        Some(format!("the second factor of {} was ended", context.user_or_author(self.user.as_ref())))
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        Some(context.own_act(AuditAction::DisableSecondFactor))
    }
}
