//! Old names of metrics and JSON keys, which programs show beside today's.

use papo_service::Metrics;
use prometheus_client::metrics::counter::Counter;
use prometheus_client::metrics::gauge::Gauge;
use serde_json::Value;

/// Registers metrics of a servidor again, under their old names.
pub fn servidor_metrics(
    metrics: &Metrics,
    desired: &Gauge,
    [elections_won, transfers, bad_messages, unsent_messages]: [&Counter; 4],
) {
    metrics.register("members_wanted", "The old name of members_desired", desired.clone());
    metrics.register("reigns", "The old name of elections_won", elections_won.clone());
    metrics.register("handovers", "The old name of leadership_transfers", transfers.clone());
    metrics.register("bad_letters", "The old name of bad_messages", bad_messages.clone());
    metrics.register("unsent_letters", "The old name of unsent_messages", unsent_messages.clone());
}

/// Adds the old key to the output of `papo status --json`.
#[must_use]
pub fn status_json(mut status: Value) -> Value {
    for servidor in status["servidores"].as_array_mut().into_iter().flatten() {
        if let Some(desired) = servidor.get("desired").cloned() {
            servidor["wanted"] = desired;
        }
    }
    status
}
