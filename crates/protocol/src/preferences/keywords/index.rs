//! Finds whose keywords a text has, with about one lookup for each of its words.
//!
//! An automaton such as Aho-Corasick would have to be built again whenever anybody changes a keyword.

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::fmt;
use std::hash::{BuildHasherDefault, DefaultHasher};
use std::ops::Bound;

use papo_markup::{Passage, may_form_words};

use crate::log::Index;
use crate::preferences::keywords::Folded;

/// Keywords, each with the users who have it.
#[derive(Clone, Default)]
pub struct KeywordIndex {
    users: BTreeMap<Box<str>, BTreeSet<Index>>,
    /// How many keywords begin with each token. Most words of a text begin none.
    beginnings: HashMap<Box<str>, usize, BuildHasherDefault<DefaultHasher>>,
}

impl KeywordIndex {
    /// The keywords of one person, for a client of theirs.
    pub fn of(keywords: &[String]) -> Self {
        let mut index = Self::default();
        index.insert(0, keywords.iter().map(String::as_str));
        index
    }

    /// Whether the text has any of the keywords. The other arguments are those of [`Self::find`].
    pub fn matches(
        &self,
        text: &str,
        is_mention: impl Fn(&str) -> bool,
        is_custom_emoji: impl Fn(&str) -> bool,
    ) -> bool {
        !self.find(text, is_mention, is_custom_emoji).is_empty()
    }

    /// Adds keywords of a person.
    pub fn insert<'a>(&mut self, user: Index, keywords: impl Iterator<Item = &'a str>) {
        for (keyword, beginning) in keywords.filter_map(keys_of) {
            let users = self.users.entry(keyword).or_default();
            if users.is_empty() {
                *self.beginnings.entry(beginning).or_default() += 1;
            }
            users.insert(user);
        }
    }

    /// Removes keywords of a person.
    pub fn remove<'a>(&mut self, user: Index, keywords: impl Iterator<Item = &'a str>) {
        for (keyword, beginning) in keywords.filter_map(keys_of) {
            let Some(users) = self.users.get_mut(&keyword) else { continue };
            users.remove(&user);
            if users.is_empty() {
                self.users.remove(&keyword);
                if let Some(count @ 2..) = self.beginnings.remove(&beginning) {
                    self.beginnings.insert(beginning, count - 1);
                }
            }
        }
    }

    /// The users with a keyword among the words that a reader sees. A mention, a custom emoji or an address matches only as a whole.
    ///
    /// `is_mention` is asked about the names after an `@`, and `is_custom_emoji` about those between colons.
    pub fn find(
        &self,
        text: &str,
        is_mention: impl Fn(&str) -> bool,
        is_custom_emoji: impl Fn(&str) -> bool,
    ) -> BTreeSet<Index> {
        // Most messages need not be parsed.
        if self.users.is_empty()
            || !may_form_words(text) && self.beginnings_in(&Folded::of(text)).next().is_none()
        {
            return BTreeSet::new();
        }
        let tree = papo_markup::parse(text, |name| is_mention(name).then(String::new));
        // A keyword that the text repeats must not cost its users again.
        let mut found = BTreeMap::new();
        for passage in papo_markup::passages(&tree, is_custom_emoji) {
            match passage {
                Passage::Words(words) => found.extend(self.phrases_in(&Folded::of(&words))),
                Passage::Symbol(symbol) => {
                    let whole = Folded::of(&symbol).as_keyword().and_then(|it| self.users.get_key_value(it));
                    found.extend(whole.map(|(keyword, users)| (&**keyword, users)));
                }
            }
        }
        found.into_values().flatten().copied().collect()
    }

    /// The positions of the tokens with which a keyword begins.
    fn beginnings_in(&self, text: &Folded) -> impl Iterator<Item = usize> {
        let tokens = text.tokens().enumerate();
        tokens.filter(|(_, token)| self.beginnings.contains_key(*token)).map(|(position, _)| position)
    }

    /// The keywords in a text, each with its users.
    fn phrases_in(&self, text: &Folded) -> Vec<(&str, &BTreeSet<Index>)> {
        let mut found = Vec::new();
        for position in self.beginnings_in(text) {
            for phrase in text.phrases_from(position) {
                let next = self.users.range::<str, _>((Bound::Included(phrase), Bound::Unbounded)).next();
                let Some((keyword, users)) = next.filter(|(keyword, _)| keyword.starts_with(phrase)) else {
                    break;
                };
                if keyword.len() == phrase.len() {
                    found.push((&**keyword, users));
                }
            }
        }
        found
    }
}

/// A keyword in its folded form, and the first token of that.
fn keys_of(keyword: &str) -> Option<(Box<str>, Box<str>)> {
    let folded = Folded::of_keyword(keyword);
    let beginning = folded.tokens().next()?.into();
    Some((folded.as_keyword()?.into(), beginning))
}

/// Without the keywords, which are private.
impl fmt::Debug for KeywordIndex {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("KeywordIndex").finish_non_exhaustive()
    }
}
