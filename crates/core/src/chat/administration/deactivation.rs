//! Who may manage whose account, and what deactivating one ends.

use crate::chat::accounts::bots::OPERATOR;
use crate::chat::accounts::credentials::{AccountState, Role};
use crate::chat::operation::ApplyContext;
use crate::chat::views::Change;
use crate::chat::{ChatState, Refusal};
use crate::clock::WallTime;
use crate::log::{Index, NameRef};

impl ChatState {
    /// Whether this is an administrator or an operator.
    pub(in crate::chat) fn administers(&self, user: Index) -> bool {
        user == OPERATOR || self.accounts.is_admin(user)
    }

    /// Whether such a one may know of that channel.
    pub(in crate::chat) fn may_oversee(&self, user: Index, channel: Index) -> bool {
        user == OPERATOR || self.may_read(Some(user), channel)
    }

    /// Whether nobody else could administer the chat. Nobody is behind an unused account yet.
    pub(in crate::chat) fn is_last_admin(&self, user: Index) -> bool {
        self.accounts.admins().filter(|admin| !self.is_unused(*admin)).eq([user])
    }

    /// Whether an operator has appointed the user. That outlasts a deactivation, or it would be a way to take over their account.
    pub(in crate::chat) fn is_shielded(&self, user: Index) -> bool {
        self.accounts.role(user) == Role::AdminByOperator || self.directory.shielded.contains(&user)
    }

    /// Whether other administrators can neither take over this account, nor delete it or all its messages.
    pub fn is_safe_from_admins(&self, user: Index) -> bool {
        self.accounts.is_admin(user) || self.is_shielded(user)
    }

    /// Returns the id of the account, if the author administers the chat.
    pub(in crate::chat) fn require_managed(
        &self,
        context: ApplyContext,
        user: &NameRef,
    ) -> Result<Index, Refusal> {
        context.require(self.administers(context.author))?;
        self.users.require(user, Refusal::NoSuchUser).map(|()| user.id(context.index))
    }

    /// The same, if it is no bot's.
    pub(in crate::chat) fn require_managed_person(
        &self,
        context: ApplyContext,
        user: &NameRef,
    ) -> Result<Index, Refusal> {
        let user = self.require_managed(context, user)?;
        context.require(!self.is_bot(user)).map(|()| user)
    }

    /// Ends every credential of an account. Its memberships and its identity stay, so that this can be undone.
    pub(in crate::chat) fn deactivate(&mut self, user: Index, index: Index) {
        self.erasures.extend(self.accounts.password_data_to_erase(user));
        self.accounts.set_state(user, AccountState::Expelled, index);
        self.binding_expulsions.extend(self.has_inheritance().then_some(index));
        self.guest_ends.retain(|(_, guest)| *guest != user);
        self.pass_on_all();
        self.replace_topics_of(user, index);
        self.end_subscriptions(user, None);
        self.revoke_tokens(|token| token.gives_access_to(user));
        self.remove_second_factor(user);
        self.note(Change::Person { user });
        self.note(Change::Barred { user });
    }

    /// Call it when an account is active again.
    pub(in crate::chat) fn welcome_back(&mut self, user: Index, now: WallTime) {
        if let Some(until) = self.guest_until(user) {
            self.set_guest_until(user, (until > now).then_some(until));
        }
        self.directory.unlisted.remove(&user);
        self.pass_on_all();
    }
}
