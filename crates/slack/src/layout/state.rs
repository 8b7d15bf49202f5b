//! Writes what a person has entered as Slack would send it.

use papo_protocol::MenuOption;
use papo_protocol::layout::{ElementKind, Pick, Values};
use serde_json::{Value, json};

use super::element::{self, is_multiple, kind_of, noun_of, options, value_of};
use super::source;

/// The keys of an element that its action repeats, beside its initial value.
const REPEATED: [&str; 8] = ["action_id", "text", "value", "style", "url", "icon", "placeholder", "confirm"];

/// Returns Slack's id of a person or a channel.
type IdOf<'a> = &'a dyn Fn(Pick<'_>) -> String;

/// Returns `state.values`. An element that is absent from `values` has its initial value.
pub fn state_values(source: &Value, values: &Values, id_of: IdOf<'_>) -> Value {
    let mut all = json!({});
    for (block_id, action_id, element) in controls(source) {
        if kind_of(element).is_some_and(ElementKind::keeps_value) {
            all[block_id][action_id] = state(element, values.get(block_id, action_id), id_of);
        }
    }
    all
}

/// Returns the one item of `actions`, without its `action_ts`, or `None` if the source has no such element.
pub fn action(
    source: &Value,
    values: &Values,
    block_id: &str,
    action_id: &str,
    id_of: IdOf<'_>,
) -> Option<Value> {
    let (_, _, element) =
        controls(source).find(|(block, action, _)| (*block, *action) == (block_id, action_id))?;
    let given = values.get(block_id, action_id);
    let mut action = match kind_of(element)? {
        ElementKind::Button => json!({ "type": element["type"] }),
        ElementKind::Feedback => {
            let pressed = option(element, given?.first()?)?;
            json!({ "type": element["type"], "text": pressed["text"], "value": pressed["value"] })
        }
        _ => state(element, given, id_of),
    };
    for (key, value) in element.as_object()? {
        let is_repeated = REPEATED.contains(&key.as_str()) || key.starts_with("initial_");
        if is_repeated && action.get(key).is_none() {
            action[key] = with_defaults(value);
        }
    }
    action["block_id"] = block_id.into();
    Some(action)
}

/// Returns the `block_id`, the `action_id` and the value of each menu with `response_url_enabled` that `values` has a choice for.
pub fn responding(source: &Value, values: &Values) -> Vec<(String, String, String)> {
    let menus = controls(source).filter(|(_, _, element)| {
        kind_of(element) == Some(ElementKind::Conversations) && element["response_url_enabled"] == true
    });
    let chosen = menus.filter_map(|(block_id, action_id, _)| {
        let pick = values.get(block_id, action_id)?.first()?;
        Some((block_id.to_owned(), action_id.to_owned(), pick.clone()))
    });
    chosen.collect()
}

fn controls(source: &Value) -> impl Iterator<Item = (&str, &str, &Value)> {
    let elements = source.as_object().into_iter().flat_map(source::elements);
    let controls = elements.filter(|(_, element)| kind_of(element).is_some());
    controls.filter_map(|(block_id, element)| Some((block_id, element["action_id"].as_str()?, element)))
}

fn state(element: &Value, given: Option<&[String]>, id_of: IdOf<'_>) -> Value {
    let values = given.map_or_else(|| element::initial(element), <[String]>::to_vec);
    let mut written = values.iter().filter_map(|value| write(element, value, id_of));
    let key = match noun_of(element) {
        "value" => "value".to_owned(),
        noun => format!("selected_{noun}"),
    };
    let mut state = json!({ "type": element["type"] });
    state[key] = if is_multiple(element) { written.collect() } else { written.next().into() };
    if let Some(zone) = element.get("timezone") {
        state["timezone"] = zone.clone();
    }
    state
}

fn write(element: &Value, value: &str, id_of: IdOf<'_>) -> Option<Value> {
    match kind_of(element)? {
        ElementKind::Select | ElementKind::Radios | ElementKind::Checkboxes | ElementKind::Overflow => {
            option(element, value)
        }
        ElementKind::External => {
            let MenuOption { label, value, .. } = serde_json::from_str(value).ok()?;
            Some(with_defaults(&json!({ "text": { "type": "plain_text", "text": label }, "value": value })))
        }
        // An initial value is an id already.
        ElementKind::Conversations => Some(Pick::parse(value).map_or_else(|| value.to_owned(), id_of).into()),
        ElementKind::Datetime => value.parse::<i64>().ok().map(Value::from),
        _ => (!value.is_empty()).then(|| value.into()),
    }
}

fn option(element: &Value, value: &str) -> Option<Value> {
    let (_, found) = options(element).find(|(_, option)| value_of(option) == value)?;
    let mut option = with_defaults(found);
    option["value"] = value.into();
    Some(option)
}

/// Slack fills in the optional key of each text object, and typed libraries rely on that.
pub fn with_defaults(value: &Value) -> Value {
    let mut filled: Value = match value {
        Value::Object(keys) => keys.iter().map(|(key, inner)| (key.clone(), with_defaults(inner))).collect(),
        Value::Array(items) => items.iter().map(with_defaults).collect(),
        _ => value.clone(),
    };
    match value["type"].as_str() {
        Some("plain_text") => filled["emoji"] = (value["emoji"] != false).into(),
        Some("mrkdwn") => filled["verbatim"] = (value["verbatim"] == true).into(),
        _ => {}
    }
    filled
}
