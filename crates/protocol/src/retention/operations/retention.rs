use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{AuditDetails, ConflictKey, Effects};
use crate::log::{NameKind, NameRef};
use crate::operation::{ConversationRef, Field, OperationFacts, OperationHandler, Requester};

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
            .sets(ConflictKey::Retention.of_chat().in_conversation(self.channel.as_ref(), None))
            .to(days.to_string())
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails { days: Some(self.days), ..AuditDetails::default() }
    }
}
