//! The envelopes before a bot's position that it has received but not acknowledged. Its next connection repeats them.

use std::collections::BTreeMap;
use std::time::Duration;

use papo_protocol::EventRetry;
use papo_protocol::clock::WallTime;
use papo_protocol::log::Index;
use serde::{Deserialize, Serialize};

use super::Apps;

/// A bot without subscriptions gets events that it has no listener for, and never acknowledges those. So only a restart within this
/// time suggests that it has lost work.
const RESTART: Duration = Duration::from_mins(1);

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Retries {
    /// By index and part: how many attempts are left, and when they lapse.
    waiting: BTreeMap<(Index, u32), (u8, Option<WallTime>)>,
    /// The end of the last backlog that was skipped.
    skipped: Index,
}

impl Apps {
    pub(super) fn note_retries(&mut self, bot: Index, changed: &[EventRetry], now: WallTime) {
        let end = self.named_subscriptions(bot).is_none().then(|| now.plus(RESTART));
        for retry in changed {
            let Retries { waiting, skipped } = self.retries.entry(bot).or_default();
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
        let waiting = self.retries.get(&bot).into_iter().flat_map(|retries| &retries.waiting);
        let due = waiting.filter(|(_, (_, end))| end.is_none_or(|end| now < end));
        due.map(|(&(index, part), &(left, _))| EventRetry { index, part, left }).collect()
    }

    pub(super) fn skip_retries(&mut self, bot: Index, skipped: Index) {
        self.retries.insert(bot, Retries { skipped, ..Retries::default() });
    }

    pub(super) fn skipped_upto(&self, bot: Index) -> Index {
        self.retries.get(&bot).map_or(0, |retries| retries.skipped)
    }
}
