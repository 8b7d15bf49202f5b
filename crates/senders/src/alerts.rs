//! A group of alerts, as Alertmanager and Grafana both send it.

use std::collections::BTreeMap;

use papo_protocol::Severity;
use serde::Deserialize;
use serde_json::json;

use crate::alert_text;
use crate::error::FormatError;
use crate::language::Language;
use crate::notice::{Notice, Part, color_of};
use crate::time::Time;

pub(crate) type Labels = BTreeMap<String, String>;

#[derive(Clone, Copy, Deserialize, PartialEq, Eq)]
#[serde(rename_all = "lowercase")]
pub(crate) enum Status {
    Firing,
    Resolved,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Group {
    group_key: String,
    #[serde(default)]
    receiver: String,
    /// The senders compute it after truncation, so it says nothing about the alerts that they left out.
    status: Status,
    pub(crate) alerts: Vec<Alert>,
    #[serde(default)]
    pub(crate) truncated_alerts: u32,
    #[serde(default)]
    pub(crate) group_labels: Labels,
    #[serde(default, rename = "externalURL")]
    pub(crate) external_url: String,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Alert {
    pub(crate) status: Status,
    #[serde(default)]
    pub(crate) labels: Labels,
    #[serde(default)]
    annotations: Labels,
    starts_at: Option<Time>,
    ends_at: Option<Time>,
    #[serde(default)]
    fingerprint: String,
    #[serde(default, rename = "generatorURL")]
    pub(crate) generator_url: String,
    /// Only Grafana sends this address and the next two.
    #[serde(default, rename = "silenceURL")]
    pub(crate) silence_url: String,
    #[serde(default, rename = "dashboardURL")]
    pub(crate) dashboard_url: String,
    #[serde(default, rename = "panelURL")]
    pub(crate) panel_url: String,
}

impl Alert {
    /// Returns the first of these annotations that has a text, or an empty text.
    pub(crate) fn annotation(&self, names: &[&str]) -> &str {
        let mut texts = names.iter().filter_map(|name| self.annotations.get(*name));
        texts.find(|text| !text.trim().is_empty()).map_or("", String::as_str)
    }

    pub(crate) fn severity(&self) -> Severity {
        match self.labels.get("severity").map(|severity| severity.to_ascii_lowercase()).as_deref() {
            Some("info" | "none") => Severity::Info,
            Some("warning") => Severity::Warning,
            _ => Severity::Critical,
        }
    }

    /// When the alert got its status.
    pub(crate) fn time(&self) -> Option<i64> {
        let end = self.ends_at.filter(|_| self.status == Status::Resolved);
        // Go writes a missing time as the year 1.
        self.starts_at.max(end).map(|time| time.0).filter(|time| *time > 0)
    }

    fn part(&self) -> Part {
        let identity = if self.fingerprint.is_empty() {
            json!(self.labels).to_string()
        } else {
            self.fingerprint.clone()
        };
        let start = self.starts_at.map_or(0, |time| time.0);
        Part { id: format!("{identity}:{start}"), is_over: self.status == Status::Resolved }
    }
}

impl Group {
    pub(crate) fn with_status(&self, status: Status) -> impl Iterator<Item = &Alert> {
        self.alerts.iter().filter(move |alert| alert.status == status)
    }

    /// Returns the labels that all alerts have, with the same value.
    pub(crate) fn common_labels(&self) -> Labels {
        let mut common = self.alerts.first().map(|alert| alert.labels.clone()).unwrap_or_default();
        common.retain(|name, value| self.alerts.iter().all(|alert| alert.labels.get(name) == Some(value)));
        common
    }

    /// A resolved group counts as resolved even if it was truncated, because no later delivery would confirm it.
    pub(crate) fn severity(&self) -> Severity {
        match self.status {
            Status::Resolved => Severity::Resolved,
            Status::Firing => {
                self.with_status(Status::Firing).map(Alert::severity).max().unwrap_or(Severity::Critical)
            }
        }
    }

    /// Translates the group. `silence_url` is the page that silences it, or empty.
    pub(crate) fn notice(&self, key_prefix: &str, silence_url: &str) -> Result<Notice, FormatError> {
        if self.alerts.is_empty() {
            return Err(FormatError::NoAlerts);
        }
        let severity = self.severity();
        // Each alert adds one when it fires, and one more when it is resolved.
        let changes = self.alerts.len() + self.with_status(Status::Resolved).count();
        Ok(Notice {
            // The receiver's name can separate two installations. `externalURL` would also separate the replicas of one.
            key: format!("{key_prefix}:{}:{}", json!(self.receiver), self.group_key),
            severity,
            time: self.alerts.iter().filter_map(Alert::time).max(),
            step: u32::try_from(changes).unwrap_or(u32::MAX).saturating_add(self.truncated_alerts),
            parts: self.alerts.iter().map(Alert::part).collect(),
            only_updates: false,
            opens_thread: severity != Severity::Resolved,
            color: color_of(severity),
            english: alert_text::wording(self, silence_url, Language::English),
            portuguese: alert_text::wording(self, silence_url, Language::Portuguese),
        })
    }
}
