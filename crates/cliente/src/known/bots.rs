//! Which accounts belong to programs.

use std::collections::{HashMap, HashSet};

use papo_client::query::Person;
use papo_protocol::log::Name;

/// The accounts of bots and webhooks, by name, as far as they are known.
#[derive(Clone, Debug, Default)]
pub(crate) struct Bots {
    /// Whether each account in the list of people is a bot.
    listed: HashMap<String, bool>,
    /// Other accounts that are known to be bots: new ones, and those of webhooks, which are never listed.
    unlisted: HashSet<String>,
}

impl Bots {
    pub(crate) fn learn(&mut self, people: &[Person]) {
        self.listed = people.iter().map(|person| (person.user.clone(), person.bot)).collect();
        self.unlisted.retain(|user| !self.listed.contains_key(user));
    }

    /// Notes that an account is a bot's. Returns whether that is news. Deleted accounts share one name, also with people.
    pub(crate) fn insert(&mut self, user: &str) -> bool {
        user != Name::DELETED_USER && !self.is_bot(user) && self.unlisted.insert(user.to_owned())
    }

    pub(crate) fn is_bot(&self, user: &str) -> bool {
        self.listed.get(user) == Some(&true) || self.unlisted.contains(user)
    }

    /// Whether the account is newer than the list of people.
    pub(crate) fn lacks(&self, user: &str) -> bool {
        !self.listed.is_empty() && !self.listed.contains_key(user)
    }
}
