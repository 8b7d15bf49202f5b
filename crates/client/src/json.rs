//! Requests and events as JSON objects, for `cliente --json` and the gateway.
//!
//! An event has its name under `event`. A request names a [`Service`] under `service`, and has the same keys as on the
//! wire. `cliente --help` lists the events.

use papo_protocol::Signal;
use papo_protocol::clock::timestamp;
use papo_protocol::codec::DecodeError;
use papo_protocol::query::{Audience, Query};
use papo_protocol::wire::json::Bounds;
use serde::Deserialize;
use serde_json::{Map, Value, json};
use thiserror::Error;

use crate::{
    Answer, Answered, Ask, ConversationName, Event, Expectation, Failure, Operation, Record, RequestExtras,
    RequestId, RequestOutcome, Saved, Service, Shown,
};

/// Why an object is not a valid request.
#[derive(Debug, Error)]
pub enum BadAsk {
    /// The service does not exist, or sessions cannot request it.
    #[error("there is no service {0:?} here")]
    Service(String),
    /// A key is missing or has the wrong type.
    #[error("{0}")]
    Keys(#[from] DecodeError),
    /// The text is no JSON object within the limits, or a key that all requests have is wrong.
    #[error("{0}")]
    Json(#[from] serde_json::Error),
}

/// The keys that all requests have.
#[derive(Deserialize)]
struct Head {
    service: String,
    request_id: Option<String>,
}

#[derive(Deserialize)]
struct Invitation {
    #[serde(rename = "for")]
    user: Option<String>,
}

/// Parses a request. Logins and logouts are not accepted here.
///
/// # Errors
/// Fails if the JSON is invalid, a key is missing or wrong, or the service is not available.
pub fn ask(text: &str) -> Result<(RequestId, Ask, RequestExtras), BadAsk> {
    let object = Bounds::REQUEST.parse(text.as_bytes())?;
    let Head { service, request_id } = Head::deserialize(&object)?;
    let id = request_id.map_or_else(RequestId::random, |id| RequestId::from(id.as_str()));
    let ask = match Service::parse(&service) {
        Some(Service::STATUS) => Some(Ask::Status),
        Some(Service::FEATURES) => Some(Ask::Features),
        Some(Service::INVITATION) => Some(Ask::Invitation { user: Invitation::deserialize(&object)?.user }),
        // The session sends this itself, and delivers its records as events.
        Some(Service::SYNC) => None,
        Some(service) if !service.is_for_people() => None,
        _ => match Query::read(&service, &object)? {
            Some(query) if matches!(query.facts().audience, Audience::Tools | Audience::Backups) => None,
            Some(query) => Some(Ask::Read(query)),
            None => Operation::read(&service, &object)?.filter(|it| !it.facts().gives_a_session).map(Ask::Do),
        },
    };
    let asked_as = Service::parse(&service).filter(|_| matches!(ask, Some(Ask::Read(_))));
    let ask = ask.ok_or(BadAsk::Service(service))?;
    let has_effect = matches!(ask, Ask::Do(_) | Ask::Invitation { .. });
    let expect = if has_effect { Option::deserialize(&object[Expectation::KEY])? } else { None };
    Ok((id, ask, RequestExtras { expect, asked_as, ..RequestExtras::default() }))
}

/// Encodes an event.
pub fn event(event: &Event) -> Value {
    match event {
        Event::Connected => json!({ "event": "connected" }),
        Event::Lost => json!({ "event": "lost" }),
        Event::Unavailable(why) => named("unavailable", failure_keys(why)),
        Event::LoggedIn { user } => json!({ "event": "login", "user": user }),
        Event::SessionRejected(why) => named("session_rejected", failure_keys(why)),
        Event::Following { channel, .. } => json!({ "event": "joined", "channel": channel }),
        Event::Unfollowed { channel, .. } => json!({ "event": "left", "channel": channel }),
        Event::CaughtUp { upto, missed } => json!({ "event": "caught_up", "index": upto, "missed": missed }),
        Event::Restored { upto } => json!({ "event": "restored", "index": upto }),
        Event::Message(shown) => message(shown),
        Event::Signal(it) => signal(it),
        Event::Answered(answered) => answer(answered),
        Event::Progress(saved) => {
            let positions = Saved { token: String::new(), written: Default::default(), ..saved.clone() };
            // A string, since it is opaque to its reader and JavaScript cannot represent its numbers.
            json!({ "event": "progress", "positions": json!(positions).to_string() })
        }
    }
}

/// Encodes a record that is to be shown.
pub fn message(shown: &Shown) -> Value {
    let mut keys = record_keys(&shown.record);
    keys.insert("missed".to_owned(), shown.missed.into());
    keys.insert("own".to_owned(), shown.own.is_some().into());
    named(if is_message(&shown.record) { "message" } else { "happened" }, keys)
}

/// Encodes a signal. It has no `request_id`, unlike the answer to the request of the same name.
pub fn signal(signal: &Signal) -> Value {
    let mut keys = object(json!(signal));
    keys.remove("service");
    named(signal_name(signal), keys)
}

/// The name of a signal's event.
pub const fn signal_name(signal: &Signal) -> &'static str {
    match signal {
        Signal::Read { .. } => "read",
        Signal::Typing { .. } => "typing",
        Signal::MemberJoined { .. } => "member_joined",
        Signal::MemberLeft { .. } => "member_left",
        Signal::Person { .. } => "person",
        Signal::PreferencesChanged => "preferences_changed",
        Signal::MarksChanged => "marks_changed",
        Signal::Expired { .. } => "expired",
        Signal::EmojiChanged { .. } => "emoji_changed",
        Signal::TeamChanged => "team_changed",
        Signal::Interaction { .. } => "interaction",
        Signal::Ephemeral { .. } => "ephemeral",
        Signal::ScheduledChanged => "scheduled_changed",
        Signal::View { .. } => "view",
        Signal::BotEvent { .. } => "bot_event",
        Signal::AssistantStatus { .. } => "assistant_status",
        Signal::AssistantPrompts { .. } => "assistant_prompts",
        Signal::CallChanged(_) => "call_changed",
        Signal::CallEnded { .. } => "call_ended",
        Signal::NotifiedAnyway { .. } => "notified_anyway",
    }
}

/// Encodes what was read, as an event that is named like the service. Any other outcome is an `answer` event.
pub fn answer(answered: &Answered) -> Value {
    let RequestOutcome::Stored(answer) = &answered.outcome else {
        return named("answer", answer_keys(answered));
    };
    let keys = match answer {
        Answer::Read(reply) => json!(reply),
        Answer::Users(users) => json!({ "users": users }),
        Answer::Channels(channels) => json!({ "channels": channels }),
        Answer::About(about) => json!(about),
        Answer::Features(features) => json!(features),
        Answer::Status(status) => json!({ "status": status }),
        Answer::Invitation(invitation) => json!({ "invitation": invitation.reveal() }),
        Answer::History(page) => {
            let messages = page.messages.iter().map(|message| Value::Object(record_keys(&message.record)));
            json!({ "messages": messages.collect::<Vec<_>>(), "more": page.more })
        }
        Answer::Done(..) | Answer::Sync(_) | Answer::Export(_) => {
            return named("answer", answer_keys(answered));
        }
    };
    let mut keys = object(keys);
    keys.insert("index".to_owned(), answered.index.into());
    keys.insert("request_id".to_owned(), answered.request.as_str().into());
    named(answered.service.as_str(), keys)
}

fn object(value: Value) -> Map<String, Value> {
    let Value::Object(keys) = value else { unreachable!("it is a struct") };
    keys
}

/// Whether the record is a message rather than another operation.
pub fn is_message(record: &Record) -> bool {
    record.operation.text().is_some()
}

/// Returns an object with the event's name under `event`, followed by the keys.
pub fn named(event: &str, keys: Map<String, Value>) -> Value {
    let mut object = Map::new();
    object.insert("event".to_owned(), event.into());
    object.extend(keys);
    Value::Object(object)
}

/// The keys of a message, or of any other operation with its fields.
pub fn record_keys(record: &Record) -> Map<String, Value> {
    let mut keys = said_keys(record);
    if let Some(extensions) = record.operation.extensions() {
        keys.extend(object(json!(extensions)));
        keys.insert("link".to_owned(), record.link().into());
    } else {
        keys.remove("text");
        keys.insert("service".to_owned(), record.operation.wire_name().into());
        if let Ok(Value::Object(fields)) = serde_json::to_value(record.operation.fields()) {
            keys.extend(fields);
        }
    }
    keys.insert("index".to_owned(), record.index.into());
    keys.insert("from".to_owned(), record.from.as_str().into());
    keys.insert("timestamp".to_owned(), timestamp::format(record.time).into());
    keys.insert("clock".to_owned(), record.clock.get().into());
    if let Some(id) = &record.request_id {
        keys.insert("request_id".to_owned(), id.as_str().into());
    }
    keys
}

/// The keys for the conversation and the text. An erased text is null.
pub fn said_keys(record: &Record) -> Map<String, Value> {
    let mut keys = Map::new();
    keys.insert("text".to_owned(), record.text().into());
    match record.conversation() {
        Some(ConversationName::Channel(channel)) => keys.insert("channel".to_owned(), channel.into()),
        Some(ConversationName::User(user)) => keys.insert("to".to_owned(), user.into()),
        None => None,
    };
    keys
}

/// The keys for the outcome of a request.
pub fn answer_keys(answered: &Answered) -> Map<String, Value> {
    let mut keys = Map::new();
    keys.insert("request_id".to_owned(), answered.request.as_str().into());
    keys.insert("service".to_owned(), answered.service.as_str().into());
    keys.insert("index".to_owned(), answered.index.into());
    let outcome = match &answered.outcome {
        RequestOutcome::Stored(_) => "stored",
        RequestOutcome::Refused(_) => "refused",
        RequestOutcome::Unknown(_) => "unknown",
        RequestOutcome::Failed(_) => "failed",
    };
    keys.insert("outcome".to_owned(), outcome.into());
    if let RequestOutcome::Stored(Answer::Done(_, done)) = &answered.outcome {
        let names = [
            ("channel", &done.channel),
            ("title", &done.title),
            ("invitation", &done.invitation),
            ("token", &done.token),
        ];
        keys.extend(
            names.into_iter().filter_map(|(key, name)| Some((key.to_owned(), name.as_deref()?.into()))),
        );
        keys.extend(done.id.map(|id| ("id".to_owned(), id.into())));
        keys.extend(done.file.map(|file| ("file".to_owned(), json!(file))));
        keys.extend(done.chunk_bytes.map(|bytes| ("chunk_bytes".to_owned(), json!(bytes))));
        if !done.uncalled.is_empty() {
            keys.insert("uncalled".to_owned(), json!(done.uncalled));
        }
        if !done.silenced.is_empty() {
            keys.insert("silenced".to_owned(), json!(done.silenced));
        }
    }
    if let Some(failure) = answered.outcome.failure() {
        keys.extend(failure_keys(failure));
    }
    keys
}

/// The keys for a failure.
pub fn failure_keys(failure: &Failure) -> Map<String, Value> {
    let mut keys = Map::new();
    keys.insert("reason".to_owned(), failure.reason.as_str().into());
    keys.insert("description".to_owned(), failure.description.as_ref().into());
    if let Some(after) = failure.retry_after {
        keys.insert("retry_after_ms".to_owned(), (after.as_millis() as u64).into());
    }
    keys.extend(failure.taken_by.map(|holder| ("taken_by".to_owned(), holder.as_str().into())));
    keys.extend(failure.name_error.map(|error| ("name_error".to_owned(), error.reason().into())));
    keys
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_query_is_accepted_except_those_of_sessions_and_tools_and_with_bytes() {
        for service in Query::WIRE_NAMES {
            let file = "00000000000000ab";
            let since = ["sync", "people_changes", "people_updates", "bot_events", "full_presence"]
                .contains(service)
                .then_some(0);
            let with = (*service == "show_prompts").then_some("ana");
            let request = json!({ "service": service, "person": "ana", "channel": "geral", "upto": 1, "since": since, "file": file, "offset": 0, "query": "", "targets": [1], "of": "a", "interaction": 1, "socket": 1, "bot": "ana", "message": "oi", "thread": 1, "call": 1, "with": with });
            let asked = ask(&request.to_string())
                .ok()
                .and_then(|(_, _, extras)| extras.asked_as)
                .map(Service::as_str);
            let refused = [
                "sync",
                "save_markers",
                "download",
                "greeting",
                "setup_link",
                "forgot_password",
                "stop_mail",
                "takeout",
                "inspect_team",
            ];
            assert_eq!(asked, (!refused.contains(service)).then_some(*service));
        }
    }

    #[test]
    fn a_session_cannot_ask_for_a_file_as_a_backup_does() {
        assert!(ask(r#"{"service": "file", "file": "00000000000000ab", "backup": true}"#).is_err());
    }
}
