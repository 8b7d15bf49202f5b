use std::collections::{BTreeMap, BTreeSet};
use std::ops::Bound;
use std::sync::Arc;

use papo_protocol::Refusal;
use papo_protocol::log::{Index, Name, NameKind, NameRef, Text};
use serde::{Deserialize, Serialize, Serializer};

use crate::erasable_text::Texts;

/// The names of users, or those of channels, by id.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
pub(super) struct Names {
    by_id: BTreeMap<Index, KnownName>,
    /// By key and by displayed spelling: servidores with different Unicode tables may compute different keys
    /// for one spelling.
    #[serde(skip)]
    spellings: BTreeMap<Arc<str>, Index>,
    /// The spellings that lead to an id but are not those of its own name, such as a channel's later names.
    #[serde(skip)]
    other_spellings: BTreeSet<(Index, Arc<str>)>,
    /// The listed names, by their positions.
    #[serde(skip)]
    listed: BTreeMap<u32, Index>,
    #[serde(skip)]
    unlisted: BTreeSet<Index>,
    /// Only while a snapshot is read: to whom the key and the displayed spelling of a name lead, if not both to itself.
    redirected: BTreeMap<Index, [Option<Index>; 2]>,
}

/// Leaves out the names themselves, which are erasable.
impl Serialize for Names {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let owners = |known: &KnownName| known.spellings().map(|it| self.spellings.get(it).copied());
        let all = self.by_id.iter().map(|(id, known)| (*id, owners(known)));
        let redirected: BTreeMap<_, _> = all.filter(|(id, owners)| *owners != [Some(*id); 2]).collect();
        (&self.by_id, redirected).serialize(serializer)
    }
}

/// A name that has an id.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct KnownName {
    #[serde(skip)]
    display: Arc<str>,
    #[serde(skip)]
    key: Arc<str>,
    /// If it is listed: a number that is higher for names that were listed later.
    position: Option<u32>,
}

impl KnownName {
    fn new(name: &Text) -> Self {
        let Some(Name { display, key }) = Name::of_text(name) else {
            // A later entry deletes the account. Until that entry is applied, the user has no name.
            return Self { display: Name::DELETED_USER.into(), key: "".into(), position: None };
        };
        let display: Arc<str> = display.into();
        let key: Arc<str> = if *key == *display { Arc::clone(&display) } else { key.into() };
        Self { display, key, position: None }
    }

    fn spellings(&self) -> [&Arc<str>; 2] {
        [&self.key, &self.display]
    }
}

impl Names {
    /// Records the name that the entry `id` introduces.
    pub(super) fn introduce(&mut self, id: Index, name: &Text) {
        self.introduce_alias(id, name, id);
    }

    /// Records the name that the entry `id` introduces as another name of `of`.
    pub(super) fn introduce_alias(&mut self, id: Index, name: &Text, of: Index) {
        let known = KnownName::new(name);
        let spellings = known.spellings().map(Arc::clone);
        self.by_id.insert(id, known);
        self.unlisted.insert(id);
        for spelling in spellings.into_iter().filter(|_| name.as_str().is_some()) {
            if !self.spellings.contains_key(&spelling) {
                self.add_spelling(spelling, of);
            }
        }
    }

    fn add_spelling(&mut self, spelling: Arc<str>, id: Index) {
        if !self.by_id.get(&id).is_some_and(|known| known.spellings().contains(&&spelling)) {
            self.other_spellings.insert((id, Arc::clone(&spelling)));
        }
        self.spellings.insert(spelling, id);
    }

    /// Reads the names that a snapshot lacks.
    pub(super) fn load(&mut self, kind: NameKind, texts: &mut Texts<'_>) -> Option<()> {
        let mut redirected = Vec::new();
        for (id, known) in &mut self.by_id {
            let name = texts.name(kind, *id)?;
            *known = KnownName { position: known.position, ..KnownName::new(&name) };
            match known.position {
                Some(position) => _ = self.listed.insert(position, *id),
                None => _ = self.unlisted.insert(*id),
            }
            let owners = self.redirected.remove(id).unwrap_or([Some(*id); 2]);
            for (spelling, owner) in known.spellings().into_iter().zip(owners) {
                match owner.filter(|_| name.as_str().is_some()) {
                    Some(owner) if owner == *id => _ = self.spellings.insert(Arc::clone(spelling), owner),
                    Some(owner) => redirected.push((Arc::clone(spelling), owner)),
                    None => {}
                }
            }
        }
        redirected.into_iter().for_each(|(spelling, owner)| self.add_spelling(spelling, owner));
        Some(())
    }

