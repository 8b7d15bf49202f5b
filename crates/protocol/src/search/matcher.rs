//! Finds many phrases in one pass over a text.
//!
//! Each word of each phrase has a bit. A trie gives the bits that a word of the text matches, and the Shift-And algorithm follows
//! all phrases at once. So a text costs about the same for one word as for a long query.

use std::collections::HashSet;
use std::ops::Range;

use super::{Phrase, PhraseWord, Word, Words};

const LIMB_BITS: usize = u64::BITS as usize;

/// Some bits of a set of bits: the limbs that have any, each with its number.
type SparseBits = Vec<(usize, u64)>;

/// Phrases that are prepared for matching.
#[derive(Clone, Debug)]
pub struct Matcher {
    /// The trie of all spellings. Its root is the first.
    nodes: Vec<Node>,
    roles: Vec<Roles>,
    /// For each bit, the number of its phrase and its position in it.
    owners: Vec<(usize, usize)>,
    wants_parts: bool,
}

#[derive(Clone, Debug, Default)]
struct Node {
    children: Vec<(u8, usize)>,
    /// What a word matches if it ends here.
    whole: SparseBits,
    /// What it matches if it begins so.
    prefix: SparseBits,
}

/// What the bits of one limb stand for.
#[derive(Clone, Copy, Debug, Default)]
struct Roles {
    first: u64,
    last: u64,
    joined: u64,
    may_be_part: u64,
}

/// An occurrence of a phrase.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Match {
    /// The number of the phrase.
    pub phrase: usize,
    /// The position of its first word.
    pub position: usize,
    /// Its bytes in the text, which are whole words.
    pub span: Range<usize>,
}

/// One limb of the state of a pass.
#[derive(Clone, Copy)]
struct Progress {
    /// What the present word matches.
    matched: u64,
    /// The words up to which their phrases have matched.
    reached: u64,
    /// The last words of the phrases that are still looked for.
    wanted: u64,
}

impl Matcher {
    /// The phrases are numbered in this order.
    pub fn new<'a>(phrases: impl IntoIterator<Item = &'a Phrase>) -> Self {
        let mut matcher =
            Self { nodes: vec![Node::default()], roles: Vec::new(), owners: Vec::new(), wants_parts: false };
        for (number, Phrase { words }) in phrases.into_iter().enumerate() {
            for (position, word) in words.iter().enumerate() {
                matcher.add(word, position == 0, position + 1 == words.len());
                matcher.owners.push((number, position));
            }
        }
        matcher
    }

    /// Gives the next bit to a word.
    fn add(&mut self, word: &PhraseWord, is_first: bool, is_last: bool) {
        let limb = self.owners.len() / LIMB_BITS;
        let bit = 1_u64 << (self.owners.len() % LIMB_BITS);
        self.roles.resize(limb + 1, Roles::default());
        let roles = &mut self.roles[limb];
        roles.first |= bit * u64::from(is_first);
        roles.last |= bit * u64::from(is_last);
        roles.joined |= bit * u64::from(word.is_joined);
        roles.may_be_part |= bit * u64::from(word.may_be_part);
        self.wants_parts |= word.may_be_part;
        let forms = word.forms.iter().map(|form| (form, false));
        for (spelling, is_prefix) in forms.chain([(&word.folded, word.is_prefix)]) {
            let node = self.node_of(spelling);
            let bits = if is_prefix { &mut node.prefix } else { &mut node.whole };
            match bits.last_mut() {
                Some((last, others)) if *last == limb => *others |= bit,
                _ => bits.push((limb, bit)),
            }
        }
    }

    fn node_of(&mut self, spelling: &str) -> &mut Node {
        let mut at = 0;
        for byte in spelling.bytes() {
            at = self.nodes[at].child(byte).unwrap_or_else(|| {
                let child = self.nodes.len();
                self.nodes[at].children.push((byte, child));
                self.nodes.push(Node::default());
                child
            });
        }
        &mut self.nodes[at]
    }

    /// Passes on the matches in a text with these words, in the order of their ends. Once `each` returns false, it gets no
    /// further match of that phrase.
    pub fn find(&self, text: &str, words: &Words, mut each: impl FnMut(Match) -> bool) {
        let start = |roles: &Roles| Progress { matched: 0, reached: 0, wanted: roles.last };
        let mut state: Vec<_> = self.roles.iter().map(start).collect();
        let mut followed_match = false;
        for (position, word) in words.iter().enumerate() {
            let is_match = self.look_up(&word, text, &mut state);
            if !is_match && !followed_match {
                continue;
            }
            followed_match = is_match;
            let mut carry = 0;
            for (limb, progress) in state.iter_mut().enumerate() {
                let roles = &self.roles[limb];
                let possible = progress.reached << 1 | carry | roles.first;
                let separated = if word.is_joined { 0 } else { roles.joined };
                carry = progress.reached >> (LIMB_BITS - 1);
                progress.reached = possible & progress.matched & !separated;
                progress.matched = 0;
                let mut complete = progress.reached & progress.wanted;
                while complete != 0 {
                    let bit = complete.trailing_zeros() as usize;
                    complete &= complete - 1;
                    let (phrase, earlier_words) = self.owners[limb * LIMB_BITS + bit];
                    let position = position - earlier_words;
                    let first = words.get(position).expect("it has matched");
                    if !each(Match { phrase, position, span: first.span.start..word.span.end }) {
                        progress.wanted &= !(1 << bit);
                    }
                }
            }
        }
    }

    /// Notes what a word matches, and returns whether there may be anything.
    fn look_up(&self, word: &Word<'_>, text: &str, state: &mut [Progress]) -> bool {
        let mut is_match = false;
        self.walk(word.folded, |limb, bits| {
            state[limb].matched |= bits;
            is_match = true;
        });
        if self.wants_parts {
            for part in word.parts(text) {
                self.walk(part, |limb, bits| {
                    state[limb].matched |= bits & self.roles[limb].may_be_part;
                    is_match = true;
                });
            }
        }
        is_match
    }

    fn walk(&self, folded: &str, mut each: impl FnMut(usize, u64)) {
        let mut node = &self.nodes[0];
        for byte in folded.as_bytes() {
            let Some(child) = node.child(*byte) else { return };
            node = &self.nodes[child];
            for (limb, bits) in &node.prefix {
                each(*limb, *bits);
            }
        }
        for (limb, bits) in &node.whole {
            each(*limb, *bits);
        }
    }
}

impl Node {
    fn child(&self, byte: u8) -> Option<usize> {
        self.children.iter().find(|(edge, _)| *edge == byte).map(|(_, child)| *child)
    }
}

impl Phrase {
    /// The bytes of its first match in a short text. For long or many texts, keep a [`Matcher`].
    pub fn find_in(&self, text: &str) -> Option<Range<usize>> {
        let mut first = None;
        Matcher::new([self]).find(text, &Words::of(text), |found| {
            first = Some(found.span);
            false
        });
        first
    }
}

/// Where a text has the highlights of a hit as whole words: ascending, and without overlaps.
pub fn highlighted_spans(text: &str, highlights: &[String]) -> Vec<Range<usize>> {
    let mut spans = Vec::<Range<usize>>::new();
    if highlights.is_empty() {
        return spans;
    }
    let phrases: HashSet<_> = highlights.iter().map(|highlight| Phrase::of(highlight)).collect();
    Matcher::new(&phrases).find(text, &Words::of(text), |Match { mut span, .. }| {
        while let Some(earlier) = spans.pop_if(|earlier| span.start <= earlier.end) {
            span.start = span.start.min(earlier.start);
        }
        spans.push(span);
        true
    });
    spans
}
