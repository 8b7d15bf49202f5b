//! Slack's dates, which become the [times](papo_markup::time) that each reader sees in their own zone.

use papo_markup::time;
use serde_json::Value;

use crate::fields::Origin;

const DEFAULT_FORMAT: &str = "{date_num} {time_secs}";

/// Returns a text with times, but without other Markdown. As in Slack, the fallback shows only if the date cannot.
pub(crate) fn text(seconds: &str, format: &str, fallback: &str) -> Option<String> {
    // Apps also pass the `ts` of a message.
    let seconds = seconds.trim().split('.').next()?.parse().ok();
    let written = |format| time::write(seconds?, format);
    written(format)
        .or_else(|| (!fallback.is_empty()).then(|| fallback.to_owned()))
        .or_else(|| written(DEFAULT_FORMAT))
}

/// The same for an element of rich text. Code can hold no time, and gets its words in UTC.
pub(crate) fn of_element(origin: Origin, element: &Value) -> String {
    let field = |key: &str| origin.text(&element[key]);
    let text = text(&field("timestamp"), &field("format"), &field("fallback")).unwrap_or_default();
    if element["style"]["code"] == true { time::in_utc(&text) } else { text }
}
