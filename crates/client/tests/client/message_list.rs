//! A fetch plus later records equals a fresh fetch.

mod chat;

use std::collections::VecDeque;
use std::sync::Arc;

use papo_client::operation::{
    Color, ColorChange, DeleteAccount, DeleteMessage, EditMessage, Extensions, Mentions, Pin, React,
    SendMessage, SendToChannel, SetPassword,
};
use papo_client::query::{Limit, MessagePage, Messages, PAGE_ITEMS};
use papo_client::{MessageList, Operation, Record};
use papo_protocol::log::Index;
use papo_protocol::{FileInfo, PasswordHash};
use proptest::prelude::*;

use self::chat::{Chat, USERS, name};

/// Ana's list, and the pages and records that are on their way to it.
struct World {
    chat: Chat,
    random: fastrand::Rng,
    /// The conversation of the list: `geral`, or the one with Bia.
    is_private: bool,
    posted: Vec<Index>,
    records: VecDeque<Arc<Record>>,
}

/// How far the request for a page is.
enum Fetch {
    Idle,
    Sent(Messages),
    Answered(Index, Box<MessagePage>),
}

impl World {
    fn new(seed: u64, is_private: bool) -> Self {
        let random = fastrand::Rng::with_seed(seed);
        Self { chat: Chat::new(), random, is_private, posted: Vec::new(), records: VecDeque::new() }
    }

    fn conversation(&self) -> Messages {
        let (channel, with) =
            if self.is_private { (None, Some("BIA".into())) } else { (Some("Geral".into()), None) };
        Messages { channel, with, ..Messages::default() }
    }

    fn write(&mut self, user: &str, operation: impl Into<Operation>) {
        let Some(record) = self.chat.write(user, operation) else { return };
        if record.operation.text().is_some() {
            self.posted.push(record.index);
        }
        let to = record.conversation().expect("it is published");
        if record.from == "ana" || !["bia", "eva"].contains(&to.name()) {
            self.records.push_back(record);
        }
    }

    fn post(&mut self, user: &str, is_elsewhere: bool, extensions: Extensions) {
        let message = format!("text {}", self.posted.len()).into();
        if self.is_private {
            let dst = if is_elsewhere {
                "eva"
            } else if user == "ana" {
                "bia"
            } else {
                "ana"
            };
            self.write(user, SendMessage { dst: name(dst).into(), message, extensions });
        } else {
            let channel = name(if is_elsewhere { "obras" } else { "geral" }).into();
            self.write(user, SendToChannel { channel, message, extensions });
        }
    }

    fn write_anything(&mut self) {
        let random = &mut self.random;
        let user = USERS[random.usize(..5) % USERS.len()];
        // The first messages are chosen more often, so that much happens to each.
        let among = random.usize(1..=self.posted.len());
        let target = self.posted[random.usize(..among)];
        let mentions = Mentions(USERS[..random.usize(..3)].iter().map(|user| name(user).into()).collect());
        let (is_rare, emoji) = (random.u8(..4) == 0, ["👍", "👍🏽", "🎉"][random.usize(..3)]);
        match random.u8(..13) {
            0..=2 => self.post(user, is_rare, Extensions { mentions, ..Extensions::default() }),
            3..=5 => self.post(user, false, Extensions { mentions, ..Extensions::reply(target) }),
            6 | 7 => {
                let text = format!("edit {}", random.u16(..)).into();
                let color = random.bool().then(|| Color([random.u8(..); 3]));
                let color = if random.bool() { ColorChange::To(color) } else { ColorChange::Keep };
                self.write(user, EditMessage { mentions, color, ..EditMessage::new(target, text) });
            }
            8 | 9 => self.write(user, React::new(target, emoji, is_rare)),
            10 => self.write(user, Pin::new(target, is_rare)),
            _ => {
                let target = self.posted[random.usize(..self.posted.len())];
                self.write(user, DeleteMessage::new(target));
            }
        }
    }

    fn deliver(&mut self, list: &mut MessageList) {
        let Some(record) = self.records.pop_front() else { return };
        let is_missed = self.random.bool();
        list.apply(&if is_missed { self.chat.missed(record.index, self.random.bool()) } else { record });
    }

    fn advance(&mut self, list: &mut MessageList, fetch: Fetch) -> Fetch {
        match fetch {
            Fetch::Idle if list.is_stale() => Fetch::Sent(list.first_page()),
            Fetch::Idle => {
                let query = if self.random.bool() { list.older_page() } else { list.newer_page() };
                query.map_or(Fetch::Idle, Fetch::Sent)
            }
            Fetch::Sent(query) => {
                let (index, page) = self.chat.fetch(&query);
                Fetch::Answered(index, Box::new(page))
            }
            Fetch::Answered(index, page) => {
                list.add_page(index, *page);
                Fetch::Idle
            }
        }
    }

    /// Delivers all records, fetches what the list lacks, and compares it with a fresh page of everything.
    fn check(&mut self, list: &mut MessageList, everything: &Messages) {
        while !self.records.is_empty() {
            self.deliver(list);
        }
        let mut query = list.is_stale().then(|| list.first_page());
        while let Some(query) = query.take().or_else(|| list.older_page()).or_else(|| list.newer_page()) {
            let (index, page) = self.chat.fetch(&query);
            list.add_page(index, page);
        }
        let (_, mut fresh) =
            self.chat.fetch(&Messages { limit: Limit::new(PAGE_ITEMS), ..everything.clone() });
        for message in fresh.messages.iter_mut().chain(&mut fresh.root) {
            *message = message.clone().without_details();
            // A list cannot know the reply before one that was deleted.
            message.last_reply.take_if(|_| list.get(message.index).is_some_and(|it| it.last_reply.is_none()));
        }
        assert_eq!(list.messages().cloned().collect::<Vec<_>>(), fresh.messages);
        assert_eq!(list.root(), fresh.root.as_ref());
    }
}

