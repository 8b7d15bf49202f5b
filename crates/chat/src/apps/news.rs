//! What happens to people, channels and emoji. No timeline has that, so each bot that subscribes gets a list of its own.
//!
//! A person is compared before and after each entry that names them, so no operation needs to say what it changes.

use std::collections::BTreeSet;

use papo_protocol::log::{Entry, Index, NameKind};
use papo_protocol::operation::Field;
use papo_protocol::query::BotEventKind as Kind;
use papo_protocol::{FileId, Operation};

use super::subscriptions::{ConversationKind, Subscriptions};
use crate::views::{Change, Row};
use crate::{ChatState, apps};

/// The views store the position in this list.
const KINDS: [Kind; 11] = [
    Kind::PersonJoined,
    Kind::PersonChanged,
    Kind::StatusChanged,
    Kind::ChannelCreated,
    Kind::ChannelRenamed,
    Kind::ChannelArchived,
    Kind::ChannelUnarchived,
    Kind::ChannelDeleted,
    Kind::ChannelLost,
    Kind::Leave,
    Kind::EmojiChanged,
];

/// One item of a bot's list.
#[derive(Clone, Copy)]
pub(super) struct News {
    pub(super) kind: Kind,
    /// The person or the channel; 0 for emoji.
    pub(super) about: Index,
    /// What the channel was then, which a deleted one no longer tells.
    pub(super) place: ConversationKind,
}

impl News {
    /// How many rows one entry can have. The index of a row is its entry times this, plus its number.
    pub(super) const PER_ENTRY: u64 = 8;

    const VARIANTS: u64 = (KINDS.len() * ConversationKind::ALL.len()) as u64;

    const fn outside_channels(kind: Kind, about: Index) -> Self {
        Self { kind, about, place: ConversationKind::Direct }
    }

    pub(super) const fn of(value: u64) -> Self {
        let variant = (value % Self::VARIANTS) as usize;
        let place = ConversationKind::ALL[variant / KINDS.len()];
        Self { kind: KINDS[variant % KINDS.len()], about: value / Self::VARIANTS, place }
    }

    fn value(self) -> u64 {
        let kind = KINDS.iter().position(|kind| *kind == self.kind).expect("all news has one of these kinds");
        self.about * Self::VARIANTS + (self.place as usize * KINDS.len() + kind) as u64
    }
}

/// What everybody sees of a person. A text is known by its entry.
#[derive(PartialEq)]
struct Appearance {
    display_name: Option<Index>,
    status: Option<Index>,
    time_zone: Option<Index>,
    profile: Vec<Index>,
    avatar: Option<FileId>,
    is_admin: bool,
    is_guest: bool,
    is_removed: bool,
}

/// The chat before an entry, as far as that entry may be news.
pub(crate) struct Watch {
    bots: Vec<Index>,
    people: Vec<(Index, Option<Appearance>)>,
    /// What the entry does to a channel, and the bots that may know of that channel.
    channel: Option<(News, Vec<Index>)>,
}

pub(super) fn watch_for_news(chat: &ChatState, entry: &Entry, operation: &Operation) -> Option<Watch> {
    if operation.handler().target_entry().is_some() || operation.is_upload() {
        return None;
    }
    let listeners = chat.apps.listeners.keys().copied();
    let bots: Vec<_> = listeners.filter(|bot| chat.apps.named_subscriptions(*bot).is_some()).collect();
    if bots.is_empty() {
        return None;
    }
    let mut copy = operation.clone();
    let names = copy.fields_mut().into_iter().filter_map(Field::into_name);
    let named = names.filter(|(kind, _)| *kind == NameKind::User).map(|(_, name)| name.id(entry.index));
    let users: BTreeSet<_> = named.chain([entry.author.id(entry.index)]).collect();
    let people = users.into_iter().map(|user| (user, appearance(chat, user))).collect();
    let channel = channel_news(chat, entry.index, operation).map(|news| {
        let readers = bots.iter().copied().filter(|bot| chat.channels.may_read(Some(*bot), news.about));
        (news, readers.collect())
    });
    Some(Watch { bots, people, channel })
}

