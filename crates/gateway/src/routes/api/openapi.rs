//! `GET /api/v1/openapi.json`: the description of the API, made from the types of the operations and reads.

mod subjects;
mod texts;

use std::collections::BTreeMap;
use std::sync::LazyLock;

use axum::http::header::CONTENT_TYPE;
use axum::response::{IntoResponse, Response};
use papo_client::{Expectation, Reason, Service};
use papo_protocol::CHUNK_BYTES;
use papo_protocol::wire::schema;
use serde_json::{Map, Value, json};

use super::calls::{LOGIN, OFFERED, takes_present_password};
use super::files::{self, PART_BYTES};
use super::{PREFIX, call_room, event_schemas, link_preview, mail, manifest, search_order};
use crate::routes::{posting, status};

/// The statuses of failures, each with the name and the description of its response.
const FAILURES: [(&str, &str, &str); 13] = [
    ("400", "BadRequest", "The body is not a JSON object, or a key or a header is missing or not valid."),
    (
        "401",
        "Unauthorized",
        "The bearer is missing, revoked or expired, the password is wrong, or a `code` is missing, wrong or used.",
    ),
    ("403", "Forbidden", "The account may not do this."),
    ("404", "NotFound", "There is no such channel, user, message or token, or the account may not see it."),
    ("408", "Timeout", "The request took too long. It may have taken effect."),
    ("409", "Conflict", "The state of the chat does not allow this: a name is taken, or a limit is reached."),
    ("410", "Gone", "The file is lost: the chat no longer has a good copy."),
    ("413", "TooLarge", "The body or the file is too large, or exceeds the account's quota."),
    ("422", "KeyReused", "The Idempotency-Key was used for another request."),
    ("429", "TooManyRequests", "Too many requests, streams, transfers or wrong codes. Nothing has happened."),
    ("500", "Bug", "The request has met a bug of Papo, and would meet it again."),
    (
        "503",
        "Unavailable",
        "The chat cannot answer now. Nothing has happened, unless `outcome` is `unknown`.",
    ),
    ("507", "NoRoom", "The chat has no room for the file or the name."),
];

pub(super) static DOCUMENT: LazyLock<String> = LazyLock::new(|| {
    let mut document = document();
    widen_integers(&mut document);
    without_links(&document.to_string()).replace("`None`", "null")
});

pub(super) fn serve() -> Response {
    ([(CONTENT_TYPE, "application/json")], DOCUMENT.as_str()).into_response()
}

/// Some generators take any other format for 32 bits, which the sizes of files exceed.
fn widen_integers(value: &mut Value) {
    let is_integer = value["type"] == "integer" || value["type"][0] == "integer";
    if is_integer && value.get("format").is_none_or(|format| format == "uint64") {
        value["format"] = "int64".into();
    }
    match value {
        Value::Object(keys) => keys.values_mut().for_each(widen_integers),
        Value::Array(items) => items.iter_mut().for_each(widen_integers),
        _ => {}
    }
}

/// Descriptions are Rust's documentation, whose links lead nowhere here.
fn without_links(text: &str) -> String {
    let mut parts = text.split("](crate::");
    let mut plain = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        if let Some(start) = plain.rfind('[') {
            plain.remove(start);
        }
        plain.push_str(part.split_once(')').map_or(part, |(_, rest)| rest));
    }
    plain
}

