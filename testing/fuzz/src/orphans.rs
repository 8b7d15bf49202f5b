//! Checks that each message can be deleted, and each channel managed, by an active person.
//!
//! It asks the chat only what clients can ask. Two cases need somebody to act first. A channel that never had an owner, or has no
//! active member besides guests, waits for an administrator, whom an operator can always appoint. A private conversation in which nobody is
//! active is erased once both accounts are deleted, which an administrator can do.

use std::collections::{BTreeMap, BTreeSet};

use papo_chat::operation::Rule;
use papo_chat::query::{Asker, Plan, QueryRule};
use papo_chat::{ChatState, Live, channels, descriptions, records};
use papo_protocol::clock::Instant;
use papo_protocol::log::{Entry, Index, Name, NameKind, NameRef};
use papo_protocol::operation::{ConversationRef, DeleteMessage};
use papo_protocol::query::{Directory, People, QueryReply};
use papo_protocol::{ConversationId, Operation};

/// What the check needs of the history.
#[derive(Clone, Debug, Default)]
pub struct Orphans {
    /// One message of each author in each conversation. The others have the same rights.
    messages: BTreeMap<(Index, ConversationId), Entry>,
    /// The channels that have had an owner.
    owned: BTreeSet<Index>,
}

impl Orphans {
    /// Notes an entry that took effect.
    pub fn accepted(&mut self, entry: &Entry) {
        let id = |name: &NameRef| if let NameRef::ById(id) = name { *id } else { entry.index };
        match entry.payload.operation() {
            Some(Operation::CreateChannel(creation)) if entry.is_authenticated => {
                self.owned.insert(id(&creation.channel));
            }
            Some(Operation::TransferChannel(transfer)) => {
                self.owned.insert(id(&transfer.channel));
            }
            Some(operation) if operation.text().is_some() => {
                let conversation = match operation.handler().conversation().expect("a message has one") {
                    ConversationRef::Channel(channel) => ConversationId::Channel(id(channel)),
                    ConversationRef::User(user) => ConversationId::User(id(user)),
                };
                self.messages.entry((id(&entry.author), conversation)).or_insert_with(|| entry.clone());
            }
            _ => {}
        }
    }

    /// Describes the first orphan, if there is one.
    pub fn find(&self, chat: &ChatState) -> Option<String> {
        let actors = Actors::of(chat);
        let mut settled = BTreeSet::new();
        for name in chat.channels.channels() {
            // The name is erased already if a later entry deletes the channel.
            let Some(channel) = channels::id_of(chat, NameKind::Channel, &spelled(name)) else { continue };
            let takes_part = |user: &Index| actors.has(*user) && !channels::is_banned(chat, *user, channel);
            let members: Vec<Index> = chat.channels.members(channel).filter(takes_part).collect();
            let is_public = chat.channels.may_read(None, channel);
            let manages = |user: &Index| {
                let rights = || channels::rights(chat, *user, ConversationId::Channel(channel));
                chat.channels.may_read(Some(*user), channel)
                    && rights().here.iter().any(|right| right == "transfer")
            };
            let about = members
                .first()
                .and_then(|user| descriptions::channel_info(chat, Some(&actors.names[user]), &spelled(name)));
            let waits = actors.admins.is_empty()
                && (members.iter().all(|user| chat.channels.is_guest(*user))
                    || is_public && !self.owned.contains(&channel));
            if waits || actors.may_delete_unread(chat, name) {
                settled.insert(channel);
            } else if !about.is_some_and(|about| about.group)
                && !members.iter().chain(&actors.admins).chain(actors.names.keys()).any(manages)
            {
                return Some(format!("nobody manages the channel {name}"));
            }
        }
        let is_orphan = |((author, conversation), entry): &(&(Index, ConversationId), &Entry)| {
            let others: Vec<Index> = match *conversation {
                ConversationId::Channel(id)
                    if chat.channels.is_deleted_channel(id) || settled.contains(&id) =>
                {
                    return false;
                }
                ConversationId::Channel(id) => chat.channels.members(id).collect(),
                ConversationId::User(user) if !actors.has(user) && !actors.has(*author) => return false,
                ConversationId::User(user) => vec![user],
            };
            let record = records::target(chat, entry).expect("it is a message");
            let deletes = |name| DeleteMessage::new(entry.index).authorize(chat, name, &record).is_ok();
            let likely = [author].into_iter().chain(&others).filter_map(|user| actors.names.get(user));
            !likely.chain(actors.names.values()).any(deletes)
        };
        self.messages
            .iter()
            .find(is_orphan)
            .map(|(_, entry)| format!("nobody can delete message {}", entry.index))
    }
}

/// The active people, and the bots for which one of them can make a token.
struct Actors {
    names: BTreeMap<Index, Name>,
    admins: Vec<Index>,
}

impl Actors {
    fn of(chat: &ChatState) -> Self {
        let (mut people, mut after) = (Vec::new(), Some(0));
        while after.is_some() {
            let QueryReply::People(page) = ask(chat, None, &People::after(after)) else { unreachable!() };
            people.extend(page.people.into_iter().filter(|person| !person.removed));
            after = page.next;
        }
        let id = |name: &str| channels::id_of(chat, NameKind::User, &spelled(name));
        let admins: Vec<Index> = people.iter().filter(|it| it.admin).filter_map(|it| id(&it.user)).collect();
        let is_kept = |owner: &String| people.iter().any(|person| person.user == *owner && !person.guest);
        let actors = people
            .iter()
            .filter(|it| !it.bot || !admins.is_empty() || it.owner.as_ref().is_some_and(is_kept));
        Self { names: actors.filter_map(|it| Some((id(&it.user)?, spelled(&it.user)))).collect(), admins }
    }

    fn has(&self, user: Index) -> bool {
        self.names.contains_key(&user)
    }

    /// Whether the channel is among those that administrators are offered to delete.
    fn may_delete_unread(&self, chat: &ChatState, channel: &str) -> bool {
        let id = channels::id_of(chat, NameKind::Channel, &spelled(channel));
        self.admins.first().filter(|_| id.is_some_and(|id| !chat.channels.may_read(None, id))).is_some_and(
            |admin| {
                let QueryReply::Directory(directory) = ask(chat, Some(*admin), &Directory::default()) else {
                    unreachable!()
                };
                directory
                    .abandoned
                    .iter()
                    .any(|name| channels::id_of(chat, NameKind::Channel, &spelled(name)) == id)
            },
        )
    }
}

/// The state finds a name by its displayed spelling too.
fn spelled(display: &str) -> Name {
    Name { display: display.to_owned(), key: String::new() }
}

fn ask(chat: &ChatState, user: Option<Index>, query: &dyn QueryRule) -> QueryReply {
    match query.plan(Asker { chat, live: &mut Live::default(), now: Instant::ZERO, time: chat.time(), user })
    {
        Ok(Plan::Reply(reply)) => reply,
        other => panic!("the state answers this at once: {other:?}"),
    }
}
