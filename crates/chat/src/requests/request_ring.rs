//! Requests with their outcomes, in the order of the log, and a hash table that finds them.
//!
//! They are kept in blocks that never change once they are full. So a snapshot shares them instead of copying them, and
//! each is written to the disk once.

use std::collections::VecDeque;
use std::sync::Arc;

use hashbrown::HashTable;
use papo_protocol::RequestKey;
use papo_protocol::hash::hash;
use papo_protocol::log::Index;
use serde::{Deserialize, Serialize};

use crate::{RecordedOutcome, outcome};

/// How many requests a block holds.
pub(crate) const BLOCK: usize = 4096;
/// Several tables, so that growing one causes neither a pause nor a second copy of everything.
const SHARDS: usize = 64;

/// The key of a request, then its index with the outcome in the lowest two bytes.
type Slot = [u8; 24];

/// A full block of remembered requests. A snapshot's state holds only its name.
#[derive(Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RequestBlock {
    checksum: [u8; 16],
    #[serde(skip)]
    bytes: Vec<u8>,
}

impl RequestBlock {
    fn new(bytes: Vec<u8>) -> Self {
        Self { checksum: hash(&bytes), bytes }
    }

    /// A name that depends on its content alone.
    pub fn name(&self) -> String {
        format!("{:032x}", u128::from_be_bytes(self.checksum))
    }

    /// What is stored under that name.
    pub fn bytes(&self) -> &[u8] {
        &self.bytes
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
struct Slots {
    full: VecDeque<Arc<RequestBlock>>,
    #[serde(with = "serde_bytes")]
    open: Vec<u8>,
    /// The number of the first slot. Numbers wrap around.
    first: u32,
}

impl Slots {
    fn len(&self) -> usize {
        self.full.len() * BLOCK + self.open.len() / size_of::<Slot>()
    }

    fn number(&self, at: usize) -> u32 {
        self.first.wrapping_add(at as u32)
    }

    fn get(&self, number: u32) -> &Slot {
        let at = number.wrapping_sub(self.first) as usize;
        let bytes = self.full.get(at / BLOCK).map_or(&self.open, |block| &block.bytes);
        &bytes.as_chunks().0[at % BLOCK]
    }

    fn key(&self, number: u32) -> u128 {
        u128::from_le_bytes(*self.get(number).first_chunk().expect("a slot begins with its key"))
    }

    fn recorded(&self, number: u32) -> RecordedOutcome {
        let value = u64::from_le_bytes(*self.get(number).last_chunk().expect("a slot ends with its outcome"));
        let outcome = outcome::from_code(value as u16).expect("only codes of outcomes are stored");
        RecordedOutcome { index: value >> 16, outcome }
    }
}

/// About 33 bytes for each request.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct RequestRing {
    slots: Slots,
    /// Decides where keys are placed. It is secret, so clients cannot choose ids that crowd in one place.
    pub(crate) seed: u64,
    /// The number of the last slot of each key.
    #[serde(skip)]
    shards: Vec<HashTable<u32>>,
}

impl PartialEq for RequestRing {
    fn eq(&self, other: &Self) -> bool {
        self.slots == other.slots
    }
}

impl Eq for RequestRing {}

impl RequestRing {
    pub(crate) fn len(&self) -> usize {
        self.slots.len()
    }

    pub(crate) fn blocks(&self) -> impl ExactSizeIterator<Item = &Arc<RequestBlock>> {
        self.slots.full.iter()
    }

    pub(crate) fn find(&self, key: RequestKey) -> Option<RecordedOutcome> {
        let (slots, hash) = (&self.slots, mix(key.bits(), self.seed));
        let number = self.shards.get(shard(hash))?.find(hash, |number| slots.key(*number) == key.bits())?;
        Some(slots.recorded(*number))
    }

    pub(crate) fn push(&mut self, key: RequestKey, RecordedOutcome { index, outcome }: RecordedOutcome) {
        assert!(index < 1 << 48, "an index fits in 48 bits");
        let open = &mut self.slots.open;
        open.extend(key.bits().to_le_bytes());
        open.extend((index << 16 | u64::from(papo_protocol::outcome::code(outcome))).to_le_bytes());
        if open.len() == BLOCK * size_of::<Slot>() {
            self.slots.full.push_back(Arc::new(RequestBlock::new(open.clone())));
            open.clear();
        }
        self.place(self.slots.number(self.len() - 1));
    }

    /// The index of the last request in the oldest block.
    pub(crate) fn end_of_oldest_block(&self) -> Option<Index> {
        self.slots.full.front().map(|_| self.slots.recorded(self.slots.number(BLOCK - 1)).index)
    }

    /// # Panics
    /// If no block is full.
    pub(crate) fn drop_oldest_block(&mut self) {
        let Self { slots, seed, shards } = self;
        for number in (0..BLOCK).map(|at| slots.number(at)) {
            let hash = mix(slots.key(number), *seed);
            // A key that was used again has a later slot.
            if let Ok(found) = shards[shard(hash)].find_entry(hash, |it| *it == number) {
                found.remove();
            }
        }
        slots.full.pop_front().expect("a block is full");
        slots.first = slots.number(BLOCK);
        for shard in shards.iter_mut().filter(|shard| shard.len() * 4 < shard.capacity()) {
            shard.shrink_to_fit(|number| mix(slots.key(*number), *seed));
        }
    }

    /// Completes a ring that was read from a snapshot. Returns `None` if a block is missing or damaged.
    pub(crate) fn load(&mut self, read: &dyn Fn(&str) -> Option<Vec<u8>>) -> Option<()> {
        for block in &mut self.slots.full {
            let loaded = RequestBlock::new(read(&block.name())?);
            (loaded.checksum == block.checksum).then_some(())?;
            *block = Arc::new(loaded);
        }
        self.shards = (0..SHARDS).map(|_| HashTable::with_capacity(self.len() / SHARDS)).collect();
        (0..self.len()).for_each(|at| self.place(self.slots.number(at)));
        Some(())
    }

    fn place(&mut self, number: u32) {
        let Self { slots, seed, shards } = self;
        shards.resize_with(SHARDS, HashTable::new);
        let key = slots.key(number);
        let hash = mix(key, *seed);
        let rehash = |number: &u32| mix(slots.key(*number), *seed);
        shards[shard(hash)].entry(hash, |other| slots.key(*other) == key, rehash).insert(number);
    }

    /// Bytes of memory that it takes.
    #[cfg(test)]
    pub(crate) fn bytes(&self) -> usize {
        let tables: usize = self.shards.iter().map(HashTable::allocation_size).sum();
        self.len() * size_of::<Slot>() + tables
    }

    /// How many requests the fullest table has.
    #[cfg(test)]
    pub(crate) fn largest_shard(&self) -> usize {
        self.shards.iter().map(HashTable::len).max().unwrap_or(0)
    }
}

/// A hash of `key` that cannot be predicted without `seed`: it folds the product of the key's halves.
fn mix(key: u128, seed: u64) -> u64 {
    let (low, high) = (key as u64, (key >> 64) as u64);
    let product = u128::from(low ^ seed) * u128::from(high ^ 0x9e37_79b9_7f4a_7c15);
    product as u64 ^ (product >> 64) as u64
}

/// The tables use the lowest and the highest bits.
const fn shard(hash: u64) -> usize {
    (hash >> 40) as usize % SHARDS
}
