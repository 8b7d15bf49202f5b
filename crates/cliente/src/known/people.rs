//! The display names of people. Anybody can choose any, so they never take the place of an account's name.

use std::collections::BTreeMap;

use papo_client::query::Person;
use papo_protocol::wire::names;

/// Display names, by the names of their accounts.
#[derive(Clone, Debug, Default)]
pub(crate) struct DisplayNames(BTreeMap<String, String>);

impl DisplayNames {
    pub(crate) fn new(people: &[Person]) -> Self {
        let named = |person: &Person| Some((person.user.clone(), person.display_name.clone()?));
        Self(people.iter().filter_map(named).collect())
    }

    pub(crate) fn of(&self, user: &str) -> Option<&str> {
        self.0.get(user).map(String::as_str)
    }

    /// The accounts with this display name.
    pub(crate) fn owners(&self, display_name: &str) -> Vec<&str> {
        let key = names::key(display_name);
        self.0.iter().filter(|(_, name)| names::key(name) == key).map(|(user, _)| user.as_str()).collect()
    }

    /// The accounts whose display name has a word that begins like this.
    pub(crate) fn beginning(&self, begun: &str) -> Vec<&str> {
        let begun = format!(" {}", names::key(begun));
        let fits = |name: &str| format!(" {}", names::key(name)).contains(&begun);
        self.0.iter().filter(|(_, name)| fits(name)).map(|(user, _)| user.as_str()).collect()
    }
}
