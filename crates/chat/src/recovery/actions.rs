//! Which acts of the audit trail are access grants. The list has no `_`, so each new action needs a decision.
//!
//! Recovery learns of access only from this trail and from comparing accounts. So a feature that gives access must be audited.

use papo_protocol::{AuditAction, Operation};

use super::AccessGrant;
use crate::ChatState;
use crate::consequences::Act;

/// Leaves out addresses, logins, passwords and second factors, which are found by [comparing](super::watch).
pub(super) fn access_grant_of(chat: &ChatState, act: Act, operation: &Operation) -> Option<AccessGrant> {
    let member = AccessGrant::Member { channel: act.channel };
    match act.action {
            AuditAction::Appoint => Some(AccessGrant::Role),
            AuditAction::Provision
            | AuditAction::Reactivate
            | AuditAction::MakeMember
            | AuditAction::MakeGuest => Some(AccessGrant::Account),
            // An id in the directory decides whose sign-on gets an account that waits.
            AuditAction::EditAccount => {
                let is_entry = matches!(operation, Operation::SetDirectoryEntry(_));
                (is_entry && chat.accounts.is_claimable(act.user)).then_some(AccessGrant::Account)
            }
            AuditAction::CreateBot | AuditAction::CreateToken => {
                chat.accounts.is_bot(act.user).then_some(AccessGrant::Bot)
            }
            AuditAction::CreateHook => {
                operation.handler().audit_details().created.map(|id| AccessGrant::Hook { id })
            }
            AuditAction::AddMember => (act.is_private || chat.channels.is_guest(act.user)).then_some(member),
            AuditAction::Transfer => Some(member),
            AuditAction::OpenPosting | AuditAction::Retention | AuditAction::WaiveSecondFactor | AuditAction::MakePublic
            // Deactivating a thief's account would also deactivate its twin.
            | AuditAction::ConfirmTwin
            | AuditAction::KeepAccount
            | AuditAction::RelaxPasswords
            | AuditAction::PasswordsOn
            | AuditAction::PasswordsOff
            | AuditAction::ShowAddresses
            | AuditAction::RegistrationAuto
            | AuditAction::RegistrationOpen
            | AuditAction::AdmitKeyless
            | AuditAction::TieGroup
            | AuditAction::AddToGroup
            | AuditAction::DeviceCopiesOn => Some(setting(act)),
            AuditAction::ReinstateAddress => Some(AccessGrant::Address),
            AuditAction::Dismiss
            | AuditAction::Deactivate
            | AuditAction::DeleteAccount
            | AuditAction::DeleteMessages
            | AuditAction::DeleteCreations
            | AuditAction::DeleteMessage
            | AuditAction::Claim
            | AuditAction::Invitation
            | AuditAction::AdminInvitation
            | AuditAction::InvitationLink
            | AuditAction::GuestLink
            | AuditAction::RevokeInvitation
            | AuditAction::ResetPassword
            | AuditAction::CreateChannel
            | AuditAction::RemoveMember
            | AuditAction::Rename
            | AuditAction::Archive
            | AuditAction::Unarchive
            | AuditAction::DeleteChannel
            | AuditAction::AddDefault
            | AuditAction::RemoveDefault
            | AuditAction::RestrictPosting
            | AuditAction::RevokeToken
            | AuditAction::RevokeHook
            | AuditAction::EnableSecondFactor
            | AuditAction::DisableSecondFactor
            | AuditAction::RequireSecondFactor
            | AuditAction::EndSessions
            | AuditAction::Export
            | AuditAction::Import
            | AuditAction::Restore
            | AuditAction::Promote
            | AuditAction::Upgrade
            | AuditAction::AddServer
            | AuditAction::RemoveServer
            | AuditAction::RemoveEmoji
            | AuditAction::DeleteFile |
        AuditAction::ConnectLogin
        | AuditAction::AdmitLogin
        | AuditAction::DenyTwin
        | AuditAction::EndUserSessions
        | AuditAction::DropPassword
        | AuditAction::GuardPasswords
        | AuditAction::RetireArchive
        | AuditAction::TeamName
        | AuditAction::TeamPicture
        | AuditAction::DeviceCopiesOff
        | AuditAction::SetHandle
        | AuditAction::RemoveHandle
        | AuditAction::AcceptClock
        | AuditAction::ChangeAddress
        | AuditAction::ChangePassword
        | AuditAction::HideAddresses
        | AuditAction::RegistrationInvite
        | AuditAction::RegistrationClosed
        | AuditAction::RefuseKeyless
        | AuditAction::UntieGroup
        | AuditAction::SetGroup
        | AuditAction::DeleteGroup
        | AuditAction::RemoveFromGroup
        | AuditAction::Declare
        | AuditAction::ReinstateLogin => None, }
}

const fn setting(act: Act) -> AccessGrant {
    AccessGrant::Setting { action: act.action.code(), channel: act.channel }
}
