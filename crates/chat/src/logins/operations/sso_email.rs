use papo_protocol::Refusal;
use papo_protocol::consequences::AuditAction;
use papo_protocol::operation::SsoEmail;

use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, accounts, logins, matching};

impl Rule for SsoEmail {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let user = context.author;
        logins::claim_by_sign_on(chat, context, &self.identity)?;
        matching::note_verified_address(chat, user);
        accounts::set_erased_traces(chat, user, context.index, None);
        accounts::set_email(chat, user, context.index, self.email.as_ref());
        Ok(())
    }
}

impl Consequences for SsoEmail {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        if !context.chat.credentials.is_known_identity(&self.identity) {
            return Some(format!("{} claimed their account by single sign-on", context.author()));
        }
        let user = context.entry.author;
        let had_one = context.chat.accounts.has_had_email(user)
            || !context.chat.accounts.erased_traces(user).is_empty();
        had_one.then(|| format!("the e-mail address of {} was replaced", context.author()))
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        let (chat, user) = (context.chat, context.entry.author);
        if !chat.credentials.is_known_identity(&self.identity) {
            return Some(context.own_act(AuditAction::Claim));
        }
        // A first sign-on only verifies the address that the account has, or gives it one.
        let is_first =
            !matching::has_verified_address(chat, user) && chat.accounts.claimed_traces(user).is_none();
        context.own_change(AuditAction::ChangeAddress).filter(|_| !is_first && !context.entry.is_restored)
    }
}
