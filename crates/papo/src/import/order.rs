//! Decides which records can be sent at the same time.
//!
//! Records sent together may arrive in any order. So only one record is in flight for each user and channel, and later
//! ones may overtake those that wait for it. This keeps the order of each person's records and of each conversation.
//! Records without a common user or channel may change places, within the look-ahead. A record that changes
//! the state of the chat is sent alone, and keeps its place. So does one with files, which a backup has in that order.

use std::collections::{HashSet, VecDeque};
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher};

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

/// Groups records into batches of at most `size` that can be sent together.
pub(super) struct Groups {
    /// Each with its [`keys`], or `None` if it is sent alone.
    waiting: VecDeque<(Waiting, Option<Vec<u64>>)>,
    size: usize,
}

impl Groups {
    pub(super) const fn new(size: usize) -> Self {
        Self { waiting: VecDeque::new(), size }
    }

    pub(super) fn push(&mut self, waiting: Waiting) {
        let import = &waiting.import;
        let keys = (!import.changes_state() && !import.has_files()).then(|| keys(import));
        self.waiting.push_back((waiting, keys));
    }

    /// The next batch, once the look-ahead is full.
    pub(super) fn pop_if_full(&mut self) -> Option<Vec<Waiting>> {
        // With one record at a time, the order is kept.
        let ahead = if self.size == 1 { 1 } else { self.size * LOOK_AHEAD };
        if self.waiting.len() < ahead { None } else { self.pop() }
    }

    /// The next batch, if any record is left.
    pub(super) fn pop(&mut self) -> Option<Vec<Waiting>> {
        let (mut free, mut passed) = (Vec::new(), HashSet::new());
        for (at, keys) in self.waiting.iter().map_while(|(_, keys)| keys.as_ref()).enumerate() {
            if keys.iter().all(|key| !passed.contains(key)) {
                free.push(at);
            }
            if free.len() == self.size {
                break;
            }
            passed.extend(keys.iter().copied());
        }
        if free.is_empty() {
            return self.waiting.pop_front().map(|(alone, _)| vec![alone]);
        }
        let group = free.into_iter().enumerate().filter_map(|(taken, at)| self.waiting.remove(at - taken));
        Some(group.map(|(waiting, _)| waiting).collect())
    }
}

/// Hashes of the users and channels that a record refers to. A collision only makes a record wait.
fn keys(import: &Import) -> Vec<u64> {
    let key =
        |kind: NameKind, name: &Name| BuildHasherDefault::<DefaultHasher>::new().hash_one((kind, &name.key));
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
    use super::*;

    /// The batches for these records. Each record is shown with its number, author and channel.
    fn groups(records: &[(u8, u8)], size: usize) -> Vec<Vec<(usize, String, String)>> {
        let name = |name: String| papo_wire::names::refer(&name).expect("a name");
        let items = records.iter().enumerate().map(|(number, (user, channel))| {
            let channel = name(format!("c{channel}")).into();
            let operation = SendToChannel::new(channel, number.to_string().as_str().into()).into();
            let (author, clock) = (Some(name(format!("u{user}"))), Lamport::new(0));
            let import = Import { author, operation, time: WallTime::UNIX_EPOCH, clock };
            let place = SourceLocation { file: "messages.jsonl", unit: Unit::Line, number };
            Waiting { place, id: Id::of(&number), import, original: Original::default() }
        });
        let told = |Waiting { place, .. }: Waiting| {
            let (user, channel) = records[place.number];
            (place.number, format!("u{user}"), format!("c{channel}"))
        };
        let (mut groups, mut all) = (Groups::new(size), Vec::new());
        for waiting in items {
            groups.push(waiting);
            all.extend(groups.pop_if_full());
        }
        all.extend(std::iter::from_fn(|| groups.pop()));
        all.into_iter().map(|group| group.into_iter().map(told).collect()).collect()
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
