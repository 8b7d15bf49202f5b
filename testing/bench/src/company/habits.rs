//! What a person at an open page does in the busiest minutes of a day.

use std::time::Duration;

use fastrand::Rng;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Action {
    /// Opens another conversation, and reads it.
    Switch,
    /// Types for three seconds.
    Type,
    /// Comes back from another tab.
    Return,
    Post,
    Reply,
    React,
    /// Opens the list from which to choose a channel or a person.
    Pick,
    Search,
    Reload,
    SetStatus,
}

/// How often each action happens in an hour.
const HOURLY: [(Action, f64); 10] = [
    (Action::Switch, 60.0),
    (Action::Type, 36.0),
    (Action::Return, 30.0),
    (Action::Post, 10.0),
    (Action::Reply, 2.0),
    (Action::React, 6.0),
    (Action::Pick, 6.0),
    (Action::Search, 4.0),
    (Action::Reload, 1.0),
    (Action::SetStatus, 0.25),
];

/// The time between two messages to everybody, whatever the size of the company. One person writes them all.
pub(super) const ANNOUNCEMENTS: Duration = Duration::from_secs(10);

/// The further messages in an hour, of a whole company of any size, while it talks so that enough of them are timed.
const TALK: [(Action, f64); 2] = [(Action::Post, 45_000.0), (Action::Reply, 9000.0)];

/// Draws the next action and the time until then.
pub(super) fn next(random: &mut Rng) -> (Action, Duration) {
    first_of(&HOURLY, random)
}

/// The same for the further messages of one of so many pages.
pub(super) fn next_talk(pages: usize, random: &mut Rng) -> (Action, Duration) {
    first_of(&TALK.map(|(action, rate)| (action, rate / pages as f64)), random)
}

/// Each action is a Poisson process.
fn first_of(hourly: &[(Action, f64)], random: &mut Rng) -> (Action, Duration) {
    let waits = hourly
        .iter()
        .map(|(action, rate)| (*action, Duration::from_secs_f64(-(1.0 - random.f64()).ln() * 3600.0 / rate)));
    waits.min_by_key(|(_, wait)| *wait).expect("there are actions")
}
