use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{ConflictKey, Effects, MergeRule};
use crate::log::{Index, NameRef, Text};
use crate::operation::invalid::{InvalidKey, normalize_line, require};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};

const MAX_NAME: usize = 64;

/// Makes, renames, moves or removes a section of the author's sidebar. The id of a new one is the `index` of the answer.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct SetSection {
    /// Its id; absent for a new one.
    pub section: Option<Index>,
    /// Its name, of up to 64 characters. The previous one is erased.
    pub name: Option<Text>,
    /// Its place among the sections, from 0. A new one is the last by default.
    pub position: Option<u32>,
    /// Whether it is removed. Its conversations stay.
    pub remove: bool,
}

impl OperationHandler for SetSection {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Authenticated,
            author_key: "user",
            gives_a_session: false,
            for_guests: true,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: true,
            is_logged: false,
        }
    }

    fn check(&mut self, is_restored: bool) -> Result<(), InvalidKey> {
        require(
            !self.remove || self.section.is_some(),
            "section",
            "o id de uma seção",
            "the id of a section",
        )?;
        // A backup lacks a name that was replaced.
        let is_optional = self.section.is_some() || is_restored;
        let fits =
            normalize_line(&mut self.name).map_or(is_optional, |length| (1..=MAX_NAME).contains(&length));
        require(fits, "name", "um nome de 1 a 64 caracteres", "a name of 1 to 64 characters")
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        self.name.iter_mut().map(|name| Field::Text("name", name)).collect()
    }

    fn references_mut(&mut self) -> Vec<&mut Index> {
        self.section.iter_mut().collect()
    }

    fn effects(&self, author: &NameRef) -> Effects {
        let order = ConflictKey::SectionOrder.of_user(author);
        let mut effects = Effects::new().confidential();
        let Some(section) = self.section else { return effects.also(MergeRule::Set, order) };
        if self.remove {
            return effects.ends(ConflictKey::Existence.of_entry(section)).also(MergeRule::Set, order);
        }
        if self.name.is_some() || self.position.is_none() {
            effects = effects.sets(ConflictKey::SectionName.of_user(author).at(section));
        }
        if self.position.is_some() {
            effects = effects.sets(order);
        }
        effects.also(MergeRule::Grant, ConflictKey::Existence.of_entry(section))
    }
}
