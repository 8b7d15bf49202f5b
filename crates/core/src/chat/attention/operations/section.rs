use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{Act, Consequences, Effects, Matter, Ruling, Scene};
use crate::chat::erasable_text::ErasableText;
use crate::chat::operation::invalid::{InvalidKey, normalize_line, require};
use crate::chat::operation::{ApplyContext, Field, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::views::Change;
use crate::chat::{ChatState, Refusal};
use crate::log::{ErasableData, Index, NameRef, Text};

const MAX_SECTIONS: usize = 50;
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
        let order = Matter::SectionOrder.of_user(author);
        let mut effects = Effects::new().confidential();
        let Some(section) = self.section else { return effects.also(Ruling::Set, order) };
        if self.remove {
            return effects.ends(Matter::Existence.of_entry(section)).also(Ruling::Set, order);
        }
        if self.name.is_some() || self.position.is_none() {
            effects = effects.sets(Matter::SectionName.of_user(author).at(section));
        }
        if self.position.is_some() {
            effects = effects.sets(order);
        }
        effects.also(Ruling::Grant, Matter::Existence.of_entry(section))
    }
}

impl Rule for SetSection {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let own = chat.attention.personal.entry(context.author).or_default();
        let name = ErasableText::new(context.index, self.name.as_ref().unwrap_or(&"".into()));
        let at = match self.section {
            Some(id) => own.position_of_section(id)?,
            None if own.sections.len() >= MAX_SECTIONS => return Err(Refusal::TooManySections),
            None => {
                own.sections.push((context.index, name.clone()));
                own.sections.len() - 1
            }
        };
        let (id, mut kept) = own.sections.remove(at);
        if self.section.is_some() && self.name.is_some() {
            chat.erasures.push(ErasableData::Text(std::mem::replace(&mut kept, name).set));
        }
        if self.remove {
            chat.erasures.push(ErasableData::Text(kept.set));
            own.arranged.retain(|_, placement| {
                placement.section.take_if(|section| *section == id);
                !placement.is_default()
            });
        } else {
            let position = self.position.map_or(at, |position| own.sections.len().min(position as usize));
            own.sections.insert(position, (id, kept));
        }
        chat.note(Change::Preferences { user: context.author });
        Ok(())
    }
}

impl Consequences for SetSection {
    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        let erases_name = self.section.is_some() && (self.remove || self.name.is_some());
        erases_name.then(|| format!("{} renamed or removed a section of their sidebar", scene.author()))
    }

    fn audited_act(&self, _: Scene<'_>) -> Option<Act> {
        None
    }
}
