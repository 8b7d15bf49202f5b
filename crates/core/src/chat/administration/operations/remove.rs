use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{Act, AuditAction, Consequences, Effects, Matter, Ruling, Scene};
use crate::chat::operation::{ApplyContext, ConversationRef, Field, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, Refusal};
use crate::log::{NameKind, NameRef};

/// Bans a user from a channel until they are invited again.
///
/// Without a channel, an administrator bans the user from the whole chat: sessions and password stop working.
/// `reactivate` or an invitation for the name ends the ban.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct Ban {
    /// The banned user.
    pub user: NameRef,
    /// The channel, which the author moderates.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub channel: Option<NameRef>,
}

impl OperationHandler for Ban {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Authenticated,
            author_key: "by",
            gives_a_session: false,
            for_guests: false,
            for_tokens: true,
            fast_path: false,
            may_give_access: true,
            in_backups: true,
            is_logged: true,
        }
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        let user = Field::ExistingName(NameKind::User, "user", &mut self.user);
        let channel =
            self.channel.as_mut().map(|name| Field::ExistingName(NameKind::Channel, "channel", name));
        [user].into_iter().chain(channel).collect()
    }

    fn conversation(&self) -> Option<ConversationRef<'_>> {
        self.channel.as_ref().map(ConversationRef::Channel)
    }

    fn effects(&self, author: &NameRef) -> Effects {
        let Some(channel) = &self.channel else { return Effects::new().with_deactivation(&self.user) };
        Effects::new()
            .revokes(Matter::Membership.of_user(&self.user).in_channel(channel))
            .revokes(Matter::Admission.of_user(&self.user).in_channel(channel))
            .also(Ruling::Set, Matter::Moderation.of_user(author).in_channel(channel))
    }
}

impl Rule for Ban {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let channel = self.channel.as_ref();
        let channel = channel.map(|channel| chat.require_moderator(context, channel)).transpose()?;
        chat.user_names().require(&self.user, Refusal::NoSuchUser)?;
        let user = self.user.id(context.index);
        let Some(channel) = channel else {
            let is_allowed = chat.accounts.is_admin(context.author) && !chat.accounts.is_admin(user);
            if !is_allowed && !context.is_restored {
                return Err(Refusal::Denied);
            }
            chat.deactivate(context, user);
            return Ok(());
        };
        // Owners cannot be banned, but can leave.
        let is_owner = chat.owner_of(channel) == Some(user);
        if !context.is_restored && (user == context.author || is_owner) {
            return Err(Refusal::Denied);
        }
        chat.ban(context, user, channel);
        chat.end_links_held_by(context, user);
        Ok(())
    }
}

impl Consequences for Ban {
    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        Some(match &self.channel {
            Some(channel) => {
                format!("{} was removed from #{}", scene.user(&self.user), scene.channel(channel))
            }
            None => format!("{} was deactivated", scene.user(&self.user)),
        })
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        let action = if self.channel.is_some() { AuditAction::RemoveMember } else { AuditAction::Deactivate };
        Some(scene.act(action))
    }
}
