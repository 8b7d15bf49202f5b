//! Converts Slack's buttons, menus and fields.

use std::collections::BTreeSet;

use papo_protocol::layout::ConversationKind::{self, Bots, Groups, People, Private, Public};
use papo_protocol::layout::{Choice, Element, ElementKind, Trigger};
use serde_json::{Value, json};

use super::{link, text};
use crate::fields::Origin::Hook;
use crate::interactive::{confirmation, plain, scalar};

/// Slack's limit for a placeholder and for the text of a checkbox, in characters.
const LABEL: usize = 150;
/// By default, an external menu asks its bot once this many characters are typed.
const QUERY: usize = 3;

/// Turns an id into a value such as `@ana` or `#ops`.
pub(super) type PickOf<'a> = &'a dyn Fn(&str) -> Option<String>;

/// Returns the type of a control, and the word after `initial_` and `selected_` in its keys.
fn describe(given: &Value) -> Option<(ElementKind, &'static str)> {
    Some(match given["type"].as_str()? {
        "button" | "icon_button" => (ElementKind::Button, ""),
        "feedback_buttons" => (ElementKind::Feedback, ""),
        "overflow" => (ElementKind::Overflow, "option"),
        "plain_text_input" => (ElementKind::Text, "value"),
        "number_input" => (ElementKind::Number, "value"),
        "email_text_input" => (ElementKind::Email, "value"),
        "url_text_input" => (ElementKind::Url, "value"),
        "static_select" => (ElementKind::Select, "option"),
        "multi_static_select" => (ElementKind::Select, "options"),
        "radio_buttons" => (ElementKind::Radios, "option"),
        "checkboxes" => (ElementKind::Checkboxes, "options"),
        "external_select" => (ElementKind::External, "option"),
        "multi_external_select" => (ElementKind::External, "options"),
        "users_select" => (ElementKind::Conversations, "user"),
        "multi_users_select" => (ElementKind::Conversations, "users"),
        "channels_select" => (ElementKind::Conversations, "channel"),
        "multi_channels_select" => (ElementKind::Conversations, "channels"),
        "conversations_select" => (ElementKind::Conversations, "conversation"),
        "multi_conversations_select" => (ElementKind::Conversations, "conversations"),
        "datepicker" => (ElementKind::Date, "date"),
        "timepicker" => (ElementKind::Time, "time"),
        "datetimepicker" => (ElementKind::Datetime, "date_time"),
        _ => return None,
    })
}

/// Returns `None` for an element that is no control.
pub(super) fn kind_of(given: &Value) -> Option<ElementKind> {
    describe(given).map(|(kind, _)| kind)
}

pub(super) fn noun_of(given: &Value) -> &'static str {
    describe(given).map_or("", |(_, noun)| noun)
}

pub(super) fn is_multiple(given: &Value) -> bool {
    noun_of(given).ends_with('s')
}

pub(super) fn convert(given: &Value, pick_of: PickOf<'_>) -> Option<Element> {
    let count = |key: &str| scalar(&given[key])?.parse::<usize>().ok();
    // Programs in Go write 0 for a limit that is not set.
    let limit = |key: &str| count(key).filter(|most| *most > 0);
    let mut element = Element {
        kind: kind_of(given)?,
        action_id: scalar(&given["action_id"]).unwrap_or_default(),
        label: plain(&given["placeholder"], LABEL),
        confirm: given.get("confirm").filter(|confirm| confirm.is_object()).map(confirmation),
        warns: given["confirm"]["style"] == "danger",
        focus: given["focus_on_load"] == true,
        options: choices(given),
        multiple: is_multiple(given),
        max_choices: limit("max_selected_items"),
        triggers: triggers(given),
        ..Element::default()
    };
    let mut values = initial(given);
    match element.kind {
        ElementKind::Button => {
            element.label = plain(&given["text"], LABEL);
            element.description = plain(&given["accessibility_label"], LABEL);
            let style = scalar(&given["style"]).or_else(|| scalar(&given["icon"]));
            element.style = style.filter(|style| ["primary", "danger", "trash"].contains(&style.as_str()));
            element.url = link(&given["url"]);
            // Without the unknown ids, the list could be empty, and everybody would see the button.
            element.visible_to = viewers(given).into_iter().map(|id| pick_of(&id).unwrap_or(id)).collect();
        }
        ElementKind::Text => {
            element.multiline = given["multiline"] == true;
            element.min_length = count("min_length").unwrap_or(0);
            element.max_length = limit("max_length");
        }
        ElementKind::Number => {
            element.decimal = given["is_decimal_allowed"] == true;
            element.min = scalar(&given["min_value"]);
            element.max = scalar(&given["max_value"]);
        }
        ElementKind::External => element.min_length = count("min_query_length").unwrap_or(QUERY),
        ElementKind::Conversations => {
            element.include = included(given);
            element.default_to_current = given["default_to_current_conversation"] == true;
            element.responds = given["response_url_enabled"] == true;
            values = values.iter().filter_map(|id| pick_of(id)).collect();
        }
        ElementKind::Time => element.time_zone = plain(&given["timezone"], LABEL),
        _ => {}
    }
    let mut seen = BTreeSet::new();
    values.retain(|value| element.offers(value) && seen.insert(value.clone()));
    values.truncate(element.most_values());
    element.initial = values;
    Some(element)
}

