//! What a message is indexed under: its words and their parts, its facets, its author, its conversation and its time.
//!
//! A term has 13 bytes, and is the upper part of a number. The lower three bytes are a [`Place`]. So sorting such *postings*
//! is all that it takes to invert a stretch of the log, and a prefix is a range of terms.

use std::cmp::Reverse;
use std::ops::{Range, RangeInclusive};

use papo_protocol::Timeline;
use papo_protocol::clock::WallTime;
use papo_protocol::log::Index;
use papo_protocol::search::{PhraseWord, Words};

use crate::search::{Document, Facet};

/// Its lower three bytes are zero.
pub type Term = u128;

/// Two bytes for the entry within its segment, and one for the position of a word, which wraps around.
pub type Place = u32;

/// A term with a place.
pub type Posting = u128;

/// The length of a term.
pub const TERM_BYTES: usize = 13;
/// The bits of a posting that hold its place.
pub const PLACE_MASK: Posting = (1 << 24) - 1;

// The first bytes of terms that are not words. UTF-8 has none of them.
const FACET: u8 = 0xfa;
const CONTINUATION: u8 = 0xfb;
const AUTHOR: u8 = 0xfc;
const TIME: u8 = 0xfd;
const CHANNEL: u8 = 0xfe;
const PRIVATE: u8 = 0xff;

/// Follows a part of a word. So a search in quotes skips it, and any other finds it in the block of the whole word.
const PART: &str = "\u{1}";

/// A longer word goes on in further terms, each with a tag and three bytes of a hash of what came before.
const CONTINUATION_BYTES: usize = TERM_BYTES - 4;
const MAX_CONTINUATIONS: usize = 3;

/// Terms hold two numbers of 48 bits.
pub(super) const MAX_NUMBER: u64 = (1 << 48) - 1;

/// The texts of a message's files are long if they have more bytes together.
const LONG_FILES_BYTES: usize = 2048;

/// The positions of words wrap around after so many, so only a longer text can have a posting twice.
const POSITIONS: usize = 256;
/// The binary logarithm of how many recent postings of such a text are remembered.
const RECENT_BITS: u32 = 12;

/// Every time zone begins its days on a quarter of an hour.
const QUARTER_NANOS: i64 = 15 * 60 * 1_000_000_000;

/// Adds the postings of a message, which is the entry `offset` of its segment.
///
/// Returns how many there are with their repetitions, which is a measure of the work.
pub fn add(postings: &mut Vec<Posting>, offset: u16, message: &Document) -> usize {
    let place = |position: u8| Posting::from(offset) << 8 | Posting::from(position);
    let (mut position, mut count) = (0_u8, 0);
    for text in message.texts() {
        let words = Words::of(text);
        let mut of_text = TextPostings::new(&words);
        for word in words.iter() {
            of_text.add(word.folded, place(position));
            for part in word.parts(text) {
                of_text.add(&[part, PART].concat(), place(position));
            }
            position = position.wrapping_add(1);
        }
        count += of_text.count;
        postings.append(&mut of_text.distinct());
    }
    let of_words = postings.len();
    if message.texts().any(has_leading_minus) {
        postings.push(leading_minus() | place(0));
    }
    postings.extend([author(message.author), time(message.time)].map(|term| term | place(0)));
    postings.extend(message.facets().iter().map(|it| facet(it) | place(0)));
    if message.file_texts().map(str::len).sum::<usize>() > LONG_FILES_BYTES {
        postings.push(long_files() | place(0));
    }
    match message.timeline {
        Timeline::Channel(id) => postings.push(channel(id) | place(0)),
        Timeline::Pair(one, other) => {
            postings.extend([private(one, other), private(other, one)].map(|term| term | place(0)));
        }
        Timeline::Inbox(_) => {}
    }
    count + postings.len() - of_words
}

/// The postings of one text. Dropping repetitions at once keeps the memory for a message's files small.
struct TextPostings {
    postings: Vec<Posting>,
    /// By their hashes. It spares sorting most repetitions, and is empty for a short text.
    recent: Vec<Posting>,
    count: usize,
}

impl TextPostings {
    fn new(words: &Words) -> Self {
        let recent = if words.iter().len() > POSITIONS { vec![0; 1 << RECENT_BITS] } else { Vec::new() };
        Self { postings: Vec::with_capacity(words.iter().len()), recent, count: 0 }
    }

    fn add(&mut self, word: &str, place: Posting) {
        match from_bytes(word.as_bytes()) {
            Some(term) => self.push(term | place),
            None => pieces(word).for_each(|(term, _)| self.push(term | place)),
        }
    }

    fn push(&mut self, posting: Posting) {
        /// Fibonacci hashing multiplies by 2⁶⁴ divided by the golden ratio.
        const FACTOR: u64 = 0x9e37_79b9_7f4a_7c15;
        self.count += 1;
        let hash = ((posting >> 64) as u64 ^ posting as u64).wrapping_mul(FACTOR);
        match self.recent.get_mut((hash >> (u64::BITS - RECENT_BITS)) as usize) {
            Some(recent) if *recent == posting => return,
            Some(recent) => *recent = posting,
            None => {}
        }
        self.postings.push(posting);
    }

    fn distinct(mut self) -> Vec<Posting> {
        if !self.recent.is_empty() {
            self.postings.sort_unstable();
            self.postings.dedup();
        }
        self.postings
    }
}

/// Whether a text may have a word with a minus before it, as `rm -rf` does. Excluding that word does not rule such a text out.
pub(super) fn has_leading_minus(text: &str) -> bool {
    text.match_indices('-').any(|(at, _)| {
        !text[..at].ends_with(|c: char| c.is_ascii_alphanumeric())
            && text[at + 1..].starts_with(|c: char| !c.is_whitespace())
    })
}

