use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::channels::permissions::ChannelAccess;
use crate::chat::consequences::{Act, AuditAction, Consequences, Effects, Matter, Origin, Scene};
use crate::chat::operation::{ApplyContext, Field, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, ConversationId, Refusal};
use crate::log::{NameKind, NameRef};

/// Creates a channel. It has no members yet, except the owner of a private one.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct CreateChannel {
    /// The name of the new channel.
    pub channel: NameRef,
    /// Whether only members see it: the author, and users who are invited.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub private: bool,
}

impl OperationHandler for CreateChannel {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Anybody,
            author_key: "user",
            gives_a_session: false,
            for_guests: false,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: true,
            is_logged: false,
        }
    }

    fn adjust(&self, facts: &mut OperationFacts) {
        facts.requester = if self.private { Requester::Authenticated } else { Requester::Anybody };
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        vec![Field::NewName(NameKind::Channel, "channel", &mut self.channel)]
    }

    fn effects(&self, _: &NameRef) -> Effects {
        let origin = if self.private { Origin::PrivateChannel } else { Origin::PublicChannel };
        // Restoring a public channel gives a namesake in the chat the backup's owner.
        Effects::new().introduces(origin, &self.channel).yields_to(Matter::Owner.of_channel(&self.channel))
    }
}

impl Rule for CreateChannel {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        // Bots and first visitors create public channels before the restore begins. Their owner is the backup's.
        if let NameRef::ById(channel) = self.channel
            && context.is_restored
            && !self.private
            && chat.may_read(None, channel)
        {
            let owner = if context.is_authenticated { context.author } else { 0 };
            chat.channels.access.entry(channel).or_default().owner = owner;
            return Ok(());
        }
        // The coordinator knew whether the name was free when it appended this.
        let NameRef::New(name) = &self.channel else { return Err(Refusal::ChannelExists) };
        let channel = context.index;
        chat.channels.names.introduce(channel, name);
        chat.channels.names.list(channel);
        if context.is_authenticated && context.author != 0 {
            let owner = context.author;
            let access = ChannelAccess { owner, is_private: self.private, ..ChannelAccess::default() };
            chat.channels.access.insert(channel, access);
        }
        if self.private {
            chat.add_member(context.author, channel);
            chat.channels.private_topics.change(ConversationId::Channel(channel), context.index);
        }
        Ok(())
    }
}

impl Consequences for CreateChannel {
    fn withdrawal(&self, _: Scene<'_>) -> Option<String> {
        None
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        let has_owner = scene.context.is_authenticated && scene.context.author != 0;
        has_owner.then(|| Act { is_private: self.private, ..scene.act(AuditAction::CreateChannel) })
    }
}
