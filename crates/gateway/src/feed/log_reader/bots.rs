//! What a [`LogReader`] reads for bots alone.

use std::sync::Arc;
use std::time::Duration;

use papo_client::operation::Listen;
use papo_client::query::{BotEvent, BotEventPage, BotEvents, LastingIds, Limit, QueryReply};
use papo_client::{Answer, Failure, Reason, Refusal};
use papo_protocol::clock::{WallTime, timestamp};
use papo_protocol::log::Index;
use papo_protocol::wire::request::Body;
use tokio::time::{Instant, timeout_at};

use super::{Form, Item, LogReader};

/// The most events of one read. All of them are sent at once, so that none waits in the gateway while it is being erased.
const EVENTS: usize = 50;

/// Whose stream of records it is. Only a chat that has commands tells.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Account {
    Unknown,
    Person,
    Bot,
}

/// An event for a bot.
pub(crate) struct BotItem {
    pub(crate) event: BotEvent,
    pub(crate) ids: Arc<LastingIds>,
    /// Whether the bot has named its subscriptions.
    pub(crate) is_subscribed: bool,
    pub(crate) has_settings: bool,
    /// When a command or a press expires.
    pub(crate) deadline: Option<Instant>,
}

impl BotItem {
    /// Whether it must no longer be sent.
    pub(crate) fn is_late(&self) -> bool {
        self.deadline.is_some_and(|deadline| deadline <= Instant::now())
    }
}

/// A page of events, with the chat's time and a moment that is no later than that.
struct Page {
    reply: BotEventPage,
    time: WallTime,
    asked: Instant,
}

impl Page {
    fn into_items(self) -> impl Iterator<Item = Box<BotItem>> {
        let Self { reply, time, asked } = self;
        let ids = Arc::new(reply.ids);
        let left = move |end: WallTime| Duration::from_nanos(end.nanos_after(time).try_into().unwrap_or(0));
        reply.events.into_iter().map(move |event| {
            let deadline = event.expires.as_deref().and_then(timestamp::parse).map(|end| asked + left(end));
            Box::new(BotItem {
                event,
                ids: Arc::clone(&ids),
                is_subscribed: reply.subscribed,
                has_settings: reply.has_settings,
                deadline,
            })
        })
    }
}

impl LogReader {
    /// Returns the entry after the last items that was no event for the bot, if there is one.
    pub(crate) const fn take_passed(&mut self) -> Option<Index> {
        self.passed.take()
    }

    /// Queues a page of [`Form::BotEvents`]. Returns the time until the next read.
    pub(super) async fn read_bot_events(&mut self) -> Result<Option<Duration>, Failure> {
        let _passed = timeout_at(self.feed.pace.reserve(Instant::now()), self.idle()).await;
        let page = self.ask_for_bot(self.position.index).await?;
        let BotEventPage { upto, more, restored, .. } = page.reply;
        if restored {
            self.has_ended = true;
            return Ok(None);
        }
        let has_stalled = upto <= self.position.index;
        self.position.at = page.time;
        self.passed = page.reply.passed;
        for item in page.into_items() {
            self.position.index = item.event.index;
            self.push(Item::Bot(item));
        }
        self.position.index = self.position.index.max(upto);
        Ok(Some(self.pause_after(upto, more, has_stalled)))
    }

    /// Returns the commands and presses that belong among the records up to `upto`, and the index up to which they are complete.
    /// Returns `None` if the records must be read again.
    pub(super) async fn read_interactions(
        &mut self,
        since: Index,
        upto: Index,
    ) -> Option<(Vec<(Index, Item)>, Index)> {
        if self.account == Account::Person {
            return Some((Vec::new(), upto));
        }
        self.seen = self.seen.max(upto);
        let page = match self.ask_for_bot(since).await {
            Err(failure) if failure.reason == Refusal::NotABot.into() => {
                self.account = Account::Person;
                return Some((Vec::new(), upto));
            }
            page => page.ok()?,
        };
        if std::mem::replace(&mut self.account, Account::Bot) == Account::Unknown && !page.reply.listens {
            // Events must flow even while nothing can be written, so the answer is not awaited.
            drop(self.feed.people.call(self.request(Body::Write(Listen::new(false).into()))));
        }
        let complete = upto.min(page.reply.upto);
        let items = page.into_items().map(|item| (item.event.index, Item::Bot(item)));
        Some((items.collect(), complete))
    }

    async fn ask_for_bot(&self, since: Index) -> Result<Page, Failure> {
        let query = BotEvents {
            since,
            with_interact: true,
            interactions_only: self.form != Form::BotEvents,
            at: (self.form == Form::BotEvents).then(|| self.known_until()),
            limit: Limit::new(EVENTS),
            ..BotEvents::default()
        };
        let asked = Instant::now();
        let reply = self.call(Body::read(query)).await;
        match reply.answer? {
            Answer::Read(QueryReply::BotEvents(page)) => Ok(Page { reply: *page, time: reply.time, asked }),
            _ => Err(Failure::new(None, Reason::Internal)),
        }
    }
}
