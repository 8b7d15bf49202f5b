//! Makes up the log of a team: its people and channels, and what they write.

use std::sync::Arc;

use fastrand::Rng;
use papo_chat::{ChatState, NameResolver, credentials};
use papo_protocol::clock::{Lamport, WallTime};
use papo_protocol::log::{
    Bootstrap, ClusterId, Entry, Epoch, ErasableData, Index, Name, NameRef, Payload, RequestId, Salt,
    SaltedPlaintext, Text,
};
use papo_protocol::operation::{
    CreateChannel, DeleteMessage, EditMessage, Extensions, InviteToChannel, Join, Login, MarkAllRead,
    Mentions, MentionsAll, React, SendMessage, SendToChannel,
};
use papo_protocol::voters::{DiskId, ServerId, Voter};
use papo_protocol::wire::names;
use papo_protocol::{CLUSTER_VERSION, Operation, Outcome};

use crate::system::CHANNEL;
use crate::words::{sentence, zipf};

/// The most channels of the reader whose unread messages are counted.
const CONVERSATIONS: usize = 200;
/// The messages of a page.
pub(crate) const PAGE: u64 = 50;
/// Each message of a page with reactions gets these, from one person each.
const REACTIONS: [&str; 3] = ["👍", "👍", "🎉"];
/// The most channels that a person joins. Small teams have fewer of these too, so that short runs stay short.
const JOINS: usize = 10;
const READER: &str = "leitora";
const MANAGER: &str = "gerente";

/// Returns the name of the person who is at this rank among those who write most.
pub(crate) fn person(rank: usize) -> String {
    format!("pessoa-{rank}")
}

/// Returns the name of the channel at this rank among the busiest.
pub(crate) fn channel(rank: usize) -> String {
    if rank == 0 { CHANNEL.to_owned() } else { format!("canal-{rank}") }
}

/// Whether only the person of the same rank reads and writes in this channel.
pub(crate) const fn is_private(rank: usize) -> bool {
    rank % 10 == 9
}

/// Returns the identity that the disk of the servidor with this number, from 1, must have.
pub(crate) const fn disk_of(servidor: u64) -> DiskId {
    DiskId(servidor)
}

/// The ids of the people and channels. They depend only on the size of the team, so a kept log can be continued.
pub(crate) struct Team {
    people: Vec<Index>,
    channels: Vec<Index>,
    conversations: Vec<Index>,
    /// The session of somebody who writes nothing, and is a member of the `conversations`.
    pub(crate) session: String,
    /// Somebody who is in all `channels`, and whom people call.
    manager: Index,
    pub(crate) manager_session: String,
}

impl Team {
    /// Returns a team with `size` people and as many channels, and the entries that begin its log.
    pub(crate) fn found(size: usize, time: WallTime) -> (Self, Vec<Arc<Entry>>) {
        let mut log = Founding::new(time);
        let create = |channel: &str, private| CreateChannel { channel: name(channel).into(), private };
        let join = |channel: &str| Join { channel: name(channel).into() };
        let people = (0..size).map(|rank| log.act(&person(rank), Login::default())).collect();
        let channels =
            (0..size).map(|rank| log.act(&person(rank), create(&channel(rank), is_private(rank)))).collect();
        let mut random = Rng::with_seed(1);
        for member in 0..size * JOINS.min(size / 10) {
            let rank = zipf(&mut random, size);
            if !is_private(rank) {
                log.act(&person(member % size), join(&channel(rank)));
            }
        }
        log.act(READER, Login::default());
        let conversation = |number| {
            let channel = format!("conversa-{number}");
            let id = log.act(READER, create(&channel, false));
            log.act(READER, join(&channel));
            id
        };
        let conversations = (0..CONVERSATIONS.min(size)).map(conversation).collect();
        let session = log.session(READER);
        let manager = log.act(MANAGER, Login::default());
        for rank in 0..size {
            let channel = channel(rank);
            if is_private(rank) {
                log.act(
                    &person(rank),
                    InviteToChannel { channel: name(&channel).into(), user: name(MANAGER).into() },
                );
            }
            log.act(MANAGER, join(&channel));
        }
        let manager_session = log.session(MANAGER);
        (Self { people, channels, conversations, session, manager, manager_session }, log.entries)
    }

    /// The number of the reader's channels.
    pub(crate) const fn conversations(&self) -> u64 {
        self.conversations.len() as u64
    }
}

pub(crate) fn name(display: &str) -> Name {
    names::refer(display).expect("it is a name")
}

