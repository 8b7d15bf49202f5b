use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::clock::timestamp;
use crate::consequences::{AuditAction, AuditSource};
use crate::log::{Index, NameKind, NameRef};
use crate::query::{Audience, BadKey, ExportDetails, Limit, QueryFacts, QueryHandler, Spelling};

/// Reads the audit trail. For administrators and operators. All keys that are given must fit.
///
/// Times need a zone.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct Audit {
    /// The `next` of the page before.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub before: Option<Index>,
    /// The most events to return.
    pub limit: Limit,
    /// Who acted.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub actor: Option<NameRef>,
    /// To whom it was done.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub person: Option<NameRef>,
    /// In which channel.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub channel: Option<NameRef>,
    /// What was done.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub action: Option<String>,
    /// The earliest time (RFC 3339).
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub since: Option<String>,
    /// The latest time.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub until: Option<String>,
    /// The deleted account that acted.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub actor_number: Option<Index>,
    /// The deleted account to which it was done.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub person_number: Option<Index>,
    /// The deleted channel in which it was done.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub channel_number: Option<Index>,
    /// Whether the `user` of an event is the invited address where no account is concerned. That is so under the name `audit`.
    #[serde(skip)]
    pub address_as_user: bool,
}

/// A page of the trail, which may be short or empty although more follows.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct AuditPage {
    /// The newest first.
    pub events: Vec<AuditEvent>,
    /// Where the next page begins, if there is one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub next: Option<Index>,
}

/// One act. A restore from a backup changes its numbers.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct AuditEvent {
    /// Its entry.
    pub index: Index,
    /// When it happened.
    pub timestamp: String,
    /// What was done. Later releases may add words.
    pub action: String,
    /// Who did it, if a person did.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub by: Option<String>,
    /// What kind of actor did it.
    pub source: AuditSource,
    /// To whom. Over ZeroMQ, `audit` also puts the address of a newcomer who was invited by mail here.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub user: Option<String>,
    /// The present names of its channels; empty texts for deleted ones.
    pub channels: Vec<String>,
    /// The age limit that it set; 0 is off.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub days: Option<u32>,
    /// The end date that it gave to guests.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub until: Option<String>,
    /// The token, hook or invitation link.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub id: Option<u64>,
    /// The servidor.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub server: Option<String>,
    /// The cluster version.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub version: Option<u32>,
    /// Who did it, if that account is deleted.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub by_number: Option<Index>,
    /// To whom, if that account is deleted.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub user_number: Option<Index>,
    /// Its channel, if that is deleted.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub channel_number: Option<Index>,
    /// The second account, if it concerns a pair.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub other: Option<String>,
    /// The place of an archive.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub place: Option<String>,
    /// The address to which an invitation was mailed, until it is erased.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    /// The format and the limits of an export that is no backup.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub export: Option<ExportDetails>,
    /// The name of the user group, until it is erased.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub group: Option<String>,
}

impl QueryHandler for Audit {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::AuthenticatedOrOperator,
            for_people: true,
            only_reads: true,
            is_live: false,
            compares_timestamps: false,
        }
    }

    fn use_defaults_of(&mut self, name: Spelling) {
        self.address_as_user = name == Spelling::Name;
    }

    fn spelling(&self) -> Spelling {
        if self.address_as_user { Spelling::Name } else { Spelling::Alias }
    }

    fn names_mut(&mut self) -> Vec<(NameKind, &mut NameRef)> {
        let users = self.actor.iter_mut().chain(&mut self.person).map(|user| (NameKind::User, user));
        users.chain(self.channel.iter_mut().map(|channel| (NameKind::Channel, channel))).collect()
    }

    fn check(&self) -> Result<(), BadKey> {
        let is_time =
            |time: &Option<String>| time.as_deref().is_none_or(|it| timestamp::parse_with_zone(it).is_some());
        let is_action = self.action.as_deref().is_none_or(|it| AuditAction::parse(it).is_some());
        let keys = [("action", is_action), ("since", is_time(&self.since)), ("until", is_time(&self.until))];
        keys.into_iter().find(|(_, is_valid)| !is_valid).map_or(Ok(()), |(key, _)| Err(BadKey::Range(key)))
    }
}
