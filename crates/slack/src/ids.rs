//! The ids by which a bot's message mentions people, handles and channels. A `:shortcode:` that only Slack would read rightly counts as
//! the id of its emoji, and the address of an [`ArchiveLink`] as the id of the address that works.

use std::collections::BTreeSet;

use serde_json::{Map, Value};

use crate::angle::{encode, replace_angles};
use crate::{ArchiveLink, code, emoji};

/// The arguments that are shown.
const SHOWN: [&str; 6] = ["text", "markdown_text", "blocks", "attachments", "fallback", "initial_comment"];
/// The keys of rich text that hold a bare id.
const ID_KEYS: [&str; 3] = ["user_id", "usergroup_id", "channel_id"];
/// The keys whose texts can have emoji.
const PROSE: [&str; 6] = ["text", "markdown_text", "initial_comment", "pretext", "title", "value"];

/// Returns the ids that [`replace_ids`] looks up.
pub fn mentioned_ids(arguments: &Map<String, Value>) -> BTreeSet<String> {
    let mut ids = BTreeSet::new();
    for key in SHOWN {
        replace(key, &mut arguments.get(key).cloned().unwrap_or_default(), &mut |id| {
            ids.insert(id.to_owned());
            None
        });
    }
    ids
}

/// Puts names in the place of the ids that `name_of` knows, whatever their labels say. What controls send back to the bot stays.
pub fn replace_ids(arguments: &mut Map<String, Value>, name_of: &dyn Fn(&str) -> Option<String>) {
    for key in SHOWN {
        if let Some(value) = arguments.get_mut(key) {
            replace(key, value, &mut |id| name_of(id));
        }
    }
}

fn replace(key: &str, value: &mut Value, name_of: &mut dyn FnMut(&str) -> Option<String>) {
    match value {
        Value::String(id) if ID_KEYS.contains(&key) && is_id(id) => {
            if let Some(name) = name_of(id) {
                *id = name;
            }
        }
        Value::String(text) if text.contains(['<', ':']) => {
            if PROSE.contains(&key) {
                *text = emoji::replace_misread(text, name_of);
            }
            *text = ArchiveLink::replace_all(text, |address, _| name_of(address));
            *text = code::replace(text, &mut |code| {
                replace_angles(code, |_, inner| {
                    let (target, name) = resolve(inner, name_of)?;
                    Some(format!("{}{name}", &target[..1]))
                })
            });
            *text = replace_angles(text, |_, inner| {
                let (target, name) = resolve(inner, name_of)?;
                // Plain text shows the brackets, and reads better without the id.
                let needs_id = !name.starts_with(char::is_alphanumeric) || name.contains('|');
                Some(if needs_id {
                    format!("<{target}|{name}>")
                } else {
                    format!("<{}{name}>", &target[..1])
                })
            });
        }
        Value::Array(items) => items.iter_mut().for_each(|item| replace(key, item, name_of)),
        Value::Object(fields) => {
            let is_literal = fields.get("type").is_some_and(|kind| kind == "text")
                || fields.get("emoji").is_some_and(|emoji| emoji == false);
            for (inner, field) in fields {
                // Only the `value` of an attachment's field is shown.
                let is_data = ["action_id", "block_id", "initial_value"].contains(&inner.as_str())
                    || inner == "value" && key != "fields";
                if !is_data {
                    replace(if is_literal { "" } else { inner }, field, name_of);
                }
            }
        }
        _ => {}
    }
}

/// Returns the id between angle brackets with its `@` or `#`, and its name.
fn resolve(inner: &str, name_of: &mut dyn FnMut(&str) -> Option<String>) -> Option<(String, String)> {
    let target = inner.split('|').next()?.replacen("!subteam^", "@", 1);
    let name = encode(&name_of(target.strip_prefix(['@', '#']).filter(|id| is_id(id))?)?);
    Some((target, name))
}

fn is_id(text: &str) -> bool {
    (2..=32).contains(&text.len())
        && text.starts_with(['U', 'W', 'B', 'C', 'D', 'G', 'S'])
        && text.bytes().all(|byte| byte.is_ascii_uppercase() || byte.is_ascii_digit())
}
