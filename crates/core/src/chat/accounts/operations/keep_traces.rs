use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::NoConsequences;
use crate::chat::consequences::{Effects, Matter};
use crate::chat::operation::{ApplyContext, Field, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, Refusal};
use crate::log::{Index, NameRef, Text};

/// Keeps the hashes by which the author is still recognised. A servidor writes this before they erase their address or their account.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct KeepTraces {
    /// The hashes.
    pub traces: Option<Text>,
}

impl KeepTraces {
    /// The name on the wire.
    pub const WIRE_NAME: &str = "keep_traces";

    /// What to write before the user erases their own address, if anything.
    pub fn before_erasing_address(chat: &ChatState, user: Index) -> Option<Self> {
        chat.email(user).and_then(|_| Self::of(chat, user))
    }

    /// What to write before the user deletes their own account, if anything.
    pub fn before_deleting(chat: &ChatState, user: Index) -> Option<Self> {
        Self::of(chat, user).filter(|_| chat.must_be_remembered(user))
    }

    fn of(chat: &ChatState, user: Index) -> Option<Self> {
        let traces = chat.traces_to_keep(user)?;
        (traces.as_str() != Some(chat.erased_traces(user))).then_some(Self { traces: Some(traces) })
    }
}

impl OperationHandler for KeepTraces {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Servidor,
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

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        self.traces.iter_mut().map(|traces| Field::Text("traces", traces)).collect()
    }

    fn effects(&self, author: &NameRef) -> Effects {
        Effects::new()
            .sets(Matter::Traces.of_user(author))
            .to(self.traces.as_ref().and_then(Text::as_str).unwrap_or_default())
            .yields_to(Matter::Email.of_user(author))
    }
}

impl Rule for KeepTraces {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require(true)?;
        chat.user_names().require(&NameRef::ById(context.author), Refusal::NoSuchUser)?;
        chat.set_erased_traces(context.author, context.index, self.traces.as_ref());
        Ok(())
    }
}

impl NoConsequences for KeepTraces {}
