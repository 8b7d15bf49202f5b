use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::NotifyLevel;
use crate::operation::SetWorkingHours;
use crate::query::{Audience, QueryFacts, QueryHandler};

/// Tells what the asker has chosen to be notified of.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Preferences {}

/// The choices of a user.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ChosenPreferences {
    /// The conversations whose level they have chosen.
    pub conversations: Vec<ChosenLevel>,
    /// Whether all notifications are paused.
    pub paused: bool,
    /// When the pause ends by itself, if it does.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub paused_until: Option<String>,
    /// The hours in which they are notified, if they have chosen some.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub working_hours: Option<SetWorkingHours>,
    /// Whether it is outside these hours now.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub off_hours: bool,
    /// When they next begin or end.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub hours_change_at: Option<String>,
    /// The level of the channels that are not among the `conversations`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub default_level: Option<NotifyLevel>,
    /// The words and phrases that notify them like a mention.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub keywords: Vec<String>,
    /// The conversations that notify them during a pause and outside their working hours too.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub any_hour: Vec<ChosenConversation>,
    /// Whether they have forbidden others to use `notify_anyway`.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub forbids_notify_anyway: bool,
}

/// One conversation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ChosenConversation {
    /// The first name of the channel.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub channel: Option<String>,
    /// The other person of a private conversation.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub with: Option<String>,
}

/// The level of one conversation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ChosenLevel {
    /// The first name of the channel.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub channel: Option<String>,
    /// The other person of a private conversation.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub with: Option<String>,
    /// The level.
    pub level: NotifyLevel,
}

impl QueryHandler for Preferences {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::Authenticated,
            for_people: true,
            only_reads: true,
            is_live: false,
            compares_timestamps: false,
        }
    }
}