/// The entries that introduce names. Only these are applied here, because that takes longer than making them.
pub(crate) struct Founding {
    chat: ChatState,
    time: WallTime,
    pub(crate) entries: Vec<Arc<Entry>>,
}

impl Founding {
    pub(crate) fn new(time: WallTime) -> Self {
        Self::of_version(time, CLUSTER_VERSION)
    }

    pub(crate) fn of_version(time: WallTime, cluster_version: u32) -> Self {
        let mut log = Self { chat: ChatState::new(), time, entries: Vec::new() };
        let voter =
            |rank| Voter { id: ServerId { name: format!("servidor-{rank}"), disk: disk_of(rank) }, rank };
        let bootstrap = Bootstrap {
            cluster: ClusterId(1),
            voters: (1..=3).map(voter).collect(),
            session_key: vec![1; 32],
            cluster_version,
        };
        log.append(None, Payload::Bootstrap(bootstrap));
        log
    }

    pub(crate) fn session(&self, user: &str) -> String {
        credentials::sign_session(&self.chat, &name(user), self.time, 1).expect("the user has an account")
    }

    pub(crate) fn act(&mut self, author: &str, operation: impl Into<Operation>) -> Index {
        self.append(Some(&name(author)), operation.into().into())
    }

    fn append(&mut self, author: Option<&Name>, payload: Payload) -> Index {
        let index = self.chat.last_applied() + 1;
        let salt = Salt(u128::from(index).to_le_bytes());
        let is_authenticated = author.is_some_and(|author| self.chat.accounts.has_account(author));
        let (author, payload) = NameResolver::default().resolve(&self.chat, index, author, payload, salt);
        let (lamport, time) = (Lamport::new(index), self.time);
        let entry =
            Entry { index, epoch: 1, lamport, time, author, is_authenticated, request_id: None, payload };
        assert_eq!(self.chat.apply(&entry).outcome, Outcome::Done, "entry {index} is refused");
        self.entries.push(Arc::new(entry));
        index
    }
}

/// Continues a team's log.
pub(crate) struct Generator<'a> {
    team: &'a Team,
    random: Rng,
    epoch: Epoch,
    lamport: Lamport,
    time: WallTime,
    /// The time between two messages, in nanoseconds.
    step: i64,
    /// The index of the last entry.
    pub(crate) last: Index,
    /// The messages so far.
    pub(crate) messages: u64,
    /// The bytes of all texts so far.
    pub(crate) text_bytes: u64,
    /// The entries that were not taken yet.
    pub(crate) entries: Vec<Arc<Entry>>,
    /// What they erase.
    pub(crate) erasures: Vec<ErasableData>,
}

impl<'a> Generator<'a> {
    pub(crate) fn after(last: &Entry, team: &'a Team, step: i64) -> Self {
        Self {
            team,
            random: Rng::with_seed(last.index),
            epoch: last.epoch,
            lamport: last.lamport,
            time: last.time,
            step,
            last: last.index,
            messages: 0,
            text_bytes: 0,
            entries: Vec::new(),
            erasures: Vec::new(),
        }
    }

    /// Adds one message to a channel. Returns the rank of the channel, and the author.
    pub(crate) fn post(&mut self) -> (usize, Index) {
        let rank = zipf(&mut self.random, self.team.channels.len());
        let author = self.member_of(rank);
        self.say(author, self.team.channels[rank], Extensions::default());
        (rank, author)
    }

    /// Adds a private message, or one to a channel that may be answered, edited, deleted, reacted to or followed by a call.
    pub(crate) fn talk(&mut self) {
        let dice = self.random.u8(..100);
        if dice < 10 {
            let (author, dst) = (self.somebody(), NameRef::ById(self.somebody()));
            let message = self.message();
            return self.append(author, SendMessage::new(dst, message));
        }
        let (rank, author) = self.post();
        let (target, id, other) = (self.last, self.team.channels[rank], self.member_of(rank));
        let channel = Some(NameRef::ById(id));
        match dice {
            10..20 => self.say(other, id, Extensions::reply(target)),
            20..30 => self.append(other, React { channel, ..React::new(target, REACTIONS[0], false) }),
            30..32 => {
                let text = self.text();
                self.append(author, EditMessage { channel, ..EditMessage::new(target, text) });
                self.erasures.push(ErasableData::Text(target));
            }
            32 => {
                self.append(author, DeleteMessage { channel, ..DeleteMessage::new(target) });
                self.erasures.push(ErasableData::Text(target));
            }
            33..35 => self.call_manager(other, id, target),
            _ => {}
        }
    }

