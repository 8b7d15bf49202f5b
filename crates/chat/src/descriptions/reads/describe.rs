use std::collections::BTreeMap;

use papo_protocol::Refusal;
use papo_protocol::clock::{WallTime, timestamp};
use papo_protocol::log::{Index, NameKind};
use papo_protocol::query::{
    Authorship, ChannelDescription, Describe, Descriptions, PersonDescription, QueryReply,
};

use super::people::person_seen_by;
use crate::query::{Asker, Plan, QueryRule};
use crate::views::Tables;
use crate::{ChatState, channels, files, preferences};

impl QueryRule for Describe {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let chat = asker.chat;
        let me = asker.user()?;
        let addressee = self.email.as_deref().and_then(|address| {
            chat.accounts.accounts_with_address(address).find(|user| {
                !chat.accounts.is_removed(*user) && person_seen_by(&asker, *user).email.is_some()
            })
        });
        let named = self.users.iter().filter_map(|name| chat.accounts.named_user(name).ok());
        let users: Vec<_> = named.chain(addressee).filter(|user| asker.may_see(*user)).collect();
        let named =
            self.channels.iter().filter_map(|name| channels::id_of(chat, NameKind::Channel, name.name()?));
        let channels: Vec<_> = named.filter(|channel| chat.channels.may_read(Some(me), *channel)).collect();
        let file = self.file.filter(|file| files::may_read_file(chat, me, *file));
        let target = file.and_then(|file| chat.files.message_with_file(file));

        let subjects = channels.iter().map(|channel| chat.channels.subject_changed_at(*channel));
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
                user: chat.accounts.user_names().display(user).to_owned(),
                created: authorship(user).map(|created| created.timestamp),
                time_zone: preferences::shown_time_zone(chat, user),
            });
            let channels = channels.into_iter().map(|channel| ChannelDescription {
                channel: chat.channels.channel_names().display(channel).to_owned(),
                created: authorship(channel),
                subject_set: authorship(chat.channels.subject_changed_at(channel)),
            });
            let reply = Descriptions { people: people.collect(), channels: channels.collect(), target };
            Ok(QueryReply::Describe(Box::new(reply)))
        }))
    }
}

fn authorship_seen_by(chat: &ChatState, reader: Index, time: WallTime, author: Index) -> Authorship {
    let is_shown = chat.accounts.user_names().is_listed(author) && chat.channels.may_see(reader, author);
    let by = is_shown.then(|| chat.accounts.user_names().display(author).to_owned());
    Authorship { timestamp: timestamp::format(time), by }
}
