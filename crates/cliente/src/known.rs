//! The users, channels and messages known so far.

mod bots;
mod people;
mod seen;
mod titles;

use std::collections::{BTreeMap, BTreeSet};

use papo_protocol::wire::names;

pub(crate) use self::bots::Bots;
pub(crate) use self::people::DisplayNames;
use self::seen::Seen;
pub(crate) use self::seen::SeenMessage;
use self::titles::Titles;

/// Names in their registered spelling, which can be looked up in any spelling.
#[derive(Clone, Debug, Default)]
pub(crate) struct Names {
    by_key: BTreeMap<String, String>,
}

/// The known users, channels and messages.
#[derive(Clone, Debug, Default)]
pub(crate) struct KnownNames {
    pub(crate) users: Names,
    pub(crate) display_names: DisplayNames,
    pub(crate) bots: Bots,
    pub(crate) guests: BTreeSet<String>,
    pub(crate) channels: Names,
    /// The numbers of the invitation links that were listed last.
    pub(crate) invitations: Vec<String>,
    /// The numbers of the tokens or webhooks that were listed last.
    pub(crate) tokens: Vec<String>,
    pub(crate) titles: Titles,
    pub(crate) seen: Seen,
}

impl Names {
    pub(crate) fn insert(&mut self, name: &str) {
        self.by_key.insert(names::key(name), name.to_owned());
    }

    pub(crate) fn remove(&mut self, name: &str) {
        self.by_key.remove(&names::key(name));
    }

    pub(crate) fn find(&self, name: &str) -> Option<&str> {
        self.by_key.get(&names::key(name)).map(String::as_str)
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = &str> {
        self.by_key.values().map(String::as_str)
    }

    /// Finds a typed name. The sign of the prompt (`#geral`) is ignored, unless a name begins with it.
    pub(crate) fn spelled(&self, typed: &str, sign: char) -> Option<&str> {
        self.find(typed).or_else(|| self.find(typed.strip_prefix(sign)?))
    }

    /// Resolves a typed name, which need not be known.
    pub(crate) fn meant(&self, typed: &str, sign: char) -> String {
        let bare = typed.strip_prefix(sign).filter(|bare| !bare.is_empty());
        self.spelled(typed, sign).or(bare).unwrap_or(typed).to_owned()
    }

    /// Resolves a name that was typed after its sign, which may be a part of it.
    pub(crate) fn after(&self, sign: char, bare: &str) -> String {
        let signed = || self.find(&format!("{sign}{bare}")).filter(|_| self.find(bare).is_none());
        signed().unwrap_or(bare).to_owned()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_match_in_any_spelling() {
        let mut channels = Names::default();
        channels.insert("Obras");
        channels.insert("#1");
        for (typed, meant) in
            [("obras", "Obras"), ("#OBRAS", "Obras"), ("#1", "#1"), ("#novo", "novo"), ("#", "#")]
        {
            assert_eq!(channels.meant(typed, '#'), meant);
        }
    }
}
