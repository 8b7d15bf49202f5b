//! Decides which records can be sent at the same time.
//!
//! A record that refers to another waits until that has its index here. Later records may overtake it within the look-ahead,
//! unless they must [follow](Follows) it.

use std::collections::{HashSet, VecDeque};

use papo_protocol::Operation;
use papo_protocol::log::NameKind;
use papo_protocol::operation::Field;
use papo_protocol::wire::limits::REQUEST_BYTES;

use super::{Import, Waiting};
use crate::scratch::hash;

/// The look-ahead ends at this many records for each one in flight, or at this many bytes.
const LOOK_AHEAD: usize = 4;
const LOOK_AHEAD_BYTES: usize = 8 * REQUEST_BYTES;
/// About what a request has besides its text.
const OVERHEAD: usize = 300;

/// Which earlier records a record must follow.
pub(crate) enum Follows {
    /// All, and it is sent alone.
    Alone,
    /// All, but it can be in their batch.
    All,
    /// Those that have one of these keys. If the chat does not keep the order of a batch, one record is in flight for each key.
    Keys(Vec<u64>),
}

/// The place of a record among the others.
pub(crate) struct Order {
    /// The number by which others refer to the record.
    pub(crate) number: u64,
    pub(crate) references: Vec<u64>,
    pub(crate) follows: Follows,
}

struct Queued<T> {
    waiting: Waiting,
    note: T,
    order: Order,
    bytes: usize,
}

/// Groups records into batches that fit into one request. Each record carries a note of the caller.
pub(crate) struct Outbox<T = ()> {
    queue: VecDeque<Box<Queued<T>>>,
    unsent: HashSet<u64>,
    bytes: usize,
    /// The most records in a batch.
    size: usize,
}

impl<T> Outbox<T> {
    pub(crate) fn new(size: usize) -> Self {
        Self { queue: VecDeque::new(), unsent: HashSet::new(), bytes: 0, size }
    }

    pub(crate) fn push(&mut self, waiting: Waiting, order: Order, note: T) {
        let bytes = OVERHEAD + waiting.import.operation.text_bytes();
        self.bytes += bytes;
        self.unsent.insert(order.number);
        self.queue.push_back(Box::new(Queued { waiting, note, order, bytes }));
    }

    /// The next batch, once the look-ahead is full.
    pub(crate) fn pop_if_full(&mut self) -> Option<(Vec<Waiting>, Vec<T>)> {
        // With one record at a time, the order is kept.
        let ahead = if self.size == 1 { 1 } else { self.size.saturating_mul(LOOK_AHEAD) };
        if self.queue.len() < ahead && self.bytes < LOOK_AHEAD_BYTES { None } else { self.pop() }
    }

    /// The next batch with its notes, if any record is left. The oldest always goes, so that a wrong reference holds nothing up.
    pub(crate) fn pop(&mut self) -> Option<(Vec<Waiting>, Vec<T>)> {
        let mut batch = Vec::new();
        let mut held = Vec::new();
        let mut held_keys = HashSet::new();
        let mut bytes = 0;
        while batch.len() < self.size
            && let Some(next) =
                self.queue.pop_front_if(|next| bytes == 0 || bytes + next.bytes <= REQUEST_BYTES)
        {
            let is_resolved = next.order.references.iter().all(|number| !self.unsent.contains(number));
            let is_free = batch.is_empty()
                || match &next.order.follows {
                    Follows::Alone => false,
                    Follows::All => is_resolved && held.is_empty(),
                    Follows::Keys(keys) => is_resolved && keys.iter().all(|key| !held_keys.contains(key)),
                };
            let ends_batch = match &next.order.follows {
                Follows::Alone => true,
                Follows::All => !is_free,
                Follows::Keys(keys) => {
                    if !is_free {
                        held_keys.extend(keys.iter().copied());
                    }
                    false
                }
            };
            if is_free {
                bytes += next.bytes;
                batch.push(next);
            } else {
                held.push(next);
            }
            if ends_batch {
                break;
            }
        }
        held.into_iter().rev().for_each(|queued| self.queue.push_front(queued));
        for queued in &batch {
            self.unsent.remove(&queued.order.number);
        }
        self.bytes -= bytes;
        (!batch.is_empty()).then(|| batch.into_iter().map(|queued| (queued.waiting, queued.note)).unzip())
    }
}

