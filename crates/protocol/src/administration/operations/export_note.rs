use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{AuditDetails, Effects};
use crate::log::{NameKind, NameRef};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};
use crate::query::TakeoutFormat;

/// Puts an export in another format into the audit trail, with its limits. A servidor writes this when a `takeout` begins.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct NoteExport {
    /// What is written.
    pub format: TakeoutFormat,
    /// Only what this account wrote, and all of its direct conversations and groups.
    pub person: Option<NameRef>,
    /// Only this channel.
    pub channel: Option<NameRef>,
    /// The earliest time (RFC 3339).
    pub since: Option<String>,
    /// The latest time.
    pub until: Option<String>,
    /// Whether private channels, groups and direct conversations are included.
    pub private: bool,
}

/// What the audit trail shows of an export that is no backup. Its person and its channel are those of the event.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ExportDetails {
    /// What was written.
    pub format: TakeoutFormat,
    /// Whether private conversations were included.
    pub private: bool,
    /// Whether it was limited to a channel, which the reader may have no right to know.
    pub one_channel: bool,
    /// The earliest time.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub since: Option<String>,
    /// The latest time.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub until: Option<String>,
}

impl OperationHandler for NoteExport {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Servidor,
            author_key: "user",
            gives_a_session: false,
            for_guests: false,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: false,
            is_logged: false,
        }
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        let person = self.person.as_mut().map(|name| Field::ExistingName(NameKind::User, "person", name));
        let channel =
            self.channel.as_mut().map(|name| Field::ExistingName(NameKind::Channel, "channel", name));
        person.into_iter().chain(channel).collect()
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new()
    }

    fn audit_details(&self) -> AuditDetails {
        let export = ExportDetails {
            format: self.format,
            private: self.private,
            one_channel: self.channel.is_some(),
            since: self.since.clone(),
            until: self.until.clone(),
        };
        AuditDetails { export: Some(export), ..AuditDetails::default() }
    }
}
