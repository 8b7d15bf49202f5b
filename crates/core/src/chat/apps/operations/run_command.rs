use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::apps::commands::normalize_name;
use crate::chat::apps::interactions::Interaction;
use crate::chat::consequences::Effects;
use crate::chat::consequences::NoConsequences;
use crate::chat::messages::operations::target;
use crate::chat::operation::invalid::require;
use crate::chat::operation::{ApplyContext, Field, InvalidKey, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, Refusal};
use crate::log::{Index, NameRef, Text};

/// Runs the command of a bot. Only that bot learns of it, and only within two minutes.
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

impl Rule for RunCommand {
    /// The log cannot erase a name, and an unknown one may be anything that somebody has typed after a slash.
    fn check_texts(&self, chat: &ChatState, _: Index) -> Result<(), Refusal> {
        if chat.apps.commands.contains_key(&self.name) { Ok(()) } else { Err(Refusal::NoSuchCommand) }
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let bot = chat.apps.commands.get(&self.name).map(|command| command.bot);
        let bot = bot.filter(|bot| chat.may_use_bot(context.author, *bot)).ok_or(Refusal::NoSuchCommand)?;
        let conversation = target::conversation(self.channel.as_ref(), self.dst.as_ref());
        let interaction = Interaction {
            command: Some(self.name.clone()),
            thread: self.thread,
            ..chat.new_interaction(context, bot, conversation.ok_or(Refusal::NoSuchChannel)?)?
        };
        chat.add_interaction(context, interaction);
        Ok(())
    }
}

impl NoConsequences for RunCommand {}
