use papo_protocol::Refusal;
use papo_protocol::clock::{WallTime, timestamp};
use papo_protocol::operation::SetWorkingHours;
use papo_protocol::query::{ChosenConversation, ChosenLevel, ChosenPreferences, Preferences, QueryReply};

use crate::channels;
use crate::preferences::working_hours::Schedule;
use crate::query::{Asker, Plan, QueryRule};

impl QueryRule for Preferences {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (chat, user) = (asker.chat, asker.user()?);
        let chosen = chat.preferences.notifications.get(&user);
        let levels = chosen.into_iter().flat_map(|chosen| &chosen.levels);
        let conversations =
            levels.filter(|(of, _)| channels::may_open(chat, user, **of)).map(|(&of, &level)| {
                let (channel, with) = channels::conversation_keys(chat, of);
                ChosenLevel { channel, with, level }
            });
        let any_hour = chosen.into_iter().flat_map(|chosen| &chosen.any_hour);
        let any_hour = any_hour.filter(|of| channels::may_open(chat, user, **of)).map(|of| {
            let (channel, with) = channels::conversation_keys(chat, *of);
            ChosenConversation { channel, with }
        });
        let paused = chat.preferences.is_paused(user, asker.time);
        let until =
            chosen.and_then(|chosen| chosen.paused_until).filter(|until| paused && *until != WallTime::NEVER);
        let (conversations, paused_until) = (conversations.collect(), until.map(timestamp::format));
        let working_hours = chat.preferences.personal(user).working_hours.clone().map(
            |Schedule { time_zone, days, start, end }| SetWorkingHours {
                time_zone: Some((*time_zone.text).into()),
                days,
                start,
                end,
            },
        );
        let (off_hours, change) = chat.preferences.off_hours(user, asker.time);
        let hours_change_at = change.map(timestamp::format);
        Ok(Plan::Reply(QueryReply::Preferences(Box::new(ChosenPreferences {
            conversations,
            paused,
            paused_until,
            working_hours,
            off_hours,
            hours_change_at,
            default_level: Some(chat.preferences.default_level(user)),
            keywords: chat.preferences.keywords.of(user).map(str::to_owned).collect(),
            any_hour: any_hour.collect(),
            forbids_notify_anyway: chat.preferences.forbids_notify_anyway(user),
        }))))
    }
}
