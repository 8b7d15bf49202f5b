//! Parses a record in all the shapes in which old systems wrote it.

use std::borrow::Cow;

use papo_protocol::clock::{Lamport, WallTime};
use papo_protocol::operation::{CreateChannel, Login, Requester};
use papo_protocol::wire::timestamp;
use papo_protocol::{Operation, PasswordHash};
use serde_json::{Map, Value};

/// A record of the other system. Its names and texts are not checked yet.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Old {
    pub(crate) author: Option<String>,
    pub(crate) operation: Operation,
    pub(crate) time: WallTime,
    pub(crate) clock: Lamport,
}

/// Parses an entry of `users.json`: a name, or an object with `user` or `name`, and the password hash of an export.
pub(crate) fn user(value: &Value) -> Result<Old, String> {
    let name = name(value, &["user", "name", "username"])?;
    let data = unwrapped(value);
    // Other systems have hashes that are of no use here.
    let hash = data.and_then(|data| data.get("hash")?.as_str()).filter(|hash| hash.starts_with("$argon2id$"));
    let hash = hash.map(PasswordHash::new);
    Ok(old(data, Some(&name), Login { hash, ..Login::default() }.into()))
}

/// Parses an entry of `channels.json`.
pub(crate) fn channel(value: &Value) -> Result<Old, String> {
    let channel = name(value, &["channel", "name"])?.as_str().into();
    let data = unwrapped(value);
    let author = data.and_then(|data| first_text(data, &["user"]));
    let private = data.is_some_and(|data| data.get("private") == Some(&Value::Bool(true)));
    Ok(old(data, author.as_deref(), CreateChannel { channel, private }.into()))
}

/// Parses an operation. Without a `service` it is a message to a channel (`user`, `channel`, `message`) or to a user
/// (`src`, `dst`, `message`). All keys except `service` may be inside `data`.
pub(crate) fn operation(value: &Value) -> Result<Old, String> {
    let old = any_operation(value["service"].as_str(), value)?;
    if old.operation.text().is_some_and(|text| text.as_str().is_none()) {
        return Err("it has no text".to_owned());
    }
    Ok(old)
}

/// Parses an operation whose text may be erased.
pub(crate) fn any_operation(service: Option<&str>, value: &Value) -> Result<Old, String> {
    let data = &*with_texts(unwrapped(value).ok_or("not an object")?);
    let service = match (service, data.contains_key("channel"), data.contains_key("dst")) {
        (Some(service), ..) => service,
        (None, true, false) => "publish",
        (None, false, true) => "message",
        (None, true, true) => return Err("it has both `channel` and `dst`".to_owned()),
        (None, false, false) => return Err("it has neither `channel` nor `dst`".to_owned()),
    };
    let operation = Operation::read(service, data).map_err(|error| error.to_string())?;
    let operation = operation.ok_or_else(|| format!("there is no service `{service}`"))?;
    // A backup gives an operator and the coordinator the id 0 and no name. The `user` of such a record is somebody else.
    if matches!(
        operation.facts().requester,
        Requester::AuthenticatedOrOperator | Requester::Operator | Requester::Servidor
    ) && value["provenance"]["ids"][0] == 0
    {
        return Ok(old(Some(data), None, operation));
    }
    let author = first_text(data, &[operation.facts().author_key, "src", "user"]);
    if author.is_none()
        && !matches!(operation, Operation::CreateChannel(_))
        && operation.facts().requester != Requester::Servidor
    {
        return Err("it has no author (`user`)".to_owned());
    }
    Ok(old(Some(data), author.as_deref(), operation))
}

fn old(data: Option<&Map<String, Value>>, author: Option<&str>, operation: Operation) -> Old {
    let field = |key| data.and_then(|data| data.get(key));
    let time = field("timestamp").and_then(time).unwrap_or(WallTime::UNIX_EPOCH);
    let clock = field("clock").and_then(Value::as_u64).filter(|clock| *clock < Lamport::LIMIT);
    Old { author: author.map(str::to_owned), operation, time, clock: Lamport::new(clock.unwrap_or(0)) }
}

/// Parses a time: text, or a number of seconds, milliseconds, microseconds or nanoseconds since 1970. The magnitude
/// shows the unit for times of this century. Unreadable times count as missing.
fn time(value: &Value) -> Option<WallTime> {
    if let Some(text) = value.as_str() {
        return timestamp::parse(text);
    }
    let number = value.as_f64().filter(|number| *number >= 0.0)?;
    let nanos = match number {
        ..1e11 => number * 1e9,
        1e11..1e14 => number * 1e6,
        1e14..1e17 => number * 1e3,
        _ => number,
    };
    // No system stored times more precisely than in microseconds.
    (nanos < i64::MAX as f64).then(|| WallTime::from_nanos(nanos as i64 / 1000 * 1000))
}

/// Returns the value if it is a name, or the first of these keys that it has.
fn name(value: &Value, keys: &[&str]) -> Result<String, String> {
    if let Some(name) = text(value) {
        return Ok(name);
    }
    let data = unwrapped(value).ok_or("neither a name nor an object")?;
    first_text(data, keys).ok_or_else(|| format!("it has no `{}`", keys[0]))
}

