//! What a record has done to messages, so that its receiver needs no rule of editing, reacting or pinning.

use papo_client::query::{LookedUp, LookupReply, PresentMessage};
use papo_client::{Record, posted_message};
use papo_protocol::clock::WallTime;
use papo_protocol::log::{Index, Name};
use schemars::JsonSchema;
use serde::Serialize;
use serde_json::Value;

/// Messages that were looked up, with the index and the time that all of them reflect.
pub(super) struct Read {
    pub(super) reply: LookupReply,
    pub(super) index: Index,
    pub(super) time: WallTime,
    /// Whether it may reach other people than the one whose session has read it.
    pub(super) is_shared: bool,
}

impl Read {
    /// Nobody may see a revision from after they lost access. For a receiver's own read, the servidor has checked that. For a shared
    /// one, the only proof of access is the record itself. So a later revision waits for its own record, which brings it.
    const fn may_show(&self, found: &LookedUp, record: &Record) -> bool {
        !self.is_shared || found.revision <= record.index
    }
}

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
    /// `read_for` returns the read that has asked for a message.
    pub(super) fn of<'a>(record: &Record, read_for: impl Fn(Index) -> Option<&'a Read>) -> Self {
        // Without its text, a later record has edited or deleted it.
        let posted = posted_message(record).filter(|message| message.message.is_some());
        let posted = posted.map(|message| PresentMessage { repliers: Some(Vec::new()), ..message });
        let mut changes = Self { changed: posted.into_iter().collect(), ..Self::default() };
        for index in record.changed_messages() {
            let Some(read) = read_for(index) else {
                changes.stale = true;
                continue;
            };
            let with = if let Some(found) = read.reply.message(index) {
                changes.changed.extend(read.may_show(found, record).then(|| found.message.clone()));
                &found.with
            } else if let Some(gone) = read.reply.removal(index) {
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
    use papo_client::query::{LookedUp, LookupReply, PresentMessage};
    use papo_protocol::clock::Lamport;
    use serde_json::json;

    use super::*;

    /// The reply may have been read by another person, after the receiver was removed from a private channel.
    #[test]
    fn a_message_that_shows_a_later_record_waits_for_that_record() {
        let (time, clock, from) = (WallTime::UNIX_EPOCH, Lamport::default(), "ana".to_owned());
        let pin =
            Record { index: 9, time, clock, from, operation: Pin::new(5, false).into(), request_id: None };
        let read = |revision, is_shared| {
            let message = PresentMessage { index: 5, ..PresentMessage::default() };
            let found = LookedUp { message, revision, with: Some("bia".to_owned()), ..LookedUp::default() };
            let reply = LookupReply { messages: vec![found], ..LookupReply::default() };
            let read = Read { reply, index: revision, time, is_shared };
            json!(Changes::of(&pin, |_| Some(&read)))
        };
        assert_eq!(read(10, false)["changed"][0]["index"], 5, "the receiver's own read proves access");
        let changes = |revision| read(revision, true);
        assert_eq!((changes(9)["changed"][0]["index"].as_u64(), changes(9).get("with")), (Some(5), None));
        assert_eq!(changes(10), json!({ "changed": [], "removed": [] }));
        assert_eq!(json!(Changes::of(&pin, |_| None))["stale"], true);
    }
}
