//! The words of the audit trail that the released [`AuditAction`] has no room for.

use strum::{EnumString, IntoStaticStr, VariantArray};

use super::AuditAction;

/// The code of the first later action in the views.
const FIRST_CODE: u8 = 64;

/// What was done. The views store its position, so add new ones at the end.
#[derive(Clone, Copy, Debug, PartialEq, Eq, EnumString, IntoStaticStr, VariantArray)]
#[strum(serialize_all = "snake_case")]
#[non_exhaustive]
#[allow(missing_docs, reason = "docs/managing/audit.md explains them")]
pub enum LaterAction {
    ConnectLogin,
    AdmitLogin,
    ConfirmTwin,
    DenyTwin,
    KeepAccount,
    EndUserSessions,
    DropPassword,
    GuardPasswords,
    RelaxPasswords,
    PasswordsOff,
    PasswordsOn,
    RetireArchive,
    MakePublic,
    TeamName,
    TeamPicture,
    DeviceCopiesOff,
    DeviceCopiesOn,
    SetHandle,
    RemoveHandle,
    AcceptClock,
    ChangeAddress,
    ChangePassword,
    ReinstateAddress,
    ReinstateLogin,
    ShowAddresses,
    HideAddresses,
    RegistrationAuto,
    RegistrationOpen,
    RegistrationInvite,
    RegistrationClosed,
    AdmitKeyless,
    RefuseKeyless,
}

impl LaterAction {
    /// All of them.
    pub const ALL: &[Self] = Self::VARIANTS;

    /// Its word on the wire.
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

/// An action of either list.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::chat) enum Action {
    Released(AuditAction),
    Later(LaterAction),
}

impl Action {
    pub(in crate::chat) fn parse(word: &str) -> Option<Self> {
        word.parse().map(Self::Released).or_else(|_| word.parse().map(Self::Later)).ok()
    }

    pub(in crate::chat) fn as_str(self) -> &'static str {
        match self {
            Self::Released(action) => action.as_str(),
            Self::Later(action) => action.as_str(),
        }
    }

    pub(in crate::chat) const fn code(self) -> u8 {
        match self {
            Self::Released(action) => action as u8,
            Self::Later(action) => FIRST_CODE + action as u8,
        }
    }

    pub(in crate::chat) fn from_code(code: u8) -> Option<Self> {
        match code.checked_sub(FIRST_CODE) {
            Some(position) => LaterAction::ALL.get(usize::from(position)).copied().map(Self::Later),
            None => AuditAction::ALL.get(usize::from(code)).copied().map(Self::Released),
        }
    }
}

impl From<AuditAction> for Action {
    fn from(action: AuditAction) -> Self {
        Self::Released(action)
    }
}

impl From<LaterAction> for Action {
    fn from(action: LaterAction) -> Self {
        Self::Later(action)
    }
}
