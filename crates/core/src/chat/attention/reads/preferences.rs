use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::attention::working_hours::Schedule;
use crate::chat::operation::SetWorkingHours;
use crate::chat::query::{Asker, Audience, Plan, QueryHandler, QueryReply};
use crate::chat::query::{QueryFacts, QueryRule};
use crate::chat::{NotifyLevel, Refusal};
use crate::clock::{WallTime, timestamp};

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

impl QueryRule for Preferences {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (chat, user) = (asker.chat, asker.user()?);
        let chosen = chat.attention.preferences.get(&user);
        let levels = chosen.into_iter().flat_map(|chosen| &chosen.levels);
        let conversations = levels.filter(|(of, _)| chat.may_open(user, **of)).map(|(&of, &level)| {
            let (channel, with) = chat.conversation_keys(of);
            ChosenLevel { channel, with, level }
        });
        let paused = chat.is_paused(user, asker.time);
        let until =
            chosen.and_then(|chosen| chosen.paused_until).filter(|until| paused && *until != WallTime::NEVER);
        let (conversations, paused_until) = (conversations.collect(), until.map(timestamp::format));
        let working_hours =
            chat.personal(user).working_hours.clone().map(|Schedule { time_zone, days, start, end }| {
                SetWorkingHours { time_zone: Some((*time_zone.text).into()), days, start, end }
            });
        let (off_hours, change) = chat.off_hours(user, asker.time);
        let hours_change_at = change.map(timestamp::format);
        Ok(Plan::Reply(QueryReply::Preferences(Box::new(ChosenPreferences {
            conversations,
            paused,
            paused_until,
            working_hours,
            off_hours,
            hours_change_at,
            default_level: Some(chat.default_level(user)),
            keywords: chat.attention.keywords.of(user).map(str::to_owned).collect(),
        }))))
    }
}
