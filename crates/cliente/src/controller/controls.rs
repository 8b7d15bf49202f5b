//! Reads the buttons and menus of bots' messages, which a page of messages lacks.

use papo_client::query::{ControlList, Lookup, MessageControls};

use super::pending::Pending;
use super::{Chat, Controller, Notice};

impl<C: Chat> Controller<C> {
    pub(super) fn ask_for_controls(&mut self, mut targets: Vec<u64>) {
        if !targets.is_empty() && self.known.features.offers("message_controls") {
            let later = targets.split_off(targets.len().min(Lookup::MAX_TARGETS));
            let mut query = MessageControls::default();
            query.targets = targets;
            self.request(Pending::Controls { query, later });
        }
    }

    pub(super) fn show_controls(&mut self, list: &ControlList, later: &[u64]) {
        // A message with a caption names its controls in its own text.
        let unnamed = list.messages.iter().filter(|it| it.message.is_none());
        self.notices.extend(unnamed.map(|it| Notice::Controls(it.index, it.controls.clone())));
        self.ask_for_controls([&list.rest, later].concat());
    }
}