fn document() -> Value {
    let mut paths: Map<_, _> = OFFERED
        .iter()
        .map(|(name, service)| (format!("{PREFIX}{name}"), json!({ "post": call(*service) })))
        .collect();
    paths.insert(format!("{PREFIX}events"), json!({ "get": events() }));
    paths.insert(format!("{PREFIX}{}", call_room::NAME), json!({ "post": room() }));
    paths.insert(format!("{PREFIX}{}", manifest::NAME), json!({ "post": slack_manifest() }));
    paths.insert(format!("{PREFIX}{}", manifest::APPLY), json!({ "post": apply_manifest() }));
    paths.insert(format!("{PREFIX}{}", link_preview::NAME), json!({ "post": draft_preview() }));
    for name in [mail::FORGOT, mail::STOP] {
        paths.insert(format!("{PREFIX}{name}"), json!({ "post": without_session(name) }));
    }
    paths.insert(files::PATH.to_owned(), json!({ "post": whole_file() }));
    paths.insert(format!("{}/{{id}}", files::PATH), file());
    paths.insert(files::OWN_DATA.to_owned(), json!({ "get": own_data() }));
    paths.insert("/hooks/{token}".to_owned(), json!({ "post": hook() }));
    for operation in paths.values_mut().filter_map(Value::as_object_mut).flat_map(Map::values_mut) {
        if let Some(subject) = operation["operationId"].as_str().and_then(subjects::of) {
            operation["tags"] = json!([subject]);
        }
    }
    let tags: Vec<_> =
        subjects::ALL.iter().map(|it| json!({ "name": it.name, "description": it.description })).collect();
    let responses: Map<_, _> = FAILURES
        .into_iter()
        .map(|(status, name, description)| (name.to_owned(), failure(status, description)))
        .collect();
    let mut done = with_warnings(schema::operation_reply());
    done["properties"]["url"] = json!({ "type": "string", "description": "The address of a new message." });
    let ended = "The labels of the author's tokens that have ended with their sessions.";
    done["properties"]["ended_tokens"] =
        json!({ "type": "array", "items": { "type": "string" }, "description": ended });
    let mut failure = with_warnings(schema::failure());
    failure["properties"]["received"] =
        json!({ "type": "integer", "description": "Where the next part of the file must begin." });
    failure["description"] = "The answer to a request that has failed.".into();
    failure["properties"]["reason"]["description"] = reasons().into();
    let mut schemas = event_schemas::all();
    schemas.extend([("Done".to_owned(), done), ("Failure".to_owned(), failure)]);
    let mut expectation = schema::of::<Expectation>();
    // All keys are written, but a client may leave out any.
    expectation.as_object_mut().and_then(|keys| keys.remove("required"));
    let purpose = expectation["description"].as_str().unwrap_or_default();
    let description = format!("{purpose}\n\n{}", texts::EXPECT);
    expectation["description"] = description.into();
    schemas.insert("Expectation".to_owned(), expectation);
    json!({
        "openapi": "3.1.0",
        "info": {
            "title": "Papo",
            "version": env!("CARGO_PKG_VERSION"),
            "description": texts::INTRODUCTION,
        },
        // Relative to this document, because a proxy may serve the chat under a path.
        "servers": [{ "url": "../.." }],
        "security": [{ "bearer": [] }],
        "tags": tags,
        "paths": paths,
        "components": {
            "securitySchemes": {
                "bearer": { "type": "http", "scheme": "bearer", "description": "A token, or the `session` of a login." },
            },
            "parameters": {
                "IdempotencyKey": header(
                    "Idempotency-Key",
                    "For 24 hours, the account's requests with this key take effect once. Readers see it as `request_id`.",
                ),
            },
            "schemas": schemas,
            "responses": responses,
        },
    })
}

/// Lists every error code, with its status and its meaning.
fn reasons() -> String {
    // Some refusals share their word. The first one has the general meaning.
    let mut lines = BTreeMap::new();
    for reason in Reason::all() {
        let (word, code) = (reason.as_str(), status::of(reason).as_u16());
        lines.entry(word).or_insert_with(|| format!("* `{word}` ({code}): {}", reason.english()));
    }
    let list = lines.into_values().collect::<Vec<_>>().join("\n");
    format!(
        "The cause, for programs. Later releases add to these, which are listed with their usual status:\n\n{list}"
    )
}

