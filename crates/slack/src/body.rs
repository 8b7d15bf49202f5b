//! Reads a body of any form into its arguments, in bounded memory.

use std::mem::take;

use papo_protocol::wire::json::Bounds;
use serde_json::{Map, Value};

use crate::encoding::encoding_of;
use crate::fields::{ITEMS, TEXT_BYTES};
use crate::repair::repair;
use crate::{PayloadError, abridge, form, transcript};

type Arguments = Map<String, Value>;

/// The most values that are built of a payload: 7 MiB. Real payloads fill a message with far fewer.
pub(crate) const VALUES: usize = 10_000;
const SHORTEN_AFTER: usize = 8000;
/// The argument that says that a part of the body was left unread.
const CUT: &str = "cut";

/// An argument that is kept only from forms. In JSON it could crowd out the others, so its methods read it themselves.
const VIEW: &str = "view";

const CONTENT: &[&str] =
    &["text", "markdown_text", "mrkdwn", "link_names", "blocks", "attachments", "fallback"];
const OF_MATTERMOST: &[&str] = &["props", "priority"];
/// With these, a hook changes an earlier message.
pub(crate) const OF_REPORT: [&str; 3] = ["key", "state", "time"];
const OF_WEB_API: &[&str] = &[
    "token",
    "channel",
    "channels",
    "channel_id",
    "ts",
    "timestamp",
    "thread_ts",
    "reply_broadcast",
    "unfurl_links",
    "name",
    "filename",
    "length",
    "file",
    "files",
    "initial_comment",
];
const OF_BOTS: &[&str] = &[
    "response_type",
    "explicit_ack",
    "replace_original",
    "delete_original",
    "user",
    "users",
    "bot",
    "team",
    "message_ts",
    "cursor",
    "limit",
    "types",
    "oldest",
    "latest",
    "inclusive",
    "exclude_archived",
    "include_num_members",
    "return_im",
    "include_all_metadata",
    "include_users",
    "include_count",
    "usergroup",
    "email",
    "presence",
    "topic",
    "purpose",
    "is_private",
    "force",
    "query",
    "count",
    "page",
    "sort_dir",
    "trigger_id",
    "view_id",
    "external_id",
    "hash",
    "user_id",
    "metadata",
    "chunks",
    "post_at",
    "scheduled_message_id",
    "status",
    "prompts",
];
/// The keys of an attachment, which Slack's older hooks also take at the top of a body.
const OF_ATTACHMENT: &[&str] = &[
    "color",
    "pretext",
    "author_name",
    "author_link",
    "title",
    "title_link",
    "fields",
    "image_url",
    "thumb_url",
    "footer",
];

/// Reads JSON, a urlencoded form or a multipart form. It keeps the keys of messages and of Slack's Web API, in lower case.
///
/// The body itself shows whether it is JSON, because `curl -d` calls everything a form. An empty body has no arguments.
///
/// # Errors
/// Fails if the body is neither a form nor a JSON object, or has too many values.
pub fn arguments(body: &[u8], content_type: &str) -> Result<Map<String, Value>, PayloadError> {
    let arguments = read(body, content_type, Reading::FromStart)?.arguments;
    Ok(with_embedded(arguments))
}

/// The same for a body that is too long, whose texts and lists then lack their middles instead of their ends.
pub(crate) fn abridged_arguments(body: &[u8], content_type: &str) -> Result<Arguments, PayloadError> {
    let arguments = read(body, content_type, Reading::BothEnds)?.arguments;
    Ok(with_embedded(arguments))
}

/// Returns all the content of a body as plain text, for a message that cannot show all of it.
///
/// # Errors
/// Fails as [`arguments`] does, and if a form has a file that is no text.
pub fn whole_text(body: &[u8], content_type: &str) -> Result<String, PayloadError> {
    let Payload { arguments, json, unread } = read(body, content_type, Reading::FromStart)?;
    if unread.iter().any(|text| text.contains('\0')) {
        return Err(PayloadError::BinaryFile);
    }
    let json = json.unwrap_or_else(|| Value::Object(arguments).to_string());
    let keys = [CONTENT, OF_ATTACHMENT, OF_MATTERMOST, &["initial_comment"]].concat();
    let mut text = transcript::of(&json, &keys);
    for more in &unread {
        text.extend(["\n\n", more]);
    }
    Ok(text)
}

