//! Everything that an account receives, in the order of the log.
//!
//! Records come from `sync`, whose pages are in the order of the log across all conversations. So one index says what a client has
//! ([`Position`]), and a backlog of any length is read only as fast as the client takes it. A session of the account passes on
//! signals, and says when there is something to read.

mod bots;

use std::collections::{BTreeSet, HashMap};
use std::sync::Arc;
use std::time::Duration;

use papo_client::query::{Lookup, PAGE_ITEMS, QueryReply, Unread};
use papo_client::{
    Answer, Ask, ConversationName, Event, Failure, Reason, Record, RequestExtras, RequestId, RequestOutcome,
    Saved, Signal,
};
use papo_protocol::clock::WallTime;
use papo_protocol::log::Index;
use papo_protocol::wire::reply::{Reply, SyncPage};
use papo_protocol::wire::request::{Body, Request};
use papo_protocol::{InteractionState, TOKEN_PREFIX};
use tokio::time::{Instant, sleep_until};

use self::bots::Account;
pub(crate) use self::bots::BotItem;
use super::changes::Read;
use super::people::Person;
use super::position::{Position, digest};
use super::{Changes, Feed};
use crate::memory::Lease;

/// The longest time between two reads, each of which also checks the bearer.
const QUIET: Duration = Duration::from_secs(10);
/// The shortest time between two reads. In a busy channel, each brings many messages.
const BUSY: Duration = Duration::from_millis(20);
/// The time before a read is repeated.
const AGAIN: Duration = Duration::from_secs(1);

/// The most records of one read with whole messages. Each may bring two of them, so the queue of a slow client holds fewer.
const WHOLE_ITEMS: usize = Lookup::MAX_TARGETS / 2;

/// What a reader brings. A bot gets its commands and presses in each form.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Form {
    /// Records and signals.
    Records,
    /// The same, with the messages that each record has changed.
    WholeMessages,
    /// Only the core's events for bots.
    BotEvents,
}

/// What an account receives.
pub(crate) enum Item {
    /// With its changes, if the reader wants whole messages.
    Record(Box<Record>, Option<Changes>),
    Signal(Signal),
    Bot(Box<BotItem>),
    /// The chat was restored, and has nothing of what came after the item's position.
    Restored,
    /// The bearer is no longer valid. Nothing follows.
    Closed,
}

/// The reader of one connection.
pub(crate) struct LogReader {
    feed: Arc<Feed>,
    bearer: String,
    user: String,
    form: Form,
    account: Account,
    person: Person,
    position: Position,
    /// The highest index that the next read must reflect.
    seen: Index,
    /// The last record that the session has received.
    noticed: Index,
    /// The index at which the account joined each channel, as far as that was needed.
    joined: HashMap<String, Index>,
    items: Vec<(Position, Item)>,
    /// An entry after the items that a bot's position should pass.
    passed: Option<Index>,
    /// When the last read ended; `None` before the first.
    read: Option<Instant>,
    /// When the next read is due.
    due: Instant,
    /// The bearer may have been revoked, which a servidor that lags behind does not know at once.
    is_suspect: bool,
    has_ended: bool,
}

/// Returns the account's name, the digest of the cluster's id, and the index after which the session notices records.
async fn log_in(person: &mut Person, bearer: &str) -> Result<(String, u32, Index), Failure> {
    let saved = Some(Saved { token: bearer.to_owned(), ..Saved::default() });
    let login = Ask::Login { user: String::new(), saved, password: None, invitation: None, register: false };
    match person
        .settle(RequestId::random(), login, RequestExtras::default())
        .await
        .map(|answered| (answered.outcome, answered.index))
    {
        Some((RequestOutcome::Stored(Answer::Done(_, done)), index)) => {
            Ok((done.user.unwrap_or_default(), digest(&done.cluster.unwrap_or_default()), index))
        }
        Some((RequestOutcome::Refused(_), _)) => Err(Failure::new(None, Reason::InvalidSession)),
        _ => Err(Failure::new(None, Reason::Unavailable)),
    }
}

