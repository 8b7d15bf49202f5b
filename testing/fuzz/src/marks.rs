//! What must be unread, by a model that keeps one flag for each person and message. The real views keep markers and lists.

use std::collections::{BTreeMap, BTreeSet};

use papo_chat::views::Change;
use papo_chat::{ChatState, ViewUpdate, preferences};
use papo_protocol::log::{Entry, Index, NameRef};
use papo_protocol::operation::{ConversationRef, EVERYBODY, MarkAsRead, Mentions, MentionsAll};
use papo_protocol::query::UnreadMessage;
use papo_protocol::{ConversationId, NotifyLevel, Operation, Timeline};

/// A conversation, and one of its threads.
pub type Place = (Timeline, Option<Index>);

#[derive(Clone, Debug)]
struct Message {
    author: Index,
    place: Place,
    also_to_channel: bool,
    /// Each with the entry since which it is mentioned.
    mentions: BTreeMap<Index, Index>,
}

impl Message {
    /// Where it is marked as read or unread.
    fn home(&self) -> Place {
        (self.place.0, self.place.1.filter(|_| !self.also_to_channel))
    }
}

#[derive(Clone, Copy, Debug, Default)]
struct Flag {
    /// The entry that marked it as unread.
    held: Index,
    /// The entry that marked it as read.
    ticked: Index,
}

/// A message that must be unread.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Unseen {
    /// As `unread` lists it.
    pub message: UnreadMessage,
    /// Its conversation.
    pub timeline: Timeline,
    /// The entry since which it is unread.
    pub since: Index,
    /// Whether `activity` lists it.
    pub calls: bool,
}

/// The model. It ignores imported messages, and those from before cluster version 3.
#[derive(Clone, Debug, Default)]
pub struct Marks {
    messages: BTreeMap<Index, Message>,
    /// By user, then by place and message.
    flags: BTreeMap<Index, BTreeMap<(Place, Index), Flag>>,
    /// By root and user.
    follows: BTreeMap<(Index, Index), bool>,
    groups: BTreeSet<Index>,
    /// The markers that the log has, by user.
    markers: BTreeMap<(Index, Place), Index>,
    /// When each user last joined a conversation, or marked all of them as read.
    floors: BTreeMap<(Index, Option<Timeline>), Index>,
}

/// A name that the entry `at` introduces has that index as its id.
const fn id(name: &NameRef, at: Index) -> Index {
    if let NameRef::ById(id) = name { *id } else { at }
}

fn ids(mentions: &Mentions, all: MentionsAll) -> Vec<Index> {
    mentions.0.iter().map(|user| id(user, 0)).chain(all.0.then_some(EVERYBODY)).collect()
}

fn members(chat: &ChatState, timeline: Timeline) -> Vec<Index> {
    match timeline {
        Timeline::Channel(channel) => chat.channels.members(channel).collect(),
        Timeline::Pair(one, other) => vec![one, other],
        Timeline::Inbox(_) => Vec::new(),
    }
}

impl Marks {
    /// Notes an accepted entry. `chat` has applied it.
    pub fn accepted(&mut self, chat: &ChatState, entry: &Entry, update: &ViewUpdate) {
        let (at, user) = (entry.index, id(&entry.author, entry.index));
        for change in &update.changes {
            match *change {
                Change::Joined { user, channel } => {
                    _ = self.floors.insert((user, Some(Timeline::Channel(channel))), at);
                }
                Change::Read { user, conversation, thread, upto } => {
                    self.advance(user, (Timeline::between(user, conversation), thread), upto);
                }
                Change::Deleted { message, .. } => _ = self.messages.remove(&message),
                Change::Expired { ref entries, .. } => {
                    entries.iter().for_each(|(it, _)| _ = self.messages.remove(it));
                }
                _ => {}
            }
        }
        let Some(operation) = entry.payload.native_operation() else { return };
        match operation {
            Operation::CreateGroup(_) => _ = self.groups.insert(at),
            _ if chat.cluster.cluster_version() < 3 => {}
            Operation::EditMessage(edit) => {
                self.mention(chat, edit.target, &ids(&edit.mentions, edit.mentions_all), at);
                // A name makes a follower also of somebody whom a handle had called before.
                if let Some(root) = edit.thread {
                    for named in &edit.mentions.0 {
                        self.follows.entry((root, id(named, 0))).or_insert(true);
                    }
                }
            }
            Operation::MentionNewcomer(mention) => {
                self.mention_newcomer(chat, mention.target, id(&mention.user, 0), at);
            }
            Operation::MarkAllRead(_) => _ = self.floors.insert((user, None), at),
            Operation::MarkUnread(mark) => self.mark_unread(user, mark.target, at),
            Operation::MarkAsRead(mark) => self.mark_read(user, mark, at),
            Operation::Follow(follow) => {
                self.follow(user, follow.thread.unwrap_or(follow.target), !follow.remove, at);
            }
            _ => self.post(chat, at, user, operation),
        }
    }

