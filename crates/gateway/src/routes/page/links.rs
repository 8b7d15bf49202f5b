//! Shows files to pages that know none: as a name and a link in the message's text.

use papo_core::chat::{FileInfo, with_links};
use serde::Deserialize;
use serde_json::Value;

/// Replaces `files` by lines of text, in a message or in a list of them.
pub(super) fn replace_files(event: &mut Value) {
    let Some(keys) = event.as_object_mut() else { return };
    if let Some(root) = keys.get_mut("root") {
        replace_files(root);
    }
    if let Some(Value::Array(messages)) = keys.get_mut("messages") {
        messages.iter_mut().for_each(replace_files);
    }
    let files = keys.get("files").and_then(|files| Vec::<FileInfo>::deserialize(files).ok());
    // Events have their text under `text`, and fetched messages under `message`.
    let key = if keys.contains_key("text") { "text" } else { "message" };
    if let (Some(files), Some(Value::String(text))) = (files, keys.get_mut(key)) {
        *text = with_links(text, &files);
        keys.remove("files");
    }
}