impl LogReader {
    /// Logs in, and continues after `last` if that is of this chat. Otherwise it begins at the index and time of `start`.
    pub(crate) async fn open(
        feed: &Arc<Feed>,
        bearer: &str,
        lease: Lease,
        last: Option<Position>,
        start: (Index, WallTime),
        form: Form,
    ) -> Result<Self, Failure> {
        let mut person = feed.people.join_within(lease, false);
        let (user, cluster, logged_in) = log_in(&mut person, bearer).await?;
        let own = last.filter(|last| last.cluster == cluster);
        let position = own.unwrap_or(Position { index: start.0, at: start.1, cluster });
        Ok(Self {
            feed: Arc::clone(feed),
            bearer: bearer.to_owned(),
            user,
            form,
            account: if bearer.starts_with(TOKEN_PREFIX) { Account::Unknown } else { Account::Person },
            person,
            position,
            seen: logged_in.max(position.index),
            noticed: 0,
            joined: HashMap::new(),
            items: Vec::new(),
            passed: None,
            read: None,
            due: Instant::now(),
            is_suspect: false,
            has_ended: false,
        })
    }

    /// The account's name.
    pub(crate) fn user(&self) -> &str {
        &self.user
    }

    pub(crate) const fn position(&self) -> Position {
        self.position
    }

    /// Moves the position to before the first record since a time of the chat.
    pub(crate) async fn go_back_to(&mut self, time: WallTime) -> Result<(), Failure> {
        let lookup = Lookup { before: Some(time.as_micros()), ..Lookup::default() };
        let last = match self.call(Body::read(lookup)).await.answer {
            Ok(Answer::Read(QueryReply::Lookup(reply))) => reply.last_before,
            _ => None,
        };
        self.position.index = last.ok_or_else(|| Failure::new(None, Reason::Unavailable))?;
        Ok(())
    }

    /// Waits for at least one item, or for an entry that a bot has passed. Each item has the position from which to continue after it.
    /// Returns `None` when the reader has ended.
    pub(crate) async fn next(&mut self) -> Option<Vec<(Position, Item)>> {
        while self.items.is_empty() && self.passed.is_none() {
            if self.has_ended {
                return None;
            }
            self.advance().await;
        }
        Some(std::mem::take(&mut self.items))
    }

    /// Reads nothing, but keeps the session's queue empty. Returns when the reader has ended. Cancelling it loses nothing.
    pub(crate) async fn idle(&mut self) {
        while !self.has_ended {
            match self.person.next().await {
                Some(event) => self.notice(event),
                None => self.has_ended = true,
            }
        }
    }

    async fn advance(&mut self) {
        let event = tokio::select! {
            biased;
            event = self.person.next() => Some(event),
            () = sleep_until(self.due) => None,
        };
        match event {
            Some(Some(event)) => self.notice(event),
            // The client is too slow for the session's queue. It loses no record if it resumes.
            Some(None) => self.has_ended = true,
            None => self.read().await,
        }
    }

    fn notice(&mut self, event: Event) {
        match event {
            Event::Message(shown) if shown.record.index <= self.position.index => return,
            Event::Message(shown) => self.noticed = self.noticed.max(shown.record.index),
            Event::Signal(Signal::Interaction { interaction, state: InteractionState::Waiting, .. }) => {
                self.noticed = self.noticed.max(interaction);
            }
            Event::Signal(Signal::MemberJoined { at, .. } | Signal::BotEvent { at, .. })
                if self.form == Form::BotEvents =>
            {
                self.noticed = self.noticed.max(at);
            }
            Event::Signal(_) if self.form == Form::BotEvents => return,
            Event::Signal(Signal::BotEvent { .. }) => return,
            Event::Signal(signal) => {
                let is_of_person = matches!(signal, Signal::Person { .. });
                self.push(Item::Signal(signal));
                if !is_of_person {
                    return;
                }
                self.is_suspect = true;
            }
            Event::SessionRejected(_) => return self.close(),
            _ => {}
        }
        self.due = self.due.min(self.read.map_or(self.due, |read| read + BUSY));
    }

    /// Reads the next page, and decides when to read again.
    async fn read(&mut self) {
        let read = match self.form {
            Form::Records => self.read_records(PAGE_ITEMS).await,
            Form::WholeMessages => self.read_records(WHOLE_ITEMS).await,
            Form::BotEvents => self.read_bot_events().await,
        };
        let pause = match read {
            Ok(pause) => pause,
            Err(failure) if failure.reason == Reason::Ahead => {
                (self.seen, self.noticed) = (0, 0);
                None
            }
            Err(failure) if !failure.reason.is_worth_a_retry() => return self.close(),
            Err(_) => None,
        };
        self.read = pause.map(|_| Instant::now()).or(self.read);
        self.due = Instant::now() + pause.unwrap_or(AGAIN);
    }

    /// The time of the position. It is rounded up, because replies carry the time less precisely than the log.
    fn known_until(&self) -> WallTime {
        self.position.at.plus(Duration::from_millis(1))
    }

