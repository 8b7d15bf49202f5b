//! The buttons and static menus among the blocks of a bot's message.

use std::collections::BTreeSet;

use papo_markup::{Node, OMISSION};
use papo_protocol::{Confirmation, Control, MenuOption};
use serde_json::{Map, Value};

use crate::fields::Origin::Hook;
use crate::fields::one_line;
use crate::{angle, blocks, calls, hook};

/// Slack's limits for a label and a question, in characters.
const LABEL: usize = 75;
const QUESTION: usize = 300;
/// The most characters that a control repeats of its section.
const EXCERPT: usize = 60;

/// What people can press in a message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Interactive {
    /// At least one control, within the core's limits.
    pub controls: Vec<Control>,
    /// The text of the [`Message`](crate::Message) without the marks of `controls`. It may be empty.
    pub caption: String,
    /// Whether a control or some of its options did not fit. Its mark stays in `caption`.
    pub is_cut: bool,
}

impl Interactive {
    /// Reads [`arguments`](crate::arguments). Returns `None` if they have no control that fits.
    pub fn from_arguments(arguments: &Map<String, Value>) -> Option<Self> {
        if !arguments.contains_key("blocks") && !arguments.contains_key("attachments") {
            return None;
        }
        let mut rest = arguments.clone();
        let rows = identified_rows(&mut rest);
        let has_several = rows.len() > 1;
        let (mut controls, mut bytes, mut is_cut) = (Vec::new(), "[".len(), false);
        for row in rows {
            let block_id = scalar(&row["block_id"]).unwrap_or_default();
            let context = has_several.then(|| excerpt(row)).filter(|it| !it.is_empty());
            for element in controls_of(row) {
                let mut control = control(element);
                control.block_id.clone_from(&block_id);
                control.context.clone_from(&context);
                let with_it = bytes + serde_json::to_string(&control).ok()?.len() + ",".len();
                let fits = with_it <= Control::MAX_BYTES && controls.len() < Control::MAX_COUNT;
                let is_whole = fits && options(element).count() <= Control::MAX_COUNT;
                is_cut |= !is_whole;
                if fits {
                    bytes = with_it;
                    controls.push(control);
                }
                // Only the mark of a menu has the links of its options.
                if is_whole && !options(element).any(has_address) {
                    element.take();
                }
            }
        }
        if controls.is_empty() {
            return None;
        }
        let caption = hook::beginning(&rest).filter(|it| it != OMISSION).unwrap_or_default();
        Some(Self { controls, caption, is_cut })
    }
}

/// Returns the blocks that have controls, after giving ids to them and to their controls.
pub(crate) fn identified_rows(arguments: &mut Map<String, Value>) -> Vec<&mut Value> {
    let mut rows = all_blocks(arguments);
    rows.retain_mut(|row| !controls_of(row).is_empty());
    identify(&mut rows, "block_id", "block");
    for row in &mut rows {
        identify(&mut controls_of(row), "action_id", "action");
    }
    rows
}

/// Returns the blocks of a message, and then those of its attachments.
pub(crate) fn all_blocks(arguments: &mut Map<String, Value>) -> Vec<&mut Value> {
    let (mut rows, mut attached) = (Vec::new(), Vec::new());
    for (key, value) in arguments {
        match key.as_str() {
            "blocks" => rows.extend(items(value)),
            "attachments" => {
                attached.extend(items(value).filter_map(|it| it.get_mut("blocks")).flat_map(items));
            }
            _ => {}
        }
    }
    rows.append(&mut attached);
    rows
}

/// Gives each object an id that no other has. The first one with an id keeps it.
pub(crate) fn identify(objects: &mut [&mut Value], key: &str, prefix: &str) {
    let given: BTreeSet<_> = objects.iter().filter_map(|it| scalar(&it[key])).collect();
    let mut free =
        (1..usize::MAX).map(|number| format!("{prefix}-{number}")).filter(|id| !given.contains(id));
    let mut taken = BTreeSet::new();
    for object in objects {
        let own = scalar(&object[key]).filter(|id| !id.is_empty() && taken.insert(id.clone()));
        object[key] = own.or_else(|| free.next()).into();
    }
}

