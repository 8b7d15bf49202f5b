use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::NoConsequences;
use crate::chat::consequences::{Effects, Matter};
use crate::chat::operation::{ApplyContext, Field, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::views::Change;
use crate::chat::{ChatState, ConversationId, NotifyLevel, Refusal};
use crate::log::{NameKind, NameRef};

/// Chooses of which messages of a conversation the author is notified.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct SetNotifyLevel {
    /// The channel.
    pub channel: Option<NameRef>,
    /// The other person of a private conversation, if there is no channel.
    pub with: Option<NameRef>,
    /// The level.
    pub level: LevelChoice,
}

/// A [`NotifyLevel`], or none.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
#[allow(missing_docs, reason = "the levels are documented where they are defined")]
pub enum LevelChoice {
    All,
    Mentions,
    None,
    /// The author's default for channels, or `all` in a group or a private conversation.
    Default,
}

impl OperationHandler for SetNotifyLevel {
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
        let channel =
            self.channel.as_mut().map(|name| Field::ExistingName(NameKind::Channel, "channel", name));
        let with = self.with.as_mut().map(|name| Field::ExistingName(NameKind::User, "with", name));
        channel.into_iter().chain(with).collect()
    }

    fn effects(&self, author: &NameRef) -> Effects {
        Effects::new().sets(
            Matter::NotifyLevel.of_user(author).in_conversation(self.channel.as_ref(), self.with.as_ref()),
        )
    }
}

impl Rule for SetNotifyLevel {
    fn use_state(&mut self, _: &ChatState) {
        // The log must not hold a name that is never checked: a restore would list it.
        self.with.take_if(|_| self.channel.is_some());
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let conversation = match (&self.channel, &self.with) {
            (Some(channel), _) => ConversationId::Channel(chat.require_participant(context, channel)?),
            (None, Some(with)) => {
                chat.user_names().require(with, Refusal::NoSuchUser)?;
                if !context.is_restored && !chat.may_look_back(context.author, with.id(context.index)) {
                    return Err(Refusal::NoSuchUser);
                }
                ConversationId::User(with.id(context.index))
            }
            (None, None) => return Err(Refusal::NoSuchChannel),
        };
        let levels = &mut chat.attention.preferences.entry(context.author).or_default().levels;
        match self.level {
            LevelChoice::All => levels.insert(conversation, NotifyLevel::All),
            LevelChoice::Mentions => levels.insert(conversation, NotifyLevel::Mentions),
            LevelChoice::None => levels.insert(conversation, NotifyLevel::None),
            LevelChoice::Default => levels.remove(&conversation),
        };
        if let ConversationId::Channel(channel) = conversation {
            chat.attention.watchers.remove(&(channel, context.author));
            chat.attention
                .watchers
                .extend((self.level == LevelChoice::All).then_some((channel, context.author)));
        }
        chat.note(Change::Preferences { user: context.author });
        Ok(())
    }
}

impl NoConsequences for SetNotifyLevel {}