    /// Adds a mention, an `@all`, a private message, or a reply in a thread that the manager has joined.
    fn call_manager(&mut self, author: Index, channel: Index, root: Index) {
        let (manager, plain) = (self.team.manager, Extensions::default());
        match self.random.u8(..4) {
            0 => self.say(
                author,
                channel,
                Extensions { mentions: Mentions(vec![NameRef::ById(manager)]), ..plain },
            ),
            1 => self.say(author, channel, Extensions { mentions_all: MentionsAll(true), ..plain }),
            2 => {
                let message = self.message();
                self.append(author, SendMessage::new(NameRef::ById(manager), message));
            }
            _ => {
                self.say(manager, channel, Extensions::reply(root));
                self.say(author, channel, Extensions::reply(root));
            }
        }
    }

    /// Lets the manager read everything so far.
    pub(crate) fn mark_all_read(&mut self) {
        self.append(self.team.manager, MarkAllRead {});
    }

    /// Adds a page of messages with three reactions each to the busiest channel. Returns the index after its last message.
    pub(crate) fn page_with_reactions(&mut self) -> Index {
        let (team, first) = (self.team, self.last + 1);
        for _ in 0..PAGE {
            self.say(team.people[0], team.channels[0], Extensions::default());
        }
        for target in first..first + PAGE {
            for (emoji, person) in REACTIONS.into_iter().zip(&team.people) {
                let channel = Some(NameRef::ById(team.channels[0]));
                self.append(*person, React { channel, ..React::new(target, emoji, false) });
            }
        }
        first + PAGE
    }

    /// Adds a message to each of the reader's conversations.
    pub(crate) fn unread(&mut self) {
        let team = self.team;
        for conversation in &team.conversations {
            self.say(team.people[0], *conversation, Extensions::default());
        }
    }

    fn somebody(&mut self) -> Index {
        self.team.people[zipf(&mut self.random, self.team.people.len())]
    }

    fn member_of(&mut self, rank: usize) -> Index {
        if is_private(rank) { self.team.people[rank] } else { self.somebody() }
    }

    fn say(&mut self, author: Index, channel: Index, extensions: Extensions) {
        let message = self.message();
        self.append(author, SendToChannel { channel: NameRef::ById(channel), message, extensions });
    }

    /// Counts a message, lets its time come, and returns its text.
    fn message(&mut self) -> Text {
        self.messages += 1;
        self.time = self.time.shifted(self.step);
        self.text()
    }

    fn text(&mut self) -> Text {
        let text = sentence(&mut self.random);
        self.text_bytes += text.len() as u64;
        SaltedPlaintext { salt: Salt(self.random.u128(1..).to_le_bytes()), text: text.into() }.into()
    }

    fn append(&mut self, author: Index, operation: impl Into<Operation>) {
        (self.last, self.lamport) = (self.last + 1, self.lamport.tick());
        self.entries.push(Arc::new(Entry {
            index: self.last,
            epoch: self.epoch,
            lamport: self.lamport,
            time: self.time,
            author: NameRef::ById(author),
            is_authenticated: true,
            // As long as the UUID that clients send.
            request_id: Some(RequestId::Client(format!("{:036x}", self.random.u128(..)))),
            payload: operation.into().into(),
        }));
    }
}

#[cfg(test)]
mod tests {
    use papo_chat::credentials;
    use papo_protocol::Outcome;

    use super::*;

    /// A refused entry would be cheaper than a real one, and a wrong erasure would leave work to the measured start.
    #[test]
    fn the_chat_accepts_every_entry_and_erases_the_same_texts() {
        let (team, founding) = Team::found(20, WallTime::UNIX_EPOCH);
        let mut generator = Generator::after(founding.last().expect("it is founded"), &team, 1);
        (0..2_000).for_each(|_| generator.talk());
        generator.page_with_reactions();
        generator.unread();
        generator.mark_all_read();

        let (mut chat, mut erasures) = (ChatState::new(), Vec::new());
        for entry in founding.iter().chain(&generator.entries) {
            let applied = chat.apply(entry);
            assert_eq!((applied.outcome, applied.retry_of), (Outcome::Done, None), "{entry:?}");
            erasures.extend(applied.erasures());
        }
        assert!(!erasures.is_empty());
        assert_eq!(erasures, generator.erasures);
        assert!(credentials::verify_session(&chat, &team.session, WallTime::UNIX_EPOCH).is_some());
    }
}
