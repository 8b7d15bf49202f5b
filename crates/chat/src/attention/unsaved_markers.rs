//! The read markers that are not logged yet. The followers hold [copies](super::marker_copies) of them.

use std::collections::BTreeMap;

use papo_protocol::ConversationId;
use papo_protocol::log::{Index, NameRef};
use papo_protocol::operation::{Marker, SaveMarkers};

use super::marker_copies::Copies;
use super::recent_marks::RecentMarks;
use crate::views::Place;
use crate::{ChatState, channels};

/// The most names in one [`SaveMarkers`], so that it fits into a request when a backup is restored.
const NAMES_PER_BATCH: usize = 100;

/// The read markers that the log may lack.
#[derive(Clone, Debug, Default)]
pub struct UnsavedMarkers {
    /// By user.
    markers: BTreeMap<Index, BTreeMap<Place, Index>>,
    /// The markers that were handed out for logging, as they were then.
    saving: Vec<(Index, Place, Index)>,
    count: usize,
    pub(super) copies: Copies,
    recent_marks: BTreeMap<Index, RecentMarks>,
}

impl UnsavedMarkers {
    /// Advances a marker.
    pub(super) fn mark(&mut self, user: Index, place: Place, upto: Index, applied: Index) {
        self.recent_marks.entry(user).or_default().note_marker(place, upto, applied);
        self.advance_marker(user, place, upto);
    }

    pub(super) fn advance_marker(&mut self, user: Index, place: Place, upto: Index) {
        self.copies.unsent.push((user, place, upto));
        let marker = self.markers.entry(user).or_default().entry(place).or_insert_with(|| {
            self.count += 1;
            upto
        });
        *marker = upto.max(*marker);
    }

    pub(crate) fn markers_of(&self, user: Index) -> BTreeMap<Place, Index> {
        let mut markers = self.markers.get(&user).cloned().unwrap_or_default();
        for (place, upto) in self.copies.of(user) {
            let marker = markers.entry(*place).or_default();
            *marker = (*marker).max(*upto);
        }
        markers
    }

    pub(super) fn all_unsaved_markers(&self) -> Vec<(Index, Place, Index)> {
        let of_user = |(user, markers): (&Index, &BTreeMap<Place, Index>)| {
            markers.iter().map(|(place, upto)| (*user, *place, *upto)).collect::<Vec<_>>()
        };
        self.markers.iter().flat_map(of_user).collect()
    }

    pub(super) fn recent_marks(&self, user: Index) -> Option<&RecentMarks> {
        self.recent_marks.get(&user)
    }

    /// Notes that the user's unread counts may have changed by more than a marker.
    pub(crate) fn note_change(&mut self, user: Index, applied: Index) {
        self.recent_marks.entry(user).or_default().changed = applied;
    }

    /// The number of markers that the log may lack.
    pub const fn unsaved_markers(&self) -> usize {
        self.count
    }

    /// Returns the operations that log all markers. They stay here until [`Self::saved`], so that no answer lacks them.
    pub fn save(&mut self, chat: &ChatState) -> Vec<SaveMarkers> {
        self.saving = self.all_unsaved_markers();
        self.saving.sort_unstable_by_key(|&(user, place, upto)| (place, upto, user));
        let user = |id| NameRef::from(chat.accounts.user_names().name(id));
        let is_shared = |one: &(Index, Place, Index), other: &(Index, Place, Index)| {
            matches!(one.1.0, ConversationId::Channel(_)) && (one.1, one.2) == (other.1, other.2)
        };
        let (mut batches, mut names) = (Vec::<SaveMarkers>::new(), NAMES_PER_BATCH);
        for readers in self.saving.chunk_by(is_shared).flat_map(|readers| readers.chunks(NAMES_PER_BATCH - 1))
        {
            let (_, (conversation, thread), upto) = readers[0];
            let (channel, with) = match conversation {
                ConversationId::Channel(id) if chat.channels.channel_names().is_listed(id) => {
                    (Some(chat.channels.channel_names().name(id).into()), None)
                }
                ConversationId::User(id) if channels::is_partner(chat, id) => {
                    (None, Some(channels::partner_ref(chat, id)))
                }
                _ => continue,
            };
            let users =
                readers.iter().map(|reader| reader.0).filter(|id| chat.accounts.user_names().is_listed(*id));
            let marker = Marker { channel, with, thread, upto, users: users.map(user).collect() };
            names += 1 + marker.users.len();
            match batches.last_mut() {
                Some(batch) if names <= NAMES_PER_BATCH => batch.markers.push(marker),
                _ => {
                    names = 1 + marker.users.len();
                    batches.push(SaveMarkers { markers: vec![marker] });
                }
            }
        }
        batches
    }

    /// Forgets the markers of the last [`Self::save`], which are applied now, unless they have advanced since.
    pub fn saved(&mut self) {
        for (user, place, upto) in std::mem::take(&mut self.saving) {
            if let Some(markers) =
                self.markers.get_mut(&user).filter(|markers| markers.get(&place) == Some(&upto))
            {
                markers.remove(&place);
                self.count -= 1;
            }
        }
        self.markers.retain(|_, markers| !markers.is_empty());
    }
}