fn appearance(chat: &ChatState, user: Index) -> Option<Appearance> {
    chat.accounts.user_names().is_listed(user).then(|| Appearance {
        display_name: chat.accounts.stored_display_name(user).map(|name| name.set),
        status: chat.preferences.stored_status(user).map(|(text, _)| text.set),
        time_zone: chat.preferences.stored_time_zone(user).map(|zone| zone.set),
        profile: chat.accounts.profile_fields.stored(user).map(|(_, value)| value.set).collect(),
        avatar: chat.files.avatar(user),
        is_admin: chat.accounts.is_admin(user),
        is_guest: chat.channels.is_guest(user),
        is_removed: chat.accounts.is_removed(user),
    })
}

fn channel_news(chat: &ChatState, entry: Index, operation: &Operation) -> Option<News> {
    let (kind, channel) = match operation {
        Operation::CreateChannel(create) if !create.private => (Kind::ChannelCreated, &create.channel),
        Operation::RenameChannel(rename) => (Kind::ChannelRenamed, &rename.channel),
        Operation::ArchiveChannel(archive) => (Kind::ChannelArchived, &archive.channel),
        Operation::UnarchiveChannel(unarchive) => (Kind::ChannelUnarchived, &unarchive.channel),
        Operation::DeleteChannel(delete) => (Kind::ChannelDeleted, &delete.channel),
        // Slack has no other events about a channel.
        _ => return None,
    };
    let about = channel.id(entry);
    Some(News { kind, about, place: apps::kind_of_channel(chat, about) })
}

fn person_news(chat: &ChatState, user: Index, before: Option<&Appearance>) -> Option<News> {
    let kind = match (before, appearance(chat, user).as_ref()) {
        (before, after) if before == after => return None,
        (None, _) => Kind::PersonJoined,
        (Some(before), Some(after)) if before.status != after.status => Kind::StatusChanged,
        (Some(_), _) => Kind::PersonChanged,
    };
    Some(News::outside_channels(kind, user))
}

fn news_in(chat: &ChatState, change: &Change, bot: Index) -> Option<News> {
    if matches!(change, Change::Emoji { .. }) {
        return Some(News::outside_channels(Kind::EmojiChanged, 0));
    }
    let (user, channel) = match *change {
        Change::Left { user, channel, .. } => (user, channel),
        Change::Dropped { user, channel } if user == bot => (user, channel),
        _ => return None,
    };
    // A deleted account leaves all its channels, and one event about that person says so.
    let is_told =
        chat.accounts.user_names().is_listed(user) && (user == bot || chat.channels.is_member(bot, channel));
    let kind = if user == bot { Kind::ChannelLost } else { Kind::Leave };
    is_told.then(|| News { kind, about: channel, place: apps::kind_of_channel(chat, channel) })
}

/// Call it when the watched entry is accepted.
pub(super) fn note_news(chat: &mut ChatState, entry: Index, watch: &Watch) {
    let changed = watch.people.iter().filter_map(|(user, before)| person_news(chat, *user, before.as_ref()));
    let people: Vec<_> = changed.collect();
    for &bot in &watch.bots {
        let mut all: Vec<_> =
            people.iter().copied().filter(|news| chat.channels.may_see(bot, news.about)).collect();
        all.extend(watch.channel.iter().filter(|(_, readers)| readers.contains(&bot)).map(|(news, _)| *news));
        all.extend(chat.changes.iter().filter_map(|change| news_in(chat, change, bot)));
        all.retain(|news| !Subscriptions::of(chat, bot).matching(news.kind, news.place).is_empty());
        for (number, news) in (0..News::PER_ENTRY).zip(all) {
            chat.note(Change::News { bot, row: Row::new(entry * News::PER_ENTRY + number, news.value()) });
        }
    }
}
