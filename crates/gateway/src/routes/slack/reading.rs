//! Fetches what stored messages need to have Slack's form: ids, the roots of their threads, and what their bots have sent.

use std::collections::{BTreeMap, HashMap};

use papo_client::query::{LookedUp, Lookup, PAGE_ITEMS, PresentMessage};
use papo_protocol::log::{Index, NameKind};
use papo_slack::Source;
use serde_json::Value;

use super::call::{Call, Caller};
use super::ids::Conversation;
use super::names::{Names, Place};
use super::shapes::Surroundings;
use super::{shapes, sources};
use crate::routes::refused::Refused;

pub(super) type Found = LookedUp;

/// Returns those of the messages that are still shown, in the same order.
pub(super) async fn look_up(caller: &Caller, indices: &[Index]) -> Result<Vec<Found>, Refused> {
    let mut all = Vec::new();
    for some in indices.chunks(Lookup::MAX_TARGETS) {
        let mut targets = some.to_vec();
        while !targets.is_empty() {
            let found = caller.ask(Lookup::of(targets)).await?;
            all.extend(found.messages);
            targets = found.rest;
        }
    }
    Ok(all)
}

pub(super) fn conversation_of(found: &Found) -> Conversation<'_> {
    let with = found.with.as_deref().unwrap_or_default();
    found.channel.as_deref().map_or(Conversation::Person(with), Conversation::Channel)
}

pub(super) fn permalink(caller: &Caller, message: &PresentMessage) -> String {
    caller.address(&format!("#/m/{}", message.link))
}

/// Shows messages of one conversation.
pub(super) async fn show_in(
    call: &Call<'_>,
    place: &Place,
    messages: &[PresentMessage],
) -> Result<Vec<Value>, Refused> {
    let id = place.id();
    let placed: Vec<_> = messages.iter().map(|message| (message, id.clone())).collect();
    show(call, &mut place.names.clone(), &placed).await
}

/// Shows messages, each with the id of its conversation.
pub(super) async fn show(
    call: &Call<'_>,
    names: &mut Names,
    messages: &[(&PresentMessage, String)],
) -> Result<Vec<Value>, Refused> {
    let of_bots =
        messages.iter().filter(|(message, _)| message.bot).map(|(message, _)| message.index).collect();
    let sent = sources::of(call, of_bots).await?;
    let mut all = show_with(call, names, messages, &sent).await?;
    if !call.arguments.is_set("include_all_metadata") {
        for metadata in all.iter_mut().filter_map(|shown| shown.get_mut("metadata")?.as_object_mut()) {
            metadata.remove("event_payload");
        }
    }
    Ok(all)
}

/// Shows the message that a call has just written. The first part of a long one stands for the whole.
pub(super) async fn show_written(
    call: &Call<'_>,
    place: &Place,
    index: Index,
) -> Result<Option<Value>, Refused> {
    let Some(LookedUp { mut message, .. }) = look_up(call, &[index]).await?.pop() else { return Ok(None) };
    let written = call.arguments.message.as_ref();
    if let Some(long) = written.filter(|written| written.parts.len() > 1) {
        message.message = Some(long.text());
    }
    let sent = written.map(|written| (index, written.source.clone())).into_iter().collect();
    Ok(show_with(call, &mut place.names.clone(), &[(&message, place.id())], &sent).await?.pop())
}

async fn show_with(
    caller: &Caller,
    names: &mut Names,
    placed: &[(&PresentMessage, String)],
    sent: &HashMap<Index, Source>,
) -> Result<Vec<Value>, Refused> {
    let messages = || placed.iter().map(|(message, _)| *message);
    let mut roots: BTreeMap<_, _> = messages().map(|message| (message.index, message)).collect();
    // Slack names a thread by the time of its root, which may be on another page.
    let mut missing: Vec<_> =
        messages().filter_map(|message| message.reply_to).filter(|root| !roots.contains_key(root)).collect();
    missing.dedup();
    let fetched = look_up(caller, &missing).await?;
    roots.extend(fetched.iter().map(|root| (root.message.index, &root.message)));

    let users =
        roots.values().copied().flat_map(shapes::users_in).filter(|user| user != names.own()).collect();
    names.add(caller, NameKind::User, users).await?;
    let channels = messages().flat_map(shapes::channels_in).take(PAGE_ITEMS).collect();
    names.add(caller, NameKind::Channel, channels).await?;

    let shown = placed.iter().map(|(message, conversation)| {
        let root = message.reply_to.and_then(|root| roots.get(&root));
        let thread = root.map(|root| (root.link.as_str(), root.user.as_str()));
        let around = Surroundings { conversation, thread, source: sent.get(&message.index) };
        shapes::message(message, around, names, &caller.root)
    });
    Ok(shown.collect())
}
