//! Notes each message from its sending to every screen, and finds those that are missed, repeated, out of order or leaked.

use std::collections::{HashMap, HashSet};
use std::time::Duration;

use papo_protocol::log::Index;
use tokio::time::Instant;

use super::staff::Conversation;

/// The messages of a play, by number.
#[derive(Default)]
pub(super) struct Ledger {
    messages: Vec<Sent>,
}

struct Sent {
    at: Instant,
    index: Option<Index>,
    /// The number of pages that do not have it yet.
    missing: usize,
}

/// What one page has received.
#[derive(Default)]
pub(super) struct Screen {
    /// The conversations whose messages it may get.
    allowed: HashSet<Conversation>,
    shown: HashSet<usize>,
    /// The last index of each conversation on the present connection.
    last: HashMap<Conversation, Index>,
}

impl Screen {
    pub(super) fn of(conversations: impl IntoIterator<Item = Conversation>) -> Self {
        Self { allowed: conversations.into_iter().collect(), ..Self::default() }
    }

    /// A new connection repeats what came after the page's positions, and the page recognizes that by its index.
    pub(super) fn reconnected(&mut self) {
        self.last.clear();
    }
}

impl Ledger {
    /// Returns the number of a new message, which this many pages must get.
    pub(super) fn send(&mut self, screens: usize) -> usize {
        self.messages.push(Sent { at: Instant::now(), index: None, missing: screens });
        self.messages.len() - 1
    }

    /// Returns how long the message took, if it is new to the page.
    pub(super) fn receive(
        &mut self,
        screen: &mut Screen,
        number: usize,
        (conversation, index): (Conversation, Index),
    ) -> Result<Option<Duration>, &'static str> {
        let sent = self.messages.get_mut(number).ok_or("was never sent")?;
        if !screen.allowed.contains(&conversation) {
            return Err("reached somebody outside its conversation");
        }
        if *sent.index.get_or_insert(index) != index {
            return Err("was stored twice");
        }
        if screen.last.insert(conversation, index) >= Some(index) {
            return Err("came twice or out of order");
        }
        if !screen.shown.insert(number) {
            return Ok(None);
        }
        sent.missing = sent.missing.checked_sub(1).ok_or("reached too many pages")?;
        Ok(Some(sent.at.elapsed()))
    }

    pub(super) fn has_arrived(&self, number: usize) -> bool {
        self.messages[number].missing == 0
    }

    pub(super) const fn sent(&self) -> usize {
        self.messages.len()
    }

    /// The number of deliveries that have not happened.
    pub(super) fn missing(&self) -> usize {
        self.messages.iter().map(|sent| sent.missing).sum()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_page_must_get_each_message_once_and_in_order() {
        let mut ledger = Ledger::default();
        let [mut one, mut other, mut stranger] = [1, 1, 2].map(|it| Screen::of([Conversation::Channel(it)]));
        let (first, second, at) = (ledger.send(2), ledger.send(2), |index| (Conversation::Channel(1), index));
        assert!(matches!(ledger.receive(&mut one, first, at(7)), Ok(Some(_))));
        assert_eq!(ledger.receive(&mut one, first, at(7)), Err("came twice or out of order"));
        one.reconnected();
        assert_eq!(ledger.receive(&mut one, first, at(7)), Ok(None));
        assert_eq!(ledger.receive(&mut one, first, at(9)), Err("was stored twice"));
        assert!(ledger.receive(&mut other, second, at(8)).is_ok());
        assert_eq!(ledger.receive(&mut other, first, at(7)), Err("came twice or out of order"));
        assert_eq!(
            ledger.receive(&mut stranger, first, at(7)),
            Err("reached somebody outside its conversation")
        );
        assert_eq!(ledger.missing(), 2);
    }
}
