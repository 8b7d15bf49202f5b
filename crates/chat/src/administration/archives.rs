//! The places to which the chat is archived. They are in the log, so that an archiver is still missed after a restart.

use std::collections::{BTreeMap, VecDeque};

use papo_protocol::log::Index;
use papo_protocol::{MAX_PLACES, Refusal};
use serde::{Deserialize, Serialize};

use super::Administration;
use crate::ChatState;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Places {
    /// The entry that last recorded each place.
    recorded: BTreeMap<String, Index>,
    /// The newest retirements and their entries, by which servidores drop what they heard earlier.
    retired: VecDeque<(String, Index)>,
}

impl Places {
    fn has_room_for(&self, place: &str) -> bool {
        self.recorded.len() < MAX_PLACES || self.recorded.contains_key(place)
    }

    pub(super) fn record(&mut self, place: &str, index: Index) -> Result<(), Refusal> {
        if !self.has_room_for(place) {
            return Err(Refusal::Denied);
        }
        self.recorded.insert(place.to_owned(), index);
        Ok(())
    }

    pub(super) fn retire(&mut self, place: &str, index: Index) {
        self.recorded.remove(place);
        self.retired.push_front((place.to_owned(), index));
        self.retired.truncate(MAX_PLACES);
    }
}

impl Administration {
    /// The places that the chat remembers, including those of the chat from which it was restored.
    pub fn archive_places(&self) -> impl Iterator<Item = &str> {
        self.places.recorded.keys().map(String::as_str)
    }

    /// Whether one of the newest retirements names this place, and follows that entry.
    pub fn is_retired_after(&self, place: &str, entry: Index) -> bool {
        self.places.retired.iter().any(|(retired, index)| retired == place && *index > entry)
    }
}

/// Whether the chat has recorded this place since its last restore, and has not retired it.
pub fn is_known_place(chat: &ChatState, place: &str) -> bool {
    let restored = chat.cluster.fork().map_or(0, |fork| fork.index);
    chat.administration.places.recorded.get(place).is_some_and(|index| *index > restored)
}

/// Whether recording this place would succeed, and change something.
pub fn may_record_place(chat: &ChatState, place: &str) -> bool {
    !place.is_empty() && !is_known_place(chat, place) && chat.administration.places.has_room_for(place)
}
