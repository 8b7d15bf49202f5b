//! The webhook of Prometheus Alertmanager, version 4.

use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use serde_json::json;

use crate::alerts::Group;
use crate::error::{FormatError, parse};
use crate::notice::Notice;

pub(crate) fn read(json: &[u8]) -> Result<Notice, FormatError> {
    let group: Group = parse("Alertmanager", json)?;
    group.notice("alertmanager", &silence_url(&group).unwrap_or_default())
}

/// Returns the form for a silence that matches all alerts in the payload, and as few others as possible.
fn silence_url(group: &Group) -> Option<String> {
    let labels = group.common_labels();
    if labels.is_empty() || group.external_url.is_empty() {
        return None;
    }
    let matchers: Vec<_> = labels.iter().map(|(name, value)| format!("{name}={}", json!(value))).collect();
    let filter = format!("{{{}}}", matchers.join(","));
    let base = group.external_url.trim_end_matches('/');
    Some(format!("{base}/#/silences/new?filter={}", utf8_percent_encode(&filter, NON_ALPHANUMERIC)))
}
