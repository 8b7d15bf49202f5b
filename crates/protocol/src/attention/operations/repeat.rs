use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{ConflictKey, Effects};
use crate::log::{Index, NameKind, NameRef, Text};
use crate::operation::invalid::require;
use crate::operation::{Field, InvalidKey, OperationFacts, OperationHandler, Requester};
use crate::preferences::working_hours::{time_of_day, time_zone};

/// Lets a scheduled message or a reminder of the author repeat. Its next time stays as it is, and `rule` gives the later ones.
///
/// The rule stays when the message is replaced or the reminder gets another time. After an outage it happens once, however many times
/// were missed. A message with files cannot repeat.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct Repeat {
    /// The `index` of the scheduled message, or of the saved message that has the reminder.
    pub target: Index,
    /// When it repeats. Without this key, it stops repeating.
    #[serde(default)]
    pub rule: Option<Box<Recurrence>>,
    /// Its channel, if it is in one, so that a backup drops both together. Set by the servidor; a client's value is ignored.
    #[serde(default)]
    #[schemars(skip)]
    pub channel: Option<NameRef>,
}

/// The times at which something repeats.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct Recurrence {
    /// The days of each week, from 1 for Monday to 7 for Sunday.
    #[serde(default)]
    pub weekdays: Vec<u16>,
    /// The day of each month, if there are no `weekdays`. A shorter month takes its last day.
    #[serde(default)]
    pub day_of_month: Option<u8>,
    /// The local time, such as `09:00`.
    pub time: String,
    /// The author's time zone, as a name of the IANA database, such as `America/Sao_Paulo`.
    pub time_zone: Text,
}

impl OperationHandler for Repeat {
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
        let zone = self.rule.as_mut().map(|rule| Field::Text("time_zone", &mut rule.time_zone));
        channel.into_iter().chain(zone).collect()
    }

    fn check(&mut self, is_restored: bool) -> Result<(), InvalidKey> {
        let Some(rule) = &mut self.rule else { return Ok(()) };
        rule.weekdays.sort_unstable();
        rule.weekdays.dedup();
        require(
            rule.weekdays.is_empty() == rule.day_of_month.is_some()
                && rule.weekdays.iter().all(|day| (1..=7).contains(day)),
            "weekdays",
            "uma lista de dias de 1 (segunda) a 7 (domingo), ou então informe `day_of_month`",
            "a list of days from 1 (Monday) to 7 (Sunday), or else give `day_of_month`",
        )?;
        require(
            rule.day_of_month.is_none_or(|day| (1..=31).contains(&day)),
            "day_of_month",
            "um dia de 1 a 31",
            "a day from 1 to 31",
        )?;
        require(time_of_day(&rule.time).is_some(), "time", "um horário como 09:00", "a time such as 09:00")?;
        // A backup lacks the zone of a rule that has ended, and may have one that this release does not know.
        require(
            is_restored || rule.time_zone.as_str().and_then(time_zone).is_some(),
            "time_zone",
            "um fuso como America/Sao_Paulo",
            "a time zone such as America/Sao_Paulo",
        )
    }

    fn references_mut(&mut self) -> Vec<&mut Index> {
        vec![&mut self.target]
    }

    fn effects(&self, author: &NameRef) -> Effects {
        Effects::new().sets(ConflictKey::Recurrence.of_user(author).at(self.target)).confidential()
    }
}
