//! What the audit trail and the log of a servidor say of an operation.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use strum::{EnumString, IntoStaticStr, VariantArray};

use crate::log::Index;
use crate::query::ExportDetails;

/// What was done. The views store its position, so add new ones at the end.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    Hash,
    Serialize,
    Deserialize,
    JsonSchema,
    EnumString,
    IntoStaticStr,
    VariantArray,
)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case")]
#[allow(missing_docs, reason = "`papo audit --help` explains them")]
pub enum AuditAction {
    Appoint,
    Dismiss,
    Deactivate,
    Reactivate,
    DeleteAccount,
    DeleteMessages,
    DeleteMessage,
    MakeGuest,
    MakeMember,
    Provision,
    EditAccount,
    Claim,
    Invitation,
    AdminInvitation,
    InvitationLink,
    GuestLink,
    RevokeInvitation,
    ResetPassword,
    CreateChannel,
    AddMember,
    RemoveMember,
    Rename,
    Archive,
    Unarchive,
    Transfer,
    DeleteChannel,
    AddDefault,
    RemoveDefault,
    RestrictPosting,
    OpenPosting,
    Retention,
    CreateBot,
    CreateToken,
    RevokeToken,
    CreateHook,
    RevokeHook,
    EnableSecondFactor,
    DisableSecondFactor,
    RequireSecondFactor,
    WaiveSecondFactor,
    EndSessions,
    Export,
    Import,
    Restore,
    Promote,
    Upgrade,
    AddServer,
    RemoveServer,
    RemoveEmoji,
    DeleteFile,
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
    DeleteCreations,
    TieGroup,
    UntieGroup,
    SetGroup,
    DeleteGroup,
    AddToGroup,
    RemoveFromGroup,
    Declare,
}

impl AuditAction {
    /// All of them.
    pub const ALL: &[Self] = Self::VARIANTS;

    /// The action with that word.
    pub fn parse(word: &str) -> Option<Self> {
        word.parse().ok()
    }

    /// Its number in the views.
    pub const fn code(self) -> u8 {
        self as u8
    }

    /// The action with that [number](Self::code).
    pub fn from_code(code: u8) -> Option<Self> {
        Self::ALL.get(usize::from(code)).copied()
    }

    /// Its word on the wire.
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

/// Who acts.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum AuditSource {
    /// An account.
    #[default]
    Person,
    /// Somebody with an operator's key.
    Operator,
    /// The provider of single sign-on.
    Provider,
    /// The chat itself, when a date has come.
    Chat,
}

/// What is shown of an operation besides its names. It holds no text that people wrote.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct AuditDetails {
    /// Who has decided it, if not its author.
    pub source: Option<AuditSource>,
    /// The id of the token, hook or invitation link that it makes. A request may not have that yet.
    pub created: Option<u64>,
    /// The id of the one that it ends.
    pub revoked: Option<u64>,
    /// The second account of a pair.
    pub other: Option<Index>,
    /// The message that it changes.
    pub message: Option<Index>,
    /// Whether it leaves somebody an administrator.
    pub admin: Option<bool>,
    /// Whether it turns a setting off.
    pub remove: Option<bool>,
    /// An age for messages.
    pub days: Option<u32>,
    /// An end date for guests.
    pub until: Option<String>,
    /// The place of an archive.
    pub place: Option<String>,
    /// The format and the limits of an export.
    pub export: Option<ExportDetails>,
    /// A servidor that is added or removed.
    pub server: Option<String>,
    /// The cluster version that it puts in force.
    pub version: Option<u32>,
}