    /// About how many bytes of memory they take, with the indexes that find them.
    pub(super) fn memory(&self) -> u64 {
        self.by_id.len() as u64 * 400
    }

    /// Frees a name. A later user of the name gets another id.
    pub(super) fn release_name(&mut self, id: Index) {
        let Some(known) = self.by_id.remove(&id) else { return };
        let of_id = (id, Arc::from(""))..(id + 1, Arc::from(""));
        let others = self.other_spellings.extract_if(of_id, |_| true).map(|(_, spelling)| spelling);
        for spelling in others.chain(known.spellings().map(Arc::clone)) {
            if self.spellings.get(&spelling) == Some(&id) {
                self.spellings.remove(&spelling);
            }
        }
        match known.position {
            Some(position) => _ = self.listed.remove(&position),
            None => _ = self.unlisted.remove(&id),
        }
    }

    /// Whether a name has this id.
    pub(super) fn has(&self, id: Index) -> bool {
        self.by_id.contains_key(&id)
    }

    /// Whether that account or channel was deleted.
    pub(super) fn is_deleted(&self, id: Index) -> bool {
        id != 0 && !self.has(id)
    }

    /// Removes the names introduced up to the entry `last`.
    pub(super) fn prune_up_to(&mut self, last: Index) {
        while let Some((&id, _)) = self.by_id.first_key_value().filter(|(id, _)| **id <= last) {
            self.release_name(id);
        }
    }

    /// Adds the name to the list that users see.
    pub(super) fn list(&mut self, id: Index) {
        if let Some(known) = self.by_id.get_mut(&id)
            && self.unlisted.remove(&id)
        {
            let position = self.listed.last_key_value().map_or(0, |(last, _)| last + 1);
            known.position = Some(position);
            self.listed.insert(position, id);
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
        self.find(name).filter(|id| self.is_listed(*id))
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
        self.by_id.get(&id).is_some_and(|known| known.position.is_some())
    }

    /// Returns `refusal` if the name is not listed.
    pub(super) fn require(&self, name: &NameRef, refusal: Refusal) -> Result<(), Refusal> {
        if self.is_listed(name.id(0)) { Ok(()) } else { Err(refusal) }
    }

    /// The ids of all listed names, in the order in which they were listed.
    pub(super) fn listed(&self) -> impl Iterator<Item = Index> {
        self.listed.values().copied()
    }

    /// The same for only these ids, each once.
    pub(super) fn listed_among(&self, ids: impl IntoIterator<Item = Index>) -> Vec<Index> {
        let positioned = ids.into_iter().filter_map(|id| Some((self.by_id.get(&id)?.position?, id)));
        positioned.collect::<BTreeMap<_, _>>().into_values().collect()
    }

    pub(super) fn unlisted(&self) -> impl Iterator<Item = Index> {
        self.unlisted.iter().copied()
    }

    /// The ids above `id` of all listed names, ascending.
    pub(super) fn listed_after(&self, id: Index) -> impl Iterator<Item = Index> {
        let later = self.by_id.range((Bound::Excluded(id), Bound::Unbounded));
        later.filter(|(_, known)| known.position.is_some()).map(|(id, _)| *id)
    }

    /// The highest id below `id` of a listed name.
    pub(super) fn listed_before(&self, id: Index) -> Option<Index> {
        self.by_id.range(..id).rfind(|(_, known)| known.position.is_some()).map(|(id, _)| *id)
    }

    /// The display names of all listed names, in the order in which they were listed.
    pub(super) fn iter(&self) -> impl ExactSizeIterator<Item = &str> + DoubleEndedIterator {
        self.listed.values().map(|id| self.display(*id))
    }
}
