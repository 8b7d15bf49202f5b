use papo_protocol::Refusal;
use papo_protocol::log::Index;
use papo_protocol::query::{ChannelDirectory, ChannelEntry, Directory, QueryReply};

use crate::ChatState;
use crate::query::{Asker, Plan, QueryRule};

/// Whole subjects would let a hundred channels exceed the size of a reply.
const SUBJECT_BYTES: usize = 200;

impl QueryRule for Directory {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (chat, user) = (asker.chat, asker.user()?);
        let readable = chat.channels.names.listed().filter(|id| chat.may_read(Some(user), *id));
        let channels = readable.map(|id| channel_seen_by(chat, user, id)).collect();
        let abandoned = abandoned_channels(chat, user);
        Ok(Plan::Reply(QueryReply::Directory(Box::new(ChannelDirectory { channels, abandoned }))))
    }
}

pub(super) fn channel_seen_by(chat: &ChatState, user: Index, id: Index) -> ChannelEntry {
    let subject = chat.channels.subjects.get(&id).map(|subject| &*subject.text);
    let group = chat.channels.access.get(&id).and_then(|access| access.group.as_ref());
    ChannelEntry {
        channel: chat.channels.names.display(id).to_owned(),
        title: chat.title(id).map(str::to_owned),
        subject: subject.map(|text| text[..text.floor_char_boundary(SUBJECT_BYTES)].to_owned()),
        private: !chat.may_read(None, id),
        archived: chat.is_archived(id),
        group: group.is_some(),
        joined: chat.is_member(user, id),
        default: chat.channels.defaults.contains(&id),
        announcements: chat.posters(id).is_some(),
        members: chat.channels.memberships.count(id) as u64,
        users: group.into_iter().flatten().map(|user| chat.user_names().display(*user).to_owned()).collect(),
    }
}

pub(super) fn abandoned_channels(chat: &ChatState, user: Index) -> Vec<String> {
    if !chat.administers(user) {
        return Vec::new();
    }
    let abandoned = chat.channels.names.listed().filter(|id| chat.may_delete_abandoned(user, *id));
    abandoned.map(|id| chat.present_name(id)).collect()
}
