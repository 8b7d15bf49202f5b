//! What a record has done to messages, so that its receiver needs no rule of editing, reacting or pinning.

use papo_client::query::{LookupReply, PresentMessage};
use papo_client::{Record, posted_message};
use papo_core::log::{Index, Name};
use schemars::JsonSchema;
use serde::Serialize;
use serde_json::Value;

/// The keys that a record gains.
#[derive(Debug, Default, Serialize, JsonSchema)]
pub(crate) struct Changes {
    /// The messages that it has added or changed, as they are now.
    changed: Vec<PresentMessage>,
    /// The messages that are no longer shown.
    removed: Vec<Index>,
    /// Whether it has changed a message that is in neither list.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    stale: bool,
    /// The private conversation, if its other account is deleted. The record does not say which of those it means.
    #[serde(skip_serializing_if = "Option::is_none")]
    with: Option<String>,
}

impl Changes {
    /// `reply_for` returns the lookup that has asked for a message.
    ///
    /// A message is left out if its revision is after `known`. A later record has changed it again, and brings it.
    pub(crate) fn of<'a>(
        record: &Record,
        known: Index,
        reply_for: impl Fn(Index) -> Option<&'a LookupReply>,
    ) -> Self {
        // Without its text, a later record has edited or deleted it.
        let posted = posted_message(record).filter(|message| message.message.is_some());
        let mut changes = Self { changed: posted.into_iter().collect(), ..Self::default() };
        for index in record.changed_messages() {
            let reply = reply_for(index);
            let with = if let Some(found) = reply.and_then(|it| it.message(index)) {
                changes.changed.extend((found.revision <= known).then(|| found.message.clone()));
                &found.with
            } else if let Some(gone) = reply.and_then(|it| it.removal(index)) {
                changes.removed.push(index);
                &gone.with
            } else {
                changes.stale = true;
                continue;
            };
            changes.with = with.clone().filter(|name| Name::id_in_handle(name).is_some());
        }
        changes
    }

    /// Adds the keys to those of the record.
    pub(crate) fn add_to(self, record: &mut Value) {
        if let (Some(keys), Ok(Value::Object(changes))) = (record.as_object_mut(), serde_json::to_value(self))
        {
            keys.extend(changes);
        }
    }
}

#[cfg(test)]
mod tests {
    use papo_client::operation::Pin;
    use papo_client::query::LookedUp;
    use papo_core::clock::{Lamport, WallTime};
    use serde_json::json;

    use super::*;

    /// The reply may have been read by another person, after the receiver was removed from a private channel.
    #[test]
    fn a_message_that_shows_a_later_record_waits_for_that_record() {
        let (time, clock, from) = (WallTime::UNIX_EPOCH, Lamport::default(), "ana".to_owned());
        let pin =
            Record { index: 9, time, clock, from, operation: Pin::new(5, false).into(), request_id: None };
        let changes = |revision| {
            let message = PresentMessage { index: 5, ..PresentMessage::default() };
            let found = LookedUp { message, revision, with: Some("bia".to_owned()), ..LookedUp::default() };
            let reply = LookupReply { messages: vec![found], ..LookupReply::default() };
            json!(Changes::of(&pin, pin.index, |_| Some(&reply)))
        };
        assert_eq!((changes(9)["changed"][0]["index"].as_u64(), changes(9).get("with")), (Some(5), None));
        assert_eq!(changes(10), json!({ "changed": [], "removed": [] }));
        assert_eq!(json!(Changes::of(&pin, pin.index, |_| None))["stale"], true);
    }
}
