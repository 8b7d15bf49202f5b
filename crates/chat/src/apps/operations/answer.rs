use papo_protocol::log::ErasableData;
use papo_protocol::operation::AnswerInteraction;
use papo_protocol::{ANSWER_TIME, InteractionKind, InteractionState, Refusal};

use crate::ChatState;
use crate::apps::answers::KeptAnswer;
use crate::apps::interactions::LIFETIME;
use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};

impl Rule for AnswerInteraction {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        if context.is_imported {
            return Err(Refusal::Denied);
        }
        let interaction = chat.interaction_for(context.author, self.interaction)?;
        if self.claim {
            return chat.claim_interaction(self.interaction, context.time);
        }
        let root = chat.submitted_view(self.interaction).map(|view| view.stack.root);
        let (kind, is_wanted, lifetime) = match self.options {
            Some(_) => (InteractionKind::Suggest, interaction.state == InteractionState::Waiting, LIFETIME),
            None => (InteractionKind::Submit, root.is_some() && !self.clear, ANSWER_TIME),
        };
        if interaction.kind != Some(kind) {
            return Err(Refusal::NoSuchInteraction);
        }
        if is_wanted {
            let kept = KeptAnswer {
                entry: context.index,
                view: interaction.view,
                until: context.time.plus(lifetime),
            };
            chat.apps.answers.insert(self.interaction, kept);
        } else {
            chat.erasures.push(ErasableData::Text(context.index));
        }
        chat.answer_interaction(self.interaction);
        if let Some(root) = root.filter(|_| self.clear) {
            chat.close_modal(root);
        }
        Ok(())
    }
}

impl NoConsequences for AnswerInteraction {}
