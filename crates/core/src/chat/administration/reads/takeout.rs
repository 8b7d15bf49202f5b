//! The chat as it is now, for an export in another format. What the limits exclude never leaves the servidor.

pub(in crate::chat) mod lists;
pub(in crate::chat) mod messages;

use std::collections::BTreeSet;
use std::ops::RangeInclusive;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use self::lists::{TakeoutChannel, TakeoutPerson};
use self::messages::TakeoutMessage;
use crate::chat::messages::authored::Author;
use crate::chat::operation::{Field, NoteExport, OperationHandler};
use crate::chat::query::{Asker, Audience, BadKey, Plan, QueryHandler, QueryReply};
use crate::chat::query::{QueryFacts, QueryRule};
use crate::chat::{ChatState, FileInfo, Refusal, Timeline};
use crate::clock::{WallTime, timestamp};
use crate::log::{Entry, Index, NameKind, NameRef};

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
    fn into_reply(self) -> QueryReply {
        QueryReply::Takeout(Box::new(self))
    }
}

impl Takeout {
    /// The name on the wire.
    pub const WIRE_NAME: &str = "takeout";

    /// What must be logged before it is answered. A refusal is no act.
    pub fn note(&self, chat: &ChatState) -> Option<NoteExport> {
        let is_act = self.part == TakeoutPart::Start && Scope::new(&self.export, chat).is_ok();
        let normal =
            |time: &Option<String>| time.as_deref().and_then(timestamp::parse).map(timestamp::format);
        is_act.then(|| NoteExport {
            since: normal(&self.export.since),
            until: normal(&self.export.until),
            ..self.export.clone()
        })
    }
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

impl QueryRule for Takeout {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let chat = asker.chat;
        if asker.user.is_some() {
            return Err(Refusal::Denied);
        }
        let scope = Scope::new(&self.export, chat)?;
        let page = match self.part {
            TakeoutPart::Start => TakeoutPage {
                team: chat.team_id(),
                team_name: chat.team_name().map(str::to_owned),
                retention_days: chat.retention_days(None),
                requires_second_factor: chat.is_second_factor_required(),
                passwords_off: !chat.allows_password(None),
                ..TakeoutPage::default()
            },
            TakeoutPart::People => lists::people(&asker, &scope, self.after),
            TakeoutPart::Emoji => lists::emoji(chat, self.after),
            TakeoutPart::Channels => return Ok(lists::channels(chat, &scope, self.after)),
            TakeoutPart::Messages => {
                return Ok(messages::plan(scope, self.after, self.upto.min(chat.last_applied())));
            }
        };
        Ok(Plan::Reply(page.into_reply()))
    }
}

/// The limits of an export, with ids.
struct Scope {
    person: Option<Author>,
    /// The groups of that person.
    groups: BTreeSet<Index>,
    channel: Option<Index>,
    micros: RangeInclusive<u64>,
    private: bool,
}

impl Scope {
    fn new(export: &NoteExport, chat: &ChatState) -> Result<Self, Refusal> {
        let find_person = |name: &NameRef| {
            let id = name.name().and_then(|name| chat.user_names().find(name));
            id.filter(|id| chat.lasting_id(NameKind::User, *id).is_some() && !chat.is_handle(*id))
                .ok_or(Refusal::NoSuchUser)
        };
        let find_channel = |name: &NameRef| {
            name.name().and_then(|name| chat.channel_names().find(name)).ok_or(Refusal::NoSuchChannel)
        };
        let micros = |time: &Option<String>, open| {
            time.as_deref().and_then(timestamp::parse).unwrap_or(open).as_micros()
        };
        let person = export.person.as_ref().map(find_person).transpose()?;
        let joined = person.into_iter().flat_map(|person| chat.channels_of(person));
        let scope = Self {
            person: person.map(|person| chat.author(person)),
            groups: joined.filter(|channel| chat.is_group(*channel)).collect(),
            channel: export.channel.as_ref().map(find_channel).transpose()?,
            micros: micros(&export.since, WallTime::UNIX_EPOCH)..=micros(&export.until, WallTime::NEVER),
            private: export.private,
        };
        if scope.channel.is_some_and(|channel| !scope.has_channel(chat, channel)) {
            return Err(Refusal::NoSuchChannel);
        }
        Ok(scope)
    }

    fn has_channel(&self, chat: &ChatState, channel: Index) -> bool {
        self.channel.is_none_or(|only| only == channel)
            && chat.channel_names().is_listed(channel)
            && (self.private || chat.may_read(None, channel))
    }

    /// Whether a message is within the limits, provided that [its channel is](Self::has_channel).
    fn has_message(&self, timeline: Timeline, message: &Entry) -> bool {
        let fits = match timeline {
            Timeline::Channel(channel) => {
                self.channel.is_none_or(|only| only == channel)
                    && self
                        .person
                        .is_none_or(|person| person.wrote(message) || self.groups.contains(&channel))
            }
            Timeline::Pair(one, other) => {
                self.private
                    && self.channel.is_none()
                    && self.person.is_none_or(|person| [one, other].contains(&person.user))
            }
            Timeline::Inbox(_) => false,
        };
        fits && self.micros.contains(&message.first_written().0.as_micros())
    }
}
