//! Fetches what stored messages need to have Slack's form: ids, the roots of their threads, and what their bots have sent.

use std::collections::BTreeMap;

use papo_client::query::{LookedUp, Lookup, PAGE_ITEMS, PresentMessage};
use papo_protocol::log::{Index, NameKind};
use serde_json::{Value, json};

use super::call::{Call, Caller};
use super::ids::Conversation;
use super::names::{Names, Place};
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
    let mut all = show(call, &mut place.names.clone(), messages).await?;
    for (shown, _) in all.iter_mut().zip(messages).filter(|(_, message)| message.pinned) {
        shown["pinned_to"] = json!([place.id()]);
    }
    Ok(all)
}

pub(super) async fn show(
    call: &Call<'_>,
    names: &mut Names,
    messages: &[PresentMessage],
) -> Result<Vec<Value>, Refused> {
    let mut roots: BTreeMap<_, _> = messages.iter().map(|message| (message.index, message)).collect();
    // Slack names a thread by the time of its root, which may be on another page.
    let mut missing: Vec<_> = messages
        .iter()
        .filter_map(|message| message.reply_to)
        .filter(|root| !roots.contains_key(root))
        .collect();
    missing.dedup();
    let fetched = look_up(call, &missing).await?;
    roots.extend(fetched.iter().map(|root| (root.message.index, &root.message)));

    let mut users: Vec<_> = roots.values().copied().flat_map(shapes::users_in).collect();
    users.extend(messages.iter().flat_map(|message| message.repliers.clone().unwrap_or_default()));
    names.add(call, NameKind::User, users).await?;
    let channels = messages.iter().flat_map(shapes::channels_in).take(PAGE_ITEMS).collect();
    names.add(call, NameKind::Channel, channels).await?;
    let of_bots: Vec<_> =
        messages.iter().filter(|message| message.bot).map(|message| message.index).collect();
    let sent = sources::of(call, of_bots).await?;

    let shown = messages.iter().map(|message| {
        let root = message.reply_to.and_then(|root| roots.get(&root));
        let mut shown = shapes::message(message, root.map(|root| root.link.as_str()), names, &call.root);
        if let Some(root) = root {
            shown["parent_user_id"] = names.user(&root.user).into();
        }
        if let Some(repliers) = message.repliers.as_ref().filter(|_| message.replies > 0) {
            shown["reply_users"] = repliers.iter().map(|user| names.user(user)).collect();
            shown["reply_users_count"] = repliers.len().into();
        }
        if let Some(source) = sent.get(&message.index) {
            sources::add(&mut shown, source);
        }
        if let Some(Value::Object(metadata)) = shown.get_mut("metadata")
            && !call.arguments.is_set("include_all_metadata")
        {
            metadata.remove("event_payload");
        }
        if message.message.is_none() {
            shown["subtype"] = "tombstone".into();
        }
        shown
    });
    Ok(shown.collect())
}
