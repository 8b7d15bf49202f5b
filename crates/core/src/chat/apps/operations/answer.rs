use std::collections::BTreeMap;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::apps::answers::KeptAnswer;
use crate::chat::apps::interactions::{ANSWER_TIME, InteractionKind, LIFETIME};
use crate::chat::consequences::Effects;
use crate::chat::consequences::NoConsequences;
use crate::chat::layout::Choice;
use crate::chat::operation::invalid::require;
use crate::chat::operation::{ApplyContext, Field, InvalidKey, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, Control, InteractionState, Refusal};
use crate::log::{ErasableData, Index, NameRef, Text};

/// Like `acknowledge`, with the answer of the author, a bot, to a submission or to a request for suggestions.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct AnswerInteraction {
    /// The index of the interaction.
    pub interaction: Index,
    /// A sentence for each `block_id` that is at fault, as a JSON text. The modal stays open.
    pub errors: Option<Text>,
    /// Up to 100 suggestions with `label` and `value`, as a JSON text.
    pub options: Option<Text>,
    /// Whether the submitted modal and all under it are closed.
    #[serde(default)]
    pub clear: bool,
    /// Instead of answering, reserves any interaction. That succeeds once, so that a bot which gets it twice can carry it out once.
    #[serde(default)]
    pub claim: bool,
}

impl AnswerInteraction {
    pub(in crate::chat::apps) fn parsed_errors(&self) -> Option<BTreeMap<String, String>> {
        serde_json::from_str(self.errors.as_ref()?.as_str()?).ok()
    }

    pub(in crate::chat::apps) fn parsed_options(&self) -> Option<Vec<Choice>> {
        let options: Vec<Choice> = serde_json::from_str(self.options.as_ref()?.as_str()?).ok()?;
        (options.len() <= Control::MAX_COUNT).then_some(options)
    }
}

impl OperationHandler for AnswerInteraction {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Authenticated,
            author_key: "user",
            gives_a_session: false,
            for_guests: true,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: false,
            is_logged: false,
        }
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        let texts = [("errors", &mut self.errors), ("options", &mut self.options)];
        texts.into_iter().filter_map(|(key, text)| Some(Field::Text(key, text.as_mut()?))).collect()
    }

    fn check(&mut self, _: bool) -> Result<(), InvalidKey> {
        match (&self.errors, &self.options, self.clear, self.claim) {
            (Some(_), None, false, false) => require(
                self.parsed_errors().is_some(),
                "errors",
                r#"um texto JSON como {"block_id": "frase"}"#,
                r#"a JSON text such as {"block_id": "sentence"}"#,
            ),
            (None, Some(_), false, false) => require(
                self.parsed_options().is_some(),
                "options",
                "o texto JSON de até 100 opções com `label` e `value`",
                "the JSON text of up to 100 options with `label` and `value`",
            ),
            (None, None, true, false) | (None, None, false, true) => Ok(()),
            _ => Err(InvalidKey {
                key: "errors",
                portuguese: "informado sozinho, ou então só `options`, `clear` ou `claim`",
                english: "given alone, or else only `options`, `clear` or `claim`",
            }),
        }
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new()
    }
}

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
