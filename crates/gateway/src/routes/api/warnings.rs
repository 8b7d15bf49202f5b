//! Tells a program which of its keys had no effect. Where such a key may have been meant to limit access, the request is refused.
//!
//! Services need no code here: their schemas name the keys, and the request that went to the chat shows what became of the values.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use axum::http::request::Parts;
use papo_client::{Expectation, Reason, Service};
use papo_protocol::wire::request::Request;
use papo_protocol::wire::{json, schema};
use serde_json::{Map, Value};

use super::calls::{self, LOGIN, OFFERED};
use super::search_order;
use crate::routes::language::Language;
use crate::routes::posting;
use crate::routes::refused::Refused;

/// The most keys that an answer names, and the most characters of each.
const MOST: usize = 50;

/// Without a misspelt key, these make a public channel, a token that writes, an invitation for any number of full members, or a guest
/// without an end, or leave the other sessions open.
const GIVE_ACCESS: [&str; 8] =
    ["channel", "token", "read_token", "invitation", "invitation_link", "mail_invitation", "guest", "logout"];

static KEYS: LazyLock<BTreeMap<&str, Vec<String>>> = LazyLock::new(|| {
    let keys =
        |schema: Value| schema["properties"].as_object().into_iter().flat_map(Map::keys).cloned().collect();
    OFFERED.iter().map(|(name, service)| (*name, keys(schema::request(*service)))).collect()
});

/// Keys, each with those that it overrides in a service that has both.
const OVERRIDES: [(&str, &[&str]); 4] = [
    ("link", &["channel", "with", "thread", "pinned", "before", "after", "around"]),
    ("channel", &["with"]),
    ("around", &["before", "after"]),
    ("thread", &["pinned"]),
];

/// Why a key had no effect.
enum Cause {
    Unknown,
    InAddress,
    Unusable,
    Overridden(&'static str),
    Replaced(f64),
    NoThread,
    NoColor,
    NoOrder,
}

/// Adds `warnings` to an answer, if there are any. `taken` is the request that the chat got, if the service has one.
pub(super) fn add(answer: &mut Value, head: &Parts, given: &Map<String, Value>, taken: Option<&Request>) {
    append(answer, head, ignored(given, taken));
    add_of_query(answer, head, &[]);
}

/// The same for the keys in the address, except those that its route reads.
pub(super) fn add_of_query(answer: &mut Value, head: &Parts, known: &[&str]) {
    let ignored = query_keys(head).filter(|key| !known.contains(key)).take(MOST);
    append(answer, head, ignored.map(|key| (key, Cause::InAddress)).collect());
}

/// Whether a request has only the place and the text of a message. No such key can be ignored, and most writes are of this kind.
pub(super) fn is_plain_message(service: Service, given: &Map<String, Value>) -> bool {
    let place = match service.as_str() {
        "publish" => "channel",
        "message" => "dst",
        _ => return false,
    };
    given.keys().all(|key| key == place || key == "message")
}

/// Refuses a request that gives access, if it has a key that its service does not read.
pub(super) fn refuse_unknown(head: &Parts, body: &[u8], request: &Request) -> Result<(), Refused> {
    let service = request.service().as_str();
    if !GIVE_ACCESS.contains(&service) {
        return Ok(());
    }
    if let Some(key) = query_keys(head).next().map(shortened) {
        return Err(Refused::new(
            Reason::BadRequest,
            format!("`{service}` reads its keys from the body, but `{key}` is in the address."),
            format!("`{service}` lê os campos do corpo, mas `{key}` está no endereço."),
        ));
    }
    let given = calls::keys(body)?;
    // Some clients add these to every request.
    let is_usual = |key: &str| ["password", "timestamp"].contains(&key);
    let is_unknown = |(key, cause): &(&str, Cause)| matches!(cause, Cause::Unknown) && !is_usual(key);
    match ignored(&given, Some(request)).into_iter().find(is_unknown).map(|(key, _)| shortened(key)) {
        Some(key) => Err(Refused::new(
            Reason::BadRequest,
            format!("`{service}` takes no key `{key}`. /api/v1/docs lists its keys."),
            format!("`{service}` não aceita o campo `{key}`. /api/v1/docs lista os campos."),
        )),
        None => Ok(()),
    }
}

fn query_keys(head: &Parts) -> impl Iterator<Item = &str> {
    let pairs = head.uri.query().unwrap_or_default().split('&');
    pairs.filter_map(|pair| pair.split('=').next()).filter(|key| !key.is_empty())
}

fn shortened(key: &str) -> String {
    key.escape_debug().take(MOST).collect()
}

fn append(answer: &mut Value, head: &Parts, ignored: Vec<(&str, Cause)>) {
    for (key, cause) in ignored {
        let warning = sentence(key, &cause, Language::of(&head.headers));
        match &mut answer["warnings"] {
            Value::Array(warnings) => warnings.push(warning.into()),
            absent => *absent = [warning].into(),
        }
    }
}

fn ignored<'a>(given: &'a Map<String, Value>, taken: Option<&Request>) -> Vec<(&'a str, Cause)> {
    let sent = taken.and_then(json::request_data).unwrap_or_default();
    let cause = |key| match taken {
        Some(request) => cause(key, given, request, &sent),
        None => (key != "request_id").then_some(Cause::Unknown),
    };
    let keys = given.iter().filter(|(_, value)| !value.is_null()).map(|(key, _)| key.as_str());
    keys.filter_map(|key| Some((key, cause(key)?))).take(MOST).collect()
}

