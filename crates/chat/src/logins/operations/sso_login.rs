use papo_protocol::Refusal;
use papo_protocol::consequences::AuditAction;
use papo_protocol::log::Name;
use papo_protocol::operation::{OperationReply, SingleSignOn};

use crate::accounts::credentials::{AccountState, Role};
use crate::consequences::{Act, Consequences, Context};
use crate::credentials::welcome::welcome_reply;
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, accounts, channels, credentials, logins, matching, programs};

impl Rule for SingleSignOn {
    fn use_state(&mut self, _: &ChatState) {
        (self.issuer, self.subject) = (None, None);
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let user = context.author;
        let is_taken = match chat.credentials.identities.get(&self.identity) {
            Some(known) => *known != user,
            None => {
                !context.is_authenticated
                    && (chat.accounts.is_held(user) || chat.accounts.user_names().is_listed(user))
            }
        };
        if is_taken && !context.is_restored {
            return Err(Refusal::UserExists);
        }
        context.require(user != 0 && !chat.accounts.is_removed(user))?;
        credentials::require_unsuspended_login(chat, context, user, &self.identity)?;
        programs::take_name_of_hooks(chat, user);
        context.require(chat.accounts.is_person(user))?;
        if chat.credentials.identities.get(&self.identity).is_none() {
            chat.credentials.identities.remove_user(user);
        }
        let earlier = chat.credentials.identities.get(&self.identity).copied();
        let admitted_beside = chat.credentials.identities.admitted_beside(&self.identity);
        credentials::remove_refused_logins(chat, |refusal| refusal.identity == self.identity);
        chat.credentials.identities.insert(self.identity.clone(), user);
        credentials::note_sign_on(chat, context, user);
        if !chat.accounts.is_protected(user) {
            chat.accounts.set_state(user, AccountState::Passwordless, context.index);
            channels::replace_topics_of(chat, user, context.index);
        }
        match (self.admin, chat.accounts.role(user)) {
            (Some(true), Role::Member)
                if !chat.accounts.is_removed(user) && !chat.channels.is_guest(user) =>
            {
                logins::set_admin(chat, user, true);
            }
            (Some(false), Role::Admin) => {
                accounts::tell_of_leaving_admin(chat, context, user);
                logins::set_admin(chat, user, false);
            }
            _ => {}
        }
        // A restore leaves out the claim if this chat has a later address.
        if chat.accounts.is_unused(user) && chat.accounts.claim(user) {
            channels::join_default_channels(chat, user);
        }
        if !chat.accounts.user_names().is_listed(user) {
            channels::join_default_channels(chat, user);
            accounts::list_user(chat, user);
        }
        if let Some(other) = admitted_beside {
            matching::decide_duplicates(chat, user, other, false);
        }
        // A backup may have another account for the same login.
        if let Some(other) = earlier {
            matching::decide_duplicates(chat, user, other, true);
        }
        Ok(())
    }

    fn answer(&self, chat: &ChatState, author: &Name) -> OperationReply {
        welcome_reply(chat, author)
    }
}

impl Consequences for SingleSignOn {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        let user = context.entry.author;
        if self.admin == Some(false) && context.chat.accounts.role(user) == Role::Admin {
            return Some(format!("{} was dismissed as an administrator", context.author()));
        }
        let replaces = context.chat.credentials.has_identity(user)
            && !context.chat.credentials.is_known_identity(&self.identity);
        replaces.then(|| format!("{} replaced their identity of single sign-on", context.author()))
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        let user = context.entry.author;
        let connects =
            context.entry.is_authenticated && !context.chat.credentials.is_known_identity(&self.identity);
        match (self.admin, context.chat.accounts.role(user)) {
            (Some(true), Role::Member) if !context.chat.channels.is_guest(user) => {
                Some(context.own_act(AuditAction::Appoint))
            }
            (Some(false), Role::Admin) => Some(context.own_act(AuditAction::Dismiss)),
            _ => context.own_change(AuditAction::ConnectLogin).filter(|_| connects),
        }
    }
}