fn call(service: Service) -> Value {
    let mut request = request(service);
    if service.is_write() && ![LOGIN, "password"].contains(&service.as_str()) {
        request["properties"][Expectation::KEY] = reference("schemas", "Expectation");
    }
    let description = request["description"].as_str().unwrap_or_default();
    let mut reply = schema::read_reply(service).map_or_else(|| reference("schemas", "Done"), with_warnings);
    if search_order::SERVICES.contains(&service.as_str()) {
        // A ranking has further keys, which are optional here.
        let ranking = Service::parse(search_order::RANKED).and_then(schema::read_reply).unwrap_or_default();
        reply["properties"] = with_warnings(ranking)["properties"].take();
    }
    // The gateway adds the address to every answer that names a message by its link.
    if reply.pointer("/properties/link").is_some() {
        reply["properties"]["url"] =
            json!({ "type": "string", "description": "The address of the message." });
    }
    let meaning =
        if service.is_write() { "It has taken effect, and is stored on a majority." } else { "The answer." };
    let mut operation = json!({
        "operationId": service.as_str(),
        "summary": summary(description),
        "description": description,
        "requestBody": {
            "required": request["required"].is_array(),
            "content": { "application/json": { "schema": request } },
        },
        "responses": responses(json!({ "description": meaning, "content": { "application/json": { "schema": reply } } })),
    });
    if service.is_write() {
        operation["parameters"] = json!([reference("parameters", "IdempotencyKey")]);
    }
    if service.as_str() == LOGIN {
        operation["security"] = json!([{}, { "bearer": [] }]);
    }
    operation
}

fn without_session(name: &str) -> Value {
    let mut operation = call(Service::parse(name).expect("it is a query"));
    let keys = json!({ "status": { "type": "string", "const": "OK" } });
    let reply = with_warnings(json!({ "type": "object", "properties": keys, "required": ["status"] }));
    operation["responses"]["200"]["content"]["application/json"]["schema"] = reply;
    let request = &mut operation["requestBody"]["content"]["application/json"]["schema"];
    request["properties"].as_object_mut().and_then(|keys| keys.remove("seen"));
    operation["security"] = json!([]);
    operation
}

/// The keys of a request, with the proofs that it takes besides the bearer.
pub(super) fn request(service: Service) -> Value {
    let mut request = schema::request(service);
    let secret = |what| json!({ "type": "string", "minLength": 1, "description": what });
    if takes_present_password(service) {
        request["properties"]["password"] = secret("The present password.");
    }
    if service.as_str() == "enable_second_factor" {
        request["properties"]["code"] = secret("The 6 digits that the app makes of `secret`.");
        request["required"] = json!(["secret", "password", "code"]);
    } else if service.takes_a_code() {
        request["properties"]["code"] =
            secret("If the second factor is on: the app's 6 digits, or a recovery code.");
    }
    if service.as_str() == "accept_invitation" {
        request["properties"]["invitation"] = secret("The invitation of a link for guests.");
        request["required"] = json!(["invitation"]);
    }
    if service.as_str() == "request_email" {
        request["required"] = json!(["email", "password"]);
    }
    if service.as_str() == "confirm_email" {
        request["properties"]["invitation"] = secret("The end of the mail's link, after `email=`.");
        request["required"] = json!(["invitation"]);
    }
    if service.as_str() == "setup" {
        request["properties"]["invitation"] =
            secret("The end of the link that `papo setup` prints, after `#convite=`.");
        request["required"] = json!(["invitation"]);
    }
    search_order::describe(service, &mut request);
    if posting::SERVICES.contains(&service.as_str()) {
        let description = "With `false`, the text's first link is not fetched, and gets no preview.";
        request["properties"][posting::PREVIEW_KEY] =
            json!({ "type": "boolean", "description": description });
    }
    if service.as_str() == "message" {
        let mut chat = schema::of::<papo_protocol::ChatStart>();
        chat.as_object_mut().and_then(|chat| chat.remove("required"));
        request["properties"][posting::CHAT_KEY] = chat;
    }
    if posting::NEW_MESSAGES.contains(&service.as_str()) {
        let call =
            "With `true`, the message starts the conversation's call, whose id is the message's index.";
        request["properties"][posting::CALL_KEY] = json!({ "type": "boolean", "description": call });
        let thread =
            "Like `reply_to`, but without such a message the text is sent outside threads, with a warning.";
        request["properties"]["thread"] =
            json!({ "type": ["integer", "null"], "minimum": 0, "description": thread });
        // A request may also name its colour.
        request["properties"]["color"].as_object_mut().and_then(|color| color.remove("pattern"));
    }
    request
}

fn with_warnings(mut reply: Value) -> Value {
    reply["properties"]["warnings"] = json!({ "type": "array", "items": { "type": "string" }, "description": "Sentences that name what was ignored." });
    reply
}

