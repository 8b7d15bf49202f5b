//! The texts of a group of alerts.

use std::cmp::Reverse;

use crate::alerts::{Alert, Group, Labels, Status};
use crate::language::Language;
use crate::markdown::{self, LINES_BYTES, SEPARATOR, TITLE_BYTES, headline, plain, row};
use crate::notice::Wording;
use papo_protocol::Severity;

/// The most firing alerts that a message lists.
const MESSAGE_ALERTS: usize = 10;
/// The most resolved alerts that a reply lists.
const HISTORY_ALERTS: usize = 5;
const LABELS_BYTES: usize = 160;
const DESCRIPTION_BYTES: usize = 500;
/// The annotations that say what is wrong, best first.
const SUMMARIES: [&str; 3] = ["summary", "description", "message"];

pub(crate) fn wording(group: &Group, silence_url: &str, language: Language) -> Wording {
    let mut firing: Vec<_> = group.with_status(Status::Firing).collect();
    // The alerts that caused a mention must not be among those that are left out.
    firing.sort_by_cached_key(|alert| Reverse((alert.severity(), alert.time())));
    let writer = Writer {
        group,
        severity: group.severity(),
        common: group.common_labels(),
        firing,
        resolved: group.with_status(Status::Resolved).collect(),
        language,
    };
    Wording { message: writer.message(silence_url), history: writer.history() }
}

struct Writer<'a> {
    group: &'a Group,
    severity: Severity,
    common: Labels,
    /// The worst first, and among equals the newest.
    firing: Vec<&'a Alert>,
    resolved: Vec<&'a Alert>,
    language: Language,
}

