//! Which entries are acts of an administrator, an owner or an operator.
//!
//! The trail is a list in the views, so it reaches as far back as the log. It holds only ids.

use std::time::Duration;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use strum::{EnumString, IntoStaticStr, VariantArray};

use crate::chat::accounts::credentials::Role;
use crate::chat::operation::{ApplyContext, DeleteMessage, DetachFile, Field};
use crate::chat::views::{Change, List, Row, RowKind, Rows, RowsMut};
use crate::chat::{ChatState, ForkStep, Operation, Timeline};
use crate::log::{Entry, Index, NameKind, Payload};

/// Records that follow each other within this time count as one import.
const IMPORT_PAUSE: Duration = Duration::from_mins(1);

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
#[allow(missing_docs, reason = "docs/audit.md explains them")]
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
}

impl AuditAction {
    /// All of them.
    pub const ALL: &[Self] = Self::VARIANTS;

    /// Its word on the wire.
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

/// What the trail keeps of an entry, because the entry alone would not tell it later.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Act {
    pub(super) action: AuditAction,
    /// To whom it was done, and where; 0 for none.
    pub(super) user: Index,
    pub(super) channel: Index,
    pub(super) is_private: bool,
    /// The message that `user` has deleted or taken a file from, and its thread. Only the views know its author.
    deleted: Option<(Index, Option<Index>)>,
}

impl Act {
    const fn new(action: AuditAction) -> Self {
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
        rows.put(List::Acts, Row::new(at, self.user << 8 | self.action as u64));
        if self.channel != 0 {
            rows.put(List::ActChannels, Row::new(at, 2 * self.channel + u64::from(self.is_private)));
        }
    }

