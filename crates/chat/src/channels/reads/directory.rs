use papo_protocol::Refusal;
use papo_protocol::log::Index;
use papo_protocol::query::{ChannelDirectory, ChannelEntry, Directory, Membership, QueryReply};

use crate::name_search::part_of;
use crate::query::{Asker, Plan, QueryRule};
use crate::{ChatState, channels};

/// Whole subjects would let a hundred channels exceed the size of a reply.
const SUBJECT_BYTES: usize = 200;

impl QueryRule for Directory {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (chat, user) = (asker.chat, asker.user()?);
        let is_wanted = |id: &Index| {
            let kind = || Membership::of(!chat.channels.may_read(None, *id), chat.channels.is_group(*id));
            chat.channels.may_read(Some(user), *id)
                && !(self.active && chat.channels.is_archived(*id))
                && (self.kinds.is_empty() || self.kinds.contains(&kind()))
        };
        let (listed, skipped) =
            part_of(candidates(self, chat, user).filter(is_wanted), self.skip, self.count);
        let channels = listed.map(|id| channel_seen_by(chat, user, id)).collect();
        let is_plain = self.member.is_none() && self.kinds.is_empty() && self.skip.unwrap_or(0) == 0;
        let abandoned = if is_plain { abandoned_channels(chat, user) } else { Vec::new() };
        Ok(Plan::Reply(QueryReply::Directory(Box::new(ChannelDirectory { channels, abandoned, skipped }))))
    }
}

/// Goes through all channels only if one that nobody in question has joined can be wanted.
fn candidates<'a>(
    query: &Directory,
    chat: &'a ChatState,
    user: Index,
) -> Box<dyn Iterator<Item = Index> + 'a> {
    let wants_public = query.kinds.is_empty() || query.kinds.contains(&Membership::Public);
    let member = match &query.member {
        Some(name) => chat.accounts.named_user(name).ok(),
        None if wants_public && !chat.channels.is_guest(user) => {
            return Box::new(chat.channels.names.listed());
        }
        None => Some(user),
    };
    let joined = member.into_iter().flat_map(|member| chat.channels.channels_of(member));
    Box::new(joined.filter(|id| chat.channels.names.is_listed(*id)))
}

pub(super) fn channel_seen_by(chat: &ChatState, user: Index, id: Index) -> ChannelEntry {
    let subject = chat.channels.subjects.get(&id).map(|subject| &*subject.text);
    let group = chat.channels.access.get(&id).and_then(|access| access.group.as_ref());
    ChannelEntry {
        channel: chat.channels.names.display(id).to_owned(),
        title: chat.channels.title(id).map(str::to_owned),
        subject: subject.map(|text| text[..text.floor_char_boundary(SUBJECT_BYTES)].to_owned()),
        private: !chat.channels.may_read(None, id),
        archived: chat.channels.is_archived(id),
        group: group.is_some(),
        joined: chat.channels.is_member(user, id),
        default: chat.channels.defaults.contains(&id),
        announcements: chat.channels.posters(id).is_some(),
        members: chat.channels.memberships.count(id) as u64,
        users: group
            .into_iter()
            .flatten()
            .map(|user| chat.accounts.user_names().display(*user).to_owned())
            .collect(),
    }
}

pub(super) fn abandoned_channels(chat: &ChatState, user: Index) -> Vec<String> {
    if !chat.accounts.administers(user) {
        return Vec::new();
    }
    let abandoned = chat.channels.indexes.abandoned.iter().copied();
    let abandoned = abandoned.filter(|id| channels::may_delete_abandoned(chat, user, *id));
    abandoned.map(|id| chat.channels.present_name(id)).collect()
}
