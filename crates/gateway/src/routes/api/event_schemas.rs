//! The schemas of what a stream of events carries.

use papo_client::Signal;
use papo_client::query::{BotEvent, PresentMessage};
use papo_protocol::FileInfo;
use papo_protocol::wire::schema;
use serde_json::{Map, Value, json};

use super::openapi::reference;
use crate::feed::Changes;

/// The signals that a stream carries. The gateway itself takes the one that wakes a bot.
pub(super) fn signal_names() -> Vec<&'static str> {
    Signal::WIRE_NAMES.into_iter().filter(|name| *name != "bot_event").collect()
}

/// One named schema for each `service`, their union `Event`, and what they refer to.
pub(super) fn all() -> Map<String, Value> {
    let (mut schemas, mut mapping) = (Map::new(), Map::new());
    let mut add = |service: &str, kind, mut schema: Value| {
        let words = service.split('_').map(|word| word[..1].to_uppercase() + &word[1..]);
        let name = words.collect::<String>() + kind;
        schema["properties"]["service"] = json!({ "type": "string", "const": service });
        mapping.insert(service.to_owned(), reference("schemas", &name)["$ref"].take());
        schemas.insert(name, schema);
    };
    for (service, mut record) in schema::records() {
        if let Some(file) = record.pointer_mut("/properties/files/items") {
            *file = reference("schemas", "FileInfo");
        }
        add(service, "Record", with_changes(record));
    }
    for signal in schema::of::<Signal>()["oneOf"].as_array().into_iter().flatten() {
        let service = signal["properties"]["service"]["const"].as_str().expect("signals are tagged");
        if signal_names().contains(&service) {
            add(service, "Signal", signal.clone());
        }
    }
    for service in ["run_command", "press", "interact"] {
        add(service, "Event", interaction());
    }
    for (service, description, keys) in of_the_stream() {
        let own = keys.as_object().into_iter().flat_map(Map::keys).map(String::as_str);
        let required: Vec<_> = own.chain(["service"]).collect();
        add(
            service,
            "Event",
            json!({ "type": "object", "description": description, "properties": keys, "required": required }),
        );
    }
    let event = json!({
        "description": "The `data` of an event. Later releases add services and keys: skip those that you do not know.",
        "oneOf": schemas.keys().map(|name| reference("schemas", name)).collect::<Vec<_>>(),
        "discriminator": { "propertyName": "service", "mapping": mapping },
    });
    let others = [
        ("Event", event),
        ("Record", with_changes(schema::record())),
        // Generated clients know the type under this name.
        ("PresentMessage", schema::of::<PresentMessage>()),
        ("FileInfo", schema::of::<FileInfo>()),
    ];
    schemas.extend(others.map(|(name, schema)| (name.to_owned(), schema)));
    schemas
}

/// Adds the keys of `whole_messages`.
fn with_changes(mut record: Value) -> Value {
    for (key, schema) in schema::of::<Changes>()["properties"].as_object().into_iter().flatten() {
        record["properties"][key] = schema.clone();
    }
    record["properties"]["changed"]["items"] = reference("schemas", "PresentMessage");
    record
}

/// A command or a press for a bot.
fn interaction() -> Value {
    let text = |what| json!({ "type": "string", "description": what });
    let mut event = schema::of::<BotEvent>();
    let keys = &mut event["properties"];
    keys["about"] = reference("schemas", "PresentMessage");
    keys["response_url"] = text("Takes answers in Slack's form for half an hour, without a token.");
    keys["target"] =
        json!({ "type": "integer", "minimum": 0, "description": "The message whose control was pressed." });
    keys["action_id"] = text("The `action_id` of that control.");
    keys["value"] = text("The value of the button, or of the chosen option.");
    event
}

/// The events that concern the stream itself.
fn of_the_stream() -> [(&'static str, &'static str, Value); 4] {
    let text = |what| json!({ "type": "string", "description": what });
    let cause =
        json!({ "reason": text("The cause, for programs."), "description": text("The cause, for people.") });
    let upto =
        json!({ "type": "integer", "minimum": 0, "description": "The stream goes on after this index." });
    [
        ("ready", "The stream has begun.", json!({ "user": text("The account's name.") })),
        (
            "waiting",
            "The stream cannot begin yet. With this event's id, it later begins at this moment.",
            cause.clone(),
        ),
        (
            "restored",
            "The chat was restored from a backup, so earlier records may be gone.",
            json!({ "upto": upto }),
        ),
        ("closed", "The stream ends, because its bearer is no longer valid.", cause),
    ]
}

#[cfg(test)]
mod tests {
    use papo_client::{Operation, Record};
    use papo_protocol::clock::{Lamport, WallTime};

    use super::*;

    /// `testing/api` checks the types, with real events.
    #[test]
    fn every_record_of_a_conversation_has_a_schema_with_all_its_keys() {
        let keys = json!({
            "channel": "c", "dst": "d", "user": "u", "message": "m", "title": "t", "emoji": "x", "target": 1, "thread": 1, "days": 1,
            "reply_to": 1, "mentions": ["u"], "mentions_all": true, "color": "#000000", "bot": true, "expired": true,
            "also_to_channel": true, "file": "0123456789abcdef", "files": ["0123456789abcdef"], "source": "sso", "group": "g",
        });
        let mut schemas: Map<_, _> =
            schema::records().map(|(service, it)| (service.to_owned(), it)).collect();
        let operations = Operation::WIRE_NAMES.iter().filter_map(|name| Operation::read(name, &keys).ok()?);
        for operation in operations.filter(|it| it.handler().conversation().is_some()) {
            let (service, time, clock) = (operation.wire_name(), WallTime::UNIX_EPOCH, Lamport::default());
            let record =
                Record { index: 2, time, clock, from: "a".into(), operation, request_id: Some("r".into()) };
            let schema = schemas.remove(service).expect(service);
            for key in papo_protocol::wire::json::record(&record).as_object().unwrap().keys() {
                assert!(schema["properties"][key].is_object(), "{service} lacks {key}");
            }
        }
        assert_eq!(schemas.keys().next(), None);
    }
}
