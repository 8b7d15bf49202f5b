use std::collections::BTreeMap;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::Control;
use crate::consequences::Effects;
use crate::layout::Choice;
use crate::log::{Index, NameRef, Text};
use crate::operation::invalid::require;
use crate::operation::{Field, InvalidKey, OperationFacts, OperationHandler, Requester};

/// Like `acknowledge`, with the answer of the author, a bot, to a submission or to a request for suggestions.
///
/// Only the first answer to a submission counts. The person reads `errors` and `options` with `interaction_state`.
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
    /// The message for each input that the bot has refused.
    pub fn parsed_errors(&self) -> Option<BTreeMap<String, String>> {
        serde_json::from_str(self.errors.as_ref()?.as_str()?).ok()
    }

    /// The options that the bot offers; `None` if they are unreadable or too many.
    pub fn parsed_options(&self) -> Option<Vec<Choice>> {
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
