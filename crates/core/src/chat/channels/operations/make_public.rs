use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::group::CreateGroup;
use crate::chat::accounts::roles::OPERATOR;
use crate::chat::consequences::{Act, AuditAction, Consequences, Effects, Matter, Scene};
use crate::chat::operation::{ApplyContext, ConversationRef, Field, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, Refusal};
use crate::log::{Index, NameKind, NameRef};

/// Makes a private channel public for good, with its whole history. Only for operators.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct MakePublic {
    /// The channel, which is neither a group nor an imported private conversation.
    pub channel: NameRef,
}

impl MakePublic {
    /// The name on the wire.
    pub const WIRE_NAME: &str = "make_public";

    /// The request for this channel.
    pub const fn new(channel: NameRef) -> Self {
        Self { channel }
    }
}

impl OperationHandler for MakePublic {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Operator,
            author_key: "user",
            gives_a_session: false,
            for_guests: false,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: true,
            is_logged: true,
        }
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        vec![Field::ExistingName(NameKind::Channel, "channel", &mut self.channel)]
    }

    fn conversation(&self) -> Option<ConversationRef<'_>> {
        Some(ConversationRef::Channel(&self.channel))
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new().grants(Matter::Visibility.of_channel(&self.channel))
    }
}

impl Rule for MakePublic {
    /// An imported private conversation that does not have the size of a group is a private channel. Only its first name shows that.
    fn check_texts(&self, chat: &ChatState, author: Index) -> Result<(), Refusal> {
        if author != OPERATOR {
            return Err(Refusal::Denied);
        }
        let channel = self.channel.name().and_then(|name| chat.channels.names.find(name));
        let channel = channel.ok_or(Refusal::NoSuchChannel)?;
        if !chat.may_read(None, channel) && CreateGroup::is_drawn_name(chat.channels.names.display(channel)) {
            return Err(Refusal::PrivateConversation);
        }
        Ok(())
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require(context.author == OPERATOR)?;
        chat.channels.names.require(&self.channel, Refusal::NoSuchChannel)?;
        let channel = self.channel.id(context.index);
        if chat.is_group(channel) {
            return Err(Refusal::PrivateConversation);
        }
        let Some(access) = chat.channels.access.get_mut(&channel).filter(|access| access.is_private) else {
            // A backup and the chat may both have opened it.
            return if context.is_restored { Ok(()) } else { Err(Refusal::AlreadyPublic) };
        };
        access.is_private = false;
        access.opened_at = Some(context.index);
        chat.channels.private_topics.open_channel(channel, context.index);
        Ok(())
    }
}

impl Consequences for MakePublic {
    fn withdrawal(&self, _: Scene<'_>) -> Option<String> {
        None
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        Some(Act { is_private: false, ..scene.act(AuditAction::MakePublic) })
    }
}
