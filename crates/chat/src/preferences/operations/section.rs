use papo_protocol::Refusal;
use papo_protocol::log::{ErasableData, Index, Text};
use papo_protocol::operation::SetSection;

use crate::ChatState;
use crate::consequences::{Act, Consequences, Context};
use crate::erasable_text::ErasableText;
use crate::operation::{ApplyContext, Rule};
use crate::views::Change;

const MAX_SECTIONS: usize = 50;

impl Rule for SetSection {
    fn check_texts(&self, chat: &ChatState, author: Index) -> Result<(), Refusal> {
        let Some(name) = self.name.as_ref().and_then(Text::as_str).map(str::to_lowercase) else {
            return Ok(());
        };
        let mut sections = chat.preferences.personal(author).sections.iter();
        let is_taken =
            sections.any(|(id, other)| self.section != Some(*id) && other.text.to_lowercase() == name);
        if is_taken { Err(Refusal::SectionExists) } else { Ok(()) }
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let own = chat.preferences.personal.entry(context.author).or_default();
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
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        let erases_name = self.section.is_some() && (self.remove || self.name.is_some());
        erases_name.then(|| format!("{} renamed or removed a section of their sidebar", context.author()))
    }

    fn audited_act(&self, _: Context<'_>) -> Option<Act> {
        None
    }
}
