use papo_protocol::log::ErasableData;
use papo_protocol::operation::AnswerInteraction;
use papo_protocol::{ANSWER_TIME, InteractionKind, InteractionState, Refusal};

use crate::apps::answers::KeptAnswer;
use crate::apps::interactions::LIFETIME;
use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, apps};

impl Rule for AnswerInteraction {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        if context.is_imported {
            return Err(Refusal::Denied);
        }
        let interaction = chat.apps.interaction_for(context.author, self.interaction)?;
        if self.claim {
            return chat.apps.claim_interaction(self.interaction, context.time);
        }
        let root = chat.apps.submitted_view(self.interaction).map(|view| view.stack.root);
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
        apps::answer_interaction(chat, self.interaction);
        if let Some(root) = root.filter(|_| self.clear) {
            apps::close_modal(chat, root);
        }
        Ok(())
    }
}

impl NoConsequences for AnswerInteraction {}
