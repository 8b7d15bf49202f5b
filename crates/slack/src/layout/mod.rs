//! Turns Block Kit into a [`Layout`], and what people enter there into what Slack would send.
//!
//! The functions read the `blocks` and `attachments` of a message or a view. After [`identify`], those are called its source.

mod element;
mod source;
mod state;

use papo_protocol::layout::{Block, Element, Formatted, Layout, is_link};
use serde_json::{Map, Value};
use thiserror::Error;

pub use self::element::choices;
use self::element::{PickOf, kind_of};
pub use self::source::{identify, picked_ids};
pub use self::state::{action, responding, state_values, with_defaults};
use crate::fields::Origin::Hook;
pub use crate::interactive::plain;
use crate::interactive::scalar;
use crate::mrkdwn::{self, Dialect};
use crate::{attachment, calls, color, elements};

/// Slack's limit for the label and the hint of an input, and for the description of a picture, in characters.
const LONG_LABEL: usize = 2000;
/// The inputs that Papo lacks.
const UNSUPPORTED: [&str; 2] = ["file_input", "rich_text_input"];
/// A small picture whose description ends with one of these words only decorates its text.
const DECORATIONS: [&str; 7] = ["avatar", "icon", "image", "logo", "placeholder", "spacer", "thumbnail"];

/// Why blocks give no layout.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Error)]
pub enum LayoutError {
    /// They have an input that Papo lacks. This is Slack's name for it.
    #[error("Papo does not support the element `{0}`.")]
    Unsupported(&'static str),
    /// They break a rule of layouts.
    #[error("`blocks` must be {0}.")]
    Invalid(&'static str),
}

/// Converts a source in which [`replace_ids`](crate::replace_ids) has put names. The layout is empty if there are no blocks.
///
/// `pick_of` turns each of the [`picked_ids`] into a value such as `@ana` or `#ops`.
///
/// # Errors
/// Fails for an input that Papo lacks, and for too many blocks.
pub fn convert(source: &Map<String, Value>, pick_of: PickOf<'_>) -> Result<Layout, LayoutError> {
    let mut layout = Layout::default();
    if source::blocks(source).next().is_none() {
        return Ok(layout);
    }
    for (_, element) in source::elements(source) {
        if let Some(name) = UNSUPPORTED.into_iter().find(|name| element["type"] == *name) {
            return Err(LayoutError::Unsupported(name));
        }
    }
    let get = |key: &str| source.get(key).unwrap_or(&Value::Null);
    layout.blocks = blocks(get("blocks"), pick_of);
    // Beside blocks, `text` is only their summary for notifications.
    if layout.is_empty() {
        let dialect = if get("mrkdwn") == false { Dialect::Plain } else { Dialect::Unknown };
        let text = mrkdwn::convert(&Hook.content(get("text")), dialect);
        let markdown = mrkdwn::convert(&Hook.content(get("markdown_text")), Dialect::Markdown);
        layout.blocks.extend([text, markdown].iter().filter_map(|part| paragraph(&calls::allow(part))));
    }
    for attached in Hook.items(get("attachments")) {
        layout.blocks.extend(attachment(attached, pick_of));
    }
    layout.check().map_err(|invalid| LayoutError::Invalid(invalid.english))?;
    Ok(layout)
}

fn attachment(attached: &Value, pick_of: PickOf<'_>) -> Vec<Block> {
    let inner = blocks(&attached["blocks"], pick_of);
    let mut rest = attached.clone();
    let mut footer = None;
    if let Some(keys) = rest.as_object_mut().filter(|_| !inner.is_empty()) {
        keys.retain(|key, _| key != "blocks" && key != "fallback");
        footer = keys.remove("footer");
    }
    let mut converted = vec![Block::Attachment { color: color::parse(&Hook.text(&attached["color"])) }];
    converted.extend(paragraph(&attachment::render_all(Hook, &rest)));
    converted.extend(inner);
    converted.extend(context(footer.iter()));
    converted
}

fn blocks(list: &Value, pick_of: PickOf<'_>) -> Vec<Block> {
    Hook.items(list).flat_map(|given| block(given, pick_of)).flatten().collect()
}

/// The second block has the text of the elements that are no controls here.
fn block(given: &Value, pick_of: PickOf<'_>) -> [Option<Block>; 2] {
    let block_id = scalar(&given["block_id"]).unwrap_or_default();
    let mut controls: Vec<Element> =
        source::elements_in(given).filter_map(|element| element::convert(element, pick_of)).collect();
    let as_text = || paragraph(&elements::part(given));
    let converted = match given["type"].as_str().unwrap_or_default() {
        "section" => Some(Block::Section {
            block_id: if controls.is_empty() { String::new() } else { block_id },
            text: text(&given["text"]),
            fields: Hook.items(&given["fields"]).map(|field| text(field).unwrap_or_default()).collect(),
            accessory: controls.pop().map(Box::new),
        }),
        "header" => Some(Block::Header { label: plain(&given["text"], LONG_LABEL) }),
        "divider" => Some(Block::Divider),
        "context" => context(Hook.items(&given["elements"])),
        "image" => image(given).or_else(as_text),
        "actions" | "context_actions" if controls.is_empty() => None,
        "actions" | "context_actions" => Some(Block::Actions { block_id, elements: controls }),
        "input" => match controls.pop().filter(|element| element.kind.keeps_value()) {
            Some(element) => Some(Block::Input {
                block_id,
                label: plain(&given["label"], LONG_LABEL),
                hint: plain(&given["hint"], LONG_LABEL),
                optional: given["optional"] == true,
                dispatch: given["dispatch_action"] == true,
                element: Box::new(element),
            }),
            None => return [as_text(), None],
        },
        _ => as_text(),
    };
    [converted, context(source::elements_in(given).filter(|element| kind_of(element).is_none()))]
}

fn image(given: &Value) -> Option<Block> {
    let url = link(&given["image_url"]).or_else(|| link(&given["slack_file"]["url"]))?;
    let mut labels = ["title", "alt_text"].into_iter().map(|key| plain(&given[key], LONG_LABEL));
    Some(Block::Image { label: labels.find(|label| !label.is_empty()).unwrap_or_default(), url })
}

/// Small pictures become links, unless their descriptions add nothing.
fn context<'a>(parts: impl Iterator<Item = &'a Value> + Clone) -> Option<Block> {
    let said = Hook.join(parts.clone().map(|part| Hook.text(&part["text"])), " ").to_lowercase();
    let is_decoration = |part: &Value| {
        let description = Hook.text(&part["alt_text"]).trim().to_lowercase();
        let last_word = description.rsplit([' ', '_', '-']).next().unwrap_or_default();
        part["type"] == "image" && (said.contains(&description) || DECORATIONS.contains(&last_word))
    };
    let texts: Vec<_> = parts.filter(|part| !is_decoration(part)).filter_map(text).collect();
    (!texts.is_empty()).then_some(Block::Context { texts })
}

fn paragraph(markdown: &str) -> Option<Block> {
    let text = Some(formatted(markdown)?);
    Some(Block::Section { block_id: String::new(), text, fields: Vec::new(), accessory: None })
}

fn text(object: &Value) -> Option<Formatted> {
    formatted(&elements::part(object))
}

fn formatted(markdown: &str) -> Option<Formatted> {
    Some(calls::formatted(markdown)).filter(|text| !text.markdown.trim().is_empty())
}

fn link(address: &Value) -> Option<String> {
    address.as_str().map(str::trim).filter(|url| is_link(url)).map(str::to_owned)
}
