//! How a record of a backup is changed, so that it undoes no decision of the chat.

use papo_protocol::Operation;
use papo_protocol::log::Text;
use papo_protocol::operation::Field;
use serde_json::{Value, json};

#[derive(Default, PartialEq, Eq)]
pub(super) struct Verdict {
    pub(super) is_left_out: bool,
    /// Whether a choice of who gets in arrives only as an act of the audit trail.
    pub(super) is_replaced: bool,
    /// Whether the message arrives like an expired one, without its text and its files.
    pub(super) is_erased: bool,
    /// Whether the record's message is no reply here, because the chat has deleted the start of its thread.
    pub(super) leaves_thread: bool,
    /// The positions of the readers who are taken out of a batch of markers, ascending.
    pub(super) dropped_readers: Vec<usize>,
}

impl Verdict {
    /// Changes an operation that still has the backup's names.
    pub(super) fn amend(&self, operation: &mut Operation) {
        if self.leaves_thread {
            let mut keys = json!(operation.fields());
            keys["reply_to"] = Value::Null;
            keys["thread"] = Value::Null;
            if let Ok(Some(alone)) = Operation::read(operation.wire_name(), keys) {
                *operation = alone;
            }
        }
        if self.is_erased {
            erase_message(operation, true);
        }
        if let Operation::SetAdmission(choice) = operation {
            choice.replaced |= self.is_replaced;
        }
    }

    /// Call it after the names are replaced, because their ids go by position.
    pub(super) fn drop_readers(&self, operation: &mut Operation) {
        let Operation::SaveMarkers(batch) = operation else { return };
        let mut position = 0;
        for marker in &mut batch.markers {
            marker.users.retain(|_| {
                let is_kept = self.dropped_readers.binary_search(&position).is_err();
                position += 1;
                is_kept
            });
        }
        batch.markers.retain(|marker| !marker.users.is_empty());
    }
}

pub(super) fn replace_texts(operation: &mut Operation, replacement: &Text) {
    for field in operation.fields_mut() {
        if let Field::Text(_, text) = field {
            text.clone_from(replacement);
        }
    }
}

/// Removes the text and the files of a message or an edit, so that no disk gets them again.
pub(super) fn erase_message(operation: &mut Operation, has_expired: bool) {
    replace_texts(operation, &Text::Erased([0; 16]));
    if let Some(extensions) = operation.extensions_mut() {
        extensions.files.clear();
        extensions.expired |= has_expired;
    }
}
