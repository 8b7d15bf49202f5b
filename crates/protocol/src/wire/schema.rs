//! JSON schemas of the `data` of requests and replies. Those of operations and queries come from their types.

mod records;

use schemars::generate::SchemaSettings;
use schemars::{JsonSchema, SchemaGenerator};
use serde_json::{Value, json};

use crate::Operation;
use crate::operation::{Login, OperationReply, SetPassword};
use crate::query::{Query, QueryReply};

pub use self::records::{record, records};
use crate::wire::Service;
use crate::wire::limits::PASSWORD_BYTES;
use crate::wire::reply::NameHolder;

/// The services that can end their author's own tokens.
pub const ENDING_TOKENS: [&str; 3] = ["login", "password", "logout"];

/// The keys of a request, without its credentials and its id. The description says what the service does.
pub fn request(service: Service) -> Value {
    let (name, generator) = (service.as_str(), &mut generator(SchemaSettings::for_deserialize));
    let listed = Operation::schema(name, generator).or_else(|| Query::schema(name, generator));
    let mut schema = listed.map_or_else(|| json!({ "type": "object" }), Value::from);
    let secret =
        |what| json!({ "type": "string", "minLength": 1, "maxLength": PASSWORD_BYTES, "description": what });
    if service == Service::from(&Login::default().into()) {
        schema["description"] =
            "Returns a session for a name and its password, or says whose the bearer is.".into();
        let keys = json!({
            "user": text("The name. With a password it may be an e-mail address, but an account with that very name is tried first."),
            "password": secret("Its password. A new name gets it."),
            "invitation": secret("An invitation, to register or to replace a password."),
            "register": flag("Whether a free name is registered. By default it is, where that is allowed."),
        });
        add(&mut schema, keys, &[]);
    } else if service == Service::from(&SetPassword::default().into()) {
        add(&mut schema, json!({ "new": secret("The new password.") }), &["new"]);
    } else if service == Service::INVITATION {
        schema["description"] = "Creates an invitation for one person. For administrators.".into();
        let guest = text(
            "The only name that may use it. If that is registered, it replaces the password. The name's earlier invitation ends.",
        );
        add(&mut schema, json!({ "for": guest }), &[]);
    } else if service == Service::FEATURES {
        schema["description"] = "Lists the services that the cluster offers now.".into();
    }
    if ENDING_TOKENS.contains(&name) {
        let keep = flag(
            "Whether the tokens in the author's own name go on. By default, they end when all sessions do.",
        );
        add(&mut schema, json!({ "keep_tokens": keep }), &[]);
    }
    let seen = number("The `index` of an earlier reply or event. The reply reflects at least that much.");
    add(&mut schema, json!({ "seen": seen }), &[]);
    schema
}

/// The reply to a request that only reads. `None` for an operation, which has an [`operation_reply`].
pub fn read_reply(service: Service) -> Option<Value> {
    if service.is_write() {
        return None;
    }
    let list = |items| json!({ "type": "array", "items": items });
    let page = || {
        let keys = json!({ "messages": list(record()), "more": flag("Whether there are more.") });
        object(keys, &["messages", "more"])
    };
    let schema = match service {
        Service::HISTORY => page(),
        Service::SYNC => {
            let mut schema = page();
            let keys = json!({
                "upto": number("The page is complete up to this index: the next `since`."),
                "restored": number("The chat was restored. What came after this index is gone."),
                "channels": list(text("A channel that the asker has joined.")),
                "topics": list(text("The ZeroMQ topic of that channel.")),
                "inbox": text("The ZeroMQ topic of the asker's private messages."),
            });
            add(&mut schema, keys, &["upto", "channels"]);
            schema
        }
        Service::INVITATION => object(json!({ "invitation": text("The invitation.") }), &["invitation"]),
        Service::FEATURES => {
            let keys = json!({
                "cluster_version": number("The version in force."),
                "supported_version": number("If this is higher, an upgrade is unfinished."),
                "services": list(text("A service on the wire. Those of operators are not offered over HTTP.")),
            });
            object(keys, &["cluster_version", "supported_version", "services"])
        }
        _ => QueryReply::schema(service.as_str(), &mut generator(SchemaSettings::for_serialize))?.into(),
    };
    Some(stamped(schema))
}

/// The reply to an operation that has taken effect.
pub fn operation_reply() -> Value {
    stamped(of::<OperationReply>())
}

/// The reply to a request that has failed.
pub fn failure() -> Value {
    let holders: Vec<_> =
        NameHolder::ALL.iter().map(|it| format!("* `{}`: {}", it.as_str(), it.english())).collect();
    let taken_by = format!(
        "What has the name that the request wanted. It is left out if the caller may not know. Later releases add to these:\n\n{}",
        holders.join("\n")
    );
    let keys = json!({
        "status": { "type": "string", "const": "erro" },
        "reason": text("The cause, for programs."),
        "description": text("The cause, for people."),
        "message": text("The same sentence."),
        "outcome": { "type": "string", "const": "unknown", "description": "The request may have taken effect." },
        "retry_after_ms": number("When a retry may succeed."),
        "taken_by": { "type": "string", "description": taken_by },
        "denied": flag("Whether a permission is missing."),
    });
    stamped(object(keys, &["status", "reason", "description"]))
}

/// What a type is written as.
pub fn of<T: JsonSchema>() -> Value {
    T::json_schema(&mut generator(SchemaSettings::for_serialize)).into()
}

/// Schemas have no references, so that they can be put anywhere in a document.
fn generator(contract: fn(SchemaSettings) -> SchemaSettings) -> SchemaGenerator {
    contract(SchemaSettings::draft2020_12())
        .with(|settings| settings.inline_subschemas = true)
        .into_generator()
}

/// Adds the keys that every reply has.
fn stamped(mut schema: Value) -> Value {
    let keys = json!({
        "status": text("`OK` or `sucesso`."),
        "index": number("The place in the log that the reply reflects. For a new message, its index."),
        "timestamp": text("The server's time (RFC 3339)."),
        "clock": number("The server's Lamport clock."),
    });
    add(&mut schema, keys, &["index", "timestamp", "clock"]);
    schema
}

fn object(keys: Value, required: &[&str]) -> Value {
    let mut schema = json!({ "type": "object" });
    add(&mut schema, keys, required);
    schema
}

/// Adds the keys that an object's schema does not have yet.
fn add(schema: &mut Value, keys: Value, required: &[&str]) {
    let Value::Object(keys) = keys else { return };
    for (key, value) in keys {
        if schema["properties"].get(&key).is_none() {
            schema["properties"][key] = value;
        }
    }
    let mut all = schema["required"].as_array().cloned().unwrap_or_default();
    for key in required.iter().map(|key| Value::from(*key)) {
        if !all.contains(&key) {
            all.push(key);
        }
    }
    if !all.is_empty() {
        schema["required"] = all.into();
    }
}

fn text(description: &str) -> Value {
    json!({ "type": "string", "description": description })
}

fn text_or_null(description: &str) -> Value {
    json!({ "type": ["string", "null"], "description": description })
}

fn number(description: &str) -> Value {
    json!({ "type": "integer", "minimum": 0, "description": description })
}

fn flag(description: &str) -> Value {
    json!({ "type": "boolean", "description": description })
}