/// The terms of which a message with this word, or with a word that begins so, has one.
pub fn word(folded: &str, is_prefix: bool) -> RangeInclusive<Term> {
    let (term, length) = pieces(folded).last().expect("every word has a first piece");
    term..=if is_prefix { term | Term::MAX >> (8 * length) } else { term }
}

/// The terms of which a message has one if this word matches it: ascending, and without overlaps.
pub(in crate::search) fn matching(wanted: &PhraseWord) -> Vec<RangeInclusive<Term>> {
    let mut ranges = vec![word(&wanted.folded, wanted.is_prefix)];
    for form in wanted.forms.iter().chain([&wanted.folded]) {
        ranges.push(word(form, false));
        ranges.extend(wanted.may_be_part.then(|| word(&[form, PART].concat(), false)));
    }
    disjoint(ranges)
}

/// Those of the [`matching`] terms that only a match has. A term that is full may be the beginning of a longer word.
pub(super) fn conclusive(wanted: &PhraseWord) -> Vec<RangeInclusive<Term>> {
    let mut ranges = Vec::new();
    // The range of a prefix has the parts of words too.
    if wanted.is_prefix && wanted.may_be_part && wanted.folded.len() <= TERM_BYTES {
        ranges.push(word(&wanted.folded, true));
    }
    for form in wanted.forms.iter().chain([&wanted.folded]) {
        let as_part = wanted.may_be_part.then(|| [form, PART].concat());
        let short = as_part.iter().chain([form]).filter(|spelling| spelling.len() < TERM_BYTES);
        ranges.extend(short.map(|spelling| word(spelling, false)));
    }
    disjoint(ranges)
}

/// Sorts the ranges of words, and drops those that a prefix contains.
pub(in crate::search) fn disjoint(mut ranges: Vec<RangeInclusive<Term>>) -> Vec<RangeInclusive<Term>> {
    ranges.sort_by_key(|range| (*range.start(), Reverse(*range.end())));
    ranges.dedup_by(|later, earlier| later.end() <= earlier.end());
    ranges
}

pub(super) fn facet(facet: &Facet) -> Term {
    match facet {
        Facet::Link => numbered(FACET, 0, 0),
        Facet::File => numbered(FACET, 1, 0),
        Facet::Extension(end) => numbered(FACET, 2, crc32fast::hash(end.as_bytes()).into()),
        Facet::Reply => numbered(FACET, 3, 0),
        Facet::Mention(user) => numbered(FACET, 4, *user),
    }
}

pub(super) fn long_files() -> Term {
    numbered(FACET, 5, 0)
}

pub(super) fn leading_minus() -> Term {
    numbered(FACET, 6, 0)
}

pub(super) fn author(user: Index) -> Term {
    numbered(AUTHOR, user, 0)
}

pub(super) fn time(time: WallTime) -> Term {
    let quarter = time.as_nanos().div_euclid(QUARTER_NANOS) - i64::MIN.div_euclid(QUARTER_NANOS);
    numbered(TIME, quarter.unsigned_abs(), 0)
}

/// Whether the terms of these times cover no others.
pub(super) fn are_whole_quarters(times: &Range<WallTime>) -> bool {
    let is_edge = |time: WallTime| {
        time == WallTime::NEVER || time.as_nanos() == i64::MIN || time.as_nanos() % QUARTER_NANOS == 0
    };
    is_edge(times.start) && is_edge(times.end)
}

pub(super) fn channel(channel: Index) -> Term {
    numbered(CHANNEL, channel, 0)
}

/// The private conversation of two people, as the first one looks it up.
pub(super) fn private(reader: Index, other: Index) -> Term {
    numbered(PRIVATE, reader, other)
}

/// The conversation of a term from [`channel`] or [`private`].
pub(super) fn timeline(term: Term) -> Timeline {
    let (one, other) = ((term >> 72) as u64 & MAX_NUMBER, (term >> 24) as u64 & MAX_NUMBER);
    if term.to_be_bytes()[0] == CHANNEL { Timeline::Channel(one) } else { Timeline::pair(one, other) }
}

/// The term that begins with these bytes; `None` if they are too many.
#[inline]
pub fn from_bytes(bytes: &[u8]) -> Option<Term> {
    let mut all = [0; 16];
    all[..TERM_BYTES].get_mut(..bytes.len())?.copy_from_slice(bytes);
    Some(Term::from_be_bytes(all))
}

fn numbered(tag: u8, one: u64, other: u64) -> Term {
    Term::from(tag) << 120 | Term::from(one & MAX_NUMBER) << 72 | Term::from(other & MAX_NUMBER) << 24
}

/// The terms of a word, each with the number of its bytes that are in use.
fn pieces(word: &str) -> impl Iterator<Item = (Term, usize)> {
    let (word, term) = (word.as_bytes(), |bytes| from_bytes(bytes).expect("a piece fits"));
    let (head, tail) = word.split_at(word.len().min(TERM_BYTES));
    let further =
        tail.chunks(CONTINUATION_BYTES).take(MAX_CONTINUATIONS).enumerate().map(move |(number, piece)| {
            let before = crc32fast::hash(&word[..TERM_BYTES + number * CONTINUATION_BYTES]);
            let tagged = Term::from(CONTINUATION) << 120 | Term::from(before >> 8) << 96;
            (tagged | term(piece) >> 32, 4 + piece.len())
        });
    std::iter::once((term(head), head.len())).chain(further)
}
