use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::ReportedState;
use crate::consequences::Effects;
use crate::log::{Index, NameRef, Text};
use crate::operation::invalid::require;
use crate::operation::{Color, Field, InvalidKey, OperationFacts, OperationHandler, Requester};

/// Tells the chat of a call to a hook, and of the state that the call has brought. The servidor posts or changes the message of that
/// state's key. Only a report that does neither is logged itself, without its texts.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(transparent)]
pub struct Report(pub Box<ReportFields>);

/// The fields of [`Report`]. They are boxed, because every entry in memory is as large as the largest operation.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct ReportFields {
    /// The state, unless the call has none.
    pub state: Option<ReportedState>,
    /// The colour of its message.
    pub color: Option<Color>,
    /// Its texts in English, or in the sender's own words.
    pub english: Option<Wording>,
    /// Its texts in Portuguese, if they differ.
    pub portuguese: Option<Wording>,
    /// The id of the hook. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub hook: u64,
    /// Set if the coordinator reports that no call has come. A client's value is ignored.
    #[schemars(skip)]
    pub silence: Option<Silence>,
}

/// How long a hook has had no call, while the chat was up without a break.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Silence {
    /// The entry that last began or measured it. A later one makes this report void.
    pub follows: Index,
    /// Its whole length so far.
    pub seconds: u32,
}

/// The texts of a report in one language.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct Wording {
    /// The whole message.
    pub message: Text,
    /// The reply that tells the message's thread what has changed.
    pub history: Text,
}

impl OperationHandler for Report {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Gateway,
            author_key: "user",
            gives_a_session: false,
            for_guests: false,
            for_tokens: true,
            fast_path: false,
            may_give_access: false,
            in_backups: false,
            is_logged: false,
        }
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        let keys = &mut *self.0;
        let wordings = keys.english.iter_mut().chain(&mut keys.portuguese);
        wordings
            .flat_map(|it| [Field::Text("message", &mut it.message), Field::Text("history", &mut it.history)])
            .collect()
    }

    fn check(&mut self, _: bool) -> Result<(), InvalidKey> {
        let Some(state) = &self.0.state else { return Ok(()) };
        let is_valid = state.key != ReportedState::SILENCE
            && state.firing.len().max(state.over.len()) <= ReportedState::MAX_SAMPLE;
        require(
            is_valid,
            "state",
            "um estado com `key` e listas de até 50 itens",
            "a state with a `key` and lists of up to 50 items",
        )?;
        require(self.0.english.is_some(), "english", "informado junto com `state`", "given with `state`")
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new()
    }
}
