use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::audit::{Audit, AuditEvent};
use crate::chat::Refusal;
use crate::chat::query::{Asker, Audience, BadKey, ExportDetails, Plan, QueryHandler, QueryReply};
use crate::log::{Index, NameKind, NameRef};

/// Reads the audit trail like `audit`, and tells deleted accounts and channels apart by numbers.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
pub struct AuditTrail {
    /// The keys of `audit`.
    #[serde(flatten)]
    pub audit: Audit,
    /// The deleted account that acted.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub actor_number: Option<Index>,
    /// The deleted account to which it was done.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub person_number: Option<Index>,
    /// The deleted channel in which it was done.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub channel_number: Option<Index>,
}

/// A page of the trail, which may be short or empty although more follows.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
pub struct TrailPage {
    /// The newest first.
    pub events: Vec<TrailEvent>,
    /// Where the next page begins, if there is one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub next: Option<Index>,
}

/// One act. A restore from a backup changes its numbers.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
pub struct TrailEvent {
    /// The keys that `audit` has.
    #[serde(flatten)]
    pub event: AuditEvent,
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
}

impl QueryHandler for AuditTrail {
    fn audience(&self) -> Audience<'_> {
        Audience::AuthenticatedOrOperator
    }

    fn names_mut(&mut self) -> Vec<(NameKind, &mut NameRef)> {
        self.audit.names_mut()
    }

    fn check(&self) -> Result<(), BadKey> {
        self.audit.check()
    }

    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        super::audit::plan(self, &asker, |page| QueryReply::AuditTrail(Box::new(page)))
    }
}

impl AuditTrail {
    /// The same question, without numbers.
    pub fn new(audit: Audit) -> Self {
        Self { audit, ..Self::default() }
    }
}
