//! What a user's latest signals about unread counts have said. A signal has no place in the log, so nothing else reveals its loss.

use papo_protocol::log::Index;

use crate::views::Place;

/// The most markers that are kept for a user. Few people read in more places between two heartbeats.
const MOST_MARKERS: usize = 8;

#[derive(Clone, Copy, Debug)]
pub(super) struct RecentMarker {
    pub(super) place: Place,
    pub(super) upto: Index,
    /// The last applied index when the marker was set.
    at: Index,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct RecentMarks {
    /// One for each place, the oldest first.
    markers: Vec<RecentMarker>,
    /// The `at` of the last marker that had to make room.
    dropped_at: Option<Index>,
    /// The last applied index when the user's marks or preferences last changed.
    pub(super) changed: Index,
}

impl RecentMarks {
    pub(super) fn note_marker(&mut self, place: Place, upto: Index, at: Index) {
        let earlier = self.markers.extract_if(.., |marker| marker.place == place).next();
        let upto = earlier.map_or(upto, |marker| marker.upto.max(upto));
        if self.markers.len() == MOST_MARKERS {
            self.dropped_at = Some(self.markers.remove(0).at);
        }
        self.markers.push(RecentMarker { place, upto, at });
    }

    /// The markers that were set after this entry was applied.
    pub(super) fn markers_since(&self, since: Index) -> impl Iterator<Item = &RecentMarker> {
        self.markers.iter().filter(move |marker| marker.at >= since)
    }

    pub(super) fn has_dropped_since(&self, since: Index) -> bool {
        self.dropped_at.is_some_and(|at| at >= since)
    }
}
