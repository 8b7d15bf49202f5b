use std::collections::{BTreeMap, BTreeSet};

use papo_protocol::ConversationId;
use papo_protocol::log::Index;
use serde::{Deserialize, Serialize};

use super::Channels;

/// How many recently active conversations are kept in the order of their activity.
const RECENT: usize = 1024;

/// The index of the last event in each conversation.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Tips {
    tips: BTreeMap<ConversationId, Index>,
    /// The [`RECENT`] most recently active conversations, by their last index.
    recent: BTreeSet<(Index, ConversationId)>,
}

impl Tips {
    /// Records the event at `index` in `conversation`, and returns the previous one there, 0 for none.
    pub(super) fn advance(&mut self, conversation: ConversationId, index: Index) -> Index {
        let previous = self.tips.insert(conversation, index).unwrap_or(0);
        self.recent.remove(&(previous, conversation));
        self.recent.insert((index, conversation));
        if self.recent.len() > RECENT {
            self.recent.pop_first();
        }
        previous
    }

    pub(super) fn remove(&mut self, conversation: ConversationId) {
        if let Some(tip) = self.tips.remove(&conversation) {
            self.recent.remove(&(tip, conversation));
        }
    }

    /// The last event in `conversation`, 0 for none.
    pub(super) fn tip(&self, conversation: ConversationId) -> Index {
        self.tips.get(&conversation).copied().unwrap_or(0)
    }

    /// Conversations with activity after `since`, each with its last event, most recent first; at most
    /// [`RECENT`].
    pub(super) fn recent(&self, since: Index) -> impl Iterator<Item = (ConversationId, Index)> {
        let active = self.recent.iter().rev().take_while(move |(tip, _)| *tip > since);
        active.map(|(tip, conversation)| (*conversation, *tip))
    }
}

impl Channels {
    /// The index of the last event in that conversation, 0 for none.
    pub fn tip(&self, conversation: ConversationId) -> Index {
        self.tips.tip(conversation)
    }

    /// See [`Tips::advance`].
    pub(crate) fn advance_tip(&mut self, conversation: ConversationId, index: Index) -> Index {
        self.tips.advance(conversation, index)
    }
}