/// The first sentence, on one line.
fn summary(description: &str) -> String {
    let line = description.split_whitespace().collect::<Vec<_>>().join(" ");
    line.split(". ").next().unwrap_or_default().trim_end_matches('.').to_owned()
}

fn events() -> Value {
    let description = format!(
        "Server-Sent Events with the account's private messages, and everything in the channels that it has joined, \
         including its own messages. The `data` of each is an `Event` in JSON.\n\n\
         * `ready` comes first, with the account's name in `user`.\n\
         * `message` is a `Record` of `publish` or `message`. Other records, such as `edit` and `react`, are named like their service. \
         Each record arrives once, in the order of the log. With `whole_messages`, it also has `changed`, a list of \
         `PresentMessage`, and `removed`, a list of indices.\n\
         * `run_command`, `press` and `interact` bring a bot its interactions, in order among the records.\n\
         * `{}` are signals, which are not repeated after a reconnection.\n\
         * `restored` says that the chat was restored from a backup: earlier records may be gone. The stream goes on after `upto`.\n\
         * `closed` ends the stream of a bearer that is no longer valid.\n\n\
         If the stream ends, or is silent for 30 seconds, open it again with `Last-Event-ID`. It continues with the next record, \
         except in channels that the account has left.\n\n\
         With `whole_messages`, replace your messages by their `index`. A reply also brings the first message of its thread. A deleted \
         message that has replies is in `changed`, without its text. A changed message is as it is when the record is sent, so it may \
         show later records too. Messages that expire are announced only by the signal `expired`.\n\n\
         If the request accepts `text/event-stream` but not JSON, a stream that sets `retry` and ends at once replaces 408, 429 and \
         503, so that an EventSource tries again. If the request had no `Last-Event-ID`, that stream has the event `waiting`.",
        event_schemas::signal_names().join("`, `")
    );
    // OpenAPI 3.1 cannot describe a stream. Some tools take this for the whole body, and others for each event.
    let body = json!({ "oneOf": [reference("schemas", "Event"), { "type": "string" }] });
    let stream = json!({ "text/event-stream": { "schema": body } });
    json!({
        "operationId": "events",
        "summary": "Streams everything that the account receives",
        "description": description,
        "parameters": [
            header("Last-Event-ID", "The id of the last event, from any gateway. Without it, the stream begins now."),
            {
                "name": "whole_messages", "in": "query", "schema": { "type": "boolean", "default": false },
                "description": "Whether each record brings the messages that it has added, changed or removed, as they are now.",
            },
        ],
        "responses": responses(json!({ "description": "The stream.", "content": stream })),
    })
}

fn room() -> Value {
    let content = |schema| json!({ "application/json": { "schema": schema } });
    let keys = json!({ "status": { "type": "string", "const": "OK" }, "index": { "type": "integer" }, "url": { "type": "string" } });
    let reply = json!({ "type": "object", "properties": keys, "required": ["status", "index", "url"] });
    let mut responses =
        responses(json!({ "description": "The room.", "content": content(with_warnings(reply)) }));
    responses["404"] = failure("404", "The operator has set no meeting service.");
    json!({
        "operationId": call_room::NAME,
        "summary": "Returns the address of a new room for a call",
        "description": "Nothing is posted: send `url` in a message. Anybody who has the address can join.",
        "requestBody": { "required": false, "content": content(json!({ "type": "object" })) },
        "responses": responses,
    })
}

