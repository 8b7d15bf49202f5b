use std::collections::BTreeMap;

use papo_protocol::Refusal;
use papo_protocol::clock::{WallTime, timestamp};
use papo_protocol::log::{Index, NameKind};
use papo_protocol::query::{
    Authorship, ChannelDescription, Describe, Descriptions, PersonDescription, QueryReply,
};

use crate::ChatState;
use crate::accounts::reads::people::person_seen_by;
use crate::query::{Asker, Plan, QueryRule};
use crate::views::Tables;

impl QueryRule for Describe {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let chat = asker.chat;
        let me = asker.user()?;
        let addressee = self.email.as_deref().and_then(|address| {
            chat.accounts_with_address(address)
                .find(|user| !chat.is_removed(*user) && person_seen_by(&asker, *user).email.is_some())
        });
        let named = self.users.iter().filter_map(|name| chat.named_user(name).ok());
        let users: Vec<_> = named.chain(addressee).filter(|user| asker.may_see(*user)).collect();
        let named = self.channels.iter().filter_map(|name| chat.id_of(NameKind::Channel, name.name()?));
        let channels: Vec<_> = named.filter(|channel| chat.may_read(Some(me), *channel)).collect();
        let file = self.file.filter(|file| chat.may_read_file(me, *file));
        let target = file.and_then(|file| chat.message_with_file(file));

        let subjects = channels.iter().map(|channel| chat.subject_changed_at(*channel));
        let entries: Vec<_> = users.iter().chain(&channels).copied().chain(subjects).collect();
        let read = move |tables: &dyn Tables| -> BTreeMap<_, _> {
            let entries =
                entries.iter().filter(|index| **index != 0).filter_map(|index| tables.entry(*index));
            entries
                .map(|entry| (entry.index, (entry.first_written().0, entry.author.id(entry.index))))
                .collect()
        };
        Ok(Plan::read(read, move |written, chat, _| {
            let authorship =
                |entry| written.get(&entry).map(|(time, by)| authorship_seen_by(chat, me, *time, *by));
            let people = users.into_iter().map(|user| PersonDescription {
                user: chat.user_names().display(user).to_owned(),
                created: authorship(user).map(|created| created.timestamp),
                time_zone: chat.shown_time_zone(user),
            });
            let channels = channels.into_iter().map(|channel| ChannelDescription {
                channel: chat.channel_names().display(channel).to_owned(),
                created: authorship(channel),
                subject_set: authorship(chat.subject_changed_at(channel)),
            });
            let reply = Descriptions { people: people.collect(), channels: channels.collect(), target };
            Ok(QueryReply::Describe(Box::new(reply)))
        }))
    }
}

fn authorship_seen_by(chat: &ChatState, reader: Index, time: WallTime, author: Index) -> Authorship {
    let is_shown = chat.user_names().is_listed(author) && chat.may_see(reader, author);
    let by = is_shown.then(|| chat.user_names().display(author).to_owned());
    Authorship { timestamp: timestamp::format(time), by }
}
