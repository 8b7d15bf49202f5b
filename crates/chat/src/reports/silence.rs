//! Notices that the calls of a hook have stopped, and that they are back.
//!
//! Calls are logged, and each servidor times the pauses by its own monotonic clock. So a step of the wall clock changes nothing, and a
//! new coordinator knows how long a hook has been silent. The coordinator also logs the length of a long pause, for servidores that
//! restart in turn. A call can be lost while the whole chat is down, so every pause begins anew then.

use std::collections::BTreeMap;
use std::time::Duration;

use papo_protocol::clock::Instant;
use papo_protocol::log::Index;
use papo_protocol::operation::{Report, ReportFields, Silence, Wording};
use papo_protocol::{Refusal, ReportedState, Severity};

use super::{ReportWrite, next_write};
use crate::ChatState;
use crate::programs::hooks::Hook;

/// How late a call may be at least, so that one which has waited for a failover is in time.
const LEAST_MARGIN: Duration = Duration::from_secs(15);
const MOST_MARGIN: Duration = Duration::from_hours(1);
/// A gateway repeats a call for longer than this, so a shorter outage loses none.
const HARMLESS_OUTAGE: Duration = Duration::from_secs(8);
/// How much of a pause is not in the log at most, and so is forgotten by a restart.
const MEASURE_EVERY: u32 = 3600;
/// After this many looks as a follower, the coordinator has had the time to log that an outage has ended.
const LOOKS_TO_TRUST_THE_LOG: u32 = 3;

/// What one servidor has seen of the calls.
#[derive(Debug, Default)]
pub struct SilenceWatch {
    /// By the ids of the hooks that expect calls.
    pauses: BTreeMap<u64, Pause>,
    /// When this servidor last took writes.
    served_at: Instant,
    looks_since_outage: u32,
}

/// The time since a hook's last call.
#[derive(Clone, Copy, Debug)]
struct Pause {
    /// The entry that last began or measured it.
    entry: Index,
    /// When this servidor first saw that entry.
    seen_at: Instant,
    /// How long the pause was by then.
    before: Duration,
}

/// What the coordinator logs about a hook's calls.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SilenceWrite {
    /// They have stopped, or they are back.
    Post(Box<ReportWrite>),
    /// The length of a pause.
    Measure {
        /// The account of the hook.
        author: Index,
        /// A report without a call.
        report: Report,
    },
}

impl SilenceWatch {
    /// Returns the writes that are due, which the coordinator submits. Call it every second while this servidor takes writes.
    pub fn look(&mut self, chat: &ChatState, now: Instant, coordinates: bool) -> Vec<SilenceWrite> {
        let was_down = now > std::mem::replace(&mut self.served_at, now) + HARMLESS_OUTAGE;
        self.looks_since_outage = if was_down { 1 } else { self.looks_since_outage.saturating_add(1) };
        // A follower's outage may have been its own, but a coordinator's was the chat's.
        let was_chat_down = coordinates && self.looks_since_outage <= LOOKS_TO_TRUST_THE_LOG;
        let mut earlier = std::mem::take(&mut self.pauses);
        // The calls of a rehearsal go to its original.
        if chat.cluster.is_rehearsal() {
            return Vec::new();
        }
        let mut due = Vec::new();
        for (id, hook) in chat.programs.hooks.all().filter(|(_, hook)| hook.counts_calls()) {
            let Some(token) = chat.programs.token(id) else { continue };
            if token.channel().is_none_or(|channel| chat.channels.is_archived(channel)) {
                // Deliveries are refused meanwhile, so the pause begins anew afterwards.
                self.pauses
                    .insert(id, Pause { entry: hook.waits_since, seen_at: now, before: Duration::ZERO });
                continue;
            }
            let known = earlier.remove(&id).filter(|pause| pause.entry == hook.waits_since && !was_down);
            let logged = Duration::from_secs(hook.waited.into());
            let mut pause = known.unwrap_or(Pause { entry: hook.waits_since, seen_at: now, before: logged });
            if was_chat_down {
                pause.before = Duration::ZERO;
            }
            self.pauses.insert(id, pause);
            let length = pause.before + now.duration_since(pause.seen_at);
            due.extend(due_write(chat, (id, hook), token.user(), length));
        }
        due
    }
}

fn due_write(
    chat: &ChatState,
    (id, hook): (u64, &Hook),
    author: Index,
    pause: Duration,
) -> Option<SilenceWrite> {
    let post = |report| next_write(chat, &report).map(|write| SilenceWrite::Post(Box::new(write)));
    if hook.have_calls_returned() {
        return post(calls_are_back(id));
    }
    let expected = hook.expect_every.filter(|_| hook.alarm.is_none())?;
    if pause >= with_margin(expected) {
        return post(calls_have_stopped(id, hook, expected));
    }
    let seconds = u32::try_from(pause.as_secs()).ok()?;
    let is_logged = seconds.checked_sub(hook.waited).is_some_and(|unlogged| unlogged < MEASURE_EVERY);
    let silence = Some(Silence { follows: hook.waits_since, seconds });
    (!is_logged).then(|| SilenceWrite::Measure {
        author,
        report: Report(Box::new(ReportFields { hook: id, silence, ..ReportFields::default() })),
    })
}

fn with_margin(seconds: u32) -> Duration {
    let pause = Duration::from_secs(seconds.into());
    pause + (pause / 10).clamp(LEAST_MARGIN, MOST_MARGIN)
}

pub(super) fn note_call(chat: &mut ChatState, hook: u64, entry: Index) {
    if expects_calls(chat, hook) {
        let hook = chat.programs.hooks.get_mut(hook);
        (hook.last_call, hook.waits_since, hook.waited) = (entry, entry, 0);
    }
}

pub(super) fn note_silence(
    chat: &mut ChatState,
    hook: u64,
    silence: Silence,
    entry: Index,
) -> Result<(), Refusal> {
    if chat.programs.hooks.get(hook).is_none_or(|hook| hook.waits_since != silence.follows) {
        return Err(Refusal::ReportOvertaken);
    }
    let hook = chat.programs.hooks.get_mut(hook);
    (hook.waits_since, hook.waited) = (entry, silence.seconds);
    Ok(())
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
        silence: None,
    }
}

/// A pause in its largest whole unit. Both languages have the same symbols.
fn span(seconds: u32) -> String {
    let units = [(86_400, "d"), (3600, "h"), (60, "min")];
    let (length, symbol) =
        units.into_iter().find(|(length, _)| seconds.is_multiple_of(*length)).unwrap_or((1, "s"));
    format!("{} {symbol}", seconds / length)
}
