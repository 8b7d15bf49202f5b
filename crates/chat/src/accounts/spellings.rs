//! The names of all listed accounts, in the forms in which people search for them and confuse them.

use std::collections::BTreeSet;
use std::fmt;

use papo_protocol::log::{Index, Name};
use papo_protocol::query::AccountKind;
use unicode_normalization::UnicodeNormalization;
use unicode_normalization::char::is_combining_mark;

use super::Accounts;
use crate::name_search::{Catalog, Listing};
use crate::shortlist::Shortlist;

/// Latin letters, each with the digits and the Greek and Cyrillic letters that look like it in either case.
///
/// The web app applies the same rule to a short list of people, so keep it in step with `logic/names.js`.
const LOOKALIKES: [(char, &str); 18] = [
    ('a', "аα"),
    ('b', "вβь"),
    ('c', "сϲ"),
    ('d', "ԁ"),
    ('e', "еε"),
    ('h', "нηһ"),
    ('i', "l1|іιӏı"),
    ('j', "ј"),
    ('k', "кκ"),
    ('m', "мμ"),
    ('n', "ν"),
    ('o', "0оο"),
    ('p', "рρ"),
    ('s', "ѕ"),
    ('t', "тτ"),
    ('x', "хχ"),
    ('y', "уυ"),
    ('z', "ζ"),
];
/// Unicode counts these as letters, but they are invisible.
const FILLERS: [char; 4] = ['\u{115f}', '\u{1160}', '\u{3164}', '\u{ffa0}'];

/// The names are erasable. So a snapshot leaves this out, and applying an entry must not read it.
#[derive(Clone, Default)]
pub(crate) struct Spellings {
    pub(crate) catalog: Catalog<AccountKind>,
    pub(crate) skeletons: Shortlist,
    /// The accounts whose name is that of another one with a number, or was so.
    pub(crate) numbered: BTreeSet<Index>,
}

impl Spellings {
    pub(super) fn set(
        &mut self,
        user: Index,
        kind: AccountKind,
        account: &str,
        display_name: Option<&str>,
        description: &str,
    ) {
        let skeletons: Vec<_> = [account].into_iter().chain(display_name).map(skeleton).collect();
        self.skeletons.set(user, skeletons.iter().map(String::as_str));
        self.catalog.insert(Listing::new(user, kind, account, display_name), Some(description));
    }

    pub(super) fn remove(&mut self, user: Index) {
        self.catalog.remove(user);
        self.skeletons.remove(user);
        self.numbered.remove(&user);
    }

    #[cfg(test)]
    pub(super) fn has_same_names(&self, other: &Self) -> bool {
        self.catalog.has_same_names(&other.catalog)
            && self.numbered.is_superset(&other.numbered)
            && self.skeletons.has_same_hashes(&other.skeletons)
    }
}

/// All are equal: a replica that learned the log later lacks the names that were erased since.
impl PartialEq for Spellings {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl Eq for Spellings {}

impl fmt::Debug for Spellings {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Spellings")
    }
}

impl Accounts {
    /// For `eva2` and `eva-2`, this is `eva`.
    pub(crate) fn unnumbered_namesake(&self, user: Index) -> Option<Index> {
        let Name { display, key } = self.names.name(user);
        let stem = display.trim_end_matches(|it: char| it.is_ascii_digit()).trim_end_matches('-');
        // A key may spell a digit as the letter that it looks like.
        let key = key.get(..key.len().checked_sub(display.len() - stem.len())?)?;
        let namesake = self.names.find_listed(&Name { display: stem.to_owned(), key: key.to_owned() })?;
        (namesake != user).then_some(namesake)
    }

    pub(super) fn note_if_numbered(&mut self, user: Index) {
        if self.names.is_listed(user) && self.unnumbered_namesake(user).is_some() {
            self.indexes.spellings.numbered.insert(user);
        }
    }

    /// Call it when a name is listed. `eva2` may have come before `eva`.
    pub(super) fn note_numbered_namesakes(&mut self, user: Index) {
        let Name { display, key } = self.names.name(user);
        let mut namesakes = BTreeSet::from([user]);
        for stem in BTreeSet::from([display, key]) {
            for next in ('0'..='9').chain(['-']) {
                namesakes.extend(self.names.beginning_with(&format!("{stem}{next}")));
            }
        }
        namesakes.into_iter().for_each(|user| self.note_if_numbered(user));
    }
}

/// Equal for names that a reader could take for each other.
pub(crate) fn skeleton(name: &str) -> String {
    let latin = |c: char| LOOKALIKES.iter().find(|(_, others)| others.contains(c)).map_or(c, |(it, _)| *it);
    let is_visible = |c: &char| c.is_alphanumeric() && !is_combining_mark(*c) && !FILLERS.contains(c);
    let letters: String =
        name.nfkd().collect::<String>().to_lowercase().chars().map(latin).filter(is_visible).collect();
    letters.replace("rn", "m")
}
