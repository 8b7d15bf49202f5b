//! What each operation adds to the chat. Quotas, and the reserve at the end of the disk, go by this.

use serde::{Deserialize, Serialize};

use super::Operation;

/// What a write leaves behind. Each leaves at least its entry, which stays in the log for good.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Footprint {
    /// It logs somebody in, ends an access or removes something. It must work when there is no room left.
    Rescue,
    /// It takes room on the disks. What it keeps in memory replaces something, has a fixed limit, or needs an administrator.
    Entry,
    /// It also keeps something in memory, until that is deleted.
    Holds(Holding),
}

/// Something that an account keeps in the memory of the servidores.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Holding {
    /// A channel or a group.
    Channel,
    /// Another name of a channel.
    Title,
    /// A bot.
    Bot,
    /// A hook.
    Hook,
    /// A handle of a channel.
    Handle,
    /// A command of a bot.
    Command,
    /// A custom emoji.
    Emoji,
    /// A file, whatever its size is.
    File,
    /// The place of somebody else in a channel.
    Member,
    /// A text that the state holds, such as a subject or the label of a token.
    Text,
    /// Something whose text only the log holds, such as a scheduled message or a bot's view.
    Reference,
}

impl Holding {
    /// Whether it takes one of the chat's names.
    pub const fn is_name(self) -> bool {
        matches!(self, Self::Channel | Self::Title | Self::Bot | Self::Hook | Self::Handle)
    }
}

