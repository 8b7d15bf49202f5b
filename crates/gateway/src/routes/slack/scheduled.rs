//! `chat.scheduleMessage`, `chat.deleteScheduledMessage` and `chat.scheduledMessages.list`.
//!
//! If the coordinator fails at the moment of sending, the message may appear as text, without its buttons and metadata.

use std::cell::RefCell;
use std::collections::BTreeSet;
use std::time::Duration;

use papo_client::operation::{ScheduleFields, ScheduleMessage, ScheduledAdditions, Unschedule};
use papo_client::query::{Limit, ListScheduled, PAGE_ITEMS, PresentMessage, ScheduledMessage};
use papo_client::{Failure, Refusal};
use papo_protocol::log::{Index, NameKind};
use papo_protocol::wire::names;
use papo_service::contain_panic;
use papo_slack::{PayloadError, Source};
use serde_json::{Value, json};

use super::call::Call;
use super::error::Error;
use super::ids::{Conversation, Timestamp};
use super::names::Names;
use super::parts::{Destination, Purpose, Writer};
use super::shapes::Surroundings;
use super::{messages, shapes};

/// How far ahead Slack schedules.
const HORIZON: Duration = Duration::from_hours(120 * 24);
/// The first part of a long text must wait until the others are scheduled, or they would not belong to it.
const LEAD_MICROS: i64 = 3_000_000;
/// The most words of a page that are looked up as names.
const MAX_NAMES: usize = 2000;

pub(super) async fn schedule(call: &Call<'_>) -> Result<Value, Error> {
    let place = call.place().await?;
    let written = call.arguments.message.as_ref().ok_or(PayloadError::NoText)?;
    messages::require_whole(call)?;
    let at = time_in(call, "post_at")?.ok_or_else(|| Error::bad_argument("post_at"))?;
    if at.seconds() > Timestamp::now().seconds() + HORIZON.as_secs() {
        return Err(Error::new(
            "time_too_far",
            "`post_at` is in seconds since 1970, and may be 120 days ahead.",
            "`post_at` é em segundos desde 1970, e pode estar até 120 dias à frente.",
        ));
    }
    let mut writer = Writer::new(call, Purpose::Post);
    let to = messages::destination(call, &place, &mut writer).await?;
    let text = written.text();
    let names =
        names_for(call, &[ScheduledMessage { message: text.clone(), ..ScheduledMessage::default() }]).await?;
    let now = Timestamp::now();
    let is_imminent = at.micros().abs_diff(now.micros()) < LEAD_MICROS.unsigned_abs();
    let at = if is_imminent && writer.parts().len() > 1 { now.shifted(LEAD_MICROS) } else { at };
    let first = schedule_part(call, &mut writer, &to, at, 0).await?;
    writer.first = Some((first, String::new()));
    for number in 1..writer.parts().len() {
        if let Err(error) = schedule_part(call, &mut writer, &to, at, number).await {
            // A retry under the same key adds what is missing. Otherwise half a text would be sent.
            if !error.may_pass() || writer.request_id("schedule", 0)?.is_none() {
                call.submit(Unschedule::new(first).into(), None).await?;
            }
            return Err(error);
        }
    }
    Ok(writer.with_warnings(json!({
        "channel": place.id(),
        "scheduled_message_id": id_of(first, at),
        "post_at": at.seconds(),
        "message": show(call, text, Some(&written.source), &names),
    })))
}

async fn schedule_part(
    call: &Call<'_>,
    writer: &mut Writer<'_>,
    to: &Destination,
    at: Timestamp,
    number: usize,
) -> Result<Index, Error> {
    let controls = writer.beside(number);
    let continues = writer.first.as_ref().map(|(index, _)| *index);
    let fields = ScheduleFields {
        channel: to.channel.clone(),
        dst: to.dst.clone(),
        message: Some(writer.parts()[number].text.as_str().into()),
        at: at.time(),
        reply_to: to.reply_to,
        also_to_channel: to.also_to_channel,
        additions: Some(ScheduledAdditions { continues, color: writer.color(), controls }),
        ..ScheduleFields::default()
    };
    let request_id = writer.request_id("schedule", number)?;
    Ok(call.submit(ScheduleMessage(Box::new(fields)).into(), request_id).await?.index)
}

/// A restore gives the index to another message, so the id has the time too.
fn id_of(index: Index, at: Timestamp) -> String {
    format!("Q{index:X}T{:X}", at.seconds())
}

fn index_in(id: &str) -> Option<Index> {
    Index::from_str_radix(id.strip_prefix('Q')?.split_once('T')?.0, 16).ok()
}

fn time_in(call: &Call<'_>, key: &str) -> Result<Option<Timestamp>, Error> {
    let parse =
        |time| Timestamp::parse_rounded(time).ok_or_else(|| Error::bad_argument(key).named("invalid_time"));
    call.arguments.get(key).map(parse).transpose()
}

