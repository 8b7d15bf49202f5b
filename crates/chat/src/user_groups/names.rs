//! The groups that a directory or the file has created, and their names.

use std::collections::BTreeMap;

use papo_protocol::GroupId;
use papo_protocol::accounts::directory::fold_user_name;
use papo_protocol::log::{ErasableData, Index, Text};
use serde::{Deserialize, Serialize};

use crate::accounts::is_same_user_name;
use crate::erasable_text::{ErasableText, Texts};
use crate::shortlist::Shortlist;

const KEYS: [&str; 2] = ["name", "external_id"];

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct GroupNames {
    /// The name and the external id, which are in one entry.
    texts: BTreeMap<GroupId, [ErasableText; 2]>,
    by_entry: BTreeMap<Index, GroupId>,
    /// Finds those entries by their folded texts.
    #[serde(skip)]
    shortlist: Shortlist,
}

impl GroupNames {
    /// Reads the texts that a snapshot lacks.
    pub(super) fn load(&mut self, source: &mut Texts<'_>) -> Option<()> {
        for texts in self.texts.values_mut() {
            texts.iter_mut().zip(KEYS).try_for_each(|(text, key)| source.fill(text, key))?;
            index(&mut self.shortlist, texts);
        }
        Some(())
    }

    /// Stores the texts of the entry `entry`. Call [`remove`](Self::remove) first.
    pub(super) fn insert(&mut self, group: GroupId, entry: Index, texts: [Option<&Text>; 2]) {
        let texts = texts.map(|text| ErasableText::new(entry, text.unwrap_or(&"".into())));
        index(&mut self.shortlist, &texts);
        self.by_entry.insert(entry, group);
        self.texts.insert(group, texts);
    }

    /// Returns what must be erased.
    pub(super) fn remove(&mut self, group: GroupId) -> Option<ErasableData> {
        let [name, _] = self.texts.remove(&group)?;
        self.by_entry.remove(&name.set);
        self.shortlist.remove(name.set);
        Some(ErasableData::Text(name.set))
    }

    pub(super) fn has(&self, group: GroupId) -> bool {
        self.texts.contains_key(&group)
    }

    pub(super) fn ids(&self) -> impl ExactSizeIterator<Item = GroupId> {
        self.texts.keys().copied()
    }

    pub(super) fn name(&self, group: GroupId) -> Option<&str> {
        self.texts.get(&group).map(|[name, _]| &*name.text)
    }

    pub(super) fn external_id(&self, group: GroupId) -> Option<&str> {
        self.texts.get(&group).map(|[_, id]| &*id.text).filter(|id| !id.is_empty())
    }

    /// Every group with this name or external id, and perhaps others.
    pub(super) fn candidates(&self, text: &str) -> impl Iterator<Item = GroupId> {
        self.shortlist.find(&fold_user_name(text)).filter_map(|entry| self.by_entry.get(&entry).copied())
    }

    /// The groups with this name, in any case.
    pub(super) fn named(&self, wanted: &str) -> impl Iterator<Item = GroupId> {
        self.candidates(wanted)
            .filter(|id| self.name(*id).is_some_and(|name| is_same_user_name(name, wanted)))
    }
}

fn index(shortlist: &mut Shortlist, texts: &[ErasableText; 2]) {
    let folded = texts.each_ref().map(|text| fold_user_name(&text.text));
    shortlist.set(texts[0].set, folded.iter().map(String::as_str).filter(|text| !text.is_empty()));
}
