use papo_protocol::Refusal;
use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::consequences::AuditAction;
use papo_protocol::log::NameRef;
use papo_protocol::operation::SetEmail;

use crate::accounts::notices::NoticeKind;
use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, accounts};

impl Rule for SetEmail {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let user = self.user.as_ref().map_or(context.author, |user| user.id(context.index));
        if user != context.author || user == OPERATOR || self.email.is_some() {
            chat.accounts.require_managed_person(context, &NameRef::ById(user))?;
        }
        context.require(
            context.author == OPERATOR
                || !(chat.accounts.is_shielded(user) && chat.accounts.is_claimable(user)),
        )?;
        if user != context.author || self.email.is_some() {
            accounts::overrule_traces(chat, user, context.index);
            chat.accounts.twins.verified.remove(&user);
        }
        // The first address of an account that waits for its person is no news to them.
        if chat.accounts.has_had_email(user) || !chat.accounts.is_claimable(user) {
            accounts::tell_owner(chat, context, user, NoticeKind::AddressChanged);
        }
        accounts::set_email(chat, user, context.index, self.email.as_ref());
        if !chat.accounts.is_claimable(user) {
            chat.accounts.directory.email_setters.insert(user, context.author);
        }
        Ok(())
    }
}

impl Consequences for SetEmail {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        let user = self.user.as_ref().map_or(context.entry.author, |user| context.id(user));
        let had_one = context.chat.accounts.has_had_email(user)
            || !context.chat.accounts.erased_traces(user).is_empty();
        had_one.then(|| {
            format!(
                "the e-mail address of {} was replaced or removed",
                context.user_or_author(self.user.as_ref())
            )
        })
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        if context.chat.cluster.rules().audits_all_addresses() {
            return Some(context.own_act(AuditAction::ChangeAddress));
        }
        let edit = context.unless_personal(context.own_act(AuditAction::EditAccount));
        edit.or_else(|| context.own_change(AuditAction::ChangeAddress))
    }
}
