use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{Act, Consequences, Effects, Matter, Scene};
use crate::chat::operation::{ApplyContext, Field, OperationHandler, OperationReply, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::views::Change;
use crate::chat::{ChatState, Refusal};
use crate::log::{Name, NameKind, NameRef};

/// Leaves a channel. This is allowed even for a user who has not joined it. A user who leaves a private
/// channel has to be invited again. Its last active member can only delete it.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct Leave {
    /// Must exist and be visible to the author.
    pub channel: NameRef,
}

impl OperationHandler for Leave {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Authenticated,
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
        vec![Field::ExistingName(NameKind::Channel, "channel", &mut self.channel)]
    }

    fn effects(&self, author: &NameRef) -> Effects {
        let membership = Matter::Membership.of_user(author).in_channel(&self.channel);
        let effects = Effects::new().revokes(membership.clone());
        // Somebody who has removed others since may be the last who can read the channel.
        let moderation = Matter::Moderation.of_user(author).in_channel(&self.channel);
        effects.clone().or_if_private(effects.requires(membership).yields_to(moderation))
    }
}

impl Rule for Leave {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        chat.user_names().require(&NameRef::ById(context.author), Refusal::NoSuchUser)?;
        // A banned user may leave, too.
        chat.channels.names.require(&self.channel, Refusal::NoSuchChannel)?;
        let channel = self.channel.id(context.index);
        // Its author may have become a guest since.
        let was_public = context.is_restored && chat.may_read(None, channel);
        if !was_public && !chat.may_read(Some(context.author), channel) {
            return Err(Refusal::NoSuchChannel);
        }
        if !context.is_imported && chat.is_last_member(context.author, channel) {
            return Err(Refusal::LastInChannel);
        }
        if chat.is_member(context.author, channel) {
            chat.note(Change::Left { user: context.author, channel, by: None });
        }
        chat.leave(context.author, channel, context.index);
        Ok(())
    }

    fn answer(&self, chat: &ChatState, author: &Name) -> OperationReply {
        OperationReply::channel(chat, &self.channel, author)
    }
}

impl Consequences for Leave {
    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        if !scene.chat.may_read(None, scene.id(&self.channel)) {
            return Some(format!(
                "{} left the private channel #{}",
                scene.author(),
                scene.channel(&self.channel)
            ));
        }
        scene
            .chat
            .is_guest(scene.context.author)
            .then(|| format!("the guest {} left #{}", scene.author(), scene.channel(&self.channel)))
    }

    fn audited_act(&self, _: Scene<'_>) -> Option<Act> {
        None
    }
}
