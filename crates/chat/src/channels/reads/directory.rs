use papo_protocol::Refusal;
use papo_protocol::log::Index;
use papo_protocol::query::{ChannelDirectory, ChannelEntry, Directory, QueryReply};

use crate::query::{Asker, Plan, QueryRule};
use crate::{ChatState, channels};

/// Whole subjects would let a hundred channels exceed the size of a reply.
const SUBJECT_BYTES: usize = 200;

impl QueryRule for Directory {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (chat, user) = (asker.chat, asker.user()?);
        let channels =
            chat.channels.readable_by(Some(user)).map(|id| channel_seen_by(chat, user, id)).collect();
        let abandoned = abandoned_channels(chat, user);
        Ok(Plan::Reply(QueryReply::Directory(Box::new(ChannelDirectory { channels, abandoned }))))
    }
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
