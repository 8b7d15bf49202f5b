use std::collections::BTreeSet;

use papo_protocol::log::{Index, NameKind, NameRef};
use papo_protocol::query::{ChannelId, FindIds, FoundIds, LastingIds, QueryReply, UserId};
use papo_protocol::{ConversationId, Refusal};

use crate::ChatState;
use crate::accounts::reads::people::person_seen_by;
use crate::query::{Asker, Plan, QueryRule};

/// Leaves out what is deleted, and what the asker may not know of.
pub(super) fn lasting_ids(
    chat: &ChatState,
    asker: Index,
    users: &BTreeSet<Index>,
    channels: &BTreeSet<Index>,
) -> LastingIds {
    let handles = chat.usable_handles(asker).filter(|(handle, _)| users.contains(handle));
    let handles = handles.filter_map(|(handle, channel)| {
        Some(UserId { id: chat.handle_id(channel)?, user: chat.user_names().display(handle).to_owned() })
    });
    let others = users.iter().copied().filter(|user| *user != asker && is_known(chat, asker, *user));
    let users = [asker].into_iter().chain(others).filter_map(|user| {
        let id = chat.lasting_id(NameKind::User, user)?;
        Some(UserId { id, user: chat.user_names().display(user).to_owned() })
    });
    let readable = channels.iter().filter(|channel| chat.may_open(asker, ConversationId::Channel(**channel)));
    let channels = readable.filter_map(|&channel| {
        Some(ChannelId {
            id: chat.lasting_id(NameKind::Channel, channel)?,
            channel: chat.channel_names().display(channel).to_owned(),
            title: chat.present_name(channel),
            private: !chat.may_read(None, channel),
            group: chat.is_group(channel),
        })
    });
    LastingIds {
        team: chat.team_id(),
        users: users.collect(),
        channels: channels.collect(),
        handles: handles.collect(),
    }
}

fn is_known(chat: &ChatState, asker: Index, user: Index) -> bool {
    chat.user_names().has(user) && !chat.is_handle(user) && chat.may_see(asker, user)
}

impl QueryRule for FindIds {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let chat = asker.chat;
        let me = asker.user()?;
        let find = |kind, names: &[NameRef]| -> BTreeSet<Index> {
            let by_name = names.iter().filter_map(|name| chat.id_of(kind, name.name()?));
            by_name.chain(self.ids.iter().filter_map(|id| chat.find_lasting_id(kind, id))).collect()
        };
        let mut users = find(NameKind::User, &self.users);
        let channels = find(NameKind::Channel, &self.channels);
        // Handles have no table of ids, so they are searched only for an id that means nothing else.
        let is_unknown = |id: &String| {
            [NameKind::User, NameKind::Channel].iter().all(|kind| chat.find_lasting_id(*kind, id).is_none())
        };
        if self.ids.iter().any(is_unknown) {
            let is_wanted = |channel| chat.handle_id(channel).is_some_and(|id| self.ids.contains(&id));
            users.extend(
                chat.usable_handles(me).filter_map(|(handle, channel)| is_wanted(channel).then_some(handle)),
            );
        }
        let ids = lasting_ids(chat, me, &users, &channels);
        users.retain(|user| is_known(chat, me, *user) && chat.lasting_id(NameKind::User, *user).is_some());
        users.insert(me);
        let people = users.iter().map(|user| person_seen_by(&asker, *user)).collect();
        Ok(Plan::Reply(QueryReply::FindIds(Box::new(FoundIds { ids, people }))))
    }
}
