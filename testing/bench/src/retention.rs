//! Measures how fast old messages are erased when retention is turned on.

use std::time::Instant;

use papo_kit::metric;
use papo_service::{Failure, wall_time};
use serde::Serialize;
use serde_json::json;

use crate::Bench;
use crate::fill::{DAY, SPAN};
use crate::old_chat::{OldChat, patience};

/// The share of the expired messages that is waited for. Their number is an estimate, and some are deleted already.
const MOST: f64 = 0.9;

/// The results for retention.
#[derive(Clone, Copy, Debug, Serialize)]
pub(crate) struct Retention {
    /// The messages, edits and reactions that were erased.
    pub(crate) entries: f64,
    /// The time from the request until then.
    pub(crate) seconds: f64,
    /// Entries per second.
    pub(crate) rate: f64,
}

/// Lets as many of the oldest messages expire as the short history has.
pub(crate) fn measure(chat: &mut OldChat, bench: &Bench) -> Result<Retention, Failure> {
    let OldChat { system, history, .. } = chat;
    let expiring = bench.settings.short_history();
    let newest = history.begin.shifted(SPAN / history.messages.cast_signed() * expiring.cast_signed());
    let request =
        json!({"days": wall_time().nanos_after(newest) / DAY, "whole_chat": true, "request_id": "retention"});
    let coordinator = system.coordinator();
    let began = Instant::now();
    let answer = system.plain_client(&coordinator).settle("retention", &request);
    if !answer.is_ok() {
        return Err(Failure::failed(format!("`retention` failed: {answer:?}")));
    }
    let mut entries = 0.0;
    bench.until("the old messages are erased", patience(expiring), || {
        // Each counts what it has erased while it coordinated.
        let erased = |name: &String| metric(system.http_port(name), "papo_servidor_expired_messages_total");
        entries = system.servidores().iter().filter_map(erased).sum();
        Ok(entries >= MOST * expiring as f64)
    })?;
    let seconds = began.elapsed().as_secs_f64();
    Ok(Retention { entries, seconds, rate: entries / seconds })
}