proptest! {
    #![proptest_config(papo_fuzz::cases(300))]

    #[test]
    fn properties_a_fetch_plus_later_records_equals_a_fresh_fetch(
        seed: u64,
        is_private: bool,
        kind in 0..3,
        start in 0..4,
        limit in 1..12_usize,
        before in 0..40,
        steps in 0..300,
    ) {
        let mut world = World::new(seed, is_private);
        world.post("ana", false, Extensions::default());
        let thread = (kind == 1).then_some(world.posted[0]);
        let everything = Messages { thread, pinned: kind == 2, ..world.conversation() };
        (0..before).for_each(|_| world.write_anything());
        let at = Some(world.posted[world.random.usize(..world.posted.len())]);
        let [around, after, before] = [1, 2, 3].map(|kind| at.filter(|_| kind == start));
        let query = Messages { around, after, before, limit: Limit::new(limit), ..everything.clone() };
        let mut list = MessageList::new("ana", query);
        let mut fetch = Fetch::Sent(list.first_page());
        for _ in 0..steps {
            match world.random.u8(..40) {
                0..=14 => world.write_anything(),
                15..=33 => world.deliver(&mut list),
                34 => list.keep_newest(world.random.usize(..10)),
                _ => fetch = world.advance(&mut list, fetch),
            }
        }
        while !matches!(fetch, Fetch::Idle) {
            fetch = world.advance(&mut list, fetch);
        }
        world.check(&mut list, &everything);
    }
}

#[test]
fn older_messages_can_be_fetched_after_sixty_deletions_in_a_row() {
    let mut world = World::new(1, false);
    (0..70).for_each(|_| world.post("ana", false, Extensions::default()));
    let query = Messages { limit: Limit::new(60), ..world.conversation() };
    let mut list = MessageList::new("ana", query.clone());
    let (index, page) = world.chat.fetch(&list.first_page());
    list.add_page(index, page);
    for target in world.posted.split_off(10) {
        world.write("ana", DeleteMessage::new(target));
    }
    world.check(&mut list, &query);
    assert_eq!(list.messages().count(), 10);
}

#[test]
fn a_message_keeps_its_files_until_it_is_deleted() {
    let mut world = World::new(1, false);
    let mut list = MessageList::new("ana", world.conversation());
    let (index, page) = world.chat.fetch(&list.first_page());
    list.add_page(index, page);
    world.post("ana", false, Extensions::default());
    let (root, file) = (world.posted[0], FileInfo { name: "a.png".to_owned(), ..FileInfo::default() });
    let posted = Arc::make_mut(&mut world.records[0]).operation.extensions_mut().expect("it is a message");
    posted.files.push(file.clone().into());
    // The reply keeps the deleted message in the list.
    world.post("bia", false, Extensions::reply(root));
    world.write("ana", EditMessage::new(root, "better".into()));
    world.write("ana", DeleteMessage::new(root));
    for files in [1, 1, 1, 0] {
        list.apply(&world.records.pop_front().expect("it was published"));
        assert_eq!(list.get(root).expect("it is listed").files, vec![file.clone(); files]);
    }
    assert_eq!(list.get(root).and_then(|it| it.last_reply.as_ref()).map(|it| &*it.user), Some("bia"));
}

#[test]
fn the_list_of_a_deleted_account_takes_the_edits_of_its_own_messages_only() {
    let mut world = World::new(1, true);
    world.post("ana", false, Extensions::default());
    let (_, opened) = world.chat.fetch(&world.conversation());
    world.chat.write("ana", SetPassword { hash: Some(PasswordHash::new("$argon2id$")) });
    world.chat.write("bia", DeleteAccount::default());
    let link = Some(opened.messages[0].link.clone());
    let mut list = MessageList::new("ana", Messages { link, ..Messages::default() });
    let (index, page) = world.chat.fetch(&list.first_page());
    list.add_page(index, page);
    let of_eva =
        world.chat.write("eva", SendMessage::new(name("ana").into(), "adeus".into())).expect("it is sent");
    world.chat.write("eva", DeleteAccount::default());
    assert!(!list.apply(&world.chat.missed(of_eva.index, false)));
    assert!(list.apply(
        &world.chat.write("ana", EditMessage::new(world.posted[0], "better".into())).expect("it is hers")
    ));
    assert!(list.messages().map(|message| message.message.as_deref()).eq([Some("better")]));
}

#[test]
fn expired_messages_leave_the_list() {
    let mut world = World::new(1, false);
    (0..3).for_each(|_| world.post("ana", false, Extensions::default()));
    world.post("bia", false, Extensions::reply(world.posted[1]));
    let mut list = MessageList::new("ana", world.conversation());
    let (index, page) = world.chat.fetch(&list.first_page());
    let (channel, times) = (page.channel.clone(), [1, 2].map(|at| page.messages[at].timestamp.clone()));
    list.add_page(index, page);
    let expired =
        |channel, at: usize| papo_client::Signal::Expired { channel, with: None, before: times[at].clone() };
    assert!(!list.signalled(&expired(Some("outro".to_owned()), 1)));
    assert!(list.signalled(&expired(channel.clone(), 0)) && !list.is_stale());
    assert!(list.signalled(&expired(channel, 1)) && list.is_stale(), "its reply may be young");
    assert!(list.messages().map(|message| message.index).eq([world.posted[2]]));
}