    /// What the user has not read. `sent` returns the highest `upto` of their `read` requests, which the log may lack.
    pub fn unseen(&self, chat: &ChatState, user: Index, sent: impl Fn(Place) -> Index) -> Vec<Unseen> {
        let unseen = |(&(place @ (timeline, thread), index), flag): (&(Place, Index), &Flag)| {
            let message = self.messages.get(&index)?;
            let mention = message.mentions.get(&user).max(message.mentions.get(&EVERYBODY));
            let mention = mention.copied().filter(|_| message.author != user && place == message.place);
            let floors = [None, Some(timeline)].map(|of| self.floors.get(&(user, of)));
            let marker = floors
                .into_iter()
                .chain([self.markers.get(&(user, place))])
                .flatten()
                .fold(sent(place), |one, other| one.max(*other));
            let (at, calls) =
                (mention.unwrap_or(index), mention.or(thread).is_some() || self.is_private(timeline));
            let (message, since) =
                (UnreadMessage { index, thread, mention: mention.is_some() }, at.max(flag.held));
            let is_unread = flag.ticked < at && marker < since && members(chat, timeline).contains(&user);
            is_unread.then_some(Unseen { message, timeline, since, calls })
        };
        let mut unseen: Vec<_> = self.flags.get(&user).into_iter().flatten().filter_map(unseen).collect();
        unseen.sort_unstable();
        unseen
    }

    fn is_private(&self, timeline: Timeline) -> bool {
        !matches!(timeline, Timeline::Channel(channel) if !self.groups.contains(&channel))
    }

    fn flag(&mut self, user: Index, place: Place, message: Index) -> &mut Flag {
        self.flags.entry(user).or_default().entry((place, message)).or_default()
    }

    fn advance(&mut self, user: Index, place: Place, upto: Index) {
        let marker = self.markers.entry((user, place)).or_default();
        *marker = upto.max(*marker);
    }

    fn post(&mut self, chat: &ChatState, index: Index, author: Index, operation: &Operation) {
        let (Some(keys), Some(to)) = (operation.extensions(), operation.handler().conversation()) else {
            return;
        };
        let of = match to {
            ConversationRef::Channel(channel) => ConversationId::Channel(id(channel, index)),
            ConversationRef::User(user) => ConversationId::User(id(user, index)),
        };
        let (place, also_to_channel) = ((Timeline::between(author, of), keys.reply_to), keys.also_to_channel);
        self.messages.insert(index, Message { author, place, also_to_channel, mentions: BTreeMap::new() });
        if keys.quiet {
            return;
        }
        self.follows.insert((place.1.unwrap_or(index), author), true);
        self.mention(chat, index, &ids(&keys.mentions, keys.mentions_all), index);
        let is_reminder =
            of == ConversationId::User(author) && self.messages[&index].mentions.contains_key(&author);
        if is_reminder && chat.cluster.cluster_version() >= 5 {
            self.flag(author, place, index).held = index;
        }
        for user in members(chat, place.0).into_iter().filter(|user| *user != author) {
            let by_default =
                self.is_private(place.0) || preferences::notify_level(chat, user, of) == NotifyLevel::All;
            if place.1.is_none_or(|root| *self.follows.get(&(root, user)).unwrap_or(&by_default)) {
                self.flag(user, place, index);
            } else if also_to_channel && !self.messages[&index].mentions.contains_key(&user) {
                self.flag(user, (place.0, None), index);
            }
        }
    }