pub(super) async fn delete(call: &Call<'_>) -> Result<Value, Error> {
    call.place().await?;
    let id = call.arguments.require("scheduled_message_id")?;
    let target = index_in(id).unwrap_or_default();
    let withdrawn = async {
        let page =
            call.ask(ListScheduled { after: Some(target.saturating_sub(1)), limit: Limit::new(1) }).await?;
        if !page.messages.iter().any(|message| id_of(message.index, Timestamp::of_time(&message.at)) == id) {
            return Err(Failure::new(None, Refusal::NotScheduled.into()).into());
        }
        call.write(Unschedule::new(target).into(), 0).await
    };
    call.log_in().await?;
    withdrawn.await.map_err(Error::naming(Refusal::NotScheduled, "invalid_scheduled_message_id"))?;
    Ok(json!({}))
}

pub(super) async fn list(call: &Call<'_>) -> Result<Value, Error> {
    let place = if call.arguments.get("channel").is_some() { Some(call.place().await?) } else { None };
    let key_of = |conversation: Conversation<'_>| names::key(&conversation.to_string());
    let oldest = time_in(call, "oldest")?.map_or(0, Timestamp::seconds);
    let latest = time_in(call, "latest")?.map_or(u64::MAX, Timestamp::seconds);
    let is_wanted = |message: &ScheduledMessage| {
        message.refused.is_none()
            && message.continues.is_none()
            && (oldest..=latest).contains(&Timestamp::of_time(&message.at).seconds())
            && place
                .as_ref()
                .is_none_or(|place| key_of(place.conversation()) == key_of(conversation_of(message)))
    };
    let limit = call.arguments.limit(100)?.min(PAGE_ITEMS);
    let mut after: Option<Index> = call.arguments.cursor()?;
    let mut found = Vec::new();
    call.log_in().await?;
    while found.len() < limit {
        let page = call.ask(ListScheduled { after, limit: Limit::new(limit - found.len()) }).await?;
        found.extend(page.messages.into_iter().filter(is_wanted));
        after = page.next;
        if after.is_none() {
            break;
        }
    }
    let names = names_for(call, &found).await?;
    let listed: Vec<_> = found.iter().map(|message| describe(call, message, &names)).collect();
    Ok(shapes::with_cursor(json!({ "scheduled_messages": listed }), after))
}

fn conversation_of(message: &ScheduledMessage) -> Conversation<'_> {
    let person = Conversation::Person(message.dst.as_deref().unwrap_or_default());
    message.channel.as_deref().map_or(person, Conversation::Channel)
}

/// The chat finds the mentions of a message only when it sends it. So this looks up whatever may be a name.
async fn names_for(call: &Call<'_>, messages: &[ScheduledMessage]) -> Result<Names, Error> {
    let mut users: Vec<_> = messages.iter().filter_map(|message| message.dst.clone()).collect();
    let mut channels: Vec<_> = messages.iter().filter_map(|message| message.channel.clone()).collect();
    let texts = || messages.iter().map(|message| message.message.as_str());
    users.extend(texts().flat_map(possible_mentions).take(MAX_NAMES));
    let linked = texts().filter_map(|text| contain_panic("markdown", || papo_slack::channel_names(text)));
    channels.extend(linked.flatten().take(MAX_NAMES));
    // A plain token needs no ids, but they show which names exist.
    let mut names = Names::new(true, call.own_ids().await?);
    names.add(call, NameKind::User, users).await?;
    names.add(call, NameKind::Channel, channels).await?;
    Ok(Names::new(call.has_slack_ids, names.known))
}

fn possible_mentions(text: &str) -> BTreeSet<String> {
    let find = || {
        let tried = RefCell::new(BTreeSet::new());
        papo_markup::mentions(text, |name| {
            tried.borrow_mut().insert(name.to_owned());
            None::<()>
        });
        tried.into_inner()
    };
    contain_panic("markdown", find).unwrap_or_default()
}

fn show(call: &Call<'_>, text: String, source: Option<&Source>, names: &Names) -> Value {
    let known = names.known.users.iter().chain(&names.known.handles);
    let message = PresentMessage {
        user: names.own().to_owned(),
        bot: true,
        message: Some(text),
        mentions: known.map(|known| known.user.clone()).collect(),
        ..PresentMessage::default()
    };
    shapes::message(&message, Surroundings { source, ..Surroundings::default() }, names, &call.root)
}

fn describe(call: &Call<'_>, message: &ScheduledMessage, names: &Names) -> Value {
    let at = Timestamp::of_time(&message.at);
    let source = message.source.as_deref().map(Source::parse);
    let mut shown = show(call, message.message.clone(), source.as_ref(), names);
    shown["id"] = id_of(message.index, at).into();
    shown["channel_id"] = names.conversation(conversation_of(message)).into();
    shown["post_at"] = at.seconds().into();
    shown["date_created"] = message.created.as_deref().map_or(at, Timestamp::of_time).seconds().into();
    shown
}
