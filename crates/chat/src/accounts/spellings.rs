//! The names of all listed accounts, in the forms in which people search for them and confuse them.

use std::collections::BTreeMap;
use std::fmt;

use papo_protocol::log::Index;
use papo_protocol::name_search::fold;
use unicode_normalization::UnicodeNormalization;
use unicode_normalization::char::is_combining_mark;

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
    by_user: BTreeMap<Index, Spelling>,
    pub(crate) skeletons: Shortlist,
}

/// What a search needs of an account, so that it looks nothing up for those that it passes over.
#[derive(Clone, PartialEq, Eq)]
pub(crate) struct Spelling {
    account: Box<str>,
    display_name: Option<Box<str>>,
    pub(crate) is_deactivated: bool,
}

impl Spelling {
    /// The folded name by which the account is shown.
    pub(crate) fn shown(&self) -> &str {
        self.display_name.as_deref().unwrap_or(&self.account)
    }

    /// The folded name of the account, and its display name.
    pub(crate) fn names(&self) -> impl Iterator<Item = &str> {
        [&self.account].into_iter().chain(&self.display_name).map(|name| &**name)
    }
}

impl Spellings {
    pub(super) fn set(
        &mut self,
        user: Index,
        account: &str,
        display_name: Option<&str>,
        is_deactivated: bool,
    ) {
        let skeletons: Vec<_> = [account].into_iter().chain(display_name).map(skeleton).collect();
        self.skeletons.set(user, skeletons.iter().map(String::as_str));
        let account = fold(account).into();
        let display_name = display_name.map(|name| fold(name).into());
        self.by_user.insert(user, Spelling { account, display_name, is_deactivated });
    }

    pub(super) fn remove(&mut self, user: Index) {
        self.by_user.remove(&user);
        self.skeletons.remove(user);
    }

    pub(crate) fn all(&self) -> impl ExactSizeIterator<Item = (Index, &Spelling)> {
        self.by_user.iter().map(|(user, spelling)| (*user, spelling))
    }

    pub(crate) fn of(&self, user: Index) -> Option<(Index, &Spelling)> {
        Some((user, self.by_user.get(&user)?))
    }

    #[cfg(test)]
    pub(super) fn has_same_names(&self, other: &Self) -> bool {
        self.by_user == other.by_user && self.skeletons.has_same_hashes(&other.skeletons)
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

/// Equal for names that a reader could take for each other.
pub(crate) fn skeleton(name: &str) -> String {
    let latin = |c: char| LOOKALIKES.iter().find(|(_, others)| others.contains(c)).map_or(c, |(it, _)| *it);
    let is_visible = |c: &char| c.is_alphanumeric() && !is_combining_mark(*c) && !FILLERS.contains(c);
    let letters: String =
        name.nfkd().collect::<String>().to_lowercase().chars().map(latin).filter(is_visible).collect();
    letters.replace("rn", "m")
}
