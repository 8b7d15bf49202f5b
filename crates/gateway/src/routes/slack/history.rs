//! `conversations.history` and `conversations.replies`. A cursor is the index of the last message that was read.

use std::ops::RangeInclusive;

use papo_client::query::{Limit, MessagesByTime, PAGE_BYTES, PeriodPage};
use papo_client::{Failure, Refusal};
use papo_protocol::log::Index;
use serde_json::{Value, json};

use super::call::Call;
use super::error::Error;
use super::ids::Timestamp;
use super::names::Place;
use super::{messages, reading, shapes};

/// The messages of a page, unless the program names a limit.
const HISTORY_PAGE: usize = 100;
const REPLIES_PAGE: usize = 1000;

/// The newest of a page come first. With only `oldest`, the pages begin at that end.
pub(super) async fn history(call: &Call<'_>) -> Result<Value, Error> {
    let place = call.place().await?;
    let period = period(call)?;
    let is_forwards = *period.start() != Timestamp::MIN && *period.end() == Timestamp::MAX;
    let walk = Walk { call, place: &place, thread: None, period, is_forwards };
    let mut page = walk.read(call.arguments.limit(HISTORY_PAGE)?).await?;
    if is_forwards {
        page.messages.reverse();
    }
    answer(call, &place, page).await
}

/// The first page begins with the named message, whatever the period and the limit are. A reply comes alone.
pub(super) async fn replies(call: &Call<'_>) -> Result<Value, Error> {
    let place = call.place().await?;
    let period = period(call)?;
    let missing = || Error::from(Failure::new(None, Refusal::NoSuchMessage.into())).named("thread_not_found");
    let named = messages::find(call, place.conversation(), call.arguments.require("ts")?).await?;
    let first = named.ok_or_else(missing)?;
    let walk = Walk { call, place: &place, thread: Some(first.index), period, is_forwards: true };
    let mut page = match first.replies {
        0 => PeriodPage::default(),
        _ => walk.read(call.arguments.limit(REPLIES_PAGE)?).await?,
    };
    if call.arguments.get("cursor").is_none() {
        page.messages.insert(0, first);
    }
    answer(call, &place, page).await
}

async fn answer(call: &Call<'_>, place: &Place, page: PeriodPage) -> Result<Value, Error> {
    let messages = reading::show_in(call, place, &page.messages).await?;
    let mut answer = json!({ "has_more": page.next.is_some() });
    answer["messages"] = messages.into();
    Ok(shapes::with_cursor(answer, page.next))
}

/// The times between `oldest` and `latest`.
fn period(call: &Call<'_>) -> Result<RangeInclusive<Timestamp>, Error> {
    let bound = |key, word| {
        let bad =
            || Error::bad_argument(key).named(if call.has_slack_ids { word } else { "invalid_arguments" });
        // Slack's manual gives `now` as the default of `latest`.
        let given = call.arguments.get(key).filter(|ts| (key, *ts) != ("latest", "now"));
        let given = given.map(|ts| Timestamp::parse_rounded(ts).ok_or_else(bad));
        given.transpose().map(|ts| ts.filter(|ts| *ts != Timestamp::MIN))
    };
    let margin = i64::from(!call.arguments.is_set("inclusive"));
    let oldest = bound("oldest", "invalid_ts_oldest")?.map_or(Timestamp::MIN, |ts| ts.shifted(margin));
    let latest = bound("latest", "invalid_ts_latest")?.map_or(Timestamp::MAX, |ts| ts.shifted(-margin));
    Ok(oldest..=latest)
}

/// A way through the messages of a period.
struct Walk<'a> {
    call: &'a Call<'a>,
    place: &'a Place,
    thread: Option<Index>,
    period: RangeInclusive<Timestamp>,
    is_forwards: bool,
}

impl Walk<'_> {
    /// Slack's pages are longer than Papo's, and many programs read only the first one.
    async fn read(&self, limit: usize) -> Result<PeriodPage, Error> {
        let mut all = PeriodPage::default();
        if self.period.start().time().is_none() {
            return Ok(all);
        }
        all.next = self.call.arguments.cursor()?;
        let mut bytes = 0;
        loop {
            let lacking = limit - all.messages.len();
            let page = self.page(all.next, lacking).await?;
            bytes += serde_json::to_vec(&page.messages).map_or(0, |json| json.len());
            all.messages.extend(page.messages);
            all.next = page.next;
            if all.next.is_none() || all.messages.len() >= limit || bytes > PAGE_BYTES {
                return Ok(all);
            }
        }
    }

    async fn page(&self, after: Option<Index>, limit: usize) -> Result<PeriodPage, Error> {
        let query = MessagesByTime {
            channel: self.place.channel(),
            with: self.place.person(),
            thread: self.thread,
            oldest: self.period.start().time(),
            latest: self.period.end().time(),
            forwards: self.is_forwards,
            after,
            limit: Limit::new(limit),
        };
        self.call.ask(query).await.map_err(Error::naming(Refusal::NoSuchMessage, "invalid_cursor"))
    }
}