fn slack_manifest() -> Value {
    let content = |schema| json!({ "application/json": { "schema": schema } });
    let text = |description| json!({ "type": "string", "description": description });
    let object =
        |keys, required: &[&str]| json!({ "type": "object", "properties": keys, "required": required });
    let kinds = "`event`, `shortcut`, `app_home`, `assistant`, `unfurl`, `workflow`, `user_token`, `oauth`, `scope`, `appearance` or `other`.";
    let command = json!({ "name": text("Without the slash."), "description": text("With the usage hint.") });
    let lack = json!({ "kind": text(kinds), "name": text("Its name or its key in the manifest.") });
    let keys = json!({
        "status": { "type": "string", "const": "OK" },
        "index": { "type": "integer" },
        "name": text("The name of the app's bot, or else of the app."),
        "commands": { "type": "array", "items": object(command, &["name", "description"]) },
        "settings": { "type": "object", "additionalProperties": true, "description": "The keys for `bot_settings`." },
        "wants_addresses": { "type": "boolean", "description": "Whether the app needs `bot_addresses`." },
        "relay": text("The command to run beside an app that takes HTTP requests."),
        "lacks": { "type": "array", "items": object(lack, &["kind", "name"]) },
    });
    let reply = with_warnings(object(keys, &["status", "index", "commands", "lacks"]));
    let mut request = object(json!({ "manifest": text("JSON or YAML, of up to 32 KiB.") }), &["manifest"]);
    request["examples"] = json!([{ "manifest": "features: {slash_commands: [{command: /deploy}]}" }]);
    json!({
        "operationId": manifest::NAME,
        "summary": "Reads the manifest of a Slack app",
        "description": "Returns its commands and settings, and what Papo ignores of it. Nothing is stored: `apply_manifest` does that.",
        "requestBody": { "required": true, "content": content(request) },
        "responses": responses(json!({ "description": "What the manifest says.", "content": content(reply) })),
    })
}

fn apply_manifest() -> Value {
    let text = |description| json!({ "type": "string", "description": description });
    let mut route = slack_manifest();
    route["operationId"] = manifest::APPLY.into();
    route["summary"] = "Sets a bot up from the manifest of a Slack app".into();
    route["description"] =
        "Creates the bot if need be, replaces its settings, and adds the commands. Repeat it if it fails halfway. The bot \
         still needs a token and its channels."
            .into();
    let request = &mut route["requestBody"]["content"]["application/json"]["schema"];
    request["properties"]["bot"] = text("The bot. The default is the name in the manifest.");
    request["examples"][0]["bot"] = "deployer".into();
    let refusal = json!({ "name": text("The command."), "reason": text("As in a failure."), "description": text("The same for people.") });
    let reply = &mut route["responses"]["200"]["content"]["application/json"]["schema"]["properties"];
    reply["bot"] = text("The bot.");
    reply["created"] = json!({ "type": "boolean", "description": "Whether the bot is new." });
    reply["refused"] = json!({
        "type": "array",
        "description": "The commands that the bot has not got.",
        "items": { "type": "object", "properties": refusal },
    });
    route
}

fn draft_preview() -> Value {
    let content = |schema| json!({ "application/json": { "schema": schema } });
    let text = json!({ "type": "string" });
    let preview = json!({ "address": text, "title": text, "description": text });
    let keys = json!({
        "status": { "type": "string", "const": "OK" },
        "index": { "type": "integer" },
        "enabled": { "type": "boolean", "description": "Whether the operator has turned previews on." },
        "preview": { "type": "object", "properties": preview, "required": ["address", "title"] },
    });
    let reply = json!({ "type": "object", "properties": keys, "required": ["status", "index", "enabled"] });
    json!({
        "operationId": link_preview::NAME,
        "summary": "Returns the preview of a text's first link",
        "description": "The gateway fetches the page, and stores nothing. A token that only reads cannot fetch.",
        "requestBody": { "required": false, "content": content(json!({ "type": "object", "properties": { "text": text } })) },
        "responses": responses(json!({ "description": "The preview, if the link has one.", "content": content(with_warnings(reply)) })),
    })
}

fn whole_file() -> Value {
    let mut reply =
        Service::parse("file").and_then(schema::read_reply).map(with_warnings).unwrap_or_default();
    reply["properties"]["file"] =
        json!({ "type": "string", "description": "The id, for `files` of a message." });
    reply["required"].as_array_mut().expect("every reply has an index").push("file".into());
    let mut responses = responses(
        json!({ "description": "The file is stored on a majority.", "content": { "application/json": { "schema": reply } } }),
    );
    responses["415"] = failure("415", "The body is a multipart form.");
    json!({
        "operationId": "send_file",
        "summary": "Uploads a file in one request",
        "description": "The body is the file, of any length up to the limit in `storage`. A broken request cancels its upload, \
            unless it has an Idempotency-Key: a retry then continues it.",
        "parameters": [
            query("name", true, "The file's name.", &json!({ "type": "string", "minLength": 1, "maxLength": 255 })),
            query("thumbnail", false, "An earlier upload that is a small picture of this file.", &file_id()),
            reference("parameters", "IdempotencyKey"),
        ],
        "requestBody": upload(),
        "responses": responses,
    })
}