fn cause(key: &str, given: &Map<String, Value>, request: &Request, sent: &Value) -> Option<Cause> {
    let (service, operation) = (request.service().as_str(), request.body.operation());
    let (value, kept) = (&given[key], &sent[key]);
    let is_given = |key| given.get(key).is_some_and(|value| !value.is_null());
    let author = match operation.map(|operation| operation.facts().author_key) {
        Some("by") => "by",
        _ if is_given("src") => "src",
        _ => "user",
    };
    match (key, operation.and_then(|operation| operation.extensions())) {
        _ if key == author => None,
        ("clock", _) => None,
        (Expectation::KEY, _) if operation.is_some() => None,
        ("register", _) if service == LOGIN => None,
        ("keep_tokens", _) if schema::ENDING_TOKENS.contains(&service) => {
            (!value.is_boolean()).then_some(Cause::Unusable)
        }
        (posting::CHAT_KEY, _) if service == "message" => {
            posting::chat_start(value).is_none().then_some(Cause::Unusable)
        }
        (posting::CALL_KEY, _) if posting::NEW_MESSAGES.contains(&service) => {
            (!value.is_boolean()).then_some(Cause::Unusable)
        }
        (posting::PREVIEW_KEY, _) if posting::SERVICES.contains(&service) => {
            (!value.is_boolean()).then_some(Cause::Unusable)
        }
        (search_order::KEY, _) if service == search_order::RANKED && value == search_order::RELEVANCE => None,
        (search_order::KEY, _) if search_order::SERVICES.contains(&service) => match value.as_str() {
            Some(search_order::NEWEST) => None,
            Some(search_order::RELEVANCE) => Some(Cause::Overridden("before")),
            _ => Some(Cause::NoOrder),
        },
        ("admin", _) if service == "invitation" => None,
        ("code" | "password" | "invitation", _) if !kept.is_null() => None,
        ("session", _) => (value != kept).then_some(Cause::Overridden("Authorization")),
        ("request_id", _) => (value != kept).then_some(Cause::Overridden("Idempotency-Key")),
        ("caption", Some(message)) if !message.files.is_empty() && value.is_string() => None,
        ("thread", Some(message)) if message.reply_to.is_none() => Some(Cause::NoThread),
        ("thread", Some(_)) => {
            (value.as_f64() != sent["reply_to"].as_f64()).then_some(Cause::Overridden("reply_to"))
        }
        _ if !KEYS.get(service)?.iter().any(|known| known == key) => Some(Cause::Unknown),
        ("color", message) => {
            (kept.is_null() && (value != "" || message.is_none())).then_some(Cause::NoColor)
        }
        // An encoded request leaves out empty values.
        _ if kept.is_null() => (!is_empty(value)).then_some(Cause::Unusable),
        _ => match OVERRIDES.iter().find(|(other, keys)| keys.contains(&key) && !sent[other].is_null()) {
            Some((other, _)) => Some(Cause::Overridden(other)),
            None => kept.as_f64().filter(|kept| value.as_f64() != Some(*kept)).map(Cause::Replaced),
        },
    }
}

fn is_empty(value: &Value) -> bool {
    value == false
        || value == 0
        || value.as_str().is_some_and(|text| text.trim().is_empty())
        || value.as_array().is_some_and(Vec::is_empty)
}

/// No value is quoted, since it may be a secret and programs log warnings.
fn sentence(key: &str, cause: &Cause, language: Language) -> String {
    let key = shortened(key);
    let why = match cause {
        Cause::Unknown => {
            language.pick("this service takes no such key", "este serviço não aceita esse campo")
        }
        Cause::InAddress => language.pick("it is not read from the address", "ele não é lido do endereço"),
        Cause::Unusable => {
            language.pick("its value cannot be used here", "o valor dele não pode ser usado aqui")
        }
        Cause::Overridden(other) => {
            &language.pick(format!("`{other}` counts instead"), format!("`{other}` vale no lugar dele"))
        }
        Cause::Replaced(used) => {
            &language.pick(format!("{used} was used instead"), format!("{used} foi usado no lugar dele"))
        }
        Cause::NoThread => language.pick(
            "it is not the index of a message that can be answered in this conversation",
            "não é o índice de uma mensagem que possa ser respondida nesta conversa",
        ),
        Cause::NoOrder => {
            language.pick("it must be `relevance` or `newest`", "ele deve ser `relevance` ou `newest`")
        }
        Cause::NoColor => language
            .pick("a colour is #rrggbb or a name such as good", "uma cor é #rrggbb ou um nome como good"),
    };
    language.pick(format!("`{key}` was ignored: {why}."), format!("O campo `{key}` foi ignorado: {why}."))
}
