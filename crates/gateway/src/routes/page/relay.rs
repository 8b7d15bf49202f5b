//! Everything that happens to requests and events between one page and its session.

use std::collections::HashSet;

use papo_client::query::Query;
use papo_client::{Ask, Event, Operation, RequestId};
use tokio::time::Instant;
use tungstenite::Utf8Bytes;

use super::compatibility::{Filter, Filtered, Understands};
use super::counts::{Counts, Due};
use super::presence::Presence;
use super::rendering::{Rendering, Style};
use super::shortening::Shortening;
use crate::feed::Found;

/// The bytes that a session keeps for each channel that it follows, if half of them have had a message lately.
const CHANNEL: usize = 180;
/// With more channels, a page's positions name only those that are ahead of the others, or they might not fit into its `resume`. Its next
/// session learns the rest from a servidor.
const MOST_POSITIONS: usize = 1000;

/// The state of one page's connection, without the connection itself.
pub(super) struct Relay {
    presence: Presence,
    /// `None` for a page that counts by itself.
    counts: Option<Counts>,
    filter: Filter,
    /// `None` for a page that gets no trees.
    shortening: Option<Shortening>,
    rendering: Rendering,
    style: Style,
    /// The unanswered requests that mark something as read.
    markers: HashSet<RequestId>,
    channels: usize,
}

impl Relay {
    /// `others` is the number of pages that the gateway has already.
    pub(super) fn new(understands: Understands, rendering: Rendering, others: u32) -> Self {
        let has_changes = understands.changes();
        Self {
            style: Style { has_trees: understands.event("tree"), has_changes },
            counts: has_changes.then(|| Counts::new(others)),
            presence: Presence::default(),
            shortening: understands.event("tree").then(Shortening::default),
            filter: Filter::new(understands),
            rendering,
            markers: HashSet::new(),
            channels: 0,
        }
    }

    /// The bytes that differ from page to page, here and in the session.
    pub(super) fn size(&self) -> usize {
        let counts = self.counts.as_ref().map_or(0, Counts::size);
        self.channels * CHANNEL + counts + self.presence.size() + self.filter.size()
    }

    /// Notes a request of the page. Returns whether the session should get it.
    pub(super) fn asked(&mut self, id: &RequestId, ask: &Ask) -> bool {
        if let (Some(counts), Ask::Read(Query::Unread(_))) = (&mut self.counts, ask) {
            counts.refresh();
            return false;
        }
        if matches!(ask, Ask::Read(Query::MarkRead(_)) | Ask::Do(Operation::MarkAsRead(_))) {
            self.markers.insert(id.clone());
        }
        self.presence.asked(ask);
        self.filter.asked(id, ask);
        if let Some(shortening) = &mut self.shortening {
            shortening.asked(id, ask);
        }
        true
    }

    /// Notes that the page is one of a large chat.
    pub(super) fn note_large_chat(&mut self) {
        if let Some(counts) = &mut self.counts {
            counts.ignore_deletions();
        }
    }

    /// Whether the chat may not know yet of something that the user has read.
    pub(super) fn awaits_markers(&self) -> bool {
        !self.markers.is_empty()
    }

    /// When to call [`Relay::count`].
    pub(super) fn counts_due(&self) -> Option<Instant> {
        self.counts.as_ref()?.due()
    }

    /// Returns the counts that have changed, or the request for all of them.
    pub(super) fn count(&mut self) -> Option<Due> {
        self.counts.as_mut()?.elapsed()
    }

    /// Returns the request that keeps the page's user online, if the page has made one.
    pub(super) fn repeat_presence(&mut self, has_room: bool) -> Option<(RequestId, Ask)> {
        let (id, mut ask) = self.presence.repeat(has_room)?;
        if let Ask::Read(Query::Presence(presence)) = &mut ask {
            presence.since = self.counts.as_ref().map(Counts::markers_since);
        }
        Some((id, ask))
    }

    /// Decides what to do with an event of the session.
    pub(super) fn filter(&mut self, mut event: Event, found: &Found) -> Filtered {
        if let Some(counts) = &mut self.counts {
            counts.hear(&event, found);
        }
        match &mut event {
            Event::Answered(answered) => {
                self.markers.remove(&answered.request);
                if let (Some(reply), Some(counts)) =
                    (self.presence.take_heartbeat(answered), &mut self.counts)
                {
                    counts.make_up_for_signals(&reply);
                }
            }
            Event::Progress(saved) if saved.channels.len() > MOST_POSITIONS => {
                saved.channels.retain(|_, shown| *shown > saved.complete);
            }
            Event::Following { .. } => self.channels += 1,
            Event::Unfollowed { .. } => self.channels = self.channels.saturating_sub(1),
            _ => {}
        }
        if matches!(&event, Event::Answered(answered) if !self.presence.answered(answered)) {
            return Filtered::Skip;
        }
        let mut filtered = self.filter.filter(event);
        if let (Some(shortening), Filtered::Send(Event::Answered(answered))) =
            (&mut self.shortening, &mut filtered)
        {
            shortening.shorten(answered);
        }
        filtered
    }

    /// Returns an event as JSON text for this page, with the messages that it has changed.
    pub(super) fn text(&self, event: &Event, found: &Found) -> Utf8Bytes {
        self.rendering.text(event, found, self.style)
    }
}

#[cfg(test)]
mod tests {
    use papo_client::Saved;

    use super::*;

    #[test]
    fn the_positions_of_very_many_channels_name_only_those_that_are_ahead() {
        for (count, named) in [(MOST_POSITIONS, MOST_POSITIONS), (MOST_POSITIONS + 1, 1)] {
            let channels = (0..count).map(|number| (format!("c{number}"), if number == 3 { 8 } else { 7 }));
            let saved = Saved { complete: 7, channels: channels.collect(), ..Saved::default() };
            let mut relay = Relay::new(Understands::default(), Rendering::default(), 0);
            let Filtered::Send(Event::Progress(sent)) =
                relay.filter(Event::Progress(saved), &Found::default())
            else {
                panic!("a page gets its positions")
            };
            assert_eq!((sent.channels.len(), sent.channels["c3"]), (named, 8));
        }
    }
}
