//! The title, the department and the telephone number of each person.

use std::collections::BTreeMap;

use papo_protocol::log::{ErasableData, Index, Text};
use papo_protocol::{Profile, ProfileField};
use serde::{Deserialize, Serialize};

use crate::ChatState;
use crate::erasable_text::{ErasableText, Texts};

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct ProfileFields(BTreeMap<Index, BTreeMap<ProfileField, ErasableText>>);

impl ProfileFields {
    /// Reads the values that a snapshot lacks.
    pub(super) fn load(&mut self, texts: &mut Texts<'_>) -> Option<()> {
        self.0.values_mut().flat_map(BTreeMap::values_mut).try_for_each(|value| texts.fill(value, "value"))
    }

    pub(crate) fn stored(&self, user: Index) -> impl Iterator<Item = (ProfileField, &ErasableText)> {
        self.0.get(&user).into_iter().flatten().map(|(field, value)| (*field, value))
    }

    pub(crate) fn values(&self, user: Index) -> impl Iterator<Item = (ProfileField, &str)> {
        self.stored(user).map(|(field, value)| (field, &*value.text)).filter(|(_, value)| !value.is_empty())
    }

    pub(crate) fn value(&self, user: Index, wanted: ProfileField) -> Option<&str> {
        self.values(user).find_map(|(field, value)| (field == wanted).then_some(value))
    }

    pub(crate) fn profile(&self, user: Index) -> Profile {
        self.values(user).map(|(field, value)| (field, value.to_owned())).collect()
    }
}

/// Gives a field the value in the entry `index`, or removes it.
pub(super) fn set_profile_field(
    chat: &mut ChatState,
    user: Index,
    field: ProfileField,
    index: Index,
    value: Option<&Text>,
) {
    let fields = chat.accounts.profile_fields.0.entry(user).or_default();
    let before = match value {
        Some(value) => fields.insert(field, ErasableText::new(index, value)),
        None => fields.remove(&field),
    };
    if fields.is_empty() {
        chat.accounts.profile_fields.0.remove(&user);
    }
    chat.erasures.extend(before.map(|value| ErasableData::Text(value.set)));
    chat.accounts.reindex_spelling(user);
}

pub(super) fn erase_profile_fields(chat: &mut ChatState, user: Index) {
    let values = chat.accounts.profile_fields.0.remove(&user).unwrap_or_default().into_values();
    chat.erasures.extend(values.map(|value| ErasableData::Text(value.set)));
    chat.accounts.reindex_spelling(user);
}