fn file() -> Value {
    let keys = json!({ "received": { "type": "integer" }, "complete": { "type": "boolean" } });
    let progress = json!({ "type": "object", "properties": keys, "required": ["received", "complete"] });
    let offset = json!({ "type": "integer", "minimum": 0, "multipleOf": CHUNK_BYTES });
    let mut downloads = responses(json!({ "description": "The file.", "content": bytes("*/*") }));
    downloads["206"] = json!({ "description": "The range.", "content": bytes("*/*") });
    downloads["304"] = json!({ "description": "The client has the file, and may still read it." });
    downloads["416"] = failure("416", "The range lies beyond the file.");
    json!({
        "parameters": [{ "name": "id", "in": "path", "required": true, "schema": file_id() }],
        "get": {
            "operationId": "get_file",
            "summary": "Downloads a file",
            "description": "For everybody who may read its message. Only pictures, audio and video have their own type.",
            "parameters": [
                query("download", false, "If present, browsers save the file instead of showing it.", &json!({ "type": "string" })),
                header("Range", "One range, such as `bytes=0-1023`."),
                header("If-None-Match", "The ETag of an earlier answer."),
            ],
            "responses": downloads,
        },
        "put": {
            "operationId": "send_part",
            "summary": "Stores a part of a file that `upload` has started",
            "description": format!(
                "Each part but the last has {PART_BYTES} bytes, and may be repeated at any gateway. A part beyond `received` gets 409, \
                 with `received`."
            ),
            "parameters": [query("offset", true, "Where the part begins.", &offset)],
            "requestBody": upload(),
            "responses": responses(
                json!({ "description": "The part is stored on a majority.", "content": { "application/json": { "schema": progress } } }),
            ),
        },
    })
}

fn own_data() -> Value {
    let index = json!({ "type": "integer", "minimum": 0 });
    json!({
        "operationId": "own_data",
        "summary": "Downloads the account's profile, settings, messages and files",
        "description": "The zip file has `account.json`, `messages.jsonl`, `saved.jsonl` and the folder `files`. `missing-files.json` \
            lists the files that are lost or that the account can no longer read. After about 5000 files, `INCOMPLETE.txt` has the \
            address of the next part. A gateway serves four such downloads at once.\n\n\
            If the chat fails for a minute or the session ends, the transfer breaks off, and leaves no valid zip file.",
        "parameters": [query("after", false, "Only the messages after this index, and their files.", &index)],
        "responses": responses(json!({ "description": "A zip file.", "content": bytes("application/zip") })),
    })
}

fn file_id() -> Value {
    json!({ "type": "string", "pattern": "^[0-9a-f]{16}$" })
}

fn bytes(media_type: &str) -> Value {
    let content = json!({ "schema": { "type": "string", "format": "binary" } });
    // Some generators return bytes only for this type.
    json!({ "application/octet-stream": content, media_type: content })
}

fn upload() -> Value {
    // With only the first form, the types for TypeScript would demand a string.
    let schema = json!({ "anyOf": [{ "type": "string", "format": "binary" }, {}] });
    json!({ "content": { "application/octet-stream": { "schema": schema } } })
}

fn query(name: &str, required: bool, description: &str, schema: &Value) -> Value {
    json!({ "name": name, "in": "query", "required": required, "description": description, "schema": schema })
}

