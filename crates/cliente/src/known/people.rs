//! The display names of people. Anybody can choose any, so they never take the place of an account's name.

use std::collections::BTreeMap;

use papo_client::query::Person;
use papo_protocol::name_search::{NameQuery, fold};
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

    /// The accounts whose display name has words that begin like these, the best first.
    pub(crate) fn fitting(&self, begun: &str) -> Vec<&str> {
        NameQuery::new(begun).completions(self.0.iter().map(|(user, name)| (user.as_str(), fold(name))))
    }
}
