//! Keeps read markers through a failover.
//!
//! The coordinator logs markers only every few minutes. Until then its followers hold copies, which they log once the log shows another
//! coordinator. Copies may be lost on their way, so the coordinator repeats all of them from time to time. That also tells the followers
//! which ones the log has by now.

use std::collections::BTreeMap;
use std::time::Duration;

use papo_protocol::clock::Instant;
use papo_protocol::log::{Epoch, Index};
use serde::{Deserialize, Serialize};

use crate::ChatState;
use crate::attention::unsaved_markers::UnsavedMarkers;
use crate::views::Place;

/// How often the coordinator repeats all markers.
const REPEAT: Duration = Duration::from_secs(5);

/// A message from the coordinator to its followers, with markers that the log may lack.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct MarkerCopies {
    epoch: Epoch,
    /// Whether the log has all other markers that the coordinator has sent in this epoch.
    is_complete: bool,
    /// Each with its user first.
    markers: Vec<(Index, Place, Index)>,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Copies {
    /// What this servidor holds, by the epoch of its sender, and by user.
    held: BTreeMap<Epoch, BTreeMap<Index, BTreeMap<Place, Index>>>,
    /// Its own markers that it has not sent yet.
    pub(super) unsent: Vec<(Index, Place, Index)>,
    /// When it repeats its own markers; `None` while the followers hold none of them.
    next_repeat: Option<Instant>,
}

impl Copies {
    pub(super) fn of(&self, user: Index) -> impl Iterator<Item = (&Place, &Index)> {
        self.held.values().filter_map(move |users| users.get(&user)).flatten()
    }
}

impl UnsavedMarkers {
    /// Returns what to send to all other servidores now. `epoch` is the one in which this servidor coordinates, if it does. Any other
    /// servidor logs its markers at once.
    pub fn take_marker_copies(
        &mut self,
        chat: &ChatState,
        epoch: Option<Epoch>,
        now: Instant,
    ) -> Option<MarkerCopies> {
        let unsent = std::mem::take(&mut self.copies.unsent);
        let epoch = epoch.filter(|_| chat.cluster.rules().copies_markers())?;
        if self.copies.next_repeat.map_or(self.unsaved_markers() > 0, |time| time <= now) {
            let markers = self.all_unsaved_markers();
            self.copies.next_repeat = (!markers.is_empty()).then(|| now + REPEAT);
            return Some(MarkerCopies { epoch, is_complete: true, markers });
        }
        (!unsent.is_empty()).then_some(MarkerCopies { epoch, is_complete: false, markers: unsent })
    }

    /// Holds what a coordinator has sent.
    pub fn hold_markers(&mut self, copies: MarkerCopies) {
        let held = self.copies.held.entry(copies.epoch).or_default();
        if copies.is_complete {
            held.clear();
        }
        for (user, place, upto) in copies.markers {
            let marker = held.entry(user).or_default().entry(place).or_default();
            *marker = upto.max(*marker);
        }
    }

    /// Makes the markers of earlier coordinators this servidor's own. `epoch` is that of the last applied entry, so the chat knows
    /// every channel and account that they name.
    pub fn adopt_markers(&mut self, epoch: Epoch) {
        while let Some(earlier) = self.copies.held.first_entry().filter(|held| *held.key() < epoch) {
            for (user, markers) in earlier.remove() {
                markers.into_iter().for_each(|(place, upto)| self.advance_marker(user, place, upto));
            }
        }
    }
}