fn hook() -> Value {
    let text = |description| json!({ "description": description, "content": { "text/plain": { "schema": { "type": "string" } } } });
    let list = json!({ "type": "array", "items": { "type": "object" } });
    let whole = json!({ "type": "string", "description": "In a form: the whole message as JSON, instead of the other keys." });
    // One schema for both types: openapi-generator would import a class for the form, but not write it.
    let keys = json!({
        "text": { "type": "string" },
        "attachments": list,
        "blocks": list,
        "key": { "type": "string", "description": "Changes the message that the hook has posted with this key, if there is one." },
        "state": { "type": "string", "description": "With `key`: `firing`, `warning`, `resolved`, or `info`, which is the default." },
        "time": { "type": "string", "description": "With `key`: when that state began, in RFC 3339 or in seconds since 1970." },
        "payload": whole,
    });
    let payload = json!({ "type": "object", "properties": keys });
    json!({
        "operationId": "incoming_webhook",
        "summary": "Posts a message to the channel of a hook, or changes one",
        "description": texts::HOOK,
        "security": [],
        "parameters": [
            { "name": "token", "in": "path", "required": true, "schema": { "type": "string", "pattern": "^hook_[0-9a-f]{40}$" } },
            reference("parameters", "IdempotencyKey"),
        ],
        "requestBody": {
            "required": true,
            "content": { "application/json": { "schema": payload }, "application/x-www-form-urlencoded": { "schema": payload } },
        },
        "responses": {
            "200": text("`ok`: what the delivery has changed is stored on a majority."),
            "4XX": text(texts::HOOK_REFUSALS),
            "503": text("The message was not confirmed within 9 seconds, and may still appear. Or the gateway has no memory for it."),
        },
    })
}

fn responses(success: Value) -> Value {
    let failures = FAILURES.into_iter().map(|(status, name, _)| (status, reference("responses", name)));
    failures.chain([("200", success)]).collect()
}

fn failure(status: &str, description: &str) -> Value {
    let content = json!({ "application/json": { "schema": reference("schemas", "Failure") } });
    let mut response = json!({ "description": description, "content": content });
    match status {
        "401" => {
            response["headers"] =
                json!({ "WWW-Authenticate": { "required": true, "schema": { "type": "string" } } });
        }
        "408" | "429" | "503" => {
            let seconds =
                json!({ "required": true, "description": "Seconds.", "schema": { "type": "integer" } });
            response["headers"] = json!({ "Retry-After": seconds });
        }
        _ => {}
    }
    response
}

fn header(name: &str, description: &str) -> Value {
    json!({ "name": name, "in": "header", "description": description, "schema": { "type": "string", "minLength": 1 } })
}

pub(super) fn reference(kind: &str, name: &str) -> Value {
    json!({ "$ref": format!("#/components/{kind}/{name}") })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_service_has_a_summary_and_lists_every_status() {
        let document = document();
        for name in OFFERED.keys() {
            let operation = &document["paths"][format!("{PREFIX}{name}")]["post"];
            assert!(operation["summary"].as_str().is_some_and(|it| !it.is_empty()), "{name}");
            for status in Reason::all().map(status::of) {
                assert!(operation["responses"][status.as_str()].is_object(), "{name} lacks {status}");
            }
        }
    }

    #[test]
    fn every_operation_is_listed_in_one_subject() {
        let document = document();
        let mut offered = Vec::new();
        for path in document["paths"].as_object().unwrap().values() {
            for operation in path.as_object().unwrap().values().filter(|it| it.is_object()) {
                let name = operation["operationId"].as_str().unwrap();
                assert!(operation["tags"][0].is_string(), "add {name} to a subject in openapi/subjects.rs");
                offered.push(name);
            }
        }
        let mut listed: Vec<_> = subjects::ALL.iter().flat_map(|it| it.requests.split(' ')).collect();
        offered.sort_unstable();
        listed.sort_unstable();
        assert_eq!(listed, offered);
    }

    #[test]
    fn every_error_code_is_explained_once() {
        let list = reasons();
        for reason in Reason::all() {
            assert_eq!(list.matches(&format!("* `{}` (", reason.as_str())).count(), 1, "{reason:?}");
        }
        assert!(list.contains("* `no_such_user` (404): There is no such user.\n"));
    }

    #[test]
    fn every_reference_leads_somewhere() {
        let document: Value = serde_json::from_str(&DOCUMENT).unwrap();
        for rust in ["::", "[`", "`None`", "`Some", "uint64"] {
            assert_eq!(DOCUMENT.split('"').find(|text| text.contains(rust)), None);
        }
        for rest in DOCUMENT.split("\"$ref\":\"#").skip(1) {
            let pointer = rest.split('"').next().unwrap();
            assert!(document.pointer(pointer).is_some(), "{pointer}");
        }
    }
}
