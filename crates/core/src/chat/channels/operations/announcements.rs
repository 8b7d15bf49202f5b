use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{Act, AuditAction, AuditDetails, Consequences, Effects, Matter, Scene};
use crate::chat::operation::invalid::{InvalidKey, require};
use crate::chat::operation::{ApplyContext, ConversationRef, Field, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, Refusal};
use crate::log::{NameKind, NameRef};

/// Lets only some people post in a channel: those who manage it, its hooks, and those who are named. Everybody may react and reply.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct SetAnnouncements {
    /// The channel, which the author manages.
    pub channel: NameRef,
    /// Up to 50 others who may post. They replace those who were named before.
    #[serde(default)]
    pub users: Vec<NameRef>,
    /// Whether everybody may post again.
    #[serde(default)]
    pub remove: bool,
}

impl OperationHandler for SetAnnouncements {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Authenticated,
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

    fn check(&mut self, _: bool) -> Result<(), InvalidKey> {
        require(self.users.len() <= 50, "users", "uma lista de até 50 nomes", "a list of up to 50 names")
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        let users = self.users.iter_mut().map(|user| Field::ExistingName(NameKind::User, "users", user));
        [Field::ExistingName(NameKind::Channel, "channel", &mut self.channel)]
            .into_iter()
            .chain(users)
            .collect()
    }

    fn conversation(&self) -> Option<ConversationRef<'_>> {
        Some(ConversationRef::Channel(&self.channel))
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new().sets(Matter::Posters.of_channel(&self.channel))
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails { remove: Some(self.remove), ..AuditDetails::default() }
    }
}

impl Rule for SetAnnouncements {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require(true)?;
        let channel = chat.require_moderator(context, &self.channel)?;
        if !context.is_restored {
            self.users.iter().try_for_each(|user| chat.user_names().require(user, Refusal::NoSuchUser))?;
        }
        let posters = self.users.iter().map(|user| user.id(context.index));
        chat.channels.access.entry(channel).or_default().posters = (!self.remove).then(|| posters.collect());
        Ok(())
    }
}

impl Consequences for SetAnnouncements {
    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        (!self.remove).then(|| format!("posting in #{} was restricted", scene.channel(&self.channel)))
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        let action = if self.remove { AuditAction::OpenPosting } else { AuditAction::RestrictPosting };
        Some(Act { user: 0, ..scene.act(action) })
    }
}
