//! Measures how fast old messages are erased when retention is turned on.

use std::time::Instant;

use papo_kit::PlainClient;
use papo_protocol::clock::{WallTime, timestamp};
use papo_protocol::log::Index;
use papo_service::{Failure, wall_time};
use serde::Serialize;
use serde_json::{Value, json};

use crate::Bench;
use crate::fill::{DAY, SPAN};
use crate::old_chat::{OldChat, patience};
use crate::room::must;
use crate::system::CHANNEL;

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
    let mut client = system.plain_client(&coordinator);
    let (first, last) = written_until(&mut client, bench, newest)?;
    // The generated history ends two days ago, and the chat would wait before it erases what has expired since.
    must(&mut client, "accept_clock", &json!({"request_id": "clock"}))?;
    let began = Instant::now();
    must(&mut client, "retention", &request)?;
    // Entries are erased in the order of the log. The metric would miss a step whose coordinator is deposed meanwhile.
    bench.until("the old messages are erased", patience(expiring), || {
        let page = client.settle("history", &json!({"channel": CHANNEL, "before": last + 1, "limit": 1}));
        let record = &page.data["messages"][0];
        Ok(record["index"] == last && record["message"].is_null())
    })?;
    let (entries, seconds) = ((last - first + 1) as f64, began.elapsed().as_secs_f64());
    Ok(Retention { entries, seconds, rate: entries / seconds })
}

/// Returns the first and the last message with a text that the busiest channel got until `time`.
fn written_until(client: &mut PlainClient, bench: &Bench, time: WallTime) -> Result<(Index, Index), Failure> {
    let (mut texts, mut after) = (Vec::new(), 0);
    loop {
        bench.go_on()?;
        let page = client.settle("history", &json!({"channel": CHANNEL, "after": after, "limit": 200}));
        let Some(records) = page.data["messages"].as_array() else {
            return Err(Failure::failed(format!("`history` failed: {page:?}")));
        };
        let is_old = |record: &&Value| {
            record["timestamp"].as_str().and_then(timestamp::parse).is_some_and(|written| written <= time)
        };
        let old: Vec<_> = records.iter().take_while(is_old).collect();
        let Some(end) = old.last().and_then(|record| record["index"].as_u64()) else { break };
        let with_text = old.iter().filter(|it| it["message"].is_string() && it["target"].is_null());
        texts.extend(with_text.filter_map(|record| record["index"].as_u64()));
        after = end;
    }
    let ends = texts.first().copied().zip(texts.last().copied());
    ends.ok_or_else(|| Failure::failed("no message is old enough to expire"))
}
