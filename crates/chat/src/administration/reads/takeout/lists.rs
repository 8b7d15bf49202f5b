//! The people, channels and emoji of an export.

use papo_protocol::clock::timestamp;
use papo_protocol::log::{Index, NameKind};
use papo_protocol::query::{PAGE_BYTES, PAGE_ITEMS, TakeoutChannel, TakeoutPage, TakeoutPerson};

use super::Scope;
use crate::descriptions::reads::people::person_seen_by;
use crate::query::{Asker, Plan};
use crate::views::Tables;
use crate::{ChatState, channels};

/// Upper bounds for a channel without its subject and its members, and for one member.
const CHANNEL_BYTES: usize = 1024;
pub(super) const INDEX_BYTES: usize = 9;

pub(super) fn people(asker: &Asker<'_>, scope: &Scope, after: Index) -> TakeoutPage {
    let chat = asker.chat;
    let mut page = TakeoutPage::default();
    for (index, id) in chat.apps.lasting_ids_after(NameKind::User, after).take(PAGE_ITEMS) {
        let mut person = person_seen_by(asker, index);
        let address_suspended = chat.accounts.has_suspended_address(index) && person.email.is_some();
        if address_suspended || !scope.has_account(|account| account.user == index) {
            person.email = None;
        }
        if !scope.has_account(|account| account.user == index) {
            person.profile.clear();
        }
        let picture = person.avatar.and_then(|file| chat.files.file_info(file));
        page.people.push(TakeoutPerson {
            index,
            id,
            listed: chat.accounts.user_names().is_listed(index),
            person,
            address_suspended,
            was_hook: chat.accounts.was_hook(index),
            duplicate: scope.is_duplicate(index),
            picture,
        });
        page.next = Some(index);
    }
    page
}

pub(super) fn emoji(chat: &ChatState, after: Index) -> TakeoutPage {
    let mut page = TakeoutPage::default();
    for (index, name, file) in chat.files.emoji_after(after).take(PAGE_ITEMS) {
        page.emoji.extend(chat.files.file_info(file).map(|picture| (name.to_owned(), picture)));
        page.next = Some(index);
    }
    page
}

pub(super) fn channels(chat: &ChatState, scope: &Scope, after: Index) -> Plan {
    let mut page = TakeoutPage::default();
    let mut bytes = 0;
    let later = chat.apps.lasting_ids_after(NameKind::Channel, after);
    for (index, id) in later.filter(|(index, _)| scope.has_channel(chat, *index)) {
        let channel = describe(chat, scope, index, id);
        bytes += CHANNEL_BYTES
            + channel.subject.as_ref().map_or(0, String::len)
            + INDEX_BYTES * (channel.members.len() + channel.banned.len());
        if bytes > PAGE_BYTES && !page.channels.is_empty() {
            break;
        }
        page.channels.push(channel);
        page.next = Some(index);
    }
    let add_times = move |tables: &dyn Tables| {
        for channel in &mut page.channels {
            channel.created =
                tables.entry(channel.index).map(|entry| timestamp::format(entry.first_written().0));
        }
        page
    };
    Plan::read(add_times, |page, _, _| Ok(page.into_reply()))
}

fn describe(chat: &ChatState, scope: &Scope, index: Index, id: String) -> TakeoutChannel {
    let is_readable = scope.has_account(|account| chat.channels.may_read(Some(account.user), index));
    TakeoutChannel {
        index,
        id,
        name: chat.channels.present_name(index),
        first_name: chat
            .channels
            .title(index)
            .map(|_| chat.channels.channel_names().display(index).to_owned()),
        subject: chat.channels.subject(index).filter(|_| is_readable).map(str::to_owned),
        created: None,
        owner: channels::owner_of(chat, index),
        members: chat.channels.members(index).collect(),
        private: !chat.channels.may_read(None, index),
        group: chat.channels.is_group(index),
        archived: chat.channels.is_archived(index),
        default: chat.channels.is_default_channel(index),
        announcements: chat.channels.is_for_announcements(index),
        retention_days: chat.retention.retention_days(Some(index)),
        banned: channels::banned_from(chat, index).collect(),
    }
}