pub(crate) fn items(value: &mut Value) -> std::slice::IterMut<'_, Value> {
    match value {
        Value::Array(items) => items.iter_mut(),
        _ => std::slice::from_mut(value).iter_mut(),
    }
}

fn controls_of(block: &mut Value) -> Vec<&mut Value> {
    let key = match block["type"].as_str() {
        Some("actions") => "elements",
        Some("section") => "accessory",
        _ => return Vec::new(),
    };
    let is_control = |element: &&mut Value| match element["type"].as_str() {
        Some("button") => !has_address(element),
        _ => options(element).next().is_some(),
    };
    block.get_mut(key).into_iter().flat_map(items).filter(is_control).collect()
}

fn has_address(element: &Value) -> bool {
    !Hook.text(&element["url"]).trim().is_empty()
}

/// The options of a static menu. Any other element has none.
fn options(element: &Value) -> impl Iterator<Item = &Value> {
    let is_menu = element["type"] == "static_select" || element["type"] == "overflow";
    let groups = [element].into_iter().chain(Hook.items(&element["option_groups"])).filter(move |_| is_menu);
    groups.flat_map(|group| Hook.items(&group["options"])).filter(|it| it.is_object())
}

fn control(element: &Value) -> Control {
    let mut control = Control {
        action_id: scalar(&element["action_id"]).unwrap_or_default(),
        label: label(element, &["text", "placeholder", "accessibility_label"]),
        options: options(element).take(Control::MAX_COUNT).map(option).collect(),
        confirm: element.get("confirm").filter(|it| it.is_object()).map(confirmation),
        ..Control::default()
    };
    match element["type"].as_str() {
        Some("button") => {
            control.value = scalar(&element["value"]);
            control.style = scalar(&element["style"]).filter(|it| it == "primary" || it == "danger");
        }
        Some("overflow") => control.style = Some("overflow".to_owned()),
        _ => {
            let initial = scalar(&element["initial_option"]["value"]);
            control.value = initial.filter(|value| control.options.iter().any(|it| it.value == *value));
        }
    }
    control
}

fn option(element: &Value) -> MenuOption {
    let mut option = MenuOption::default();
    option.label = label(element, &["text", "value"]);
    option.value = scalar(&element["value"]).unwrap_or_else(|| option.label.clone());
    option
}

pub(crate) fn confirmation(element: &Value) -> Confirmation {
    Confirmation {
        title: plain(&element["title"], QUESTION),
        text: plain(&element["text"], QUESTION),
        confirm: plain(&element["confirm"], LABEL),
        deny: plain(&element["deny"], LABEL),
    }
}

/// A label has one text for all languages, so a missing one is a sign.
fn label(element: &Value, keys: &[&str]) -> String {
    let mut labels = keys.iter().map(|key| plain(&element[*key], LABEL));
    labels.find(|it| !it.is_empty()).unwrap_or_else(|| "…".to_owned())
}

fn excerpt(section: &Value) -> String {
    plain(section.get("text").unwrap_or(&section["fields"][0]), EXCERPT)
}

/// Returns a text object as one line without formatting, of at most so many characters.
pub fn plain(object: &Value, most: usize) -> String {
    if object["type"] == "mrkdwn" {
        let markdown = calls::without_tags(&blocks::text_object(Hook, object));
        return one_line(
            &papo_markup::parse(&markdown, |_| None).iter().map(words).collect::<String>(),
            most,
        );
    }
    let text = angle::decode(&calls::without_tags(&blocks::words(Hook, object)));
    one_line(&if object["emoji"] == false { text } else { papo_markup::with_emoji(&text) }, most)
}

fn words(node: &Node) -> String {
    let inner = || node.children().iter().map(words).collect::<String>();
    match node {
        Node::Text(text) | Node::Code { text } | Node::Block { text, .. } => text.clone(),
        Node::Strong { .. }
        | Node::Emphasis { .. }
        | Node::Strike { .. }
        | Node::Link { .. }
        | Node::Time { .. } => inner(),
        _ => format!(" {} ", inner()),
    }
}

/// Ids and values go back to the bot exactly as they came.
pub(crate) fn scalar(value: &Value) -> Option<String> {
    match value {
        Value::String(text) => Some(text.clone()),
        Value::Number(_) | Value::Bool(_) => Some(value.to_string()),
        _ => None,
    }
}
