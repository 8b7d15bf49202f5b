use std::collections::BTreeMap;
use std::ops::Bound;
use std::sync::Arc;

use super::outcome::Refusal;
use crate::log::{Index, Name, NameRef, Text};

/// The names of users, or those of channels, by id.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Names {
    by_id: BTreeMap<Index, KnownName>,
    /// By key and by displayed spelling: servidores with different Unicode tables may compute different keys
    /// for one spelling.
    spellings: BTreeMap<Arc<str>, Index>,
    /// The listed names, in the order in which they were listed.
    listed: Vec<Index>,
}

/// A name that has an id.
#[derive(Clone, Debug, PartialEq, Eq)]
struct KnownName {
    display: Arc<str>,
    key: Arc<str>,
    listed: bool,
}

impl Names {
    /// Records the name that the entry `id` introduces.
    pub(super) fn introduce(&mut self, id: Index, name: &Text) {
        let Some(Name { display, key }) = Name::of_text(name) else {
            // A later entry deletes the account. Until that entry is applied, the user has no name.
            let known = KnownName { display: Name::DELETED_USER.into(), key: "".into(), listed: false };
            self.by_id.insert(id, known);
            return;
        };
        let display: Arc<str> = display.into();
        let key: Arc<str> = if *key == *display { Arc::clone(&display) } else { key.into() };
        for spelling in [&key, &display] {
            self.spellings.entry(Arc::clone(spelling)).or_insert(id);
        }
        self.by_id.insert(id, KnownName { display, key, listed: false });
    }

    /// Records the name that the entry `id` introduces as another name of `of`.
    pub(super) fn introduce_alias(&mut self, id: Index, name: &Text, of: Index) {
        self.introduce(id, name);
        self.spellings.values_mut().filter(|known| **known == id).for_each(|known| *known = of);
    }

    /// Frees a name. A later user of the name gets another id.
    pub(super) fn release_name(&mut self, id: Index) {
        self.by_id.remove(&id);
        self.spellings.retain(|_, of| *of != id);
        self.listed.retain(|listed| *listed != id);
    }

    /// Whether that account or channel was deleted.
    pub(super) fn is_deleted(&self, id: Index) -> bool {
        id != 0 && !self.by_id.contains_key(&id)
    }

    /// Removes the names introduced up to the entry `last`.
    pub(super) fn prune_up_to(&mut self, last: Index) {
        if self.by_id.first_key_value().is_some_and(|(id, _)| *id <= last) {
            self.by_id.retain(|id, _| *id > last);
            self.spellings.retain(|_, id| *id > last);
        }
    }

    /// Adds the name to the list that users see.
    pub(super) fn list(&mut self, id: Index) {
        if let Some(known) = self.by_id.get_mut(&id)
            && !std::mem::replace(&mut known.listed, true)
        {
            self.listed.push(id);
        }
    }

    /// The id of a name, in any spelling.
    pub(super) fn find(&self, name: &Name) -> Option<Index> {
        self.spellings.get(name.key.as_str()).or_else(|| self.spellings.get(name.display.as_str())).copied()
    }

    /// The ids of the names with a spelling that begins so.
    pub(super) fn beginning_with(&self, beginning: &str) -> impl Iterator<Item = Index> {
        let later = self.spellings.range::<str, _>((Bound::Included(beginning), Bound::Unbounded));
        later.take_while(move |(spelling, _)| spelling.starts_with(beginning)).map(|(_, id)| *id)
    }

    pub(super) fn find_listed(&self, name: &Name) -> Option<Index> {
        self.find(name).filter(|id| self.by_id[id].listed)
    }

    /// The display name.
    pub(super) fn display(&self, id: Index) -> &str {
        let unknown = if id == 0 { "" } else { Name::DELETED_USER };
        self.by_id.get(&id).map_or(unknown, |known| &known.display)
    }

    pub(super) fn name(&self, id: Index) -> Name {
        Name { display: self.display(id).to_owned(), key: self.key(id).to_owned() }
    }

    /// The key of the name; empty for none.
    pub(super) fn key(&self, id: Index) -> &str {
        self.by_id.get(&id).map_or("", |known| &known.key)
    }

    pub(super) fn is_listed(&self, id: Index) -> bool {
        self.by_id.get(&id).is_some_and(|known| known.listed)
    }

    /// Returns `refusal` if the name is not listed.
    pub(super) fn require(&self, name: &NameRef, refusal: Refusal) -> Result<(), Refusal> {
        if self.is_listed(name.id(0)) { Ok(()) } else { Err(refusal) }
    }

    /// The ids of all listed names, in the order in which they were listed.
    pub(super) fn listed(&self) -> impl Iterator<Item = Index> {
        self.listed.iter().copied()
    }

    /// The ids above `id` of all listed names, ascending.
    pub(super) fn listed_after(&self, id: Index) -> impl Iterator<Item = Index> {
        let later = self.by_id.range((Bound::Excluded(id), Bound::Unbounded));
        later.filter(|(_, known)| known.listed).map(|(id, _)| *id)
    }

    /// The display names of all listed names, in the order in which they were listed.
    pub(super) fn iter(&self) -> impl ExactSizeIterator<Item = &str> + DoubleEndedIterator {
        self.listed.iter().map(|id| self.display(*id))
    }
}
