//! Permissions in channels.
//!
//! An authenticated user owns the channels that they create. A private channel is visible to its members
//! only: to others it seems not to exist.

use std::collections::BTreeSet;

use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::log::{Index, Name, NameKind, NameRef};
use papo_protocol::{ChannelInfo, ConversationId, Refusal};
use serde::{Deserialize, Serialize};

use crate::erasable_text::ErasableText;
use crate::operation::ApplyContext;
use crate::state::ChatState;

/// The owner and the restrictions of a channel.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct ChannelAccess {
    /// The user who created it or was given it last; 0 for none. They may be gone: see [`ChatState::owner_of`].
    pub(super) owner: Index,
    /// Only members see it.
    pub(super) is_private: bool,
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

impl ChatState {
    /// Whether the user may read that channel. `None` is an anonymous client.
    pub fn may_read(&self, user: Option<Index>, channel: Index) -> bool {
        let is_private = self.channels.access.get(&channel).is_some_and(|access| access.is_private);
        user.map_or(!is_private, |user| !is_private && !self.is_guest(user) || self.is_member(user, channel))
    }

    /// Whether the user may ban users, and delete messages of others, in that channel.
    pub fn may_moderate(&self, user: Index, channel: Index) -> bool {
        self.may_read(Some(user), channel)
            && !self.is_group(channel)
            && (self.accounts.is_admin(user) || self.owner_of(channel) == Some(user))
    }

    /// Whether the user may make others members of that channel.
    pub(super) fn may_invite(&self, user: Index, channel: Index) -> bool {
        let is_open =
            self.rules().lets_members_invite() && self.may_read(None, channel) && !self.is_archived(channel);
        self.may_moderate(user, channel) || is_open && self.is_member(user, channel) && !self.is_guest(user)
    }

    pub(super) fn posters(&self, channel: Index) -> Option<&BTreeSet<Index>> {
        self.channels.access.get(&channel)?.posters.as_ref()
    }

    /// Whether somebody who may write in that channel may do more than react and reply.
    pub fn may_post(&self, user: Index, channel: Index) -> bool {
        self.posters(channel).is_none_or(|posters| {
            posters.contains(&user) || self.is_hook(user) || self.may_moderate(user, channel)
        })
    }

    pub(crate) fn require_poster(&self, context: ApplyContext, channel: Index) -> Result<(), Refusal> {
        // Anybody can claim a name without a password.
        let user = if context.is_authenticated { context.author } else { 0 };
        if context.is_imported || self.may_post(user, channel) {
            Ok(())
        } else {
            Err(Refusal::AnnouncementsOnly)
        }
    }

    /// Whether the user may decide if new accounts join that channel. Without an administrator, nobody else could.
    pub(super) fn may_set_default(&self, user: Index, channel: Index) -> bool {
        self.may_read(None, channel)
            && self.may_moderate(user, channel)
            && (self.accounts.is_admin(user) || !self.accounts.has_admin())
    }

    /// Whether the conversation still exists, and the user may read it.
    pub fn may_open(&self, user: Index, conversation: ConversationId) -> bool {
        match conversation {
            ConversationId::Channel(id) => self.channels.names.is_listed(id) && self.may_read(Some(user), id),
            ConversationId::User(other) => self.is_partner(other) && self.may_look_back(user, other),
        }
    }

    /// The last entry that may have taken a conversation from this reader. `None` is an anonymous client.
    pub fn access_narrowed_at(&self, user: Option<Index>) -> Index {
        let left = user.and_then(|user| self.channels.left_private_at.get(&user));
        left.max(self.channels.deletions.last()).copied().unwrap_or(0)
    }

    pub(crate) fn is_group(&self, channel: Index) -> bool {
        self.channels.access.get(&channel).is_some_and(|access| access.group.is_some())
    }

    pub(crate) fn is_archived(&self, channel: Index) -> bool {
        self.channels.access.get(&channel).is_some_and(|access| access.is_archived)
    }

    /// The entry that made a private channel public.
    pub(crate) fn opened_at(&self, channel: Index) -> Option<Index> {
        self.channels.access.get(&channel)?.opened_at
    }

    /// The entry that last renamed a channel; 0 for none.
    pub(crate) fn renamed_at(&self, channel: Index) -> Index {
        self.channels
            .access
            .get(&channel)
            .and_then(|access| access.title.as_ref())
            .map_or(0, |title| title.set)
    }

    pub(crate) fn is_banned(&self, user: Index, channel: Index) -> bool {
        // Without an owner, nobody might be left to manage the channel or to end the ban.
        let inherits = || {
            self.rules().has_inheritance() && self.accounts.is_admin(user) && self.owner_of(channel).is_none()
        };
        self.channels.access.get(&channel).is_some_and(|access| access.banned.contains(&user)) && !inherits()
    }

