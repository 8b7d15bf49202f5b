//! Decides which records can be sent at the same time.
//!
//! Records sent together may arrive in any order. So only one record is in flight for each user and channel, and later
//! ones may overtake those that wait for it. This keeps the order of each person's records and of each conversation.
//! Records without a common user or channel may change places, within the look-ahead. A record that changes
//! the state of the chat is sent alone, and keeps its place. So does one with files, which a backup has in that order.

use std::collections::{HashSet, VecDeque};

use papo_core::chat::operation::Field;
use papo_core::log::{Name, NameKind};

use super::files::SourceLocation;
use super::fit::Import;
use super::id::Id;
use super::restore::Original;

/// The size of the look-ahead, in records per record in flight.
const LOOK_AHEAD: usize = 4;

/// A record to be sent.
#[derive(Debug)]
pub(super) struct Waiting {
    pub(super) place: SourceLocation,
    pub(super) id: Id,
    pub(super) import: Import,
    pub(super) original: Original,
}

/// Groups the records of `items` into batches of at most `size` that can be sent together.
pub(super) struct Groups<I> {
    items: I,
    waiting: VecDeque<Waiting>,
    size: usize,
}

impl<I: Iterator<Item = Waiting>> Groups<I> {
    pub(super) fn new(items: I, size: usize) -> Self {
        Self { items, waiting: VecDeque::new(), size }
    }
}

impl<I: Iterator<Item = Waiting>> Iterator for Groups<I> {
    type Item = Vec<Waiting>;

    fn next(&mut self) -> Option<Vec<Waiting>> {
        // With one record at a time, the order is kept.
        let ahead = if self.size == 1 { 1 } else { self.size * LOOK_AHEAD };
        self.waiting.extend(self.items.by_ref().take(ahead - self.waiting.len()));
        let (mut group, mut passed) = (Vec::new(), HashSet::new());
        let barrier = self
            .waiting
            .iter()
            .position(|Waiting { import, .. }| import.changes_state() || import.has_files());
        if barrier == Some(0) {
            return self.waiting.pop_front().map(|waiting| vec![waiting]);
        }
        let mut behind = self.waiting.split_off(barrier.unwrap_or(self.waiting.len()));
        for waiting in std::mem::take(&mut self.waiting) {
            let keys = keys(&waiting.import);
            let is_free = group.len() < self.size && keys.iter().all(|key| !passed.contains(key));
            passed.extend(keys);
            if is_free {
                group.push(waiting);
            } else {
                self.waiting.push_back(waiting);
            }
        }
        self.waiting.append(&mut behind);
        (!group.is_empty()).then_some(group)
    }
}

/// The users and channels that a record refers to.
fn keys(import: &Import) -> Vec<(NameKind, String)> {
    let key = |kind, name: &Name| (kind, name.key.clone());
    let mut keys: Vec<_> = import.author.iter().map(|author| key(NameKind::User, author)).collect();
    for part in import.operation.clone().fields_mut() {
        if let Field::NewName(kind, _, name) | Field::ExistingName(kind, _, name) = part {
            keys.extend(name.name().map(|name| key(kind, name)));
        }
    }
    keys
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use papo_core::chat::operation::SendToChannel;
    use papo_core::clock::{Lamport, WallTime};
    use proptest::prelude::*;

    use super::super::files::Unit;
    use super::super::id::Ids;
    use super::*;

    /// The batches for these records. Each record is shown with its number, author and channel.
    fn groups(records: &[(u8, u8)], size: usize) -> Vec<Vec<(usize, String, String)>> {
        let mut ids = Ids::default();
        let name = |name: String| papo_wire::names::refer(&name).expect("a name");
        let items = records.iter().enumerate().map(|(number, (user, channel))| {
            let channel = name(format!("c{channel}")).into();
            let operation = SendToChannel::new(channel, number.to_string().as_str().into()).into();
            let (author, clock) = (Some(name(format!("u{user}"))), Lamport::new(0));
            let import = Import { author, operation, time: WallTime::UNIX_EPOCH, clock };
            let place = SourceLocation { file: "messages.jsonl", unit: Unit::Line, number };
            Waiting { place, id: ids.next(&import), import, original: Original::default() }
        });
        let told = |Waiting { place, .. }: Waiting| {
            let (user, channel) = records[place.number];
            (place.number, format!("u{user}"), format!("c{channel}"))
        };
        Groups::new(items, size).map(|group| group.into_iter().map(told).collect()).collect()
    }

    proptest! {
        #[test]
        fn authors_and_conversations_keep_their_order(
            records in proptest::collection::vec((0..5_u8, 0..4_u8), 0..80),
            size in 1..20_usize,
        ) {
            let mut last: BTreeMap<String, (usize, usize)> = BTreeMap::new();
            let mut count = 0;
            for (at, group) in groups(&records, size).into_iter().enumerate() {
                prop_assert!(group.len() <= size);
                for (number, user, channel) in group {
                    count += 1;
                    for key in [user, channel] {
                        let before = last.insert(key, (at, number));
                        prop_assert!(before.is_none_or(|(group, before)| group < at && before < number));
                    }
                }
            }
            prop_assert_eq!(count, records.len());
        }
    }

    #[test]
    fn independent_records_are_sent_together_unless_limited_to_one() {
        let records = [(0, 0), (0, 0), (1, 1), (2, 2)];
        let numbers = |size| -> Vec<Vec<usize>> {
            groups(&records, size)
                .iter()
                .map(|group| group.iter().map(|(number, ..)| *number).collect())
                .collect()
        };
        assert_eq!(numbers(8), [vec![0, 2, 3], vec![1]]);
        assert_eq!(numbers(1), [[0], [1], [2], [3]]);
    }
}
