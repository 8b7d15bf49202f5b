use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{ConflictKey, Effects};
use crate::log::{NameRef, Text};
use crate::operation::invalid::{InvalidKey, require};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};
use crate::preferences::working_hours::time_zone;

/// Sets the time zone in which others see the author's local time. Working hours have a zone of their own, which stays private.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct SetTimeZone {
    /// A name of the IANA database, such as `America/Sao_Paulo`. Without this key, the zone is removed.
    #[serde(default)]
    pub time_zone: Option<Text>,
}

impl SetTimeZone {
    /// Sets this zone, or removes it.
    pub const fn new(time_zone: Option<Text>) -> Self {
        Self { time_zone }
    }
}

impl OperationHandler for SetTimeZone {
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
        // A backup lacks a zone that was replaced, and may have one that this release does not know.
        let is_known = self.time_zone.as_ref().is_none_or(|zone| zone.as_str().and_then(time_zone).is_some());
        require(
            is_restored || is_known,
            "time_zone",
            "um fuso como America/Sao_Paulo",
            "a time zone such as America/Sao_Paulo",
        )
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        self.time_zone.iter_mut().map(|zone| Field::Text("time_zone", zone)).collect()
    }

    fn effects(&self, author: &NameRef) -> Effects {
        Effects::new().sets(ConflictKey::TimeZone.of_user(author))
    }
}
