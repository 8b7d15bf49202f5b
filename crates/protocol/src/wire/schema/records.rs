//! The schemas of records: the keys of a request, and those that servidores add.

use schemars::generate::SchemaSettings;
use serde_json::{Value, json};

use super::{add, flag, generator, number, object, of, text, text_or_null};
use crate::{FileInfo, Operation};

const OF_MESSAGES: &str = "caption files reply_to mentions mentions_all color bot quiet expired link url";

/// The operations that conversations show. Each has the keys that are never absent, and those that it may have. Both
/// lists take their schemas from [`shared_keys`], and leave out what the request describes well.
const RECORDS: [(&str, &str, &str); 24] = [
    ("publish", "user message", OF_MESSAGES),
    ("message", "src message", OF_MESSAGES),
    ("edit", "user message mentions", "channel dst thread mentions_all color"),
    ("delete", "", "user channel dst thread"),
    ("detach", "", "user channel dst thread"),
    ("react", "user emoji", "channel dst"),
    ("pin", "", "user channel dst"),
    ("controls", "user", "channel dst thread"),
    ("add_preview", "user", "channel dst"),
    ("remove_preview", "", "user channel dst"),
    ("thread_title", "user", "dst"),
    ("thread_context", "user", "dst"),
    ("mention", "", "by channel thread"),
    ("subject", "", "user"),
    ("rename", "title", "user name"),
    ("invite", "", "by"),
    ("remove", "", "by"),
    ("transfer", "", "by"),
    ("archive", "", "user"),
    ("unarchive", "", "user"),
    ("retention", "", "user"),
    ("announcements", "", "user"),
    ("make_public", "", "user"),
    ("tie", "", "by id"),
];

/// The record of each operation that conversations show, by its service.
pub fn records() -> impl Iterator<Item = (&'static str, Value)> {
    let shared = shared_keys();
    RECORDS.into_iter().map(move |(service, always, optional)| {
        let request = Operation::schema(service, &mut generator(SchemaSettings::for_deserialize));
        let mut schema = request.map(Value::from).unwrap_or_default();
        let always: Vec<_> =
            ["service", "index", "timestamp", "clock"].into_iter().chain(always.split_whitespace()).collect();
        for key in always.iter().copied().chain(optional.split_whitespace()).chain(["request_id"]) {
            schema["properties"][key] = shared[key].clone();
        }
        // Generators take a key with a default for one that is always there.
        for key in schema["properties"].as_object_mut().into_iter().flat_map(|keys| keys.values_mut()) {
            key.as_object_mut().and_then(|key| key.remove("default"));
        }
        schema["description"] = format!("A request for `{service}` has taken effect.").into();
        add(&mut schema, json!({}), &always);
        (service, schema)
    })
}

/// Any record, with the keys of all of them.
pub fn record() -> Value {
    let mut schema = object(shared_keys(), &["service", "index", "timestamp"]);
    schema["description"] =
        "A message, or another operation in a conversation. `service` decides which keys it has.".into();
    for (_, mut record) in records() {
        add(&mut schema, record["properties"].take(), &[]);
    }
    // Two kinds of records have this key.
    schema["properties"]["caption"] =
        text_or_null("In a message with files: the text alone. In `controls`: the text to show above them.");
    schema
}

fn shared_keys() -> Value {
    json!({
        "service": text("The operation, such as `publish`, `message` or `react`."),
        "index": number("Its place in the log. `reply_to` and `target` refer to this."),
        "previous": number("The index of the record before it in its conversation, or 0."),
        "timestamp": text("When it happened (RFC 3339)."),
        "clock": number("Its Lamport clock."),
        "request_id": text("The id of the request that caused it."),
        "user": text("Its author, unless it has `src` or `by`."),
        "src": text("Its author, in a private message."),
        "by": text("Its author, if `user` is somebody else."),
        "channel": text_or_null("The first name of its channel."),
        "dst": text_or_null("The recipient, in a private conversation."),
        "message": text_or_null("The text as it is now; null if it was deleted, or if a later edit has replaced this one."),
        "caption": text("With files: the text alone. `message` then ends with a line for each, with its name and link."),
        "files": { "type": "array", "items": of::<FileInfo>(), "description": "The files of the message." },
        "reply_to": number("The first message of its thread."),
        "thread": { "type": ["integer", "null"], "minimum": 0, "description": "The first message of the target's thread." },
        "mentions": { "type": "array", "items": { "type": "string" }, "description": "The users whom the text mentions." },
        "mentions_all": flag("Whether the text mentions all members."),
        "color": text("The colour of a bar beside the message, as `#rrggbb`. It is empty in an edit that removes the bar."),
        "bot": flag("Whether a program wrote it."),
        "quiet": flag("Whether it is a reply of a hook that notifies nobody, and is never unread."),
        "expired": flag("Whether retention has erased it."),
        "link": text("Names the message for ever. Its address is that of the web app, then `#/m/`, then this."),
        "url": text("In an event: the address of the message."),
        "emoji": text("One emoji, or the `:name:` of a custom one."),
        "remove": flag("Whether the reaction, the pin or the setting is taken back."),
        "title": text_or_null("The channel's new name, or the thread's title."),
        "id": text_or_null("In `tie`: the id of the user group."),
        "name": text_or_null("For servidores. Read `title` instead."),
    })
}
