//! The changes to an account that both a login and an administrator can make.

use papo_protocol::clock::WallTime;
use papo_protocol::log::Index;

use crate::ChatState;
use crate::accounts::credentials::Role;
use crate::views::Change;

impl ChatState {
    pub(crate) fn set_admin(&mut self, user: Index, is_admin: bool) {
        if !is_admin {
            self.accounts.set_role(user, Role::Member);
            self.end_invitations_by(user);
        } else if !self.accounts.is_admin(user) {
            self.accounts.set_role(user, Role::Admin);
        }
        self.pass_on_all();
        self.note(Change::Person { user });
    }

    /// Call it when an account is active again.
    pub(crate) fn welcome_back(&mut self, user: Index, now: WallTime) {
        if let Some(until) = self.guest_until(user) {
            self.set_guest_until(user, (until > now).then_some(until));
        }
        self.note_reactivation(user);
        self.return_to_directory(user);
        self.pass_on_all();
    }
}
