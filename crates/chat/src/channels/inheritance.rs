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
//! The private conversation of two deleted accounts has nobody left, and is [erased](crate::chat::retention).
//!
//! Only the owners of private channels are stored, because their heirs must not lose them to somebody whom they invite. The
//! rest follows from the state.
//!
//! What nobody can inherit from a deactivated person is kept, because that person may be reactivated.

use papo_protocol::ConversationId;
use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::log::Index;

use crate::state::ChatState;
use crate::views::Change;

impl ChatState {
    fn is_active_person(&self, user: Index) -> bool {
        self.user_names().is_listed(user) && !self.is_removed(user) && self.is_person(user)
    }

    /// Whether that account can own a channel.
    pub(super) fn may_own(&self, user: Index) -> bool {
        self.is_active(user) && !self.is_guest(user)
    }

    /// Whether somebody can still act under that account.
    pub(crate) fn is_active(&self, user: Index) -> bool {
        let Some(owner) = self.owner_of_bot(user) else { return self.is_active_person(user) };
        !self.is_removed(user)
            && (owner == OPERATOR
                || self.is_active_person(owner) && !self.is_guest(owner)
                || self.accounts.has_admin())
    }

    /// The active member whose name came first. Bots, and imported people who have never logged in, inherit only if nobody else can.
    fn heir(&self, channel: Index) -> Option<Index> {
        self.heir_after(0, channel)
    }

    /// The same once that user has gone.
    fn heir_after(&self, user: Index, channel: Index) -> Option<Index> {
        let able = || self.members(channel).filter(|member| *member != user && self.may_own(*member));
        able().find(|member| self.is_person(*member) && !self.is_unclaimed(*member)).or_else(|| able().next())
    }

    /// Who owns a channel now.
    pub(crate) fn owner_of(&self, channel: Index) -> Option<Index> {
        let access = self
            .channels
            .access
            .get(&channel)
            .filter(|access| access.owner != 0 || access.opened_at.is_some())?;
        let stored = Some(access.owner).filter(|owner| self.user_names().has(*owner));
        if !self.rules().has_inheritance() {
            return stored;
        }
        let stored = stored.filter(|owner| {
            !self.is_removed(*owner) && !self.is_guest(*owner) && !access.banned.contains(owner)
        });
        if access.is_private || stored.is_some_and(|owner| self.is_active(owner)) || self.accounts.has_admin()
        {
            return stored;
        }
        self.heir(channel).or(stored)
    }

    /// Who would own it if that user were deactivated.
    pub(crate) fn owner_after(&self, user: Index, channel: Index) -> Option<Index> {
        match self.owner_of(channel)? {
            owner if owner != user => Some(owner),
            _ if self.may_read(None, channel) && self.accounts.admins().any(|admin| admin != user) => None,
            _ => self.heir_after(user, channel),
        }
    }

    /// Gives a private channel to its heir, if it has no active owner.
    pub(super) fn pass_on(&mut self, channel: Index) {
        let access = self.channels.access.get(&channel).filter(|it| it.is_private && it.group.is_none());
        if self.rules().has_inheritance()
            && access.is_some_and(|access| !self.may_own(access.owner))
            && let Some(heir) = self.heir(channel)
        {
            self.channels.access.entry(channel).or_default().owner = heir;
            self.note(Change::Inherited { user: heir, channel });
        }
    }

    /// The same for all channels. Call it when an account has become active or has ceased to be.
    pub(crate) fn pass_on_all(&mut self) {
        let private = self.channels.access.iter().filter(|(_, it)| it.is_private && it.group.is_none());
        for channel in private.map(|(channel, _)| *channel).collect::<Vec<_>>() {
            self.pass_on(channel);
        }
    }

    /// Whether a private channel would be left without an heir if this member left it.
    pub(super) fn is_last_member(&self, user: Index, channel: Index) -> bool {
        self.rules().has_inheritance()
            && !self.may_read(None, channel)
            && !self.is_group(channel)
            && !self.is_guest(user)
            && self.heir_after(user, channel).is_none()
    }

    /// Whether the user may delete a private channel or a group without being in it.
    pub(crate) fn may_delete_abandoned(&self, user: Index, channel: Index) -> bool {
        self.rules().has_inheritance()
            && self.accounts.is_admin(user)
            && !self.may_read(None, channel)
            && !self.members(channel).any(|member| {
                self.is_active_person(member) && (self.is_group(channel) || !self.is_guest(member))
            })
    }

    /// Whether all who read a conversation may delete the messages of authors who are not [active](ChatState::is_active).
    pub(crate) fn inherits_messages(&self, conversation: ConversationId) -> bool {
        self.rules().has_inheritance()
            && match conversation {
                ConversationId::Channel(channel) => self.is_group(channel),
                ConversationId::User(_) => true,
            }
    }
}
