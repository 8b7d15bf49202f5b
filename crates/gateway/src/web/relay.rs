//! Everything that happens to requests and events between one page and its session.

use std::ops::ControlFlow;

use axum::extract::ws::Utf8Bytes;
use papo_client::{Ask, Event, RequestId};

use super::compatibility::{Filter, Filtered, Understands};
use super::fallback::Fallback;
use super::presence::Presence;
use super::rendering::{Rendering, Style};

/// The state of one page's connection, without the connection itself.
pub(super) struct Relay {
    presence: Presence,
    fallback: Fallback,
    filter: Filter,
    rendering: Rendering,
    has_trees: bool,
    has_files: bool,
}

impl Relay {
    pub(super) fn new(understands: Understands, rendering: Rendering) -> Self {
        Self {
            has_trees: understands.event("tree"),
            has_files: understands.files(),
            presence: Presence::default(),
            fallback: Fallback::default(),
            filter: Filter::new(understands),
            rendering,
        }
    }

    /// Notes whether the page's user is an administrator.
    pub(super) const fn set_admin(&mut self, is_admin: bool) {
        self.fallback.set_admin(is_admin);
    }

    /// Notes a request of the page.
    pub(super) fn asked(&mut self, id: &RequestId, ask: &Ask) {
        self.presence.asked(ask);
        self.fallback.asked(id, ask);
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
        match self.fallback.filter(event) {
            ControlFlow::Continue(event) => self.filter.filter(event),
            ControlFlow::Break((id, ask)) => Filtered::Ask(id, ask),
        }
    }

    /// Returns an event as JSON text for this page.
    pub(super) fn text(&self, event: &Event) -> Utf8Bytes {
        let reader = self.fallback.reader_without_mentions();
        self.rendering.text(event, Style { has_trees: self.has_trees, has_files: self.has_files, reader })
    }
}
