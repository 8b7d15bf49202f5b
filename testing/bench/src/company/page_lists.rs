//! What the page of a large company keeps in place of whole lists, as in `partial-people.js` and `kept-lists.js`.

use std::collections::{BTreeSet, HashMap};

use serde_json::{Map, Value, json};

use super::event::Event;
use crate::generator::person;

const MOST_NAMES: usize = 200;
/// The reads that `changed_lists` joins.
const JOINED: [&str; 10] = [
    "apps",
    "custom_emoji",
    "full_preferences",
    "handles",
    "notices",
    "own_mail",
    "retention_policy",
    "scheduled",
    "sidebar",
    "team",
];

/// The people whom a page holds, by number.
pub(super) struct Acquaintances {
    known: BTreeSet<usize>,
    /// Those who are fetched with the next lookup.
    wanted: BTreeSet<usize>,
}

impl Acquaintances {
    pub(super) const fn new(known: BTreeSet<usize>) -> Self {
        Self { known, wanted: BTreeSet::new() }
    }

    /// Notes somebody whom only the device's copy needs. Returns whether they are unknown.
    pub(super) fn want(&mut self, name: &str) -> bool {
        let unknown = number_of(name).filter(|number| !self.known.contains(number));
        self.wanted.extend(unknown);
        unknown.is_some()
    }

    pub(super) fn has(&self, name: &str) -> bool {
        number_of(name).is_some_and(|number| self.known.contains(&number))
    }

    /// Adds these people. Returns the keys of the `find_people` that fetch the new ones.
    pub(super) fn meet<'a>(&mut self, names: impl Iterator<Item = &'a str>) -> Vec<Value> {
        let unknown = names.filter(|name| self.want(name)).count();
        if unknown > 0 { self.look_up_wanted() } else { Vec::new() }
    }

    pub(super) fn look_up_wanted(&mut self) -> Vec<Value> {
        let wanted = std::mem::take(&mut self.wanted);
        self.known.extend(&wanted);
        lookups(wanted.into_iter().map(person), None)
    }

    /// The same for all of them.
    pub(super) fn look_up_all(&self, since: Option<&Value>) -> Vec<Value> {
        lookups(self.known.iter().copied().map(person), since)
    }

    /// The same for those whom an answer to `people_updates` may concern.
    pub(super) fn look_up_changed(&self, updates: &Event<'_>, since: &Value) -> Vec<Value> {
        if updates.stale || updates.gaps.is_some() {
            return self.look_up_all(Some(since));
        }
        let changed = updates.people.iter().map(|listed| listed.user);
        lookups(changed.filter(|name| self.has(name)).map(str::to_owned), None)
    }
}

fn number_of(name: &str) -> Option<usize> {
    name.strip_prefix("pessoa-")?.parse().ok()
}

fn lookups(names: impl Iterator<Item = String>, since: Option<&Value>) -> Vec<Value> {
    let names: Vec<_> = names.collect();
    names.chunks(MOST_NAMES).map(|users| json!({ "users": users, "since": since })).collect()
}

/// The tags of the replies that a page has, and the reads that wait for its next `changed_lists`.
#[derive(Default)]
pub(super) struct KeptLists {
    tags: HashMap<String, String>,
    waiting: Vec<&'static str>,
}

impl KeptLists {
    /// Returns whether the read can be joined with others.
    pub(super) fn join(&mut self, service: &'static str) -> bool {
        let can_join = JOINED.contains(&service);
        self.waiting.extend(can_join.then_some(service));
        can_join
    }

    /// The keys of the request for the reads that wait.
    pub(super) fn take_request(&mut self) -> Option<Value> {
        let tag = |service| self.tags.get(service).map_or("", String::as_str).into();
        let known: Map<_, _> = self.waiting.drain(..).map(|it| (it.to_owned(), tag(it))).collect();
        (!known.is_empty()).then(|| json!({ "known": known }))
    }

    pub(super) fn adopt(&mut self, answer: &Event<'_>) {
        let tags = answer.lists.iter().map(|(service, list)| ((*service).to_owned(), list.tag.to_owned()));
        self.tags.extend(tags);
    }

    pub(super) fn forget(&mut self, service: &str) {
        self.tags.remove(service);
    }
}
