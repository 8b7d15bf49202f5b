//! The settings of hooks, and the keys by which their reports find their messages.

use std::collections::{BTreeMap, BTreeSet};

use papo_protocol::clock::WallTime;
use papo_protocol::log::Index;
use papo_protocol::{BaseLanguage, ReportedState};
use serde::{Deserialize, Serialize};

/// The most keys of one hook. The one that has had no report for the longest time makes room.
pub const MAX_HOOK_KEYS: usize = 5000;
/// About what a key takes of the memory.
const KEY_BYTES: u64 = 512;

/// What a hook has besides its token. One without settings and keys has none of this.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Hook {
    /// The people and handles that its alerts mention.
    pub(crate) notify: Vec<Index>,
    pub(crate) language: Option<BaseLanguage>,
    /// The longest pause between two calls, in seconds.
    pub(crate) expect_every: Option<u32>,
    /// The entry that last began or measured the present pause: a call, the settings that began to expect calls, or a report of silence.
    pub(crate) waits_since: Index,
    /// How long the pause was at that entry, in seconds.
    pub(crate) waited: u32,
    pub(crate) last_call: Index,
    /// The message which says that its calls have stopped, until the chat has said that they are back.
    pub(crate) alarm: Option<Index>,
    keys: BTreeMap<u64, KeyedMessage>,
    /// The keys by the entry of their last report.
    by_age: BTreeSet<(Index, u64)>,
}

/// The message of one key.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct KeyedMessage {
    pub(crate) message: Index,
    /// Whom the message mentions. Its edits keep them, because a mention that an edit drops is no longer notified.
    pub(crate) mentions: Vec<Index>,
    /// Its `over` also has what earlier states have said.
    pub(crate) state: ReportedState,
    pub(crate) changed_at: WallTime,
    pub(crate) lacks: Option<Lack>,
    pub(crate) reported_at: Index,
}

/// The second entry of a state, while that is not logged.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Lack {
    /// The first reply of a new message.
    Reply,
    /// The edit that follows the reply about a change.
    Edit,
}

/// All hooks, by the ids of their tokens.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Hooks {
    by_id: BTreeMap<u64, Hook>,
    /// The hook and the key of each message that has one.
    by_message: BTreeMap<Index, (u64, u64)>,
}

impl Hook {
    /// Whether its calls must be logged.
    pub(crate) const fn counts_calls(&self) -> bool {
        self.expect_every.is_some() || self.alarm.is_some()
    }

    pub(crate) fn have_calls_returned(&self) -> bool {
        self.alarm.is_some_and(|alarm| self.last_call > alarm)
    }
}

impl Hooks {
    pub(crate) fn get(&self, hook: u64) -> Option<&Hook> {
        self.by_id.get(&hook)
    }

    /// Call it only for a hook whose token is valid, because nothing else would end what it adds.
    pub(crate) fn get_mut(&mut self, hook: u64) -> &mut Hook {
        self.by_id.entry(hook).or_default()
    }

    pub(crate) fn all(&self) -> impl Iterator<Item = (u64, &Hook)> {
        self.by_id.iter().map(|(id, hook)| (*id, hook))
    }

    pub(crate) fn keyed(&self, hook: u64, key: u64) -> Option<&KeyedMessage> {
        self.get(hook)?.keys.get(&key)
    }

    /// Adds a key, or replaces it.
    pub(crate) fn put(&mut self, id: u64, keyed: KeyedMessage) {
        let key = keyed.state.key;
        self.remove_key(id, key);
        if let Some(&(_, oldest)) =
            self.get(id).and_then(|hook| hook.by_age.first().filter(|_| hook.keys.len() >= MAX_HOOK_KEYS))
        {
            self.remove_key(id, oldest);
        }
        self.by_message.insert(keyed.message, (id, key));
        let hook = self.get_mut(id);
        hook.by_age.insert((keyed.reported_at, key));
        hook.keys.insert(key, keyed);
    }

    fn remove_key(&mut self, hook: u64, key: u64) {
        let Some(hook) = self.by_id.get_mut(&hook) else { return };
        let Some(keyed) = hook.keys.remove(&key) else { return };
        hook.by_age.remove(&(keyed.reported_at, key));
        self.by_message.remove(&keyed.message);
    }

    /// Call it when a message is gone.
    pub(crate) fn end_key_of(&mut self, message: Index) {
        if let Some(&(hook, key)) = self.by_message.get(&message) {
            self.remove_key(hook, key);
        }
    }

    pub(super) fn remove(&mut self, hook: u64) {
        for keyed in self.by_id.remove(&hook).unwrap_or_default().keys.into_values() {
            self.by_message.remove(&keyed.message);
        }
    }

    /// About how many bytes of memory the keys take.
    pub(crate) fn memory(&self) -> u64 {
        self.by_message.len() as u64 * KEY_BYTES
    }
}
