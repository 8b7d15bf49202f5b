//! Who inherits when somebody leaves a channel, is expelled, or deletes their account.
//!
//! **It passes to the active people who could read it anyway**, but never to a guest.
//!
//! | what | passes to |
//! |---|---|
//! | a private channel | its [heir](ChatState::heir). Without an active person in it, administrators can delete it unread |
//! | a public channel | the administrators, and while the chat has none, its heir |
//! | a bot | the administrators. While the chat has none, it counts as gone too |
//! | a message in a group or a private conversation | those who are still there: they can delete it |
//!
//! The private conversation of two deleted accounts has nobody left, and is [erased](crate::retention).
//!
//! Only the owners of private channels are stored, because their heirs must not lose them to somebody whom they invite. The
//! rest follows from the state.
//!
//! What nobody can inherit from a deactivated person is kept, because that person may be reactivated.

use std::collections::BTreeSet;

use papo_protocol::ConversationId;
use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::log::Index;

use crate::ChatState;
use crate::views::Change;

fn is_active_person(chat: &ChatState, user: Index) -> bool {
    chat.accounts.user_names().is_listed(user)
        && !chat.accounts.is_removed(user)
        && chat.accounts.is_person(user)
}

/// Whether that account can own a channel.
pub(super) fn may_own(chat: &ChatState, user: Index) -> bool {
    is_active(chat, user) && !chat.channels.is_guest(user)
}

/// Whether somebody can still act under that account.
pub(crate) fn is_active(chat: &ChatState, user: Index) -> bool {
    let Some(owner) = chat.accounts.owner_of_bot(user) else { return is_active_person(chat, user) };
    !chat.accounts.is_removed(user)
        && (owner == OPERATOR
            || is_active_person(chat, owner) && !chat.channels.is_guest(owner)
            || chat.accounts.has_admin())
}

/// The active member whose name came first. Bots, and imported people who have never logged in, inherit only if nobody else can.
fn heir(chat: &ChatState, channel: Index) -> Option<Index> {
    heir_after(chat, 0, channel)
}

/// The same once that user has gone.
fn heir_after(chat: &ChatState, user: Index, channel: Index) -> Option<Index> {
    let is_passed_over =
        |member| chat.cluster.rules().passes_over_banned_heirs() && chat.channels.has_ban(member, channel);
    let able = || {
        let others = chat.channels.members(channel).filter(|member| *member != user);
        others.filter(|member| may_own(chat, *member) && !is_passed_over(*member))
    };
    able()
        .find(|member| chat.accounts.is_person(*member) && !chat.accounts.is_unclaimed(*member))
        .or_else(|| able().next())
}

/// Who owns a channel now.
pub(crate) fn owner_of(chat: &ChatState, channel: Index) -> Option<Index> {
    let access = chat
        .channels
        .access
        .get(&channel)
        .filter(|access| access.owner != 0 || access.opened_at.is_some())?;
    let stored = Some(access.owner).filter(|owner| chat.accounts.user_names().has(*owner));
    if !chat.cluster.rules().has_inheritance() {
        return stored;
    }
    let stored = stored.filter(|owner| {
        !chat.accounts.is_removed(*owner) && !chat.channels.is_guest(*owner) && !access.banned.contains(owner)
    });
    if access.is_private || stored.is_some_and(|owner| is_active(chat, owner)) || chat.accounts.has_admin() {
        return stored;
    }
    heir(chat, channel).or(stored)
}

/// Who would own it if that user were deactivated.
pub(crate) fn owner_after(chat: &ChatState, user: Index, channel: Index) -> Option<Index> {
    match owner_of(chat, channel)? {
        owner if owner != user => Some(owner),
        _ if chat.channels.may_read(None, channel) && chat.accounts.admins().any(|admin| admin != user) => {
            None
        }
        _ => heir_after(chat, user, channel),
    }
}

/// The channels that the user [owns](owner_of), oldest first.
pub(crate) fn owned_by(chat: &ChatState, user: Index) -> impl Iterator<Item = Index> {
    // An heir is a member.
    let candidates: BTreeSet<_> =
        chat.channels.indexes.by_owner.of(user).chain(chat.channels.channels_of(user)).collect();
    let existing = candidates.into_iter().filter(|channel| chat.channels.names.is_listed(*channel));
    existing.filter(move |channel| owner_of(chat, *channel) == Some(user))
}

/// Whether a private channel has no active owner, but a member who could be that.
pub(super) fn awaits_heir(chat: &ChatState, channel: Index) -> bool {
    let access = chat.channels.access.get(&channel).filter(|it| it.is_private && it.group.is_none());
    access.is_some_and(|access| !may_own(chat, access.owner))
        && chat.channels.members(channel).any(|member| may_own(chat, member))
}

/// Gives a private channel to its heir, if it has no active owner.
pub(super) fn pass_on(chat: &mut ChatState, channel: Index) {
    if chat.cluster.rules().has_inheritance()
        && awaits_heir(chat, channel)
        && let Some(heir) = heir(chat, channel)
    {
        chat.channels.set_owner(channel, heir);
        chat.note(Change::Inherited { user: heir, channel });
    }
}

/// The same for all channels. Call it when an account has become active or has ceased to be.
pub(crate) fn pass_on_all(chat: &mut ChatState) {
    super::refresh_indexes(chat);
    for channel in chat.channels.indexes.awaiting_heir.clone() {
        pass_on(chat, channel);
    }
}

/// Whether a private channel would be left without an heir if this member left it.
pub(super) fn is_last_member(chat: &ChatState, user: Index, channel: Index) -> bool {
    chat.cluster.rules().has_inheritance()
        && !chat.channels.may_read(None, channel)
        && !chat.channels.is_group(channel)
        && !chat.channels.is_guest(user)
        && !chat.channels.members(channel).any(|member| member != user && may_own(chat, member))
}

/// Whether the user may delete a private channel or a group without being in it.
pub(crate) fn may_delete_abandoned(chat: &ChatState, user: Index, channel: Index) -> bool {
    chat.cluster.rules().has_inheritance() && chat.accounts.is_admin(user) && is_abandoned(chat, channel)
}

/// Whether a private channel or a group has no active person left who could look after it.
pub(super) fn is_abandoned(chat: &ChatState, channel: Index) -> bool {
    !chat.channels.may_read(None, channel)
        && !chat.channels.members(channel).any(|member| {
            is_active_person(chat, member)
                && (chat.channels.is_group(channel) || !chat.channels.is_guest(member))
        })
}

/// Whether all who read a conversation may delete the messages of authors who are not [active](ChatState::is_active).
pub(crate) fn inherits_messages(chat: &ChatState, conversation: ConversationId) -> bool {
    chat.cluster.rules().has_inheritance()
        && match conversation {
            ConversationId::Channel(channel) => chat.channels.is_group(channel),
            ConversationId::User(_) => true,
        }
}
