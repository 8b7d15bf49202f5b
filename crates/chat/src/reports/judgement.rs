//! Whether a reported state is news.
//!
//! Alertmanager's deliveries have no time of their own, only those of their alerts. And that of a group goes back when its newest alert
//! is silenced, or an old one ceases to be. So an older state still counts if it tells of an alert that the chat has not heard of.

use std::cmp::Ordering;
use std::time::Duration;

use papo_protocol::clock::WallTime;
use papo_protocol::{ReportedState, Severity};

use crate::programs::hooks::KeyedMessage;

/// So long after a resolution, an unknown alert that began before it is no late delivery. It has waited behind a silence.
const OLD_ALERT_APPEARS: Duration = Duration::from_mins(5);
/// The same for the very alerts that were resolved. Alertmanager resolves those that it stops hearing of, and they return with their
/// first start. No sender repeats a delivery for this long.
const SAME_ALERT_RETURNS: Duration = Duration::from_hours(1);
/// How many finished alerts and events a key remembers.
const MAX_OVER: usize = 2 * ReportedState::MAX_SAMPLE;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Judgement {
    /// It follows a resolution.
    NewAlert,
    Change {
        is_worse: bool,
    },
    /// It is later, and says the same. Its time still counts, so that a delivery from in between is late.
    Unchanged,
    /// It is repeated or late.
    Outdated,
}

pub(super) fn judge(held: &KeyedMessage, new: &ReportedState, now: WallTime) -> Judgement {
    let old = &held.state;
    let has_unknown = new.firing.iter().any(|alert| !knows(old, *alert))
        || new.over.iter().any(|alert| !old.over.contains(alert));
    let order = new.order.zip(old.order).map(|(new, old)| new.cmp(&old));
    let is_later = match order {
        None => has_unknown || new.firing.is_empty() && new.over.is_empty(),
        Some(Ordering::Greater) => true,
        Some(Ordering::Equal) => has_unknown,
        Some(Ordering::Less) => {
            has_unknown
                && !old.firing.is_empty()
                && old.firing.iter().all(|alert| knows(new, *alert))
                && !new.firing.iter().any(|alert| old.over.contains(alert))
        }
    };
    if old.severity == Severity::Resolved && new.severity != Severity::Resolved {
        let starts = !new.only_updates && fires_again(held, new, is_later, now);
        return if starts { Judgement::NewAlert } else { Judgement::Outdated };
    }
    if !is_later {
        return Judgement::Outdated;
    }
    let has_new_alert = has_new_alert(old, new);
    if new.digest == old.digest && !has_new_alert || new.only_updates && old.severity == Severity::Resolved {
        return Judgement::Unchanged;
    }
    Judgement::Change {
        is_worse: new.severity >= Severity::Warning && (new.severity > old.severity || has_new_alert),
    }
}

/// Whether a state that follows a resolution is no late delivery.
fn fires_again(resolved: &KeyedMessage, new: &ReportedState, is_later: bool, now: WallTime) -> bool {
    let has_passed = |span| resolved.changed_at.plus(span) <= now;
    if new.firing.is_empty() {
        is_later
    } else if new.firing.iter().all(|alert| resolved.state.over.contains(alert)) {
        has_passed(SAME_ALERT_RETURNS)
    } else {
        is_later || has_passed(OLD_ALERT_APPEARS)
    }
}

fn knows(state: &ReportedState, alert: u64) -> bool {
    state.firing.contains(&alert) || state.over.contains(&alert)
}

/// An alert can enter a sample without being new, so only the count tells for a large group.
fn has_new_alert(old: &ReportedState, new: &ReportedState) -> bool {
    if [old, new].iter().any(|state| state.firing_count as usize > state.firing.len()) {
        new.firing_count > old.firing_count
    } else {
        new.firing.iter().any(|alert| !knows(old, *alert))
    }
}

/// The new state, which also remembers the latest of what was over before.
pub(super) fn merge(old: &ReportedState, new: &ReportedState) -> ReportedState {
    let mut over: Vec<_> = old.over.iter().copied().filter(|alert| !knows(new, *alert)).collect();
    over.extend(&new.over);
    over.drain(..over.len().saturating_sub(MAX_OVER));
    ReportedState { over, order: new.order.max(old.order), ..new.clone() }
}
