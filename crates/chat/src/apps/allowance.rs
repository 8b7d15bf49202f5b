//! How many messages a bot may write after it has heard other bots.
//!
//! The log does not say what a message answers. So whatever a person does allows a few answers, and only the messages beyond those
//! count as answers to bots. A refusal ends such a loop, while a delay would only stretch it.
//!
//! Dropping events instead would break promise P16, and delaying them would hold back the people's events behind them.

use std::time::Duration;

use papo_protocol::clock::WallTime;
use papo_protocol::log::Index;
use serde::{Deserialize, Serialize};

const PERIOD: Duration = Duration::from_mins(1);
/// The most answers to other bots in one period.
const ANSWERS_TO_BOTS: u32 = 30;
/// The same for bots that answer slowly. An event of a person begins this count anew.
const LONG_PERIOD: Duration = Duration::from_hours(1);
const ANSWERS_IN_LONG_PERIOD: u32 = 300;
/// How many messages one event of a person allows.
const ANSWERS_TO_PROMPT: u32 = 3;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Allowance {
    period_began: WallTime,
    /// The messages of other bots in this period that no message has followed.
    unanswered: u32,
    answers_to_bots: u32,
    long_period_began: WallTime,
    answers_in_long_period: u32,
    recent: Prompts,
    /// These lapse once the bot has heard them, so a backlog can be answered in full.
    earlier: Prompts,
}

/// Events of people, and of programs that hear nothing.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
struct Prompts {
    last: Index,
    answers_left: u32,
}

impl Allowance {
    pub(super) fn new(now: WallTime) -> Self {
        let none = Prompts::default();
        Self {
            period_began: now,
            unanswered: 0,
            answers_to_bots: 0,
            long_period_began: now,
            answers_in_long_period: 0,
            recent: none,
            earlier: none,
        }
    }

    /// Returns the allowance at a later time, when the bot has heard everything up to `position`.
    pub(super) fn at(mut self, now: WallTime, position: Index) -> Self {
        if self.long_period_began.plus(LONG_PERIOD) <= now {
            self.long_period_began = now;
            self.answers_in_long_period = 0;
        }
        if self.period_began.plus(PERIOD) <= now {
            self.period_began = now;
            self.unanswered = 0;
            self.answers_to_bots = 0;
            if self.earlier.last <= position {
                self.earlier = std::mem::take(&mut self.recent);
            }
        }
        self
    }

    pub(super) const fn hear_prompt(&mut self, entry: Index) {
        self.answers_in_long_period = 0;
        self.recent.last = entry;
        self.recent.answers_left = self.recent.answers_left.saturating_add(ANSWERS_TO_PROMPT);
    }

    pub(super) const fn hear_bot(&mut self) {
        self.unanswered = self.unanswered.saturating_add(1);
    }

    /// Counts a message of the bot. Returns false if it is one too many.
    pub(super) const fn write(&mut self) -> bool {
        let follows_bot = self.unanswered > 0;
        self.unanswered = self.unanswered.saturating_sub(1);
        if self.earlier.answers_left > 0 {
            self.earlier.answers_left -= 1;
        } else if self.recent.answers_left > 0 {
            self.recent.answers_left -= 1;
        } else if follows_bot {
            self.answers_to_bots += 1;
            self.answers_in_long_period += 1;
            return self.answers_to_bots <= ANSWERS_TO_BOTS
                && self.answers_in_long_period <= ANSWERS_IN_LONG_PERIOD;
        }
        true
    }
}
