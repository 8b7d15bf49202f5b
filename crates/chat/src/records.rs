//! Turns entries into records: the ids of people, channels and files become their names.

use papo_protocol::Record;
use papo_protocol::log::{Entry, RequestId};
use papo_protocol::operation::Operation;

use crate::{ChatState, channels};

/// The record of an entry that a write refers to, for [`authorize`](crate::operation::Rule::authorize).
/// Unlike [`record`], it tells deleted accounts apart.
pub fn target(chat: &ChatState, entry: &Entry) -> Option<Record> {
    let mut record =
        Record { from: channels::partner_name(chat, entry.author.id(entry.index)), ..record(chat, entry)? };
    if let (Operation::SendMessage(shown), Operation::SendMessage(logged)) =
        (&mut record.operation, entry.payload.operation()?)
    {
        shown.dst = channels::partner_ref(chat, logged.dst.id(entry.index));
    }
    Some(record)
}

/// Returns the operation in an entry, with names; `None` if there is none. Only a
/// [`ViewUpdate`](super::ViewUpdate) shows that it was accepted.
pub fn record(chat: &ChatState, entry: &Entry) -> Option<Record> {
    let mut operation = entry.payload.operation()?.clone();
    if let Some((_, mentions, _)) = operation.handler_mut().mentions_mut() {
        // The name of a former handle is erased, and the reader may have no right to know its successor.
        mentions.0.retain(|name| chat.handles.channel_of_former_handle(name.id(0)).is_none());
    }
    Some(record_with(chat, entry, operation))
}

/// Returns the record of an entry, given its operation with ids.
pub(crate) fn record_with(chat: &ChatState, entry: &Entry, mut operation: Operation) -> Record {
    let (time, clock) = entry.first_written();
    let request_id = match &entry.request_id {
        Some(RequestId::Client(id)) => Some(id.clone()),
        _ => None,
    };
    let from = chat.accounts.user_names().display(entry.author.id(entry.index)).to_owned();
    channels::put_names(chat, &mut operation, entry.index);
    if let Some(extensions) = operation.extensions_mut() {
        chat.files.describe_files(entry.index, &mut extensions.files);
    } else if let Operation::SetRetention(setting) = &mut operation {
        setting.replaced = false;
    } else if let Operation::SetAdmission(choice) = &mut operation {
        choice.replaced = false;
    }
    Record { index: entry.index, time, clock, from, operation, request_id }
}
