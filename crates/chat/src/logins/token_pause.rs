//! Pauses the tokens of people who no longer use their single sign-on, because a provider does not tell whom it has disabled.

use std::collections::BTreeMap;
use std::time::Duration;

use papo_protocol::clock::WallTime;
use papo_protocol::log::Index;
use serde::{Deserialize, Serialize};

use crate::ChatState;
use crate::operation::ApplyContext;
use crate::programs::tokens::Token;

/// How long a sign-on keeps tokens working.
const PERIOD: Duration = Duration::from_hours(30 * 24);

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct SignOnTimes {
    /// When the rule came into force.
    since: Option<WallTime>,
    /// When each person last signed on, or had a login connected.
    pub(super) last: BTreeMap<Index, WallTime>,
}

impl ChatState {
    pub(crate) fn begin_pausing_tokens(&mut self) {
        self.logins.sign_on_times.since = Some(self.wall_time());
    }

    pub(super) fn note_sign_on(&mut self, context: ApplyContext, user: Index) {
        let time = self.wall_time_of(context);
        let last = self.logins.sign_on_times.last.entry(user).or_insert(time);
        // A backup may bring an older one, while the chat's own corrects what a wrong clock has dated in the future.
        *last = if context.is_restored { time.max(*last) } else { time };
    }

    /// Whether the token waits for its person's next single sign-on.
    pub(crate) fn is_token_paused(&self, token: &Token, now: WallTime) -> bool {
        let (times, user) = (&self.logins.sign_on_times, token.user());
        let Some(since) = times.since.filter(|_| self.has_identity(user)) else { return false };
        // Somebody who has come in with a password must not get a token that is paused from the start.
        let created = self.accounts.password(user).map(|_| token.created());
        let proven = times.last.get(&user).copied().into_iter().chain(created).fold(since, WallTime::max);
        proven.plus(PERIOD) <= now
    }
}