impl Writer<'_> {
    fn message(&self, silence_url: &str) -> String {
        let mut lines = vec![self.first_line()];
        if self.severity == Severity::Resolved {
            if let [alert] = self.resolved[..] {
                let summary = summary(alert);
                lines.push(if summary.is_empty() { self.own_labels(alert) } else { summary });
            }
            let source = self.resolved.first().map_or("", |alert| &alert.generator_url);
            lines.extend(markdown::link(self.language.pick("Source", "Origem"), source));
            lines.push(self.truncation_warning());
        } else {
            lines.extend(self.firing_lines());
            let used: usize = lines.iter().map(|line| line.len() + 1).sum();
            lines.push(self.links(silence_url, LINES_BYTES.saturating_sub(used)));
        }
        markdown::text(lines)
    }

    fn first_line(&self) -> String {
        let count = match self.severity {
            Severity::Resolved => self.resolved.len(),
            _ => self.firing.len(),
        };
        let group_labels = self.group.group_labels.iter().filter(|(name, _)| !self.is_in_headline(name));
        row([self.headline(), self.severity().to_owned(), self.count(count), labels(group_labels)])
    }

    /// A reply has it too, because its notification shows nothing of the message.
    fn headline(&self) -> String {
        let name = self.common.get("alertname").map(|name| markdown::name(name)).unwrap_or_default();
        headline(self.state(), &name)
    }

    fn count(&self, listed: usize) -> String {
        match listed.saturating_add(self.truncated()) {
            1 => String::new(),
            count => format!("{count} {}", self.language.pick("alerts", "alertas")),
        }
    }

    fn state(&self) -> &'static str {
        match self.severity {
            Severity::Resolved => self.language.pick("Resolved", "Resolvido"),
            _ => self.language.pick("Firing", "Disparado"),
        }
    }

    fn severity(&self) -> &'static str {
        match self.severity {
            Severity::Resolved => "",
            Severity::Info => self.language.pick("info", "informativo"),
            Severity::Warning => self.language.pick("warning", "aviso"),
            Severity::Critical => self.language.pick("critical", "crítico"),
        }
    }

    fn is_in_headline(&self, label: &str) -> bool {
        matches!(label, "alertname" | "severity") && self.common.contains_key(label)
    }

    fn truncated(&self) -> usize {
        usize::try_from(self.group.truncated_alerts).unwrap_or(usize::MAX)
    }

    fn firing_lines(&self) -> Vec<String> {
        let shown = &self.firing[..self.firing.len().min(MESSAGE_ALERTS)];
        let mut lines = Vec::new();
        match shown {
            [alert] => {
                lines.push(summary(alert));
                let description = alert.annotation(&["description"]);
                if description != alert.annotation(&SUMMARIES) {
                    lines.push(plain(description, DESCRIPTION_BYTES));
                }
                lines.push(self.own_labels(alert));
            }
            [first, ..] if self.has_one_summary() => {
                lines.push(summary(first));
                lines.extend(shown.iter().map(|alert| item(&self.own_labels(alert))));
            }
            _ => lines.extend(shown.iter().map(|alert| item(&self.describe(alert)))),
        }
        lines.extend(
            self.language.more_item(self.truncated().saturating_add(self.firing.len() - shown.len())),
        );
        lines
    }

    fn has_one_summary(&self) -> bool {
        self.firing.windows(2).all(|pair| pair[0].annotation(&SUMMARIES) == pair[1].annotation(&SUMMARIES))
    }

    fn describe(&self, alert: &Alert) -> String {
        row([summary(alert), self.own_labels(alert)])
    }

    /// Returns the labels in which an alert differs from the others. An alert that is alone shows all that the first line lacks.
    fn own_labels(&self, alert: &Alert) -> String {
        let known = if self.group.alerts.len() == 1 { &self.group.group_labels } else { &self.common };
        labels(
            alert.labels.iter().filter(|(name, _)| !known.contains_key(*name) && !self.is_in_headline(name)),
        )
    }

    /// Returns the links of the worst alert that fit into `room` bytes.
    fn links(&self, silence_url: &str, mut room: usize) -> String {
        let Some(alert) = self.firing.first() else { return String::new() };
        let dashboard = if alert.panel_url.is_empty() { &alert.dashboard_url } else { &alert.panel_url };
        let candidates = [
            (self.language.pick("Source", "Origem"), alert.generator_url.as_str()),
            ("Runbook", alert.annotation(&["runbook_url", "runbook"])),
            (self.language.pick("Dashboard", "Painel"), dashboard),
            (self.language.pick("Silence", "Silenciar"), silence_url),
        ];
        let mut links = Vec::new();
        for link in candidates.into_iter().filter_map(|(label, address)| markdown::link(label, address)) {
            if let Some(rest) = room.checked_sub(link.len() + SEPARATOR.len()) {
                room = rest;
                links.push(link);
            }
        }
        row(links)
    }

    fn truncation_warning(&self) -> String {
        match self.truncated() {
            0 => String::new(),
            count => self.language.pick(
                format!("The sender left out {count} of the alerts, which may still be firing."),
                format!("O remetente omitiu {count} dos alertas, que ainda podem estar ativos."),
            ),
        }
    }

    /// A payload does not say what changed. But the senders report each resolution only once, and the newest firing is the likely news.
    fn history(&self) -> String {
        let resolved = self.language.pick("Resolved", "Resolvido");
        let mut lines = Vec::new();
        if self.severity == Severity::Resolved {
            lines.push(self.headline());
        } else {
            lines.push(row([self.headline(), self.severity().to_owned(), self.count(self.firing.len())]));
        }
        // A firing that is older than a resolution was probably reported before.
        let last_resolution = self.resolved.iter().filter_map(|alert| alert.time()).max();
        let newest = self.firing.iter().max_by_key(|alert| alert.time());
        if let Some(alert) = newest.filter(|alert| alert.time() >= last_resolution) {
            lines.push(self.change(self.language.pick("Newest", "Mais recente"), alert));
        }
        lines.extend(self.resolved.iter().take(HISTORY_ALERTS).map(|alert| self.change(resolved, alert)));
        lines.extend(self.language.more_item(self.resolved.len().saturating_sub(HISTORY_ALERTS)));
        markdown::text(lines)
    }

    fn change(&self, kind: &str, alert: &Alert) -> String {
        match self.describe(alert) {
            description if description.is_empty() => description,
            // The headline has said it.
            description if self.group.alerts.len() == 1 || self.severity == Severity::Resolved => {
                item(&description)
            }
            description => format!("- {kind}: {description}"),
        }
    }
}

fn summary(alert: &Alert) -> String {
    plain(alert.annotation(&SUMMARIES), TITLE_BYTES)
}

fn labels<'a>(labels: impl Iterator<Item = (&'a String, &'a String)>) -> String {
    // Two underscores begin the names of the senders' internal labels.
    let public = labels.filter(|(name, _)| !name.starts_with("__"));
    let pairs: Vec<_> = public.map(|(name, value)| format!("{name}={value}")).collect();
    plain(&pairs.join(", "), LABELS_BYTES)
}

fn item(line: &str) -> String {
    if line.is_empty() { String::new() } else { format!("- {line}") }
}
