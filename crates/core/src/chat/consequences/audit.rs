//! What the audit trail and the log of a servidor say of an operation.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use strum::{EnumString, IntoStaticStr, VariantArray};

use crate::chat::Timeline;
use crate::chat::query::ExportDetails;
use crate::chat::views::{List, Row, RowKind, Rows, RowsMut};
use crate::log::Index;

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
#[allow(missing_docs, reason = "docs/managing/audit.md explains them")]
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
}

impl AuditAction {
    /// All of them.
    pub const ALL: &[Self] = Self::VARIANTS;

    /// The action with that word.
    pub fn parse(word: &str) -> Option<Self> {
        word.parse().ok()
    }

    pub(in crate::chat) const fn code(self) -> u8 {
        self as u8
    }

    pub(in crate::chat) fn from_code(code: u8) -> Option<Self> {
        Self::ALL.get(usize::from(code)).copied()
    }

    /// Its word on the wire.
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

/// What the trail keeps of an entry, because the entry alone would not tell it later.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Act {
    pub(in crate::chat) action: AuditAction,
    /// To whom it was done, and where; 0 for none.
    pub(in crate::chat) user: Index,
    pub(in crate::chat) channel: Index,
    pub(in crate::chat) is_private: bool,
    /// The message that `user` has deleted or taken a file from, and its thread. Only the views know its author.
    pub(in crate::chat) deleted: Option<(Index, Option<Index>)>,
}

impl Act {
    pub(in crate::chat) fn new(action: AuditAction) -> Self {
        Self { action, user: 0, channel: 0, is_private: false, deleted: None }
    }

    pub(in crate::chat) fn index(mut self, rows: &mut dyn RowsMut, at: Index) {
        if let Some((message, thread)) = self.deleted {
            let list = thread.map_or(List::Timeline(Timeline::Channel(self.channel)), List::Thread);
            match rows.get(list, message).map(RowKind::of) {
                Some(RowKind::Message { author, .. }) if author != self.user => self.user = author,
                _ => return,
            }
        }
        rows.put(List::Acts, Row::new(at, self.user << 8 | u64::from(self.action.code())));
        if self.channel != 0 {
            rows.put(List::ActChannels, Row::new(at, 2 * self.channel + u64::from(self.is_private)));
        }
    }

    pub(in crate::chat) fn read(rows: &dyn Rows, row: &Row) -> Option<Self> {
        let action = AuditAction::from_code(row.value as u8)?;
        let place = rows.get(List::ActChannels, row.index).unwrap_or(0);
        Some(Self {
            action,
            user: row.value >> 8,
            channel: place / 2,
            is_private: place % 2 == 1,
            deleted: None,
        })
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