/// Which part of a long text or list is read.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Reading {
    FromStart,
    BothEnds,
}

#[derive(Default)]
struct Payload {
    arguments: Arguments,
    /// The JSON that they were read from, unless they are the fields of a form.
    json: Option<String>,
    /// What else was sent: the files of a form, and whatever follows the JSON.
    unread: Vec<String>,
}

fn read(body: &[u8], content_type: &str, reading: Reading) -> Result<Payload, PayloadError> {
    let (text, ..) = encoding_of(body, content_type).decode(body);
    let mut payload = match text.trim_ascii_start().as_bytes() {
        [] => Payload::default(),
        form @ [first, ..] if !b"{[\"'".contains(first) && form.contains(&b'=') => {
            from_form(body.trim_ascii_start(), text.trim_ascii_start(), content_type, reading)?
        }
        _ => from_json(&text, reading)?,
    };
    if !payload.unread.is_empty() {
        payload.arguments.insert(CUT.to_owned(), true.into());
    }
    Ok(payload)
}

/// Forms, and some senders of JSON, have lists and objects as texts.
fn with_embedded(mut arguments: Arguments) -> Arguments {
    for key in ["files", "blocks", "attachments", "chunks", "props", "priority", "fields", "prompts"] {
        if let Some(value) = arguments.get(key).and_then(|it| embedded(it.as_str()?, &arguments)) {
            arguments.insert(key.to_owned(), value);
        }
    }
    arguments
}

/// Whether some of a payload's content was not read.
pub(crate) fn is_cut(arguments: &Arguments) -> bool {
    let of_props = arguments.get("props").map(|props| &props["attachments"]);
    let content =
        || CONTENT.iter().chain(OF_ATTACHMENT).filter_map(|key| arguments.get(*key)).chain(of_props);
    // These lists are read after the sender's own data, which may have used up their room.
    let has_late_list = of_props.into_iter().chain(arguments.get("fields")).any(Value::is_array);
    arguments.contains_key(CUT)
        || has_late_list && 1 + arguments.values().map(count).sum::<usize>() >= SHORTEN_AFTER
        || 1 + content().map(count).sum::<usize>() >= SHORTEN_AFTER
        || content().chain(arguments.get("props").map(|props| &props["card"])).any(has_long_part)
}

/// `text` is the decoded `body`.
fn from_form(body: &[u8], text: &str, content_type: &str, reading: Reading) -> Result<Payload, PayloadError> {
    let mut fields = Map::new();
    let mut files = Vec::new();
    let mut add = |name: &str, value: String, is_file: bool| {
        let name = name.to_ascii_lowercase();
        let is_content = name == "payload" || CONTENT.contains(&&*name) || OF_MATTERMOST.contains(&&*name);
        if is_file && !is_content {
            files.push(value);
        } else if is_content
            || name == VIEW
            || [OF_WEB_API, OF_ATTACHMENT, OF_BOTS, &OF_REPORT].iter().any(|keys| keys.contains(&&*name))
        {
            let is_abridged = reading == Reading::BothEnds && name != "payload";
            fields
                .entry(name)
                .or_insert_with(|| if is_abridged { abridge::text(&value) } else { value }.into());
        }
    };
    let mut payload = None;
    if let Some(boundary) =
        multer::parse_boundary(content_type).ok().filter(|_| !body.starts_with(b"payload="))
    {
        form::multipart(body, boundary, add)?;
    } else {
        form::urlencoded(body, content_type, |name, value| add(name, value, false));
        payload = form::unencoded_payload(text).find_map(|json| from_json(&json, reading).ok());
    }
    let mut payload = match (payload, fields.remove("payload")) {
        (Some(payload), _) => payload,
        (None, Some(Value::String(json))) => from_json(&json, reading)?,
        _ => Payload { arguments: fields, ..Payload::default() },
    };
    payload.unread.append(&mut files);
    Ok(payload)
}