/// Returns the object inside `data`, or else the object itself.
fn unwrapped(value: &Value) -> Option<&Map<String, Value>> {
    let object = value.as_object()?;
    Some(object.get("data").and_then(Value::as_object).unwrap_or(object))
}

fn first_text(data: &Map<String, Value>, keys: &[&str]) -> Option<String> {
    keys.iter().find_map(|key| text(data.get(*key)?))
}

/// Returns text, also if the value is a number, since a user may be called 2024.
fn text(value: &Value) -> Option<String> {
    match value {
        Value::String(text) => Some(text.clone()),
        Value::Number(number) => Some(number.to_string()),
        _ => None,
    }
}

/// Converts names and messages to text. Some programs wrote other types.
fn with_texts(data: &Map<String, Value>) -> Cow<'_, Map<String, Value>> {
    let mut converted = Cow::Borrowed(data);
    for (key, value) in data {
        let needs_text = match key.as_str() {
            "message" => !value.is_string() && !value.is_null(),
            "user" | "channel" | "src" | "dst" | "by" => value.is_number(),
            _ => false,
        };
        if needs_text {
            converted.to_mut().insert(key.clone(), value.to_string().into());
        }
    }
    converted
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    /// An operation as author, service, and fields in JSON.
    fn text_of(old: &Old) -> String {
        let fields = serde_json::to_string(&old.operation.fields()).expect("it is plain data");
        format!("{} {} {fields}", old.author.as_deref().unwrap_or("nobody"), old.operation.wire_name())
    }

    #[test]
    fn names_can_be_text_or_objects() {
        for value in
            [json!("ana"), json!({"user": "ana"}), json!({"name": "ana"}), json!({"data": {"user": "ana"}})]
        {
            assert_eq!(text_of(&user(&value).expect("a user")), "ana login {}");
        }
        for value in [json!("geral"), json!({"channel": "geral", "clock": 3}), json!({"name": "geral"})] {
            let read = channel(&value).expect("a channel");
            assert_eq!(text_of(&read), r#"nobody channel {"channel":"geral"}"#);
        }
        assert_eq!(text_of(&user(&json!({"user": 2024})).expect("a user")), "2024 login {}");
        for wrong in [json!(true), json!({}), json!(null), json!({"user": []})] {
            assert!(user(&wrong).is_err(), "{wrong} was taken");
        }
    }

    #[test]
    fn both_kinds_of_messages_are_read_even_inside_data() {
        let said = |value: &Value| text_of(&operation(value).expect("a message"));
        let publish = json!({"user": "ana", "channel": "geral", "message": "oi"});
        assert_eq!(said(&publish), r#"ana publish {"channel":"geral","message":"oi"}"#);
        assert_eq!(said(&json!({"service": "publish", "data": publish})), said(&publish));
        let numbers = json!({"user": 2024, "channel": 7, "message": 42});
        assert_eq!(said(&numbers), r#"2024 publish {"channel":"7","message":"42"}"#);
        let private = json!({"src": "ana", "dst": "bruno", "message": "oi"});
        assert_eq!(said(&private), r#"ana message {"dst":"bruno","message":"oi"}"#);
        for wrong in [
            json!("oi"),
            json!({"user": "ana", "message": "oi"}),
            json!({"user": "ana", "channel": "geral"}),
            json!({"channel": "geral", "message": "oi"}),
            json!({"user": "ana", "channel": "geral", "dst": "bruno", "message": "oi"}),
            json!({"service": "fly", "user": "ana", "channel": "geral"}),
            json!({"service": "bot", "name": "robo"}),
        ] {
            assert!(operation(&wrong).is_err(), "{wrong} was taken");
        }
    }

    #[test]
    fn records_with_a_service_can_be_imported() {
        let join = json!({"service": "join", "user": "ana", "channel": "geral", "index": 7});
        assert_eq!(text_of(&operation(&join).expect("an operation")), r#"ana join {"channel":"geral"}"#);
        let channel = json!({"service": "channel", "channel": "geral"});
        assert_eq!(
            text_of(&operation(&channel).expect("an operation")),
            r#"nobody channel {"channel":"geral"}"#
        );
        assert!(operation(&json!({"service": "join", "channel": "geral"})).is_err(), "somebody joined");
    }

    #[test]
    fn readable_times_and_clocks_are_kept() {
        let at = |time: Value, clock: Value| {
            let old = user(&json!({"user": "ana", "timestamp": time, "clock": clock})).expect("a user");
            (old.time.as_nanos(), old.clock.get())
        };
        let seconds = 1_762_204_447_i64;
        assert_eq!(at(json!("2025-11-03T21:14:07"), json!(7)), (seconds * 1_000_000_000, 7));
        assert_eq!(at(json!(seconds), json!(7)), (seconds * 1_000_000_000, 7));
        assert_eq!(at(json!(seconds * 1000), json!(7)), (seconds * 1_000_000_000, 7));
        assert_eq!(at(json!(seconds * 1_000_000_000), json!(7)), (seconds * 1_000_000_000, 7));
        assert_eq!(at(json!("ontem"), json!(-1)), (0, 0));
        assert_eq!(at(json!(-5), json!(1_u64 << 60)), (0, 0));
    }
}
