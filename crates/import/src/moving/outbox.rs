//! Forms batches of messages, reactions and pins.
//!
//! A record that refers to a message waits until that has its index. The messages of a conversation keep their order, so other
//! conversations fill the batch meanwhile.

use std::collections::{HashSet, VecDeque};

use papo_exports::ConversationId;
use papo_wire::limits::REQUEST_BYTES;

use super::report::Kind;
use crate::send::outbox::Waiting;

/// How many bytes of records may wait.
const LOOK_AHEAD: usize = 8 * REQUEST_BYTES;
/// About what a request has besides its text.
const OVERHEAD: usize = 300;

/// See [`Id::key`](crate::id::Id::key).
pub(super) type Key = [u8; 24];

pub(super) struct Item {
    pub(super) waiting: Waiting,
    pub(super) conversation: ConversationId,
    /// What it counts as; nothing for the further parts of a split message.
    pub(super) kind: Option<Kind>,
    /// The message that it refers to.
    pub(super) target: Option<Key>,
}

impl Item {
    pub(super) fn key(&self) -> Key {
        self.waiting.id.key(self.waiting.import.time, self.waiting.import.clock)
    }

    pub(super) const fn is_message(&self) -> bool {
        !matches!(self.kind, Some(Kind::Reactions | Kind::Pins))
    }

    fn bytes(&self) -> usize {
        OVERHEAD + self.waiting.import.operation.text().and_then(|it| it.as_str()).map_or(0, str::len)
    }
}

#[derive(Default)]
pub(super) struct Outbox {
    items: VecDeque<Box<Item>>,
    unsent: HashSet<Key>,
    bytes: usize,
}

impl Outbox {
    pub(super) fn push(&mut self, item: Item) {
        self.unsent.insert(item.key());
        self.bytes += item.bytes();
        self.items.push_back(Box::new(item));
    }

    pub(super) const fn is_full(&self) -> bool {
        self.bytes >= LOOK_AHEAD
    }

    pub(super) fn is_empty(&self) -> bool {
        self.items.is_empty()
    }

    /// What can be sent in one request. The oldest record always goes, so that a wrong reference cannot hold everything up.
    pub(super) fn pop(&mut self) -> Vec<Item> {
        let (mut batch, mut held, mut blocked, mut bytes) = (Vec::new(), Vec::new(), HashSet::new(), 0);
        while let Some(item) = self.items.pop_front_if(|item| bytes + item.bytes() <= REQUEST_BYTES) {
            let waits = item.is_message() && blocked.contains(&item.conversation)
                || item.target.is_some_and(|target| self.unsent.contains(&target));
            if waits && !batch.is_empty() {
                blocked.extend(item.is_message().then_some(item.conversation));
                held.push(item);
            } else {
                bytes += item.bytes();
                batch.push(*item);
            }
        }
        held.into_iter().rev().for_each(|item| self.items.push_front(item));
        for item in &batch {
            self.unsent.remove(&item.key());
        }
        self.bytes -= bytes;
        batch
    }
}
