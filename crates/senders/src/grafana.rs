//! The default payload of Grafana's contact point "Webhook", which extends Alertmanager's.
//!
//! Its `title` and `message` are not shown: by default they repeat every label of every alert. The button "Test" puts the
//! current second into `groupKey`, so each test gets its own message.

use serde::Deserialize;

use crate::alerts::{Group, Status};
use crate::error::{FormatError, parse};
use crate::notice::Notice;

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Organization {
    org_id: i64,
}

pub(crate) fn read(json: &[u8]) -> Result<Notice, FormatError> {
    // Parsing twice needs less memory than `#[serde(flatten)]`, and keeps the positions of errors.
    let Organization { org_id } = parse("Grafana", json)?;
    let group: Group = parse("Grafana", json)?;
    // Each alert has its own address for a silence, which would leave the other alerts firing.
    let silence_url = match group.with_status(Status::Firing).collect::<Vec<_>>()[..] {
        [alert] => alert.silence_url.as_str(),
        _ => "",
    };
    group.notice(&format!("grafana:{org_id}"), silence_url)
}