impl Outbox {
    /// Queues a record of a log. Those of each person and of each conversation keep their order. One that changes the state of the
    /// chat keeps its place, and is usually sent alone. So is one with files, which a backup has in that order.
    pub(crate) fn push_logged(&mut self, mut waiting: Waiting) {
        let import = &mut waiting.import;
        // A backup has very many markers, joins and acts. If one is refused, the records behind it still reach no stranger.
        let may_share = matches!(
            import.operation,
            Operation::SaveMarkers(_) | Operation::Join(_) | Operation::PastAct(_)
        );
        let follows = if may_share {
            Follows::All
        } else if import.changes_state() || import.has_files() {
            Follows::Alone
        } else {
            Follows::Keys(keys(import))
        };
        let references = import.operation.handler_mut().references_mut().into_iter().map(|it| *it).collect();
        let order = Order { number: waiting.original.index, references, follows };
        self.push(waiting, order, ());
    }
}

/// Hashes of the users and channels that a record refers to. A collision only makes a record wait.
fn keys(import: &mut Import) -> Vec<u64> {
    let mut keys: Vec<_> = import.author.iter().map(|author| hash((NameKind::User, &author.key))).collect();
    for (kind, name) in import.operation.fields_mut().into_iter().filter_map(Field::into_name) {
        keys.extend(name.name().map(|name| hash((kind, &name.key))));
    }
    keys
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use papo_protocol::clock::{Lamport, WallTime};
    use papo_protocol::log::Index;
    use papo_protocol::operation::{Extensions, SaveMarkers, SendToChannel};
    use proptest::prelude::*;

    use super::*;
    use crate::id::Id;
    use crate::input::files::{SourceLocation, Unit};
    use crate::send::Original;

    /// The author and the channel of a message, and how many records before it the one is that it answers, or 0.
    type Said = (u8, u8, usize);
    /// This author stands for a batch of read markers.
    const MARKERS: u8 = 9;

    /// The batches for these records, which are shown by their positions.
    fn groups(records: &[Said], size: usize) -> Vec<Vec<usize>> {
        let name = |name: String| papo_protocol::wire::names::refer(&name).expect("a name");
        let items = records.iter().enumerate().map(|(number, &(user, channel, back))| {
            let mut message = SendToChannel::new(name(format!("c{channel}")).into(), "oi".into());
            if (1..=number).contains(&back) {
                message.extensions = Extensions::reply((number + 1 - back) as Index);
            }
            let operation = if user == MARKERS { SaveMarkers::default().into() } else { message.into() };
            let (author, clock) = (Some(name(format!("u{user}"))), Lamport::new(0));
            let import = Import { author, operation, time: WallTime::UNIX_EPOCH, clock };
            let place = SourceLocation { file: "messages.jsonl", unit: Unit::Line, number };
            let original = Original { index: number as Index + 1, ..Original::default() };
            Waiting { place, id: Id::of(&number), import, original }
        });
        let (mut groups, mut all) = (Outbox::new(size), Vec::new());
        for waiting in items {
            groups.push_logged(waiting);
            all.extend(groups.pop_if_full());
        }
        all.extend(std::iter::from_fn(|| groups.pop()));
        all.into_iter().map(|(group, _)| group.into_iter().map(|it| it.place.number).collect()).collect()
    }

    proptest! {
        #[test]
        fn authors_and_conversations_keep_their_order_and_replies_wait(
            records in proptest::collection::vec((0..5_u8, 0..4_u8, 0..4_usize), 0..80),
            size in 1..20_usize,
        ) {
            let (mut last, mut sent_in) = (BTreeMap::new(), BTreeMap::new());
            for (at, group) in groups(&records, size).into_iter().enumerate() {
                prop_assert!(group.len() <= size);
                for number in group {
                    let (user, channel, back) = records[number];
                    for key in [("user", user), ("channel", channel)] {
                        let before = last.insert(key, number);
                        prop_assert!(before.is_none_or(|before| before < number));
                    }
                    if (1..=number).contains(&back) {
                        prop_assert!(sent_in.get(&(number - back)).is_some_and(|group| *group < at));
                    }
                    prop_assert!(sent_in.insert(number, at).is_none());
                }
            }
            prop_assert_eq!(sent_in.len(), records.len());
        }
    }

    #[test]
    fn independent_records_are_sent_together_unless_limited_to_one() {
        let records = [(0, 0, 0), (0, 0, 0), (1, 1, 0), (2, 2, 0)];
        assert_eq!(groups(&records, 8), [[0, 1, 2, 3]]);
        assert_eq!(groups(&records, 1), [[0], [1], [2], [3]]);
    }

    #[test]
    fn one_conversation_fills_a_batch_that_keeps_its_order() {
        let (said, markers) = ((0, 0, 0), (MARKERS, 0, 0));
        let records = [said, markers, said, (0, 0, 1), (1, 1, 0), markers, said];
        assert_eq!(groups(&records, 8), [vec![0, 1, 2, 4], vec![3, 5, 6]]);
    }
}
