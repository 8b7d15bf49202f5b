use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::apps::commands::normalize_name;
use crate::consequences::Effects;
use crate::log::{Index, NameRef, Text};
use crate::messages::operations::target;
use crate::operation::invalid::require;
use crate::operation::{Field, InvalidKey, OperationFacts, OperationHandler, Requester};

/// Runs the command of a bot. Only that bot learns of it, and only within two minutes.
///
/// The bot learns the conversation only if it may read it.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct RunCommand {
    /// The name of the command.
    pub name: String,
    /// What follows the name.
    pub text: Option<Text>,
    /// The channel in which it is run.
    pub channel: Option<NameRef>,
    /// The other person of a private conversation, if there is no channel.
    pub dst: Option<NameRef>,
    /// The root of the thread in which the answer is to appear.
    pub thread: Option<Index>,
}

impl RunCommand {
    /// The request, which still needs `channel` or `dst`.
    pub fn new(name: &str, text: Option<Text>) -> Self {
        Self { name: name.to_owned(), text, channel: None, dst: None, thread: None }
    }
}

impl OperationHandler for RunCommand {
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
        let mut fields = target::fields(&mut self.channel, &mut self.dst);
        fields.extend(self.text.as_mut().map(|text| Field::Text("text", text)));
        fields
    }

    fn check(&mut self, _: bool) -> Result<(), InvalidKey> {
        normalize_name(&mut self.name)?;
        self.text.take_if(|text| text.is_empty());
        self.dst.take_if(|_| self.channel.is_some());
        require(
            self.channel.is_some() || self.dst.is_some(),
            "channel",
            "informado, ou então `dst`",
            "given, or else `dst`",
        )
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new()
    }
}
