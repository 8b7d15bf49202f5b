//! Permissions in channels.
//!
//! An authenticated user owns the channels that they create. A private channel is visible to its members
//! only: to others it seems not to exist.

use std::collections::BTreeSet;

use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::log::{Index, Name, NameKind, NameRef};
use papo_protocol::{ConversationId, Refusal};
use serde::{Deserialize, Serialize};

use super::Channels;
use crate::erasable_text::ErasableText;
use crate::operation::ApplyContext;
use crate::{ChatState, channels};

/// The owner and the restrictions of a channel.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct ChannelAccess {
    /// The user who created it or was given it last; 0 for none. They may be gone: see [`ChatState::owner_of`].
    pub(super) owner: Index,
    /// Only members see it.
    pub(crate) is_private: bool,
    /// The entry that made it public. It has had an owner then, even if the last one left no heir and `owner` is 0.
    pub(super) opened_at: Option<Index>,
    /// Users who may neither join nor send messages until they are invited again.
    pub(super) banned: BTreeSet<Index>,
    /// Nobody can write in it.
    pub(super) is_archived: bool,
    /// The members, if it is a group.
    pub(super) group: Option<BTreeSet<Index>>,
    /// Who may post besides its moderators and hooks, if it is for announcements.
    pub(super) posters: Option<BTreeSet<Index>>,
    /// The name that it was last given.
    pub(super) title: Option<ErasableText>,
    /// The entries that introduced its later names.
    pub(super) aliases: Vec<Index>,
}

impl Channels {
    /// Whether the user may read that channel. `None` is an anonymous client.
    pub fn may_read(&self, user: Option<Index>, channel: Index) -> bool {
        let is_private = self.access.get(&channel).is_some_and(|access| access.is_private);
        user.map_or(!is_private, |user| !is_private && !self.is_guest(user) || self.is_member(user, channel))
    }

    pub(crate) fn posters(&self, channel: Index) -> Option<&BTreeSet<Index>> {
        self.access.get(&channel)?.posters.as_ref()
    }

    /// The last entry that may have taken a conversation from this reader. `None` is an anonymous client.
    pub fn access_narrowed_at(&self, user: Option<Index>) -> Index {
        let left = user.and_then(|user| self.left_private_at.get(&user));
        left.max(self.deletions.last()).copied().unwrap_or(0)
    }

    pub(crate) fn is_group(&self, channel: Index) -> bool {
        self.access.get(&channel).is_some_and(|access| access.group.is_some())
    }

    pub(crate) fn is_archived(&self, channel: Index) -> bool {
        self.access.get(&channel).is_some_and(|access| access.is_archived)
    }

    /// Whether the user was removed from the channel, even if they may come back as an administrator.
    pub(crate) fn has_ban(&self, user: Index, channel: Index) -> bool {
        self.access.get(&channel).is_some_and(|access| access.banned.contains(&user))
    }

    /// The entry that made a private channel public.
    pub(crate) fn opened_at(&self, channel: Index) -> Option<Index> {
        self.access.get(&channel)?.opened_at
    }

    /// The entry that last renamed a channel; 0 for none.
    pub(crate) fn renamed_at(&self, channel: Index) -> Index {
        self.access.get(&channel).and_then(|access| access.title.as_ref()).map_or(0, |title| title.set)
    }

    pub(crate) fn is_for_announcements(&self, channel: Index) -> bool {
        self.posters(channel).is_some()
    }

    /// The present name of a channel, if it differs from its first one.
    pub(crate) fn title(&self, channel: Index) -> Option<&str> {
        let title = &*self.access.get(&channel)?.title.as_ref()?.text;
        (!title.is_empty() && title != self.names.display(channel)).then_some(title)
    }

    /// Whether such a one may know of that channel.
    pub(crate) fn may_oversee(&self, user: Index, channel: Index) -> bool {
        user == OPERATOR || self.may_read(Some(user), channel)
    }
}

/// Whether the user may ban users, and delete messages of others, in that channel.
pub fn may_moderate(chat: &ChatState, user: Index, channel: Index) -> bool {
    chat.channels.may_read(Some(user), channel)
        && !chat.channels.is_group(channel)
        && (chat.accounts.is_admin(user) || channels::owner_of(chat, channel) == Some(user))
}

/// Whether the user may tie a group to that channel. That opens a private one to people whom others choose.
pub(crate) fn may_tie(chat: &ChatState, user: Index, channel: Index) -> bool {
    may_moderate(chat, user, channel)
        && (chat.channels.may_read(None, channel) || channels::owner_of(chat, channel) == Some(user))
}

/// Whether the user may make others members of that channel.
pub(super) fn may_invite(chat: &ChatState, user: Index, channel: Index) -> bool {
    let is_open = chat.cluster.rules().lets_members_invite()
        && chat.channels.may_read(None, channel)
        && !chat.channels.is_archived(channel);
    may_moderate(chat, user, channel)
        || is_open && chat.channels.is_member(user, channel) && !chat.channels.is_guest(user)
}

/// Whether somebody who may write in that channel may do more than react and reply.
pub fn may_post(chat: &ChatState, user: Index, channel: Index) -> bool {
    chat.channels.posters(channel).is_none_or(|posters| {
        posters.contains(&user) || chat.accounts.is_hook(user) || may_moderate(chat, user, channel)
    })
}

pub(crate) fn require_poster(chat: &ChatState, context: ApplyContext, channel: Index) -> Result<(), Refusal> {
    // Anybody can claim a name without a password.
    let user = if context.is_authenticated { context.author } else { 0 };
    if context.is_imported || may_post(chat, user, channel) {
        Ok(())
    } else {
        Err(Refusal::AnnouncementsOnly)
    }
}

