use papo_protocol::Refusal;
use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::consequences::AuditAction;
use papo_protocol::log::{Index, NameRef, Text};
use papo_protocol::operation::SetEmail;

use crate::ChatState;
use crate::accounts::directory::is_same_address;
use crate::accounts::notices::NoticeKind;
use crate::consequences::{Act, Consequences, Scene};
use crate::operation::{ApplyContext, Rule};

/// Whether it could let somebody else into what that account holds.
pub fn address_gives_away(request: &SetEmail, chat: &ChatState, user: Index) -> bool {
    match request.email.as_ref().and_then(Text::as_str) {
        Some(address) if is_same_address(address, chat.email(user)) => chat.has_suspended_address(user),
        address => chat.is_safe_from_admins(user) || address.is_some() && !chat.is_blank(user),
    }
}

impl Rule for SetEmail {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let user = self.user.as_ref().map_or(context.author, |user| user.id(context.index));
        if user != context.author || user == OPERATOR || self.email.is_some() {
            chat.require_managed_person(context, &NameRef::ById(user))?;
        }
        context
            .require(context.author == OPERATOR || !(chat.is_shielded(user) && chat.is_claimable(user)))?;
        if user != context.author || self.email.is_some() {
            chat.overrule_traces(user, context.index);
            chat.accounts.twins.verified.remove(&user);
        }
        // The first address of an account that waits for its person is no news to them.
        if chat.has_had_email(user) || !chat.is_claimable(user) {
            chat.tell_owner(context, user, NoticeKind::AddressChanged);
        }
        chat.set_email(user, context.index, self.email.as_ref());
        if !chat.is_claimable(user) {
            chat.accounts.directory.email_setters.insert(user, context.author);
        }
        Ok(())
    }
}

impl Consequences for SetEmail {
    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        let user = self.user.as_ref().map_or(scene.context.author, |user| scene.id(user));
        let had_one = scene.chat.has_had_email(user) || !scene.chat.erased_traces(user).is_empty();
        had_one.then(|| {
            format!(
                "the e-mail address of {} was replaced or removed",
                scene.user_or_author(self.user.as_ref())
            )
        })
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        let edit = scene.unless_personal(scene.own_act(AuditAction::EditAccount));
        edit.or_else(|| scene.own_change(AuditAction::ChangeAddress))
    }
}
