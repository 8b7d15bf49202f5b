use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::accounts::roles::OPERATOR;
use crate::chat::consequences::{Act, AuditAction, AuditDetails, Consequences, Effects, Matter, Scene};
use crate::chat::operation::{ApplyContext, ConversationRef, Field, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, Refusal};
use crate::log::{NameKind, NameRef};

/// Sets the age at which messages and their files are erased for good. Those that are older already are erased at once.
///
/// If both a channel and the whole chat have an age, the shorter one applies.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct SetRetention {
    /// The channel, which the author moderates. A request has either this or `whole_chat`.
    pub channel: Option<NameRef>,
    /// The age in days. 0 turns it off.
    #[schemars(range(max = 36_500))]
    pub days: u32,
    /// Whether the age is that of the whole chat, including private conversations. The author is an administrator.
    // Always written, because the log stores fields by position.
    #[serde(default)]
    pub whole_chat: bool,
    /// Whether a later setting has replaced it. Only backups say so: a restore must not erase by an age that has ended.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[schemars(skip)]
    pub replaced: bool,
}

impl SetRetention {
    /// The longest age. More is likely to be a number of seconds.
    pub const MAX_DAYS: u32 = 36_500;

    /// The request for a channel, or for the whole chat.
    pub const fn new(channel: Option<NameRef>, days: u32) -> Self {
        Self { whole_chat: channel.is_none(), channel, days, replaced: false }
    }

    /// Reads an age as people type it: `90` or `90d`. Other units are refused, and so is 0, which could mean "keep nothing".
    pub fn parse_days(typed: &str) -> Option<u32> {
        let digits = typed.strip_suffix(['d', 'D']).unwrap_or(typed);
        let days = digits.parse().ok().filter(|_| digits.bytes().all(|digit| digit.is_ascii_digit()))?;
        (1..=Self::MAX_DAYS).contains(&days).then_some(days)
    }
}

impl OperationHandler for SetRetention {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::AuthenticatedOrOperator,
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
        self.channel
            .iter_mut()
            .map(|channel| Field::ExistingName(NameKind::Channel, "channel", channel))
            .collect()
    }

    fn conversation(&self) -> Option<ConversationRef<'_>> {
        self.channel.as_ref().map(ConversationRef::Channel)
    }

    fn effects(&self, _: &NameRef) -> Effects {
        let days = if self.replaced { 0 } else { self.days };
        Effects::new()
            .sets(Matter::Retention.of_chat().in_conversation(self.channel.as_ref(), None))
            .to(days.to_string())
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails { days: Some(self.days), ..AuditDetails::default() }
    }
}

impl Rule for SetRetention {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let channel = match &self.channel {
            Some(channel) if context.author == OPERATOR => {
                chat.channel_names().require(channel, Refusal::NoSuchChannel)?;
                Some(channel.id(context.index))
            }
            Some(channel) => Some(chat.require_moderator(context, channel)?),
            None => None,
        };
        let is_allowed = |channel| !chat.is_group(channel);
        context.require(channel.map_or_else(|| chat.may_set_retention(context.author), is_allowed))?;
        if !self.replaced {
            chat.set_retention(context, channel, self.days);
        }
        Ok(())
    }
}

impl Consequences for SetRetention {
    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        let place = self
            .channel
            .as_ref()
            .map_or_else(|| "the chat".to_owned(), |it| format!("#{}", scene.channel(it)));
        Some(match self.days {
            // The earlier age would erase what somebody has decided to keep.
            0 => format!("{place} stopped erasing old messages"),
            days => format!("{place} began to erase messages after {days} days"),
        })
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        Some(scene.act(AuditAction::Retention))
    }
}
