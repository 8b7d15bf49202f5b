use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{AuditDetails, ConflictKey, Effects};
use crate::log::{NameRef, Text};
use crate::operation::invalid::{InvalidKey, require};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};
use crate::user_groups::id::{GroupId, GroupSource, check_group_name};

/// Creates, renames or deletes a user group. An administrator keeps those of SCIM, and `papo apply` those of its file.
///
/// A chat can have 10,000 of them. Deleting one unties it from all channels.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct SetUserGroup {
    /// The group. For a new one, this is `scim-` and 32 random hex digits.
    pub id: GroupId,
    /// Its name, which no other group of its source has. The previous one is erased.
    pub name: Option<Text>,
    /// Its id in the company's directory, in up to 512 bytes.
    pub external_id: Option<Text>,
    /// Whether it is deleted.
    #[serde(default)]
    pub remove: bool,
}

impl OperationHandler for SetUserGroup {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::AuthenticatedOrOperator,
            author_key: "by",
            gives_a_session: false,
            for_guests: false,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: true,
            is_logged: true,
        }
    }

    fn check(&mut self, is_restored: bool) -> Result<(), InvalidKey> {
        let is_stored = self.id.source() != GroupSource::Sso;
        require(
            is_stored,
            "id",
            "o id de um grupo do SCIM ou do arquivo",
            "the id of a group of SCIM or the file",
        )?;
        self.name.take_if(|_| self.remove);
        self.external_id.take_if(|id| self.remove || id.is_empty());
        if self.remove || is_restored {
            return Ok(());
        }
        let fits = self.external_id.as_ref().is_none_or(|id| id.len() <= 512);
        require(fits, "external_id", "um texto de até 512 bytes", "a text of up to 512 bytes")?;
        check_group_name("name", self.name.as_ref().and_then(Text::as_str).unwrap_or_default())
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        let texts = [("name", &mut self.name), ("external_id", &mut self.external_id)];
        texts.into_iter().filter_map(|(key, text)| Some(Field::Text(key, text.as_mut()?))).collect()
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new().switches(ConflictKey::UserGroup.of_key(&self.id), !self.remove)
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails { remove: Some(self.remove), ..AuditDetails::default() }
    }
}
