//! The status as a table.

use std::time::{Duration, SystemTime, UNIX_EPOCH};

use papo_protocol::wire::reply::Status;
use papo_service::{Progress, columns, span};

use super::{Overview, Row};
use crate::upgrade;

const HEADINGS: [&str; 9] = ["NAME", "RANK", "ROLE", "EPOCH", "APPLIED", "BEHIND", "CLOCK", "DISK", "UP"];

/// Renders the overview as text. Ages are relative to `now`.
pub(super) fn render(overview: &Overview, now: SystemTime) -> String {
    let mut text = headline(overview, now);
    text.push_str("\n\n");
    let furthest = overview.servidores.iter().filter_map(|row| row.status.as_ref()).map(|s| s.commit).max();
    let mut lines = vec![HEADINGS.map(str::to_owned)];
    let silence = if overview.key_problem().is_some() { "unknown" } else { "no answer" };
    lines.extend(overview.servidores.iter().map(|row| cells(row, furthest.unwrap_or(0), silence)));
    text.push_str(&columns(lines));
    text.extend(overview.servidores.iter().filter_map(|row| catching_up(row.status.as_ref()?)));
    if !overview.gateways.is_empty() {
        text.push_str(&format!("\nGateways that report: {}\n", overview.gateways.join(", ").escape_debug()));
    }
    text.push_str(&overview.archiving.render(furthest.unwrap_or(0)));
    if let Some(notice) =
        upgrade::notice(overview.cluster_version, overview.supported_version, upgrade::FINISH)
    {
        text.push_str(&format!("\n{notice}\n"));
    }
    text.extend(overview.notes.iter().map(|note| format!("\nNote: {note}\n")));
    let mut problems: Vec<_> = overview.needs_operator.iter().map(ToString::to_string).collect();
    problems.extend_from_slice(&overview.problems);
    for problem in &problems {
        text.push_str(&format!("\n! {problem}"));
    }
    if !problems.is_empty() {
        text.push('\n');
    }
    text
}

fn catching_up(status: &Status) -> Option<String> {
    let (done, total, rate) = (status.applied, status.catch_up_to?, status.catch_up_rate.unwrap_or(0) as f64);
    let progress = Progress { unit: "entries", done, total: Some(total), rate };
    Some(format!("\n{} is catching up: {progress}\n", status.name))
}

fn headline(overview: &Overview, now: SystemTime) -> String {
    let Overview { coordinator, coordinator_since, epoch, .. } = overview;
    if overview.servidores.is_empty() && overview.key_problem().is_some() {
        return "The state of the chat is unknown.".to_owned();
    }
    if coordinator.is_empty() {
        return "No coordinator: nothing can be written until a majority of the servidores agree on one."
            .to_owned();
    }
    let ago = papo_protocol::wire::timestamp::parse(coordinator_since).and_then(|since| {
        let since = UNIX_EPOCH + Duration::from_nanos(u64::try_from(since.as_nanos()).ok()?);
        now.duration_since(since).ok()
    });
    let ago = ago.map(|ago| format!(" ({} ago)", span(ago))).unwrap_or_default();
    format!("{coordinator} coordinates since {coordinator_since}{ago}, in epoch {epoch}.")
}

fn cells(row: &Row, furthest: u64, silence: &str) -> [String; HEADINGS.len()] {
    let Some(status) = &row.status else {
        let dash = || "-".to_owned();
        return [
            row.name.clone(),
            dash(),
            silence.to_owned(),
            dash(),
            dash(),
            dash(),
            dash(),
            dash(),
            dash(),
        ];
    };
    [
        row.name.clone(),
        status.rank.to_string(),
        status.role.as_str().to_owned(),
        status.epoch.to_string(),
        status.applied.to_string(),
        furthest.saturating_sub(status.applied).to_string(),
        clock(status),
        format!("{} of {}", bytes(status.disk_bytes), bytes(status.disk_bytes + status.disk_free_bytes)),
        span(Duration::from_millis(status.uptime_ms)),
    ]
}

/// The offset of the host's clock and its uncertainty.
fn clock(status: &Status) -> String {
    let sign = if status.clock_offset_ns < 0 { '-' } else { '+' };
    let offset = Duration::from_nanos(status.clock_offset_ns.unsigned_abs());
    format!("{sign}{} ± {}", short(offset), short(Duration::from_nanos(status.clock_bound_ns)))
}

/// Formats a duration that is usually much shorter than a second.
fn short(short: Duration) -> String {
    match short.as_micros() {
        micros @ 0..10_000 => format!("{micros} µs"),
        micros @ 10_000..10_000_000 => format!("{} ms", micros / 1000),
        _ => span(short),
    }
}

fn bytes(bytes: u64) -> String {
    const UNITS: [&str; 5] = ["B", "kB", "MB", "GB", "TB"];
    let mut value = bytes as f64;
    let mut unit = 0;
    while value >= 1000.0 && unit + 1 < UNITS.len() {
        value /= 1000.0;
        unit += 1;
    }
    if value < 10.0 && unit > 0 {
        format!("{value:.1} {}", UNITS[unit])
    } else {
        format!("{value:.0} {}", UNITS[unit])
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sizes_and_durations_are_shown_in_a_fitting_unit() {
        assert_eq!(
            ["0 B", "999 B", "1.0 kB", "12 kB", "3.4 GB"],
            [0, 999, 1000, 12_300, 3_400_000_000].map(bytes).each_ref().map(String::as_str)
        );
        let spans = [1.25, 90.0, 5000.0, 100_000.0].map(|s| span(Duration::from_secs_f64(s)));
        assert_eq!(spans, ["1.2 s", "1 min", "1 h 23 min", "1 d 3 h"]);
    }

    #[test]
    fn clock_offsets_are_shown_in_a_fitting_unit() {
        let told = |clock_offset_ns, clock_bound_ns| {
            clock(&Status { clock_offset_ns, clock_bound_ns, ..Status::default() })
        };
        assert_eq!(told(38_400, 323_000), "+38 µs ± 323 µs");
        assert_eq!(told(-12_000_000, 0), "-12 ms ± 0 µs");
        assert_eq!(told(34_559_998_378_140_000, 455_000), "+399 d 23 h ± 455 µs");
    }
}
