use papo_protocol::Refusal;
use papo_protocol::consequences::AuditAction;
use papo_protocol::log::Name;
use papo_protocol::operation::{OperationReply, SingleSignOn};

use crate::ChatState;
use crate::accounts::credentials::{AccountState, Role};
use crate::consequences::{Act, Consequences, Scene};
use crate::operation::reply::welcome_reply;
use crate::operation::{ApplyContext, Rule};

impl Rule for SingleSignOn {
    fn use_state(&mut self, _: &ChatState) {
        (self.issuer, self.subject) = (None, None);
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let user = context.author;
        let is_taken = match chat.logins.identities.get(&self.identity) {
            Some(known) => *known != user,
            None => !context.is_authenticated && (chat.is_held(user) || chat.user_names().is_listed(user)),
        };
        if is_taken && !context.is_restored {
            return Err(Refusal::UserExists);
        }
        context.require(user != 0 && !chat.is_removed(user))?;
        chat.require_unsuspended_login(context, user, &self.identity)?;
        chat.take_name_of_hooks(user);
        context.require(chat.is_person(user))?;
        if chat.logins.identities.get(&self.identity).is_none() {
            chat.logins.identities.remove_user(user);
        }
        let earlier = chat.logins.identities.get(&self.identity).copied();
        let admitted_beside = chat.logins.identities.admitted_beside(&self.identity);
        chat.remove_refused_logins(|refusal| refusal.identity == self.identity);
        chat.logins.identities.insert(self.identity.clone(), user);
        chat.note_sign_on(context, user);
        if !chat.accounts.is_protected(user) {
            chat.accounts.set_state(user, AccountState::Passwordless, context.index);
            chat.replace_topics_of(user, context.index);
        }
        match (self.admin, chat.accounts.role(user)) {
            (Some(true), Role::Member) if !chat.is_removed(user) && !chat.is_guest(user) => {
                chat.set_admin(user, true);
            }
            (Some(false), Role::Admin) => {
                chat.tell_of_leaving_admin(context, user);
                chat.set_admin(user, false);
            }
            _ => {}
        }
        // A restore leaves out the claim if this chat has a later address.
        if chat.is_unused(user) && chat.claim(user) {
            chat.join_default_channels(user);
        }
        if !chat.user_names().is_listed(user) {
            chat.join_default_channels(user);
            chat.list_user(user);
        }
        if let Some(other) = admitted_beside {
            chat.decide_twins(user, other, false);
        }
        // A backup may have another account for the same login.
        if let Some(other) = earlier {
            chat.decide_twins(user, other, true);
        }
        Ok(())
    }

    fn answer(&self, chat: &ChatState, author: &Name) -> OperationReply {
        welcome_reply(chat, author)
    }
}

impl Consequences for SingleSignOn {
    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        let user = scene.context.author;
        if self.admin == Some(false) && scene.chat.accounts.role(user) == Role::Admin {
            return Some(format!("{} was dismissed as an administrator", scene.author()));
        }
        let replaces = scene.chat.has_identity(user) && !scene.chat.is_known_identity(&self.identity);
        replaces.then(|| format!("{} replaced their identity of single sign-on", scene.author()))
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        let user = scene.context.author;
        let connects = scene.context.is_authenticated && !scene.chat.is_known_identity(&self.identity);
        match (self.admin, scene.chat.accounts.role(user)) {
            (Some(true), Role::Member) if !scene.chat.is_guest(user) => {
                Some(scene.own_act(AuditAction::Appoint))
            }
            (Some(false), Role::Admin) => Some(scene.own_act(AuditAction::Dismiss)),
            _ => scene.own_change(AuditAction::ConnectLogin).filter(|_| connects),
        }
    }
}
