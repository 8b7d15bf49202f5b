//! The changes to an account that both a login and an administrator can make.

use crate::chat::ChatState;
use crate::chat::accounts::credentials::Role;
use crate::chat::views::Change;
use crate::clock::WallTime;
use crate::log::Index;

impl ChatState {
    pub(in crate::chat) fn set_admin(&mut self, user: Index, is_admin: bool) {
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
    pub(in crate::chat) fn welcome_back(&mut self, user: Index, now: WallTime) {
        if let Some(until) = self.guest_until(user) {
            self.set_guest_until(user, (until > now).then_some(until));
        }
        self.note_reactivation(user);
        self.return_to_directory(user);
        self.pass_on_all();
    }
}
