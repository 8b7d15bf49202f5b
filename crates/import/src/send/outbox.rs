//! Decides which records can be sent at the same time.
//!
//! The records of each person and of each conversation keep their order. A record that refers to another waits until that has
//! its index here, and later ones without a common user or channel may overtake it, within the look-ahead. If the chat
//! does not keep the order of a batch, only one record is in flight for each user and channel. A record that changes
//! the state of the chat is sent alone, and keeps its place. So does one with files, which a backup has in that order.

use std::collections::{HashSet, VecDeque};
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher};

use papo_core::chat::Operation;
use papo_core::chat::operation::Field;
use papo_core::log::{Index, Name, NameKind};

use crate::id::Id;
use crate::input::files::SourceLocation;
use crate::old_system::fit::Import;
use crate::restore::Original;

/// The size of the look-ahead, in records per record in flight.
const LOOK_AHEAD: usize = 4;

/// A record to be sent.
#[derive(Debug)]
pub(crate) struct Waiting {
    pub(crate) place: SourceLocation,
    pub(crate) id: Id,
    pub(crate) import: Import,
    pub(crate) original: Original,
}

/// Which earlier records a record must follow.
enum Follows {
    /// All, and it is sent alone.
    Alone,
    /// All, but it can be in their batch.
    All,
    /// Those that have one of these [`keys`].
    Keys(Vec<u64>),
}

/// Groups records into batches of at most `size` that can be sent together.
pub(crate) struct Groups {
    /// Each with the indices in the backup to which it refers.
    waiting: VecDeque<(Waiting, Follows, Vec<Index>)>,
    size: usize,
    /// Whether the records of a batch take effect in their order.
    keeps_order: bool,
}

impl Groups {
    pub(crate) const fn new(size: usize, keeps_order: bool) -> Self {
        Self { waiting: VecDeque::new(), size, keeps_order }
    }

    pub(crate) fn push(&mut self, mut waiting: Waiting) {
        let import = &mut waiting.import;
        let follows = match import.operation {
            // A backup may have nearly as many of these as messages, and no later record relies on them.
            Operation::SaveMarkers(_) if self.keeps_order => Follows::All,
            _ if import.changes_state() || import.has_files() => Follows::Alone,
            _ => Follows::Keys(keys(import)),
        };
        let references = import.operation.handler_mut().references_mut().into_iter().map(|it| *it).collect();
        self.waiting.push_back((waiting, follows, references));
    }

    /// The next batch, once the look-ahead is full.
    pub(crate) fn pop_if_full(&mut self) -> Option<Vec<Waiting>> {
        // With one record at a time, the order is kept.
        let ahead = if self.size == 1 { 1 } else { self.size * LOOK_AHEAD };
        if self.waiting.len() < ahead { None } else { self.pop() }
    }

    /// The next batch, if any record is left.
    pub(crate) fn pop(&mut self) -> Option<Vec<Waiting>> {
        let (mut free, mut held, mut unsent) = (Vec::new(), HashSet::new(), HashSet::new());
        for (at, (waiting, follows, references)) in self.waiting.iter().enumerate() {
            let is_resolved = references.iter().all(|index| !unsent.contains(index));
            match follows {
                Follows::All if is_resolved && free.len() == at => free.push(at),
                Follows::All | Follows::Alone => break,
                Follows::Keys(keys) => {
                    let is_free = is_resolved && keys.iter().all(|key| !held.contains(key));
                    free.extend(is_free.then_some(at));
                    if !is_free || !self.keeps_order {
                        held.extend(keys.iter().copied());
                    }
                }
            }
            if free.len() == self.size {
                break;
            }
            unsent.insert(waiting.original.index);
        }
        if free.is_empty() {
            return self.waiting.pop_front().map(|(alone, ..)| vec![alone]);
        }
        let group = free.into_iter().enumerate().filter_map(|(taken, at)| self.waiting.remove(at - taken));
        Some(group.map(|(waiting, ..)| waiting).collect())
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

    use papo_core::chat::operation::{Extensions, SaveMarkers, SendToChannel};
    use papo_core::clock::{Lamport, WallTime};
    use proptest::prelude::*;

    use super::*;
    use crate::input::files::Unit;

    /// The author and the channel of a message, and how many records before it the one is that it answers, or 0.
    type Said = (u8, u8, usize);
    /// This author stands for a batch of read markers.
    const MARKERS: u8 = 9;

    /// The batches for these records, which are shown by their positions.
    fn groups(records: &[Said], size: usize, keeps_order: bool) -> Vec<Vec<usize>> {
        let name = |name: String| papo_wire::names::refer(&name).expect("a name");
        let items = records.iter().enumerate().map(|(number, &(user, channel, back))| {
            let mut message = SendToChannel::new(name(format!("c{channel}")).into(), "oi".into());
            if (1..=number).contains(&back) {
                message.extensions = Extensions::reply((number + 1 - back) as Index);
            }
            let operation = if user == MARKERS { SaveMarkers::default().into() } else { message.into() };
            let (author, clock) = (Some(name(format!("u{user}"))), Lamport::new(0));
            let import = Import { author, operation, time: WallTime::UNIX_EPOCH, clock };
            let place = SourceLocation { file: "messages.jsonl", unit: Unit::Line, number };
            let mut original = Original::default();
            original.index = number as Index + 1;
            Waiting { place, id: Id::of(&number), import, original }
        });
        let (mut groups, mut all) = (Groups::new(size, keeps_order), Vec::new());
        for waiting in items {
            groups.push(waiting);
            all.extend(groups.pop_if_full());
        }
        all.extend(std::iter::from_fn(|| groups.pop()));
        all.into_iter().map(|group| group.into_iter().map(|it| it.place.number).collect()).collect()
    }

    proptest! {
        #[test]
        fn authors_and_conversations_keep_their_order_and_replies_wait(
            records in proptest::collection::vec((0..5_u8, 0..4_u8, 0..4_usize), 0..80),
            size in 1..20_usize,
            keeps_order: bool,
        ) {
            let (mut last, mut sent_in) = (BTreeMap::new(), BTreeMap::new());
            for (at, group) in groups(&records, size, keeps_order).into_iter().enumerate() {
                prop_assert!(group.len() <= size);
                for number in group {
                    let (user, channel, back) = records[number];
                    for key in [("user", user), ("channel", channel)] {
                        let before = last.insert(key, (at, number));
                        prop_assert!(before.is_none_or(|(group, before)| (keeps_order || group < at) && before < number));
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
        assert_eq!(groups(&records, 8, false), [vec![0, 2, 3], vec![1]]);
        assert_eq!(groups(&records, 1, false), [[0], [1], [2], [3]]);
    }

    #[test]
    fn one_conversation_fills_a_batch_that_keeps_its_order() {
        let (said, markers) = ((0, 0, 0), (MARKERS, 0, 0));
        let records = [said, markers, said, (0, 0, 1), (1, 1, 0), markers, said];
        assert_eq!(groups(&records, 8, true), [vec![0, 1, 2, 4], vec![3, 5, 6]]);
    }
}
