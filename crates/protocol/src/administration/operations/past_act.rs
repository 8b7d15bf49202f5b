use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{AuditAction, AuditDetails, AuditSource, Effects};
use crate::log::{NameKind, NameRef};
use crate::operation::invalid::require;
use crate::operation::{Field, InvalidKey, OperationFacts, OperationHandler, Requester};
use crate::query::{ExportDetails, TakeoutFormat};

/// Puts an act back into the audit trail, and does nothing else. A backup has one for each act that no restore repeats.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(transparent)]
pub struct PastAct(pub Box<PastActFields>);

/// The fields of [`PastAct`]. They are boxed, because every entry in memory is as large as the largest operation.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct PastActFields {
    /// What was done.
    pub action: String,
    /// Tells it from other acts with its time and its clock, which imported records may share.
    pub number: u64,
    /// What kind of actor did it.
    pub source: AuditSource,
    /// To whom.
    pub user: Option<NameRef>,
    /// The second account of a pair.
    pub other: Option<NameRef>,
    /// In which channel, if that still exists.
    pub channel: Option<NameRef>,
    /// The lasting id of its channel, if that is deleted.
    pub deleted_channel: Option<String>,
    /// Whether only members knew of that channel.
    pub was_private: bool,
    /// The token, hook or invitation link.
    pub id: Option<u64>,
    /// The age limit that it set.
    pub days: Option<u32>,
    /// The end date that it gave to guests.
    pub until: Option<String>,
    /// The place of an archive.
    pub place: Option<String>,
    /// The format and the limits of an export.
    pub export: Option<PastExport>,
    /// The servidor.
    pub server: Option<String>,
    /// The cluster version.
    pub version: Option<u32>,
    /// The name or the address of an invitation that was still open. The import reports it, and no log holds it.
    pub invitee: Option<String>,
}

/// [`ExportDetails`] with all their keys, because the log stores fields by position.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct PastExport {
    format: TakeoutFormat,
    private: bool,
    one_channel: bool,
    since: Option<String>,
    until: Option<String>,
}

impl From<ExportDetails> for PastExport {
    fn from(ExportDetails { format, private, one_channel, since, until }: ExportDetails) -> Self {
        Self { format, private, one_channel, since, until }
    }
}

impl From<PastExport> for ExportDetails {
    fn from(PastExport { format, private, one_channel, since, until }: PastExport) -> Self {
        Self { format, private, one_channel, since, until }
    }
}

impl OperationHandler for PastAct {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Servidor,
            author_key: "by",
            gives_a_session: false,
            for_guests: false,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: true,
            is_logged: false,
        }
    }

    fn check(&mut self, _: bool) -> Result<(), InvalidKey> {
        self.0.invitee = None;
        let is_known = AuditAction::parse(&self.0.action).is_some();
        require(is_known, "action", "uma ação da trilha de auditoria", "an action of the audit trail")
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        let PastActFields { user, other, channel, .. } = &mut *self.0;
        let names = [
            (NameKind::User, "user", user),
            (NameKind::User, "other", other),
            (NameKind::Channel, "channel", channel),
        ];
        names
            .into_iter()
            .filter_map(|(kind, key, name)| Some(Field::ExistingName(kind, key, name.as_mut()?)))
            .collect()
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new().with_loose_names()
    }

    fn audit_details(&self) -> AuditDetails {
        let PastActFields { source, other, id, days, until, place, export, server, version, .. } =
            (*self.0).clone();
        AuditDetails {
            source: Some(source).filter(|source| *source != AuditSource::Person),
            created: id,
            other: other.map(|other| other.id(0)).filter(|other| *other != 0),
            days,
            until,
            place,
            export: export.map(Into::into),
            server,
            version,
            ..AuditDetails::default()
        }
    }
}