    fn mention(&mut self, chat: &ChatState, index: Index, users: &[Index], at: Index) {
        let Some(message) = self.messages.get_mut(&index) else { return };
        let (place, author, before) = (message.place, message.author, std::mem::take(&mut message.mentions));
        let since = |user| *before.get(user).unwrap_or(&at);
        message.mentions = users.iter().map(|user| (*user, since(user))).collect();
        // A handle calls only when it is added, and makes nobody follow a thread.
        let mut by_handle = Vec::new();
        for handle in users {
            let Some(team) = chat.handles.channel_of_handle(*handle) else { continue };
            for user in members(chat, place.0)
                .into_iter()
                .filter(|it| *it != author && chat.channels.is_member(*it, team))
            {
                if let Some(earlier) = before.get(&user) {
                    message.mentions.insert(user, *earlier);
                } else if !before.contains_key(handle) {
                    message.mentions.insert(user, at);
                    by_handle.push(user);
                }
            }
        }
        for user in by_handle {
            let flag = self.flag(user, place, index);
            if place.1.is_some() {
                flag.ticked = 0;
            }
        }
        let called = if users.contains(&EVERYBODY) { members(chat, place.0) } else { users.to_vec() };
        for user in called.into_iter().filter(|user| *user != author && !before.contains_key(user)) {
            let flag = self.flag(user, place, index);
            if let Some(root) = place.1 {
                flag.ticked = 0;
                self.follows.insert((root, user), true);
            }
        }
    }

    /// A mention from before the user joined is forgotten, and made again.
    fn mention_newcomer(&mut self, chat: &ChatState, index: Index, user: Index, at: Index) {
        let Some(message) = self.messages.get_mut(&index) else { return };
        let joined = self.floors.get(&(user, Some(message.place.0)));
        if message.mentions.get(&user) > joined {
            return;
        }
        message.mentions.remove(&user);
        // Repeating a call to everybody would reach all who have joined since.
        let to_all = message.mentions.remove_entry(&EVERYBODY);
        let users: Vec<_> = message.mentions.keys().copied().chain([user]).collect();
        self.mention(chat, index, &users, at);
        self.messages.entry(index).and_modify(|message| message.mentions.extend(to_all));
    }

    fn mark_unread(&mut self, user: Index, target: Index, at: Index) {
        let Some(place) = self.messages.get(&target).map(Message::home) else { return };
        self.follows.extend(place.1.map(|root| ((root, user), true)));
        let flags = self.flags.entry(user).or_default();
        for (&index, message) in
            self.messages.range(target..).filter(|(_, it)| [it.place, it.home()].contains(&place))
        {
            flags.remove(&(place, index));
            flags.extend(
                (message.author != user || index == target)
                    .then_some(((place, index), Flag { held: at, ticked: 0 })),
            );
        }
    }

    fn mark_read(&mut self, user: Index, mark: &MarkAsRead, at: Index) {
        let channel = mark.channel.as_ref().map(|channel| Timeline::Channel(id(channel, 0)));
        let Some(timeline) = channel.or(mark.dst.as_ref().map(|dst| Timeline::pair(user, id(dst, 0)))) else {
            return;
        };
        // The message may be deleted.
        let (target, written) = (mark.target, (timeline, mark.thread));
        let place = self.messages.get(&target).map_or(written, Message::home);
        self.flag(user, written, target).ticked = at;
        self.flag(user, place, target).ticked = at;
        if mark.earlier {
            self.advance(user, place, target);
            self.flags
                .entry(user)
                .or_default()
                .range_mut((place, 0)..=(place, target))
                .for_each(|(_, flag)| flag.held = 0);
        }
    }

    fn follow(&mut self, user: Index, root: Index, is_following: bool, at: Index) {
        self.follows.insert((root, user), is_following);
        for (((_, thread), index), flag) in self.flags.entry(user).or_default() {
            let stays = self
                .messages
                .get(index)
                .is_some_and(|it| it.also_to_channel || it.author != user && it.mentions.contains_key(&user));
            if !is_following && *thread == Some(root) && !stays {
                flag.ticked = at;
            }
        }
    }
}
