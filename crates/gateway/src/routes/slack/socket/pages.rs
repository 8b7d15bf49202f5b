//! Reads the events of one shift, a page at a time, and only while the connection has room for them.

use std::collections::VecDeque;
use std::time::Duration;

use futures::StreamExt;
use futures::stream::{self, BoxStream};
use papo_client::query::PAGE_ITEMS;
use papo_core::clock::{WallTime, timestamp};
use tokio::sync::watch;
use tokio::time::timeout;

use crate::feed::{BotItem, Form, Item, LogReader, Shift};
use crate::memory::Lease;
use crate::routes::slack::call::Caller;
use crate::routes::slack::names::Names;
use crate::routes::slack::shapes;

/// How long a backlog waits. Hubot and Errbot load their listeners only after `hello`, and acknowledge what comes meanwhile.
const WARM_UP: Duration = Duration::from_secs(2);

/// Events, with the ids that they need.
pub(super) struct Page {
    pub(super) items: VecDeque<BotItem>,
    pub(super) names: Names,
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
        if self.began.take() > timestamp::parse(&items.front()?.event.timestamp) {
            let _passed = timeout(WARM_UP, self.reader.idle()).await;
        }
        let mut names = Names { known: (*items.front()?.ids).clone(), ..self.caller.names() };
        let linked = items.iter().filter_map(|item| item.event.about.as_ref()).flat_map(shapes::channels_in);
        let linked = linked.take(PAGE_ITEMS).collect();
        // Without its id, a channel in a text stays `#name`, which is no reason to hold back the event.
        let _unlinked = names.add(&self.caller, "channels", linked).await;
        Some(Page { items, names })
    }
}