    pub(super) fn read(rows: &dyn Rows, row: &Row) -> Option<Self> {
        let action = *AuditAction::ALL.get(usize::from(row.value as u8))?;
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

impl ChatState {
    /// The act that the next entry is, if it is accepted. Applying it may remove what this needs.
    pub(in crate::chat) fn act_of(&self, entry: &Entry, context: ApplyContext) -> Option<Act> {
        Some(Act::new(match &entry.payload {
            Payload::SessionKey(_) => AuditAction::EndSessions,
            Payload::RaiseClusterVersion(_) => AuditAction::Upgrade,
            Payload::AddDesiredMember { .. } => AuditAction::AddServer,
            Payload::RemoveDesiredMember { .. } => AuditAction::RemoveServer,
            Payload::Fork(ForkStep::Begin { .. }) => AuditAction::Restore,
            Payload::Fork(ForkStep::Promote) => AuditAction::Promote,
            Payload::Imported { .. } => return None,
            payload => return self.act_of_operation(payload.operation()?, context),
        }))
    }

    /// Puts an accepted entry into the trail, if it is an act or begins an import.
    pub(in crate::chat) fn audit(&mut self, entry: &Entry, mut act: Option<Act>) {
        if act.is_none() && entry.payload.is_imported() {
            let last = self.administration.imported_at.replace(entry.time);
            act = last
                .is_none_or(|last| last.plus(IMPORT_PAUSE) < entry.time)
                .then_some(Act::new(AuditAction::Import));
        }
        if let Some(act) = act {
            // Before a deletion removes the row that names the author.
            self.changes.insert(0, Change::Audited(act));
        }
    }

    fn act_of_operation(&self, operation: &Operation, context: ApplyContext) -> Option<Act> {
        let mut act = Act::new(self.action_of(operation, context)?);
        let mut copy = operation.clone();
        for (kind, name) in copy.fields_mut().into_iter().filter_map(Field::into_name).rev() {
            *(if kind == NameKind::User { &mut act.user } else { &mut act.channel }) = name.id(context.index);
        }
        match operation {
            Operation::RevokeToken(revoke) => {
                let token = self.token(revoke.id)?;
                act.user = token.user();
                if let Some(channel) = token.channel() {
                    (act.action, act.channel) = (AuditAction::RevokeHook, channel);
                }
            }
            &(Operation::DeleteMessage(DeleteMessage { target, thread, .. })
            | Operation::DetachFile(DetachFile { target, thread, .. })) => {
                (act.user, act.deleted) = (context.author, Some((target, thread)));
            }
            Operation::SetAnnouncements(_) => act.user = 0,
            Operation::RemoveEmoji(it) => act.user = self.emoji_maker(it.file)?,
            Operation::Login(_)
            | Operation::SingleSignOn(_)
            | Operation::SsoEmail(_)
            | Operation::SetEmail(_)
            | Operation::CreateToken(_)
            | Operation::DeleteAccount(_)
            | Operation::EnableSecondFactor(_)
            | Operation::DisableSecondFactor(_)
                if act.user == 0 =>
            {
                act.user = context.author;
            }
            _ => {}
        }
        act.is_private = match operation {
            Operation::CreateChannel(channel) => channel.private,
            // All administrators have seen it listed.
            Operation::DeleteChannel(_) if self.may_delete_abandoned(context.author, act.channel) => false,
            _ => !self.may_read(None, act.channel),
        };
        let is_personal = matches!(
            act.action,
            AuditAction::CreateToken | AuditAction::RevokeToken | AuditAction::EditAccount
        ) && act.user == context.author
            && !self.administers(context.author);
        (!is_personal).then_some(act)
    }

    fn action_of(&self, operation: &Operation, context: ApplyContext) -> Option<AuditAction> {
        use AuditAction as Action;
        let either = |is_first, first, second| if is_first { first } else { second };
        let author = context.author;
        Some(match operation {
            Operation::Login(login) => match login.grant? {
                grant if grant.is_admin() => Action::Appoint,
                grant if !grant.is_named() => return None,
                _ if self.is_removed(author) => Action::Reactivate,
                _ => either(
                    self.accounts.has(author) && !self.is_unused(author),
                    Action::ResetPassword,
                    Action::Claim,
                ),
            },
            Operation::SingleSignOn(login) => match (login.admin?, self.accounts.role(author)) {
                (true, Role::Member) if !self.is_guest(author) => Action::Appoint,
                (false, Role::Admin) => Action::Dismiss,
                _ => return None,
            },
            Operation::SsoEmail(it) if !self.is_known_identity(&it.identity) => Action::Claim,
            Operation::SetRole(it) => either(it.admin, Action::Appoint, Action::Dismiss),
            Operation::Ban(it) => either(it.channel.is_some(), Action::RemoveMember, Action::Deactivate),
            Operation::Deactivate(_) | Operation::EndGuest(_) => Action::Deactivate,
            Operation::Reactivate(it) if self.is_removed(it.user.id(context.index)) => Action::Reactivate,
            Operation::DeleteAccount(_) => Action::DeleteAccount,
            Operation::DeleteMessages(_) => Action::DeleteMessages,
            Operation::DeleteMessage(it) if !self.is_group(it.channel.as_ref()?.id(context.index)) => {
                Action::DeleteMessage
            }
            Operation::DetachFile(it) if !self.is_group(it.channel.as_ref()?.id(context.index)) => {
                Action::DeleteFile
            }
            Operation::SetGuest(it) => either(it.remove, Action::MakeMember, Action::MakeGuest),
            Operation::Provision(_) => Action::Provision,
            Operation::SetDirectoryEntry(_) | Operation::SetEmail(_) | Operation::SetDisplayName(_) => {
                Action::EditAccount
            }
            Operation::AuditNote(note) => note.action,
            Operation::CreateInvitationLink(it) => {
                either(it.guest_of.is_some(), Action::GuestLink, Action::InvitationLink)
            }
            Operation::RevokeInvitation(_) => Action::RevokeInvitation,
            Operation::CreateChannel(_) if context.is_authenticated && author != 0 => Action::CreateChannel,
            Operation::InviteToChannel(_) => Action::AddMember,
            Operation::RenameChannel(_) => Action::Rename,
            Operation::ArchiveChannel(_) => Action::Archive,
            Operation::UnarchiveChannel(_) => Action::Unarchive,
            Operation::TransferChannel(_) => Action::Transfer,
            Operation::DeleteChannel(_) => Action::DeleteChannel,
            Operation::SetDefaultChannel(it) => either(it.remove, Action::RemoveDefault, Action::AddDefault),
            Operation::SetAnnouncements(it) => {
                either(it.remove, Action::OpenPosting, Action::RestrictPosting)
            }
            Operation::RemoveEmoji(it)
                if self.administers(author) || self.emoji_maker(it.file)? != author =>
            {
                Action::RemoveEmoji
            }
            Operation::SetRetention(_) => Action::Retention,
            Operation::CreateBot(_) => Action::CreateBot,
            Operation::CreateToken(_) => Action::CreateToken,
            Operation::CreateHook(_) => Action::CreateHook,
            Operation::RevokeToken(_) => Action::RevokeToken,
            Operation::EnableSecondFactor(_) => Action::EnableSecondFactor,
            Operation::DisableSecondFactor(_) => Action::DisableSecondFactor,
            Operation::RequireSecondFactor(it) => {
                either(it.remove, Action::WaiveSecondFactor, Action::RequireSecondFactor)
            }
            _ => return None,
        })
    }
}
