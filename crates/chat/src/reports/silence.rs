//! Notices that the calls of a hook have stopped, and that they are back.
//!
//! Calls are logged, and each servidor times the pauses by its own monotonic clock. So a step of the wall clock changes nothing, and a
//! new coordinator knows how long a hook has been silent. A call can be lost while the chat is down, so every pause begins anew then.

use std::collections::BTreeMap;
use std::time::Duration;

use papo_protocol::clock::Instant;
use papo_protocol::log::Index;
use papo_protocol::operation::{ReportFields, Wording};
use papo_protocol::{ReportedState, Severity};

use super::{ReportWrite, next_write};
use crate::ChatState;
use crate::programs::hooks::Hook;

/// How late a call may be at least, so that one which has waited for a failover is in time.
const LEAST_MARGIN: Duration = Duration::from_secs(15);
const MOST_MARGIN: Duration = Duration::from_hours(1);
/// A gateway repeats a call for longer than this, so a shorter outage loses none.
const HARMLESS_OUTAGE: Duration = Duration::from_secs(8);

/// What one servidor has seen of the calls.
#[derive(Debug, Default)]
pub struct SilenceWatch {
    /// For each hook that expects calls, the entry from which its pause counts, and when this servidor first saw that.
    pauses: BTreeMap<u64, (Index, Instant)>,
    /// When this servidor last took writes.
    served_at: Instant,
}

impl SilenceWatch {
    /// Returns the writes that are due, which the coordinator submits. Call it every second while this servidor takes writes.
    pub fn look(&mut self, chat: &ChatState, now: Instant) -> Vec<ReportWrite> {
        let was_down = now > std::mem::replace(&mut self.served_at, now) + HARMLESS_OUTAGE;
        let mut earlier = std::mem::take(&mut self.pauses);
        // The calls of a rehearsal go to its original.
        if chat.cluster.is_rehearsal() {
            return Vec::new();
        }
        let mut due = Vec::new();
        for (id, hook) in chat.programs.hooks.all().filter(|(_, hook)| hook.counts_calls()) {
            let channel = chat.programs.token(id).and_then(|token| token.channel());
            if channel.is_none_or(|channel| chat.channels.is_archived(channel)) {
                continue;
            }
            let known = earlier.remove(&id).filter(|(entry, _)| *entry == hook.waits_since && !was_down);
            let (entry, since) = known.unwrap_or((hook.waits_since, now));
            self.pauses.insert(id, (entry, since));
            let report = match hook.expect_every {
                _ if hook.have_calls_returned() => calls_are_back(id),
                Some(seconds) if hook.alarm.is_none() && now >= since + with_margin(seconds) => {
                    calls_have_stopped(id, hook, seconds)
                }
                _ => continue,
            };
            due.extend(next_write(chat, &report));
        }
        due
    }
}

fn with_margin(seconds: u32) -> Duration {
    let pause = Duration::from_secs(seconds.into());
    pause + (pause / 10).clamp(LEAST_MARGIN, MOST_MARGIN)
}

pub(super) fn note_call(chat: &mut ChatState, hook: u64, entry: Index) {
    if expects_calls(chat, hook) {
        let hook = chat.programs.hooks.get_mut(hook);
        (hook.last_call, hook.waits_since) = (entry, entry);
    }
}

/// Whether the calls of a hook are logged even if they post nothing.
pub fn expects_calls(chat: &ChatState, hook: u64) -> bool {
    chat.programs.hooks.get(hook).is_some_and(Hook::counts_calls)
}

/// Whether no call and no other coordinator has overtaken what the watch has found.
pub(super) fn is_silence_current(chat: &ChatState, hook: u64, state: &ReportedState) -> bool {
    chat.programs.hooks.get(hook).is_some_and(|hook| match state.severity {
        Severity::Resolved => hook.have_calls_returned(),
        _ => hook.alarm.is_none() && hook.expect_every.is_some() && state.digest == hook.waits_since,
    })
}

fn calls_have_stopped(id: u64, hook: &Hook, seconds: u32) -> ReportFields {
    let pause = span(seconds);
    let texts = [
        format!("**No calls** · This webhook expects a call every {pause}, and the last one is overdue."),
        format!(
            "**Sem chamadas** · Este webhook espera uma chamada a cada {pause}, e a última está atrasada."
        ),
    ];
    let state =
        ReportedState { severity: Severity::Critical, digest: hook.waits_since, ..ReportedState::default() };
    report(
        id,
        state,
        "danger",
        texts.map(|text| Wording { message: text.as_str().into(), history: text.into() }),
    )
}

fn calls_are_back(id: u64) -> ReportFields {
    let texts = [
        ("**Resolved** · The calls to this webhook had stopped.", "The calls to this webhook are back."),
        ("**Resolvido** · As chamadas a este webhook tinham parado.", "As chamadas a este webhook voltaram."),
    ];
    let state = ReportedState { severity: Severity::Resolved, ..ReportedState::default() };
    report(
        id,
        state,
        "good",
        texts.map(|(message, history)| Wording { message: message.into(), history: history.into() }),
    )
}

fn report(hook: u64, state: ReportedState, color: &str, [english, portuguese]: [Wording; 2]) -> ReportFields {
    ReportFields {
        hook,
        state: Some(ReportedState { key: ReportedState::SILENCE, ..state }),
        color: color.parse().ok(),
        english: Some(english),
        portuguese: Some(portuguese),
    }
}

/// A pause in its largest whole unit. Both languages have the same symbols.
fn span(seconds: u32) -> String {
    let units = [(86_400, "d"), (3600, "h"), (60, "min")];
    let (length, symbol) =
        units.into_iter().find(|(length, _)| seconds.is_multiple_of(*length)).unwrap_or((1, "s"));
    format!("{} {symbol}", seconds / length)
}
