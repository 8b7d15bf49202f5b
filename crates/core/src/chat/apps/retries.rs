//! The envelopes before a bot's position that it has received but not acknowledged. Its next connection repeats them.

use std::collections::BTreeMap;
use std::time::Duration;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::ChatState;
use crate::clock::WallTime;
use crate::log::Index;

/// A bot without subscriptions gets events that it has no listener for, and never acknowledges those. So only a restart within this
/// time suggests that it has lost work.
const RESTART: Duration = Duration::from_mins(1);

/// An envelope that a bot has not acknowledged.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct EventRetry {
    /// The index of its event.
    pub index: Index,
    /// Tells it from the other envelopes of that index.
    pub part: u32,
    /// How often it may still be repeated. With 0 it is forgotten.
    pub left: u8,
}

impl EventRetry {
    /// The most that are kept for one bot. The oldest give way.
    pub const MAX_KEPT: usize = 1000;

    /// One envelope.
    pub const fn new(index: Index, part: u32, left: u8) -> Self {
        Self { index, part, left }
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Retries {
    /// By index and part: how many attempts are left, and when they lapse.
    waiting: BTreeMap<(Index, u32), (u8, Option<WallTime>)>,
    /// The end of the last backlog that was skipped.
    skipped: Index,
}

impl ChatState {
    pub(super) fn note_retries(&mut self, bot: Index, changed: &[EventRetry], now: WallTime) {
        let end = self.named_subscriptions(bot).is_none().then(|| now.plus(RESTART));
        for retry in changed {
            let Retries { waiting, skipped } = self.apps.retries.entry(bot).or_default();
            if retry.left > 0 && retry.index > *skipped {
                waiting.insert((retry.index, retry.part), (retry.left, end));
            } else {
                waiting.remove(&(retry.index, retry.part));
            }
            if waiting.len() > EventRetry::MAX_KEPT {
                waiting.pop_first();
            }
        }
    }

    pub(super) fn retries_of(&self, bot: Index, now: WallTime) -> Vec<EventRetry> {
        let waiting = self.apps.retries.get(&bot).into_iter().flat_map(|retries| &retries.waiting);
        let due = waiting.filter(|(_, (_, end))| end.is_none_or(|end| now < end));
        due.map(|(&(index, part), &(left, _))| EventRetry { index, part, left }).collect()
    }

    pub(super) fn skip_retries(&mut self, bot: Index, skipped: Index) {
        self.apps.retries.insert(bot, Retries { skipped, ..Retries::default() });
    }

    pub(super) fn skipped_upto(&self, bot: Index) -> Index {
        self.apps.retries.get(&bot).map_or(0, |retries| retries.skipped)
    }
}