/// Whether the user may decide if new accounts join that channel. Without an administrator, nobody else could.
pub(super) fn may_set_default(chat: &ChatState, user: Index, channel: Index) -> bool {
    chat.channels.may_read(None, channel)
        && may_moderate(chat, user, channel)
        && (chat.accounts.is_admin(user) || !chat.accounts.has_admin())
}

/// Whether the conversation still exists, and the user may read it.
pub fn may_open(chat: &ChatState, user: Index, conversation: ConversationId) -> bool {
    match conversation {
        ConversationId::Channel(id) => {
            chat.channels.names.is_listed(id) && chat.channels.may_read(Some(user), id)
        }
        ConversationId::User(other) => {
            channels::is_partner(chat, other) && chat.channels.may_look_back(user, other)
        }
    }
}

/// Whether the user was removed from the channel, and cannot take part in it.
pub fn is_banned(chat: &ChatState, user: Index, channel: Index) -> bool {
    // Without an owner, nobody might be left to manage the channel or to end the ban.
    let inherits = || {
        chat.cluster.rules().has_inheritance()
            && chat.accounts.is_admin(user)
            && channels::owner_of(chat, channel).is_none()
    };
    chat.channels.has_ban(user, channel) && !inherits()
}

pub(crate) fn banned_from(chat: &ChatState, channel: Index) -> impl Iterator<Item = Index> {
    let banned = chat.channels.access.get(&channel).into_iter().flat_map(|access| &access.banned);
    banned.copied().filter(move |user| is_banned(chat, *user, channel))
}

/// The present names of the channels that the user may see, without groups, in the order in which they were created.
/// `None` is an anonymous client.
pub fn visible_channels<'a>(chat: &'a ChatState, user: Option<&Name>) -> impl Iterator<Item = &'a str> {
    let user = user.and_then(|user| channels::id_of(chat, NameKind::User, user));
    let named = chat.channels.readable_by(user).filter(|channel| !chat.channels.is_group(*channel));
    named.map(|channel| chat.channels.title(channel).unwrap_or_else(|| chat.channels.names.display(channel)))
}

/// Returns the id of the channel, if the author may join it and send messages there. An imported record was allowed where it
/// is from, perhaps by an administrator or an owner who does not exist here.
pub(crate) fn require_participant(
    chat: &ChatState,
    context: ApplyContext,
    channel: &NameRef,
) -> Result<Index, Refusal> {
    chat.channels.names.require(channel, Refusal::NoSuchChannel)?;
    let channel = channel.id(context.index);
    if context.is_imported {
        return Ok(channel);
    }
    if chat.accounts.is_hook(context.author) {
        return chat
            .channels
            .has_hook(channel, context.author)
            .then_some(channel)
            .ok_or(Refusal::NoSuchChannel);
    }
    let user = Some(context.author).filter(|_| context.is_authenticated);
    if !chat.channels.may_read(user, channel) {
        return Err(Refusal::NoSuchChannel);
    }
    if is_banned(chat, context.author, channel) { Err(Refusal::Banned) } else { Ok(channel) }
}

/// Returns the id of the channel, if the author takes part in it and it is not archived.
pub(crate) fn require_writer(
    chat: &ChatState,
    context: ApplyContext,
    channel: &NameRef,
) -> Result<Index, Refusal> {
    let channel = require_participant(chat, context, channel)?;
    if chat.channels.is_archived(channel) && !context.is_imported {
        Err(Refusal::Archived)
    } else {
        Ok(channel)
    }
}

/// Returns the id of the channel, if the author moderates it.
pub(crate) fn require_moderator(
    chat: &ChatState,
    context: ApplyContext,
    channel: &NameRef,
) -> Result<Index, Refusal> {
    let channel = require_participant(chat, context, channel)?;
    if context.is_imported || may_moderate(chat, context.author, channel) {
        Ok(channel)
    } else {
        Err(Refusal::Denied)
    }
}

/// Returns the id of the channel if the author is an operator, who manages all channels without being in them. For other authors,
/// it is `None`. Call it only for an operation that nobody else can request without a name.
fn channel_of_operator(
    chat: &ChatState,
    context: ApplyContext,
    channel: &NameRef,
) -> Result<Option<Index>, Refusal> {
    if context.author != OPERATOR
        || context.is_imported
        || !chat.cluster.rules().lets_operators_manage_channels()
    {
        return Ok(None);
    }
    chat.channels.names.require(channel, Refusal::NoSuchChannel)?;
    let channel = channel.id(context.index);
    if chat.channels.is_group(channel) { Err(Refusal::PrivateConversation) } else { Ok(Some(channel)) }
}

/// Like [`require_moderator`], but an [operator](channel_of_operator) passes too.
pub(crate) fn require_manager(
    chat: &ChatState,
    context: ApplyContext,
    channel: &NameRef,
) -> Result<Index, Refusal> {
    channel_of_operator(chat, context, channel)?.map_or_else(|| require_moderator(chat, context, channel), Ok)
}

/// Like [`require_writer`], but an [operator](channel_of_operator) passes too.
pub(crate) fn require_writer_or_operator(
    chat: &ChatState,
    context: ApplyContext,
    channel: &NameRef,
) -> Result<Index, Refusal> {
    match channel_of_operator(chat, context, channel)? {
        Some(channel) if chat.channels.is_archived(channel) => Err(Refusal::Archived),
        Some(channel) => Ok(channel),
        None => require_writer(chat, context, channel),
    }
}
