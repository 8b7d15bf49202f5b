pub(crate) mod lists;
pub(crate) mod messages;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use self::lists::{TakeoutChannel, TakeoutPerson};
use self::messages::TakeoutMessage;
use crate::FileInfo;
use crate::clock::timestamp;
use crate::log::{Index, NameKind, NameRef};
use crate::operation::{Field, NoteExport, OperationHandler};
use crate::query::{Audience, BadKey, QueryFacts, QueryHandler, QueryReply};

/// Reads a page of an export. Only for those who may make a backup.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct Takeout {
    /// The format and the limits, which are the same for all pages.
    #[serde(flatten)]
    pub export: NoteExport,
    /// What the page has.
    pub part: TakeoutPart,
    /// The `next` of the page before.
    pub after: Index,
    /// The index at which the messages end.
    pub upto: Index,
}

/// The format of an export that is no backup.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum TakeoutFormat {
    /// That of Slack's exports.
    #[default]
    Slack,
    /// Web pages.
    Html,
}

/// A part of an export.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum TakeoutPart {
    /// The team. It is answered only once the export is in the audit trail.
    #[default]
    Start,
    /// All accounts that there ever were.
    People,
    /// Channels and groups.
    Channels,
    /// Custom emoji.
    Emoji,
    /// Messages and replies, in the order of the log.
    Messages,
}

/// A page of one part, which may be empty although more follows.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct TakeoutPage {
    /// The lasting id of the team.
    pub team: String,
    /// Its name.
    pub team_name: Option<String>,
    /// After how many days the whole chat erases messages.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub retention_days: Option<u32>,
    /// Whether a password needs a second factor.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub requires_second_factor: bool,
    /// Whether people must use single sign-on.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub passwords_off: bool,
    /// See [`TakeoutPart::People`].
    pub people: Vec<TakeoutPerson>,
    /// See [`TakeoutPart::Channels`].
    pub channels: Vec<TakeoutChannel>,
    /// The name and the picture of each.
    pub emoji: Vec<(String, FileInfo)>,
    /// See [`TakeoutPart::Messages`].
    pub messages: Vec<TakeoutMessage>,
    /// Where the next page begins, if there is one.
    pub next: Option<Index>,
}

impl TakeoutPage {
    /// The page as the reply to its query.
    pub fn into_reply(self) -> QueryReply {
        QueryReply::Takeout(Box::new(self))
    }
}

impl Takeout {
    /// The name on the wire.
    pub const WIRE_NAME: &str = "takeout";
}

impl QueryHandler for Takeout {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::Backups,
            for_people: false,
            only_reads: false,
            is_live: false,
            compares_timestamps: false,
        }
    }

    fn names_mut(&mut self) -> Vec<(NameKind, &mut NameRef)> {
        self.export.fields_mut().into_iter().filter_map(Field::into_name).collect()
    }

    fn check(&self) -> Result<(), BadKey> {
        for (key, time) in [("since", &self.export.since), ("until", &self.export.until)] {
            if time.as_deref().is_some_and(|time| timestamp::parse_with_zone(time).is_none()) {
                return Err(BadKey::Range(key));
            }
        }
        Ok(())
    }
}
