//! Pauses the tokens of people who no longer use their single sign-on, because a provider does not tell whom it has disabled.

use std::collections::BTreeMap;
use std::time::Duration;

use papo_protocol::clock::WallTime;
use papo_protocol::log::Index;
use serde::{Deserialize, Serialize};

use crate::operation::ApplyContext;
use crate::programs::tokens::Token;
use crate::{ChatState, timekeeping};

/// How long a sign-on keeps tokens working, and pushes without content coming.
const PERIOD: Duration = Duration::from_hours(30 * 24);

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct SignOnTimes {
    /// When the rule came into force.
    since: Option<WallTime>,
    /// When each person last signed on, or had a login connected.
    pub(super) last: BTreeMap<Index, WallTime>,
}

pub(crate) fn begin_pausing_tokens(chat: &mut ChatState) {
    chat.credentials.sign_on_times.since = Some(timekeeping::wall_time(chat));
}

pub(crate) fn note_sign_on(chat: &mut ChatState, context: ApplyContext, user: Index) {
    let time = timekeeping::wall_time_of(chat, context);
    let last = chat.credentials.sign_on_times.last.entry(user).or_insert(time);
    // A backup may bring an older one, while the chat's own corrects what a wrong clock has dated in the future.
    *last = if context.is_restored { time.max(*last) } else { time };
}

/// Until when the person's last sign-on counts as a sign that the provider still has them.
pub(super) fn end_of_sign_on(chat: &ChatState, user: Index) -> Option<WallTime> {
    chat.credentials.sign_on_times.last.get(&user).map(|last| last.plus(PERIOD))
}

/// Whether the token waits for its person's next single sign-on.
pub(super) fn is_token_paused(chat: &ChatState, token: &Token, now: WallTime) -> bool {
    let (times, user) = (&chat.credentials.sign_on_times, token.user());
    let Some(since) = times.since.filter(|_| chat.credentials.has_identity(user)) else { return false };
    // Somebody who has come in with a password must not get a token that is paused from the start.
    let created = chat.accounts.password(user).map(|_| token.created());
    let proven = times.last.get(&user).copied().into_iter().chain(created).fold(since, WallTime::max);
    proven.plus(PERIOD) <= now
}
