//! Which acts of the audit trail are openings. The lists have no `_`, so each new action needs a decision.

use super::Opening;
use crate::chat::consequences::{Act, Action};
use crate::chat::{AuditAction, ChatState, LaterAction, Operation};

impl ChatState {
    /// Leaves out addresses, logins, passwords and second factors, which are found by [comparing](super::watch).
    pub(super) fn opening_of(&self, act: Act, operation: &Operation) -> Option<Opening> {
        match act.action {
            Action::Released(action) => self.opening_of_released(action, act, operation),
            Action::Later(action) => opening_of_later(action, act),
        }
    }

    fn opening_of_released(&self, action: AuditAction, act: Act, operation: &Operation) -> Option<Opening> {
        let member = Opening::Member { channel: act.channel };
        match action {
            AuditAction::Appoint => Some(Opening::Role),
            AuditAction::Provision
            | AuditAction::Reactivate
            | AuditAction::MakeMember
            | AuditAction::MakeGuest => Some(Opening::Account),
            // An id in the directory decides whose sign-on gets an account that waits.
            AuditAction::EditAccount => {
                let is_entry = matches!(operation, Operation::SetDirectoryEntry(_));
                (is_entry && self.is_claimable(act.user)).then_some(Opening::Account)
            }
            AuditAction::CreateBot | AuditAction::CreateToken => {
                self.is_bot(act.user).then_some(Opening::Bot)
            }
            AuditAction::CreateHook => {
                operation.consequences().audit_details().created.map(|id| Opening::Hook { id })
            }
            AuditAction::AddMember => (act.is_private || self.is_guest(act.user)).then_some(member),
            AuditAction::Transfer => Some(member),
            AuditAction::OpenPosting | AuditAction::Retention | AuditAction::WaiveSecondFactor => {
                Some(setting(act))
            }
            AuditAction::Dismiss
            | AuditAction::Deactivate
            | AuditAction::DeleteAccount
            | AuditAction::DeleteMessages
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
            | AuditAction::DeleteFile => None,
        }
    }
}

fn opening_of_later(action: LaterAction, act: Act) -> Option<Opening> {
    match action {
        LaterAction::MakePublic
        // Deactivating a thief's account would also deactivate its twin.
        | LaterAction::ConfirmTwin
        | LaterAction::KeepAccount
        | LaterAction::RelaxPasswords
        | LaterAction::PasswordsOn
        | LaterAction::PasswordsOff
        | LaterAction::ShowAddresses
        | LaterAction::RegistrationAuto
        | LaterAction::RegistrationOpen
        | LaterAction::AdmitKeyless
        | LaterAction::DeviceCopiesOn => Some(setting(act)),
        LaterAction::ReinstateAddress => Some(Opening::Address),
        LaterAction::ConnectLogin
        | LaterAction::AdmitLogin
        | LaterAction::DenyTwin
        | LaterAction::EndUserSessions
        | LaterAction::DropPassword
        | LaterAction::GuardPasswords
        | LaterAction::RetireArchive
        | LaterAction::TeamName
        | LaterAction::TeamPicture
        | LaterAction::DeviceCopiesOff
        | LaterAction::SetHandle
        | LaterAction::RemoveHandle
        | LaterAction::AcceptClock
        | LaterAction::ChangeAddress
        | LaterAction::ChangePassword
        | LaterAction::HideAddresses
        | LaterAction::RegistrationInvite
        | LaterAction::RegistrationClosed
        | LaterAction::RefuseKeyless
        | LaterAction::ReinstateLogin => None,
    }
}

const fn setting(act: Act) -> Opening {
    Opening::Setting { action: act.action.code(), channel: act.channel }
}
