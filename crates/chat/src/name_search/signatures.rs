//! Tells which texts may fit a query, without reading them.
//!
//! Each text has a Bloom filter of its letters, and of their pairs and triples. The filters are stored bit-sliced (Goodwin et al. 2017,
//! "BitFunnel"), so one machine word answers for 64 texts. Unlike lists of trigrams, they take the same memory whatever people write.

use papo_protocol::name_search::fold;
use unicode_normalization::char::is_combining_mark;

const SLOTS_PER_BLOCK: usize = u64::BITS as usize;
const ROWS: usize = 512;
/// Single letters have the first rows to themselves, because only they narrow down a short word with a typo.
const LETTER_ROWS: usize = 64;
const ALPHANUMERIC: u32 = 36;
const LONGEST_GRAM: usize = 3;

/// The filters of numbered slots.
#[derive(Clone, Default)]
pub(super) struct Signatures {
    blocks: Vec<Box<[u64; ROWS]>>,
}

impl Signatures {
    /// Adds a folded text to those of a slot.
    pub(super) fn add(&mut self, slot: usize, folded: &str) {
        self.add_letters(slot, folded);
        // A comparison by words folds the text again, which changes a few letters.
        let refolded = fold(folded);
        if refolded != folded {
            self.add_letters(slot, &refolded);
        }
    }

    /// A typed word may go on into the next word of a name, so grams do not end at spaces and signs.
    fn add_letters(&mut self, slot: usize, folded: &str) {
        let block = slot / SLOTS_PER_BLOCK;
        if self.blocks.len() <= block {
            self.blocks.resize_with(block + 1, || Box::new([0; ROWS]));
        }
        let letters = letters(folded);
        for gram in (1..=LONGEST_GRAM).flat_map(|length| letters.windows(length)) {
            self.blocks[block][row_of(gram)] |= 1 << (slot % SLOTS_PER_BLOCK);
        }
    }

    pub(super) fn clear(&mut self, slot: usize) {
        for row in self.blocks[slot / SLOTS_PER_BLOCK].iter_mut() {
            *row &= !(1 << (slot % SLOTS_PER_BLOCK));
        }
    }

    /// Every slot with a text that fits, and a few others.
    pub(super) fn candidates(&self, probe: &Probe) -> impl Iterator<Item = usize> {
        self.blocks.iter().enumerate().flat_map(|(number, block)| {
            let mut passing = probe.passing(block);
            std::iter::from_fn(move || {
                let bit = (passing != 0).then(|| passing.trailing_zeros() as usize)?;
                passing &= passing - 1;
                Some(number * SLOTS_PER_BLOCK + bit)
            })
        })
    }
}

/// What a text must have to fit a query. The most selective requirement comes first.
pub(super) struct Probe([Requirement; LONGEST_GRAM]);

/// The rows of the query's grams of one length.
struct Requirement {
    rows: Vec<usize>,
    may_lack: usize,
}

/// Two swaps of letters spoil four triples each.
const MOST_LACKING: usize = 2 * (LONGEST_GRAM + 1);

impl Probe {
    /// A text may differ from the query by up to two `typos`.
    pub(super) fn new(folded: &str, typos: usize) -> Self {
        let words: Vec<_> = folded.split(|c: char| !c.is_alphanumeric()).map(letters).collect();
        Self([3, 2, 1].map(|length| {
            let mut rows: Vec<_> = words.iter().flat_map(|word| word.windows(length)).map(row_of).collect();
            rows.sort_unstable();
            rows.dedup();
            // A swap spoils the most grams, but keeps the letters themselves.
            let spoiled_by_typo = if length == 1 { 1 } else { length + 1 };
            Requirement { rows, may_lack: typos * spoiled_by_typo }
        }))
    }

    fn passing(&self, block: &[u64; ROWS]) -> u64 {
        let mut failed = 0;
        for Requirement { rows, may_lack } in &self.0 {
            // For each count, the slots that lack more rows than that.
            let mut lacking = [0; MOST_LACKING + 1];
            for row in rows {
                let lacks = !block[*row];
                for count in (1..=*may_lack).rev() {
                    lacking[count] |= lacking[count - 1] & lacks;
                }
                lacking[0] |= lacks;
                failed |= lacking[*may_lack];
                if failed == u64::MAX {
                    return 0;
                }
            }
        }
        !failed
    }
}

/// Leaves out marks and the later parts of Korean syllables, because a comparison by words drops those that follow no letter.
fn letters(folded: &str) -> Vec<char> {
    let is_mark = |c: char| is_combining_mark(c) || matches!(c, '\u{1160}'..='\u{11ff}');
    folded.chars().filter(|c| c.is_alphanumeric() && !is_mark(*c)).collect()
}

fn row_of(gram: &[char]) -> usize {
    if let [letter] = gram {
        let shared = || ALPHANUMERIC + u32::from(*letter) % (LETTER_ROWS as u32 - ALPHANUMERIC);
        return letter.to_digit(ALPHANUMERIC).unwrap_or_else(shared) as usize;
    }
    // Fibonacci hashing, whose upper bits are well mixed.
    let hash = gram.iter().fold(0, |hash: u64, c| (hash ^ u64::from(*c)).wrapping_mul(0x9e37_79b9_7f4a_7c15));
    LETTER_ROWS + (hash >> 32) as usize % (ROWS - LETTER_ROWS)
}