    pub(crate) fn banned_from(&self, channel: Index) -> impl Iterator<Item = Index> {
        let banned = self.channels.access.get(&channel).into_iter().flat_map(|access| &access.banned);
        banned.copied().filter(move |user| self.is_banned(*user, channel))
    }

    pub(crate) fn is_for_announcements(&self, channel: Index) -> bool {
        self.posters(channel).is_some()
    }

    /// The present name of a channel, if it differs from its first one.
    pub(crate) fn title(&self, channel: Index) -> Option<&str> {
        let title = &*self.channels.access.get(&channel)?.title.as_ref()?.text;
        (!title.is_empty() && title != self.channels.names.display(channel)).then_some(title)
    }

    /// The present names of the channels that the user may see, without groups, in the order in which they were created.
    /// `None` is an anonymous client.
    pub fn visible_channels(&self, user: Option<&Name>) -> impl Iterator<Item = &str> {
        let user = user.and_then(|user| self.id_of(NameKind::User, user));
        let visible = self.channels.names.listed().filter(move |channel| self.may_read(user, *channel));
        let named = visible.filter(|channel| !self.is_group(*channel));
        named.map(|channel| self.title(channel).unwrap_or_else(|| self.channels.names.display(channel)))
    }

    /// Describes a channel; `None` if it does not exist or the user may not see it.
    pub fn channel_info(&self, user: Option<&Name>, channel: &Name) -> Option<ChannelInfo> {
        let user = user.and_then(|user| self.id_of(NameKind::User, user));
        let channel = self.channels.names.find(channel).filter(|channel| self.may_read(user, *channel))?;
        Some(self.describe_channel(user, channel, usize::MAX))
    }

    pub(super) fn describe_channel(
        &self,
        user: Option<Index>,
        channel: Index,
        most_members: usize,
    ) -> ChannelInfo {
        let members = self.members(channel).take(most_members);
        let access = self.channels.access.get(&channel);
        let name = |other| {
            let is_shown = self.user_names().has(other) && user.is_none_or(|user| self.may_see(user, other));
            is_shown.then(|| self.user_names().display(other).to_owned())
        };
        ChannelInfo {
            announcements: self.posters(channel).is_some(),
            posters: self.posters(channel).into_iter().flatten().copied().filter_map(name).collect(),
            channel: self.channels.names.display(channel).to_owned(),
            title: self.title(channel).map(str::to_owned),
            archived: self.is_archived(channel),
            group: self.is_group(channel),
            default: self.channels.defaults.contains(&channel),
            retention_days: self.retention_days(Some(channel)),
            subject: self.channels.subjects.get(&channel).map(|subject| subject.text.to_string()),
            owner: self.owner_of(channel).and_then(name),
            private: access.is_some_and(|access| access.is_private),
            users: members.map(|member| self.user_names().display(member).to_owned()).collect(),
            members: None,
        }
    }

    /// Returns the id of the channel, if the author may join it and send messages there. An imported record was allowed where it
    /// is from, perhaps by an administrator or an owner who does not exist here.
    pub(crate) fn require_participant(
        &self,
        context: ApplyContext,
        channel: &NameRef,
    ) -> Result<Index, Refusal> {
        self.channels.names.require(channel, Refusal::NoSuchChannel)?;
        let channel = channel.id(context.index);
        if context.is_imported {
            return Ok(channel);
        }
        if self.is_hook(context.author) {
            return self.has_hook(channel, context.author).then_some(channel).ok_or(Refusal::NoSuchChannel);
        }
        let user = Some(context.author).filter(|_| context.is_authenticated);
        if !self.may_read(user, channel) {
            return Err(Refusal::NoSuchChannel);
        }
        if self.is_banned(context.author, channel) { Err(Refusal::Banned) } else { Ok(channel) }
    }

    /// Returns the id of the channel, if the author takes part in it and it is not archived.
    pub(crate) fn require_writer(&self, context: ApplyContext, channel: &NameRef) -> Result<Index, Refusal> {
        let channel = self.require_participant(context, channel)?;
        if self.is_archived(channel) && !context.is_imported { Err(Refusal::Archived) } else { Ok(channel) }
    }

    /// Returns the id of the channel, if the author moderates it.
    pub(crate) fn require_moderator(
        &self,
        context: ApplyContext,
        channel: &NameRef,
    ) -> Result<Index, Refusal> {
        let channel = self.require_participant(context, channel)?;
        if context.is_imported || self.may_moderate(context.author, channel) {
            Ok(channel)
        } else {
            Err(Refusal::Denied)
        }
    }

    /// Whether such a one may know of that channel.
    pub(crate) fn may_oversee(&self, user: Index, channel: Index) -> bool {
        user == OPERATOR || self.may_read(Some(user), channel)
    }
}
