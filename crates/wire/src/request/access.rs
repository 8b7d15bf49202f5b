use papo_core::chat::operation::Field;
use papo_core::chat::{Operation, RestoreStep};
use strum::{EnumString, IntoStaticStr, VariantNames};

use super::Body;

/// How far a servidor trusts the sender of a request, and who may register. Clients do not set it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Access {
    /// Who sends the request.
    pub sender: Sender,
    /// Who may register a new name.
    pub registration: Registration,
    /// Whether the sender has a gateway's key.
    pub is_gateway: bool,
}

/// Who sends a request.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Sender {
    /// A client that can only log in until it has a session.
    Client,
    /// A client of an open system, where names need no password.
    OpenClient,
    /// An operator or a service, connected to a broker.
    #[default]
    Trusted,
    /// Someone with an operator's key, connected directly to the servidor.
    Operator,
}

/// Who may register a new name.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, EnumString, IntoStaticStr, VariantNames)]
#[strum(serialize_all = "snake_case")]
pub enum Registration {
    /// Anyone who can reach the chat.
    #[default]
    Open,
    /// People with an invitation from an administrator or an operator.
    Invite,
    /// People with an invitation from an operator.
    Closed,
}

impl Body {
    /// Whether it imports a password, a role or a private channel. That needs an operator's key even in an empty chat.
    pub fn imports_private_data(&self) -> bool {
        let (Self::Import { operation, .. } | Self::Restore(RestoreStep::Record { operation, .. })) = self
        else {
            return false;
        };
        let is_private =
            |field: &Field<'_>| matches!(field, Field::Hash(Some(_)) | Field::InvitationGrant(Some(_)));
        matches!(operation, Operation::CreateChannel(channel) if channel.private)
            || matches!(
                operation,
                Operation::CreateGroup(_)
                    | Operation::SetRole(_)
                    | Operation::CreateInvitationLink(_)
                    | Operation::Subscribe(_)
                    | Operation::CreateBot(_)
                    | Operation::CreateToken(_)
                    | Operation::CreateHook(_)
                    | Operation::SingleSignOn(_)
                    | Operation::SsoEmail(_)
                    | Operation::SetEmail(_)
                    | Operation::SetDisplayName(_)
                    | Operation::SetDirectoryEntry(_)
                    | Operation::Provision(_)
                    | Operation::SetGuest(_)
                    | Operation::EndGuest(_)
                    | Operation::Deactivate(_)
                    | Operation::Reactivate(_)
                    | Operation::EnableSecondFactor(_)
                    | Operation::RequireSecondFactor(_)
                    | Operation::AuditNote(_)
            )
// Later operations need the key unless somebody decides otherwise.
|| operation.handler().since_version() >= 4
            || operation.clone().fields_mut().iter().any(is_private)
    }
}
