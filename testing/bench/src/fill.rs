//! Makes a history of any size. It is written straight to the disks of stopped servidores, which is much faster than requests.

use std::sync::{Arc, mpsc};
use std::time::Duration;

use papo_core::chat::operation::{React, SendToChannel};
use papo_core::chat::{ChatState, NameResolver, Operation};
use papo_core::log::{DiskWrite, Entry, Index, Name, RequestId, Salt};
use papo_kit::cluster::{Cluster, PATIENCE};
use papo_kit::{PlainClient, until};
use papo_service::Failure;
use papo_store::{Store, StoreEvent, StoreThreads};
use papo_wire::names;
use serde_json::{Value, json};

use crate::Bench;
use crate::system::CHANNEL;

/// The channels of the reader whose unread messages are counted.
pub(crate) const CONVERSATIONS: u64 = 200;
/// The messages of a page.
pub(crate) const PAGE: u64 = 50;
/// How many pages, spread over the channel, have reactions.
const PAGES_WITH_REACTIONS: u64 = 20;
/// Each message of such a page gets these, from one person each.
const REACTIONS: [(&str, &str); 3] = [("ana", "👍"), ("bia", "👍"), ("caio", "🎉")];
/// How many entries are written at once.
const BATCH: usize = 10_000;
/// How long servidores may take to read and index a million entries.
const PER_MILLION: Duration = Duration::from_secs(300);

/// What the measurements need to know of the history.
pub(crate) struct History {
    /// The session of a member of [`CONVERSATIONS`] channels.
    pub(crate) session: String,
    /// The unread messages in each of them.
    pub(crate) unread: u64,
    /// The index after each page that has reactions.
    pub(crate) pages: Vec<Index>,
}

/// Adds the messages, the reactions and the conversations.
pub(crate) fn fill(system: &mut Cluster, bench: &Bench) -> Result<History, Failure> {
    let messages = bench.settings.messages.max(PAGE);
    eprintln!("papo bench: writing {messages} messages");
    let session = introduce(&mut PlainClient::new(system.port("broker-1")))?;
    let servidores = system.servidores();
    until("all servidores have applied the same log", PATIENCE, || {
        let statuses: Option<Vec<_>> = servidores.iter().map(|name| system.status(name)).collect();
        let statuses = statuses?;
        statuses
            .iter()
            .all(|status| (status.applied, status.last) == (statuses[0].last, statuses[0].last))
            .then_some(())
    });
    for name in &servidores {
        system.process(name).kill9();
    }

    let mut disks = Disks::open(system)?;
    let (text, mut pages) = ("x".repeat(bench.settings.bytes), Vec::new());
    let say = |channel: &str| SendToChannel::new(name(channel).into(), text.as_str().into());
    let between_pages = (messages / PAGES_WITH_REACTIONS).max(PAGE);
    for number in 1..=messages {
        let last = disks.append(bench, "ana", say(CHANNEL))?;
        if number % between_pages == 0 {
            pages.push(last + 1);
            for (target, (user, emoji)) in
                (last + 1 - PAGE..=last).flat_map(|it| REACTIONS.map(|by| (it, by)))
            {
                let channel = Some(name(CHANNEL).into());
                disks.append(bench, user, React { channel, ..React::new(target, emoji, false) })?;
            }
        }
    }
    let unread = (messages / 10_000).max(1);
    for number in 0..unread * CONVERSATIONS {
        disks.append(bench, "bia", say(&conversation(number % CONVERSATIONS)))?;
    }
    let last = disks.close()?;

    for name in &servidores {
        system.process(name).start();
    }
    until("the servidores have read the history", PATIENCE + PER_MILLION.mul_f64(last as f64 / 1e6), || {
        let has_it = |name: &String| system.status(name).is_some_and(|status| status.applied >= last);
        (bench.shutdown.is_requested() || servidores.iter().all(has_it)).then_some(())
    });
    bench.go_on()?;
    system.wait_until_whole();
    Ok(History { session, unread, pages })
}