impl Operation {
    /// What it adds, with the values that it has.
    pub fn footprint(&self) -> Footprint {
        use Footprint::{Entry, Holds, Rescue};
        let unless = |removes, footprint| if removes { Rescue } else { footprint };
        match self {
            Self::CreateChannel(_) | Self::CreateGroup(_) => Holds(Holding::Channel),
            Self::RenameChannel(_) => Holds(Holding::Title),
            Self::CreateBot(_) => Holds(Holding::Bot),
            Self::CreateHook(_) => Holds(Holding::Hook),
            Self::AddEmoji(_) => Holds(Holding::Emoji),
            Self::StartUpload(_) => Holds(Holding::File),
            Self::InviteToChannel(_) => Holds(Holding::Member),
            Self::CreateToken(_) | Self::CreateReadToken(_) => Holds(Holding::Text),
            Self::ScheduleMessage(_) | Self::ShowView(_) => Holds(Holding::Reference),
            Self::SetHandle(it) => unless(it.remove, Holds(Holding::Handle)),
            Self::SetCommand(it) => unless(it.remove, Holds(Holding::Command)),
            Self::SetSubject(it) => unless(it.subject.is_none(), Holds(Holding::Text)),
            Self::Repeat(it) => unless(it.rule.is_none(), Holds(Holding::Text)),
            Self::SetGroupMember(it) => unless(it.remove, Holds(Holding::Member)),
            Self::TieGroup(it) => unless(it.remove, Holds(Holding::Member)),

            Self::React(it) => unless(it.remove, Entry),
            Self::Pin(it) => unless(it.remove, Entry),
            Self::SetSection(it) => unless(it.remove, Entry),
            Self::SetAvatar(it) => unless(it.file.is_none(), Entry),
            Self::SetEmail(it) => unless(it.email.is_none(), Entry),
            Self::SetBotAddresses(it) => unless(it.remove, Entry),
            Self::SetProfileField(it) => unless(it.value.is_none(), Entry),
            Self::SetUserGroup(it) => unless(it.remove, Entry),

            // Logging in, with all that it may ask for.
            Self::Login(_)
            | Self::SingleSignOn(_)
            | Self::SsoClaims(_)
            | Self::SsoEmail(_)
            | Self::SsoDismiss(_)
            | Self::SsoGroups(_)
            | Self::SetPassword(_)
            | Self::EnableSecondFactor(_)
            | Self::DisableSecondFactor(_)
            | Self::UseCode(_)
            | Self::NoteDevices(_)
            | Self::ListDevice(_)
            | Self::SetUp(_)
            | Self::SetRole(_)
            | Self::NoteInvitation(_)
            | Self::AuditNote(_)
            | Self::NoteExport(_)
            | Self::AcceptClock(_)
            // Ending an access.
            | Self::Logout(_)
            | Self::EndDevice(_)
            | Self::EndSessions(_)
            | Self::DropPassword(_)
            | Self::RevokeToken(_)
            | Self::RevokeInvitation(_)
            | Self::Unsubscribe(_)
            | Self::Leave(_)
            | Self::Ban(_)
            | Self::ArchiveChannel(_)
            | Self::Deactivate(_)
            | Self::EndGuest(_)
            | Self::SetDirectoryStatus(_)
            | Self::SetAdmission(_)
            | Self::EndCall(_)
            // Erasing.
            | Self::DeleteMessage(_)
            | Self::DeleteMessages(_)
            | Self::MessagesDeleted(_)
            | Self::DeleteCreations(_)
            | Self::DeleteChannel(_)
            | Self::DeleteAccount(_)
            | Self::KeepTraces(_)
            | Self::SetRetention(_)
            | Self::CancelUpload(_)
            | Self::DetachFile(_)
            | Self::RemoveEmoji(_)
            | Self::RemovePreview(_)
            | Self::FreeHandle(_)
            | Self::Unschedule(_)
            | Self::Withdraw(_)
            | Self::EndStatus(_)
            | Self::DismissLogin(_)
            | Self::RetireArchive(_)
            // Ending what waits for a bot.
            | Self::Acknowledge(_)
            | Self::Heard(_)
            | Self::SkipBacklog(_)
            | Self::ExpireInteractions(_) => Rescue,

            Self::SendToChannel(_)
            | Self::SendMessage(_)
            | Self::Join(_)
            | Self::EditMessage(_)
            | Self::UnarchiveChannel(_)
            | Self::TransferChannel(_)
            | Self::SaveMarkers(_)
            | Self::SetProfile(_)
            | Self::SetDefaultChannel(_)
            | Self::CreateInvitationLink(_)
            | Self::SetNotifyLevel(_)
            | Self::PauseNotifications(_)
            | Self::Subscribe(_)
            | Self::UploadChunk(_)
            | Self::MarkUnread(_)
            | Self::MarkAsRead(_)
            | Self::MarkAllRead(_)
            | Self::Follow(_)
            | Self::Arrange(_)
            | Self::SetStatus(_)
            | Self::SetWorkingHours(_)
            | Self::SaveMessage(_)
            | Self::Remind(_)
            | Self::SetGuest(_)
            | Self::Reactivate(_)
            | Self::Provision(_)
            | Self::SetDirectoryEntry(_)
            | Self::SetDisplayName(_)
            | Self::RequireSecondFactor(_)
            | Self::SetAnnouncements(_)
            | Self::ImportMark(_)
            | Self::AttachFile(_)
            | Self::RefuseLogin(_)
            | Self::ConnectLogin(_)
            | Self::SetTwin(_)
            | Self::KeepAccount(_)
            | Self::SetPasswordRules(_)
            | Self::AcceptInvitation(_)
            | Self::DismissNotices(_)
            | Self::RecordArchive(_)
            | Self::MakePublic(_)
            | Self::SetTeamName(_)
            | Self::SetTeamPicture(_)
            | Self::MentionNewcomer(_)
            | Self::SetTimeZone(_)
            | Self::SetDeviceCopies(_)
            | Self::SetControls(_)
            | Self::RunCommand(_)
            | Self::Press(_)
            | Self::Listen(_)
            | Self::ReturnScheduled(_)
            | Self::AddPreview(_)
            | Self::MailInvitation(_)
            | Self::TestMail(_)
            | Self::RequestEmail(_)
            | Self::ConfirmEmail(_)
            | Self::SetMailChoices(_)
            | Self::NoteMail(_)
            | Self::KeepInvitedEmail(_)
            | Self::Reinstate(_)
            | Self::SetKeywords(_)
            | Self::SetDefaultLevel(_)
            | Self::NoteFileText(_)
            | Self::JoinStream(_)
            | Self::SetBotSettings(_)
            | Self::SetThreadTitle(_)
            | Self::SetThreadContext(_)
            | Self::Interact(_)
            | Self::AnswerInteraction(_)
            | Self::NoteCallAnswer(_)
            | Self::NoteDeviceUse(_)
            | Self::PastAct(_)
            | Self::PastCalls(_)
            | Self::Report(_)
            | Self::SetHookSettings(_)
            | Self::HookKey(_)
            | Self::TestPush(_)
            | Self::SetAnyHour(_)
            | Self::AllowNotifyAnyway(_)
            | Self::NotifyAnyway(_)
            | Self::Declare(_)
            | Self::SetNextTime(_) => Entry,
        }
    }
}
