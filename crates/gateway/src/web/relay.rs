//! Everything that happens to requests and events between one page and its session.

use axum::extract::ws::Utf8Bytes;
use papo_client::{Ask, Event, RequestId};

use super::compatibility::{Filter, Filtered, Understands};
use super::presence::Presence;
use super::rendering::{Rendering, Style};

/// The state of one page's connection, without the connection itself.
pub(super) struct Relay {
    presence: Presence,
    filter: Filter,
    rendering: Rendering,
    style: Style,
}

impl Relay {
    pub(super) fn new(understands: Understands, rendering: Rendering) -> Self {
        Self {
            style: Style { has_trees: understands.event("tree"), has_files: understands.files() },
            presence: Presence::default(),
            filter: Filter::new(understands),
            rendering,
        }
    }

    /// Notes a request of the page.
    pub(super) fn asked(&mut self, id: &RequestId, ask: &Ask) {
        self.presence.asked(ask);
        self.filter.asked(id, ask);
    }

    /// Returns the request that keeps the page's user online, if the page has made one.
    pub(super) fn repeat_presence(&mut self) -> Option<(RequestId, Ask)> {
        self.presence.repeat()
    }

    /// Decides what to do with an event of the session.
    pub(super) fn filter(&mut self, event: Event) -> Filtered {
        if matches!(&event, Event::Answered(answered) if !self.presence.answered(answered)) {
            return Filtered::Replace(Vec::new());
        }
        self.filter.filter(event)
    }

    /// Returns an event as JSON text for this page.
    pub(super) fn text(&self, event: &Event) -> Utf8Bytes {
        self.rendering.text(event, self.style)
    }
}