/// Returns the values that an element begins with. People and channels are still ids.
pub(super) fn initial(given: &Value) -> Vec<String> {
    let value = |item: &Value| match kind_of(given)? {
        ElementKind::Select | ElementKind::Radios | ElementKind::Checkboxes => Some(value_of(item)),
        ElementKind::External => {
            Some(json!({ "label": label_of(item), "value": value_of(item) }).to_string())
        }
        // Programs often leave out the leading zeros.
        ElementKind::Date => Some(padded(item.as_str()?, "-")),
        ElementKind::Time => Some(padded(item.as_str()?, ":")),
        kind => scalar(item).filter(|value| kind.keeps_value() && !value.is_empty()),
    };
    Hook.items(&given[format!("initial_{}", noun_of(given))]).filter_map(value).collect()
}

fn padded(numbers: &str, separator: &str) -> String {
    numbers.split(separator).map(|number| format!("{number:0>2}")).collect::<Vec<_>>().join(separator)
}

pub(super) fn viewers(given: &Value) -> Vec<String> {
    Hook.items(&given["visible_to_user_ids"]).filter_map(scalar).collect()
}

/// Converts the `options` or `option_groups` of an element, or of a bot's answer to `block_suggestion`.
pub fn choices(given: &Value) -> Vec<Choice> {
    let convert = |(group, option): (&Value, &Value)| {
        let mut choice = Choice { label: label_of(option), value: value_of(option), ..Choice::default() };
        if option["text"]["type"] == "mrkdwn" {
            choice.text = text(&option["text"]);
        }
        choice.description = text(&option["description"]);
        choice.group = plain(&group["label"], LABEL);
        choice.url = link(&option["url"]);
        choice
    };
    options(given).map(convert).collect()
}

/// All options, each with the group or the element that has it.
pub(super) fn options(given: &Value) -> impl Iterator<Item = (&Value, &Value)> {
    let groups = [given].into_iter().chain(Hook.items(&given["option_groups"]));
    let listed = groups.flat_map(|group| Hook.items(&group["options"]).map(move |option| (group, option)));
    let thumbs = ["positive_button", "negative_button"].map(|key| (given, &given[key]));
    listed.chain(thumbs).filter(|(_, option)| option.is_object())
}

fn label_of(option: &Value) -> String {
    plain(option.get("text").unwrap_or(&option["value"]), LABEL)
}

pub(super) fn value_of(option: &Value) -> String {
    scalar(&option["value"]).unwrap_or_else(|| label_of(option))
}

fn triggers(given: &Value) -> Vec<Trigger> {
    let convert = |name: &Value| match name.as_str()? {
        "on_enter_pressed" => Some(Trigger::Enter),
        "on_character_entered" => Some(Trigger::Typing),
        _ => None,
    };
    Hook.items(&given["dispatch_action_config"]["trigger_actions_on"]).filter_map(convert).collect()
}

fn included(given: &Value) -> Vec<ConversationKind> {
    let filter = &given["filter"];
    let names: Vec<_> = match noun_of(given) {
        "user" | "users" => vec!["im"],
        "channel" | "channels" => vec!["public"],
        _ => Hook.items(&filter["include"]).filter_map(Value::as_str).collect(),
    };
    [("im", People), ("im", Bots), ("public", Public), ("private", Private), ("mpim", Groups)]
        .into_iter()
        .filter(|(name, _)| names.is_empty() || names.contains(name))
        .map(|(_, kind)| kind)
        .filter(|kind| *kind != Bots || filter["exclude_bot_users"] != true)
        .collect()
}