fn name(display: &str) -> Name {
    names::refer(display).expect("it is a name")
}

fn conversation(number: u64) -> String {
    format!("conversa-{number}")
}

/// Creates the people and the channels, and returns the reader's session.
fn introduce(client: &mut PlainClient) -> Result<String, Failure> {
    let mut ask = |service: &str, data: Value| match client.ask(service, &data, PATIENCE) {
        Some(answer) if answer.is_ok() => Ok(answer.data),
        answer => Err(Failure::failed(format!("`{service}` failed: {answer:?}"))),
    };
    for (user, _) in REACTIONS {
        ask("login", json!({ "user": user }))?;
    }
    let session = ask("login", json!({"user": "leitora"}))?["session"].take();
    for channel in (0..CONVERSATIONS).map(conversation) {
        ask("channel", json!({ "channel": channel }))?;
        ask("join", json!({"channel": channel, "session": session}))?;
    }
    serde_json::from_value(session).map_err(Failure::failed)
}

/// The disks of all servidores, which hold the same log.
struct Disks {
    stores: Vec<(StoreThreads, mpsc::Receiver<StoreEvent>)>,
    chat: ChatState,
    last: Arc<Entry>,
    unwritten: Vec<Arc<Entry>>,
    writes: u64,
}

impl Disks {
    fn open(system: &Cluster) -> Result<Self, Failure> {
        let (mut stores, mut chat, mut last) = (Vec::new(), ChatState::new(), None::<Entry>);
        for servidor in system.servidores() {
            let store = Store::open(system.data(&servidor)).map_err(Failure::disk)?;
            if let Some(last) = &last {
                if store.last() != last.position() {
                    return Err(Failure::failed("there was an election just before the servidores stopped"));
                }
            } else {
                let replay = |entry: Entry| {
                    chat.apply(&entry);
                    last = Some(entry);
                };
                store.reader().and_then(|log| log.scan(1, replay)).map_err(Failure::disk)?;
            }
            let (events, received) = mpsc::channel();
            stores
                .push((store.start(move |event| drop(events.send(event))).map_err(Failure::disk)?, received));
        }
        let last = Arc::new(last.ok_or_else(|| Failure::failed("the log is empty"))?);
        Ok(Self { stores, chat, last, unwritten: Vec::new(), writes: 0 })
    }

    /// Returns the index of the entry.
    fn append(
        &mut self,
        bench: &Bench,
        author: &str,
        operation: impl Into<Operation>,
    ) -> Result<Index, Failure> {
        let index = self.last.index + 1;
        let (salt, payload) = (Salt(u128::from(index).to_le_bytes()), operation.into().into());
        let (author, payload) =
            NameResolver::default().resolve(&self.chat, index, Some(&name(author)), payload, salt);
        self.last = Arc::new(Entry {
            index,
            epoch: self.last.epoch,
            lamport: self.last.lamport.tick(),
            time: self.last.time,
            author,
            is_authenticated: true,
            request_id: Some(RequestId::Broker { incarnation: 0, counter: index }),
            payload,
        });
        self.unwritten.push(Arc::clone(&self.last));
        if self.unwritten.len() == BATCH {
            bench.go_on()?;
            self.write()?;
        }
        Ok(index)
    }

    fn write(&mut self) -> Result<(), Failure> {
        let (entries, committed) = (std::mem::take(&mut self.unwritten), self.last.index);
        let after = committed - entries.len() as Index;
        self.writes += 1;
        for (store, _) in &self.stores {
            store
                .writer
                .submit(self.writes, DiskWrite::Append { after, entries: entries.clone(), committed });
        }
        self.stores.iter().try_for_each(|(_, events)| match events.recv() {
            Ok(StoreEvent::Durable { .. }) => Ok(()),
            event => Err(Failure::disk(format!("the history cannot be written: {event:?}"))),
        })
    }

    /// Returns the last index.
    fn close(mut self) -> Result<Index, Failure> {
        if !self.unwritten.is_empty() {
            self.write()?;
        }
        Ok(self.last.index)
    }
}