    async fn read_records(&mut self, limit: usize) -> Result<Option<Duration>, Failure> {
        let reply = self.call(Body::sync(self.position.index, Some(self.known_until()), limit)).await;
        Ok(match reply.answer? {
            // The cluster's id may have changed too. The client's next request finds out.
            Answer::Sync(page) if page.restored.is_some() && self.read.is_some() => {
                self.has_ended = true;
                None
            }
            Answer::Sync(page) => self.take(page, reply.time).await,
            _ => None,
        })
    }

    /// Queues the records of a page. Returns the time until the next read, or `None` if this one must be repeated.
    async fn take(&mut self, page: SyncPage, at: WallTime) -> Option<Duration> {
        self.joined.retain(|name, _| page.channels.iter().any(|channel| channel.of.name() == name));
        let records = || page.messages.iter().map(|message| &message.record);
        if records().any(|record| self.joined_at(record).is_none()) {
            self.learn_joins(&page).await?;
        }
        let targets: BTreeSet<_> = records().flat_map(Record::changed_messages).collect();
        let has_whole_messages = self.form == Form::WholeMessages;
        let needs_lookup = has_whole_messages && !targets.is_empty();
        let read = if needs_lookup { Some(self.look_up(targets, page.upto).await?) } else { None };
        let since = page.restored.unwrap_or(self.position.index);
        let (mut items, upto) = self.read_interactions(since, page.upto).await?;
        self.position.at = at;
        if let Some(index) = page.restored {
            (self.position.index, self.seen) = (index, 0);
            self.push(Item::Restored);
        }
        let is_empty = page.messages.is_empty();
        for record in page.messages.into_iter().map(|message| message.record) {
            if self.joined_at(&record).is_none_or(|joined| joined <= record.index) {
                let changes = has_whole_messages.then(|| Changes::of(&record, |_| read.as_ref()));
                items.push((record.index, Item::Record(Box::new(record), changes)));
            }
        }
        items.sort_by_key(|(index, _)| *index);
        for (index, item) in items.into_iter().filter(|(index, _)| *index <= upto) {
            self.position.index = index;
            self.push(item);
        }
        self.position.index = self.position.index.max(upto);
        Some(self.pause_after(upto, page.more || upto < page.upto, is_empty))
    }

    /// The time from a page that ends at `upto` until the next read.
    fn pause_after(&mut self, upto: Index, more: bool, is_empty: bool) -> Duration {
        if more || upto < self.noticed {
            if is_empty { BUSY } else { Duration::ZERO }
        } else if std::mem::take(&mut self.is_suspect) {
            AGAIN
        } else {
            QUIET
        }
    }

    /// The index from which on the account receives the record's conversation, if that is known.
    fn joined_at(&self, record: &Record) -> Option<Index> {
        match record.conversation() {
            Some(ConversationName::Channel(channel)) => self.joined.get(&channel).copied(),
            _ => Some(0),
        }
    }

    /// `sync` also returns what a channel had before the account joined it. A bot must not take that for new commands.
    async fn learn_joins(&mut self, page: &SyncPage) -> Option<()> {
        self.seen = self.seen.max(page.upto);
        let conversations = match self.call(Body::read(Unread {})).await.answer {
            Ok(Answer::Read(QueryReply::Unread(counts))) => counts.conversations,
            Err(failure) if failure.reason.is_worth_a_retry() => return None,
            _ => Vec::new(),
        };
        let known: HashMap<_, _> =
            conversations.into_iter().filter_map(|it| Some((it.channel?, it.joined))).collect();
        for channel in page.channels.iter().map(|channel| channel.of.name()) {
            self.joined.entry(channel.to_owned()).or_insert_with(|| known.get(channel).copied().unwrap_or(0));
        }
        Some(())
    }

    /// Reads the messages that the records up to `upto` have changed. Returns `None` if those must be read again.
    async fn look_up(&mut self, targets: BTreeSet<Index>, upto: Index) -> Option<Read> {
        self.seen = self.seen.max(upto);
        let _turn = self.feed.reading.take(1).await;
        self.feed.lookups.read(&self.bearer, Vec::from_iter(targets), self.seen.max(self.noticed)).await
    }

    async fn call(&self, body: Body) -> Reply {
        let _turn = self.feed.reading.take(1).await;
        self.feed.people.call(self.request(body)).await
    }

    fn request(&self, body: Body) -> Request {
        let seen = self.seen.max(self.noticed);
        Request { session: Some(self.bearer.clone()), seen, ..Request::new(body) }
    }

    fn push(&mut self, item: Item) {
        self.items.push((self.position, item));
    }

    fn close(&mut self) {
        self.push(Item::Closed);
        self.has_ended = true;
    }
}
