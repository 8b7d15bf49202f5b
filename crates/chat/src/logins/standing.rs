//! The changes to an account that both a login and an administrator can make.

use papo_protocol::clock::WallTime;
use papo_protocol::log::Index;

use crate::accounts::credentials::Role;
use crate::views::Change;
use crate::{ChatState, channels, invitations};

pub(crate) fn set_admin(chat: &mut ChatState, user: Index, is_admin: bool) {
    if !is_admin {
        chat.accounts.set_role(user, Role::Member);
        invitations::end_invitations_by(chat, user);
    } else if !chat.accounts.is_admin(user) {
        chat.accounts.set_role(user, Role::Admin);
    }
    channels::pass_on_all(chat);
    chat.note(Change::Person { user });
}

/// Call it when an account is active again.
pub(crate) fn welcome_back(chat: &mut ChatState, user: Index, now: WallTime) {
    if let Some(until) = chat.channels.guest_until(user) {
        channels::set_guest_until(chat, user, (until > now).then_some(until));
    }
    chat.accounts.note_reactivation(user);
    chat.accounts.return_to_directory(user);
    channels::pass_on_all(chat);
}
