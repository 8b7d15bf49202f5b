//! Reads the events of one shift, a page at a time, and only while the connection has room for them.

use std::collections::VecDeque;
use std::time::Duration;

use futures::StreamExt;
use futures::stream::{self, BoxStream};
use papo_client::query::{BotEvent, BotEventKind, BotEvents, LastingIds, PAGE_ITEMS};
use papo_protocol::clock::{WallTime, timestamp};
use papo_protocol::log::{Index, NameKind};
use tokio::sync::watch;
use tokio::time::timeout;

use super::directory::Directory;
use crate::feed::{BotItem, EventKey, Form, Item, LogReader, Shift};
use crate::memory::Lease;
use crate::routes::slack::call::Caller;
use crate::routes::slack::names::Names;
use crate::routes::slack::{shapes, typed};

/// How long a backlog waits. Hubot and Errbot load their listeners only after `hello`, and acknowledge what comes meanwhile.
pub(super) const WARM_UP: Duration = Duration::from_secs(2);

/// Events that are delivered for the first time.
pub(super) struct Page {
    pub(super) items: VecDeque<BotItem>,
    pub(super) context: Context,
    /// The position after them.
    pub(super) end: Index,
}

/// Events that were read again, so that no retry has a text which was erased since.
pub(super) struct Repeated {
    /// What was asked for, as far as the page has come.
    pub(super) keys: Vec<EventKey>,
    pub(super) events: Vec<BotEvent>,
    pub(super) context: Context,
}

/// What the translation of some events needs.
#[derive(Default)]
pub(super) struct Context {
    pub(super) names: Names,
    pub(super) directory: Directory,
    /// Whether the bot has named its subscriptions.
    pub(super) is_subscribed: bool,
}

impl Context {
    async fn fetch(
        caller: &Caller,
        events: Vec<&BotEvent>,
        known: LastingIds,
        is_subscribed: bool,
    ) -> Option<Self> {
        let mut names = Names::new(caller.has_slack_ids, known);
        let linked = events.iter().filter_map(|event| event.about.as_ref()).flat_map(shapes::channels_in);
        let linked = linked.take(PAGE_ITEMS).collect();
        // Without its id, a channel in a text stays `#name`, which is no reason to hold back the event.
        let _unlinked = names.add(caller, NameKind::Channel, linked).await;
        let marked =
            events.iter().filter(|event| event.named.is_some() || event.service == BotEventKind::Subject);
        let words =
            marked.filter_map(|event| event.text.as_deref()).flat_map(typed::possible_names).collect();
        let _unmarked = names.add(caller, NameKind::User, words).await;
        let mut directory = Directory::default();
        for event in events {
            directory.add(caller, event, &names).await.ok()?;
        }
        Some(Self { names, directory, is_subscribed })
    }
}

/// Returns `None` if the chat does not answer.
pub(super) async fn read_again(caller: Caller, mut keys: Vec<EventKey>) -> Option<Repeated> {
    let again: Vec<_> = keys.iter().map(|(index, _)| *index).collect();
    let page = caller.ask(BotEvents { again, ..BotEvents::default() }).await.ok()?;
    keys.retain(|(index, _)| *index <= page.upto);
    let context = Context::fetch(&caller, page.events.iter().collect(), page.ids, page.subscribed).await?;
    Some(Repeated { keys, events: page.events, context })
}

/// The stream ends if the bot must connect anew. Unlike the reader, it loses nothing when a wait for it is cancelled.
pub(super) fn read(
    caller: Caller,
    lease: Lease,
    shift: &Shift,
    has_room: watch::Receiver<bool>,
) -> BoxStream<'static, Page> {
    let start = shift.start;
    let opened = async move {
        let reader =
            LogReader::open(&caller.web.feed, &caller.token, lease, None, start, Form::BotEvents).await;
        let pages = reader.ok().map(|reader| Pages { caller, reader, has_room, began: Some(start.1) });
        stream::unfold(pages, async |mut pages| Some((pages.as_mut()?.next().await?, pages)))
    };
    stream::once(opened).flatten().boxed()
}

struct Pages {
    caller: Caller,
    reader: LogReader,
    /// When the shift began, until its first page is read.
    began: Option<WallTime>,
    has_room: watch::Receiver<bool>,
}

impl Pages {
    async fn next(&mut self) -> Option<Page> {
        tokio::select! {
            biased;
            () = async { drop(self.has_room.wait_for(|has_room| *has_room).await) } => {}
            () = self.reader.idle() => {}
        }
        let items = self.reader.next().await?.into_iter().filter_map(|(_, item)| match item {
            Item::Bot(item) => Some(*item),
            Item::Record(..) | Item::Signal(_) | Item::Restored | Item::Closed => None,
        });
        let items: VecDeque<_> = items.collect();
        let end = self.reader.take_passed().or(items.back().map(|last| last.event.index))?;
        let Some(first) = items.front() else {
            return Some(Page { items, context: Context::default(), end });
        };
        if self.began.take() > timestamp::parse(&first.event.timestamp) {
            let _passed = timeout(WARM_UP, self.reader.idle()).await;
        }
        let events = items.iter().map(|item| &item.event).collect();
        let context = Context::fetch(&self.caller, events, (*first.ids).clone(), first.is_subscribed).await?;
        Some(Page { items, context, end })
    }
}
