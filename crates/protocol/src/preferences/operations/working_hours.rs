use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{ConflictKey, Effects};
use crate::log::{NameRef, Text};
use crate::operation::invalid::{InvalidKey, require};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};
use crate::preferences::working_hours::{time_of_day, time_zone};

/// Sets the hours in which the author is notified. Without keys, they are notified at any time.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct SetWorkingHours {
    /// A name of the IANA database, such as `America/Sao_Paulo`.
    pub time_zone: Option<Text>,
    /// The days on which they begin, from 1 for Monday to 7 for Sunday.
    pub days: Vec<u16>,
    /// When they begin, such as `09:00`.
    pub start: String,
    /// When they end. Unless that is later than `start`, it is on the next day.
    pub end: String,
}

impl OperationHandler for SetWorkingHours {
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

    fn check(&mut self, is_restored: bool) -> Result<(), InvalidKey> {
        if *self == Self::default() {
            return Ok(());
        }
        // A backup lacks a zone that was replaced, and may have one that this release does not know.
        let is_known =
            is_restored || self.time_zone.as_ref().and_then(Text::as_str).and_then(time_zone).is_some();
        require(
            is_known,
            "time_zone",
            "um fuso como America/Sao_Paulo",
            "a time zone such as America/Sao_Paulo",
        )?;
        self.days.sort_unstable();
        self.days.dedup();
        let are_days = !self.days.is_empty() && self.days.iter().all(|day| (1..=7).contains(day));
        require(
            are_days,
            "days",
            "uma lista de dias, de 1 (segunda) a 7",
            "a list of days, from 1 (Monday) to 7",
        )?;
        [("start", &self.start), ("end", &self.end)].into_iter().try_for_each(|(key, time)| {
            require(
                time_of_day(time).is_some(),
                key,
                "uma hora de 00:00 a 23:59",
                "a time from 00:00 to 23:59",
            )
        })
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        self.time_zone.iter_mut().map(|zone| Field::Text("time_zone", zone)).collect()
    }

    fn effects(&self, author: &NameRef) -> Effects {
        Effects::new().sets(ConflictKey::WorkingHours.of_user(author))
    }
}
