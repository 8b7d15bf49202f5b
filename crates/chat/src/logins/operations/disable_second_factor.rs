use papo_protocol::Refusal;
use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::consequences::AuditAction;
use papo_protocol::log::NameRef;
use papo_protocol::operation::DisableSecondFactor;

use crate::ChatState;
use crate::accounts::notices::NoticeKind;
use crate::consequences::{Act, Consequences, Scene};
use crate::operation::{ApplyContext, Rule};

impl Rule for DisableSecondFactor {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let user = self.user.as_ref().map_or(context.author, |user| user.id(context.index));
        let may_reset = context.author == OPERATOR
            || chat.rules().lets_admins_reset_second_factors() && chat.may_give_away(context.author, user);
        context.require(context.author == user || may_reset)?;
        chat.user_names().require(&NameRef::ById(user), Refusal::NoSuchUser)?;
        if chat.has_second_factor(user) {
            chat.tell_owner(context, user, NoticeKind::SecondFactorReset);
        }
        chat.remove_second_factor(user);
        chat.bar_without_second_factor(user, context.index);
        Ok(())
    }
}

impl Consequences for DisableSecondFactor {
    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        Some(format!("the second factor of {} was ended", scene.user_or_author(self.user.as_ref())))
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        Some(scene.own_act(AuditAction::DisableSecondFactor))
    }
}