fn from_json(text: &str, reading: Reading) -> Result<Payload, PayloadError> {
    // The command line of Windows passes single quotes on.
    let (mut json, rest) = repair(text.trim_start_matches(['\u{feff}', '\'']));
    if reading == Reading::BothEnds {
        json = abridge::json(&json);
    }
    let mut arguments = match parse(&json, Some(CONTENT), &Map::new()) {
        Ok(Value::Object(content)) => content,
        Ok(_) => return Err(PayloadError::NoObject),
        Err(error) if error.is_data() => return Err(PayloadError::TooManyValues),
        Err(error) => return Err(error.into()),
    };
    // Senders also keep data of their own under these names. It must neither crowd out the content nor get it refused.
    for keys in [&OF_REPORT, OF_WEB_API, OF_MATTERMOST, OF_ATTACHMENT, OF_BOTS] {
        if let Ok(Value::Object(more)) = parse(&json, Some(keys), &arguments) {
            arguments.extend(more);
        } else if [OF_MATTERMOST, OF_ATTACHMENT].contains(&keys) && !transcript::of(&json, keys).is_empty() {
            arguments.insert(CUT.to_owned(), true.into());
        }
    }
    let has_more = !rest.trim_start().starts_with('&') && rest.contains(['{', '"']);
    let unread = has_more.then(|| rest.trim_matches('\0').trim().to_owned());
    Ok(Payload { arguments, json: Some(json), unread: unread.into_iter().collect() })
}

/// Parses the objects that a text holds. `[1] failed` stays a text.
fn embedded(text: &str, built: &Arguments) -> Option<Value> {
    let (json, rest) = repair(text);
    let value = parse(&json, None, built).ok().filter(|_| rest.trim().is_empty())?;
    let items = value.as_array().map_or(std::slice::from_ref(&value), Vec::as_slice);
    items.iter().all(|it| it.is_object() || it.is_null()).then_some(value)
}

/// Parses within the bounds that the arguments so far have left.
fn parse(json: &str, keys: Option<&'static [&'static str]>, built: &Arguments) -> serde_json::Result<Value> {
    let used: usize = built.values().map(count).sum();
    // The few single arguments shorten nothing, so that the size of the content tells whether it is whole.
    let shorten_after = (SHORTEN_AFTER + built.len()).saturating_sub(used);
    let mut value =
        Bounds { keys, shorten_after, values: VALUES.saturating_sub(used) }.parse(json.as_bytes())?;
    lower_keys(&mut value);
    Ok(value)
}

/// Mattermost ignores the case of keys, so programs in Go and C# get away with `Text`.
fn lower_keys(value: &mut Value) {
    match value {
        Value::Array(items) => items.iter_mut().for_each(lower_keys),
        Value::Object(fields) => {
            for (key, mut field) in take(fields) {
                let lower = key.to_ascii_lowercase();
                // The value of a field is the sender's data, and is shown as it is. Metadata goes back as it came.
                if lower != "metadata" && lower != "value" {
                    lower_keys(&mut field);
                }
                if lower == key || !fields.contains_key(&lower) {
                    fields.insert(lower, field);
                }
            }
        }
        _ => {}
    }
}

fn children(value: &Value) -> impl Iterator<Item = &Value> {
    value.as_array().into_iter().flatten().chain(value.as_object().into_iter().flat_map(Map::values))
}

fn count(value: &Value) -> usize {
    1 + children(value).map(count).sum::<usize>()
}

fn has_long_part(value: &Value) -> bool {
    value.as_array().is_some_and(|items| items.len() > ITEMS)
        || value.as_str().is_some_and(|text| text.len() > TEXT_BYTES)
        || children(value).any(has_long_part)
}
