//! `conversations.history` and `conversations.replies`. A cursor is the index of a message.

use std::collections::BTreeMap;
use std::ops::RangeInclusive;

use papo_client::query::{FoundMessage, Lookup, LookupReply, MessagePage, PAGE_ITEMS, PresentMessage};
use papo_client::{Failure, Refusal};
use papo_core::log::Index;
use serde_json::{Value, json};

use super::call::Call;
use super::error::Error;
use super::ids::Timestamp;
use super::names::Place;
use super::{messages, shapes};

/// The messages of a page, unless the program names a limit.
const PAGE: usize = 100;

/// The times between `oldest` and `latest`.
fn period(call: &Call<'_>) -> Result<RangeInclusive<Timestamp>, Error> {
    let bound = |key| {
        let given = call
            .arguments
            .get(key)
            .map(|ts| Timestamp::parse_rounded(ts).ok_or_else(|| Error::bad_argument(key)));
        given.transpose().map(|ts| ts.filter(|ts| *ts != Timestamp::MIN))
    };
    let margin = i64::from(!call.arguments.is_set("inclusive"));
    let oldest = bound("oldest")?.map_or(Timestamp::MIN, |ts| ts.shifted(margin));
    let latest = bound("latest")?.map_or(Timestamp::MAX, |ts| ts.shifted(-margin));
    Ok(oldest..=latest)
}

fn time_of(message: &PresentMessage) -> Timestamp {
    Timestamp::of_link(&message.link).unwrap_or(Timestamp::MIN)
}

/// The newest come first.
pub(super) async fn history(call: &Call<'_>) -> Result<Value, Error> {
    let place = call.place().await?;
    let period = period(call)?;
    let mut keys = place.keys();
    keys["limit"] = call.arguments.limit(PAGE)?.min(PAGE_ITEMS).into();
    keys["before"] = match call.arguments.cursor::<Index>()? {
        Some(cursor) => cursor.into(),
        None => first_after(call, &place, *period.end()).await?.into(),
    };
    let page: MessagePage = call.ask_for("messages", keys).await?;
    let next = page.messages.first().filter(|first| page.older && time_of(first) > *period.start());
    let next = next.map(|first| first.index);
    let messages = page.messages.into_iter().rev().filter(|message| period.contains(&time_of(message)));
    answer(call, place, messages.collect(), next).await
}

async fn first_after(call: &Call<'_>, place: &Place, latest: Timestamp) -> Result<Option<Index>, Error> {
    let Some(time) = latest.shifted(1).time() else { return Ok(None) };
    let mut keys = place.keys();
    keys["at"] = time.into();
    let found: FoundMessage = call.ask_for("message_at", keys).await?;
    Ok(found.found.filter(|_| found.link.as_deref().and_then(Timestamp::of_link) > Some(latest)))
}

/// The first message of the thread comes first, and then the oldest replies.
pub(super) async fn replies(call: &Call<'_>) -> Result<Value, Error> {
    let place = call.place().await?;
    let period = period(call)?;
    let missing = || Error::from(Failure::new(None, Refusal::NoSuchMessage.into())).named("thread_not_found");
    let named = messages::find(call, place.conversation(), call.arguments.require("ts")?)
        .await?
        .ok_or_else(missing)?;
    let cursor = call.arguments.cursor::<Index>()?;
    let limit = call.arguments.limit(PAGE_ITEMS)?;
    let mut keys = place.keys();
    keys["thread"] = named.get("reply_to").unwrap_or(&named["index"]).clone();
    keys["after"] = cursor.unwrap_or(0).into();
    keys["limit"] = PAGE_ITEMS.into();
    let mut page = loop {
        let page: MessagePage = call.ask_for("messages", keys.clone()).await?;
        match page.messages.last() {
            Some(last) if page.newer && time_of(last) < *period.start() => keys["after"] = last.index.into(),
            _ => break page,
        }
    };
    let goes_on = page.newer && page.messages.last().is_some_and(|last| time_of(last) < *period.end());
    page.messages.retain(|message| period.contains(&time_of(message)));
    let has_more = goes_on || page.messages.len() > limit;
    page.messages.truncate(limit);
    let next = page.messages.last().filter(|_| has_more).map(|last| last.index);
    let root = page.root.filter(|_| cursor.is_none());
    answer(call, place, root.into_iter().chain(page.messages).collect(), next).await
}

async fn answer(
    call: &Call<'_>,
    place: Place,
    messages: Vec<PresentMessage>,
    next: Option<Index>,
) -> Result<Value, Error> {
    let mut names = place.names;
    names.add(call, "users", messages.iter().flat_map(shapes::users_in).collect()).await?;
    names
        .add(call, "channels", messages.iter().flat_map(shapes::channels_in).take(PAGE_ITEMS).collect())
        .await?;
    let links = links_of_roots(call, &messages).await?;
    let shown = messages.iter().map(|message| {
        let thread = message.reply_to.and_then(|root| links.get(&root)).map(String::as_str);
        let mut shown = shapes::message(message, thread, &names, &call.root);
        if message.message.is_none() {
            shown["subtype"] = "tombstone".into();
        }
        shown
    });
    Ok(shapes::with_cursor(json!({ "messages": shown.collect::<Value>(), "has_more": next.is_some() }), next))
}

/// Slack names a thread by the time of its root, which may be on another page.
async fn links_of_roots(
    call: &Call<'_>,
    messages: &[PresentMessage],
) -> Result<BTreeMap<Index, String>, Error> {
    let mut links: BTreeMap<_, _> =
        messages.iter().map(|message| (message.index, message.link.clone())).collect();
    let mut missing: Vec<_> =
        messages.iter().filter_map(|it| it.reply_to).filter(|root| !links.contains_key(root)).collect();
    missing.dedup();
    while !missing.is_empty() {
        let targets = missing.split_off(missing.len().saturating_sub(Lookup::MAX_TARGETS));
        let found: LookupReply = call.ask_for("lookup", json!({ "targets": targets })).await?;
        links.extend(found.messages.into_iter().map(|root| (root.message.index, root.message.link)));
        missing.extend(found.rest);
    }
    Ok(links)
}
