//! Who administers the chat, and who may manage whose account.

use papo_protocol::Refusal;
use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::log::{Index, Name, NameRef};

use super::Accounts;
use super::credentials::Role;
use crate::ChatState;
use crate::operation::ApplyContext;

/// Whether the user is an administrator.
pub fn is_admin(chat: &ChatState, user: &Name) -> bool {
    chat.accounts.names.find(user).is_some_and(|user| chat.accounts.is_admin(user))
}

impl Accounts {
    /// Refuses an author who is no administrator.
    pub(crate) fn require_admin(&self, context: ApplyContext) -> Result<(), Refusal> {
        context.require(self.is_admin(context.author))
    }

    /// Whether this is an administrator or an operator.
    pub(crate) fn administers(&self, user: Index) -> bool {
        user == OPERATOR || self.is_admin(user)
    }

    /// Whether nobody else could administer the chat. Nobody is behind an unused account yet.
    pub(crate) fn is_last_admin(&self, user: Index) -> bool {
        self.admins().filter(|admin| !self.is_unused(*admin)).eq([user])
    }

    /// Whether an operator has appointed the user. That outlasts a deactivation, or it would be a way to take over their account.
    pub(crate) fn is_shielded(&self, user: Index) -> bool {
        self.role(user) == Role::AdminByOperator || self.directory.shielded.contains(&user)
    }

    /// Whether other administrators can neither take over this account, nor delete it or all its messages.
    pub fn is_safe_from_admins(&self, user: Index) -> bool {
        self.is_admin(user) || self.is_shielded(user)
    }

    /// Whether the roles let `author` decide who gets into an account, as an invitation for its name does.
    pub fn may_give_away(&self, author: Index, user: Index) -> bool {
        author == OPERATOR || self.is_admin(author) && (user == author || !self.is_safe_from_admins(user))
    }

    /// Returns the id of the account, if the author administers the chat.
    pub(crate) fn require_managed(&self, context: ApplyContext, user: &NameRef) -> Result<Index, Refusal> {
        context.require(self.administers(context.author))?;
        self.names.require(user, Refusal::NoSuchUser).map(|()| user.id(context.index))
    }

    /// The same, if it is no bot's.
    pub(crate) fn require_managed_person(
        &self,
        context: ApplyContext,
        user: &NameRef,
    ) -> Result<Index, Refusal> {
        let user = self.require_managed(context, user)?;
        context.require(self.is_person(user)).map(|()| user)
    }

    /// Lets an operator's appointment outlast the role. Call it before a deactivation takes the role away.
    pub(crate) fn keep_shield(&mut self, user: Index) {
        if self.is_shielded(user) {
            self.directory.shielded.insert(user);
        }
    }

    pub(crate) fn remove_shield(&mut self, user: Index) {
        self.directory.shielded.remove(&user);
    }
}
