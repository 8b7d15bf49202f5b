//! **The one list of the operations of the chat**, and how each is handled.
//!
//! An operation is one type in one file of its subject's `operations`. The file defines its fields, who may request it, what
//! applying it does, the reply to its author, and its [`Consequences`]. Everything else (the wire, the log, digests, exports, the
//! client library, the simulator, the tests that check every promise) works with [`Operation`], whatever is
//! in the list. `docs/developing/adding-a-feature.md` shows how to add one.
//!
//! The same type is used all the way. A client fills it in with names, the coordinator replaces them by ids
//! ([`super::NameResolver`]), and users see names again ([`super::ChatState::record`]).

pub(super) mod invalid;
mod reply;

use schemars::{JsonSchema, Schema, SchemaGenerator};
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use super::ConversationId;
use super::accounts::credentials::PasswordHash;
use super::accounts::sessions::SessionClaims;
use super::consequences::{Consequences, Policy, Senders};
use super::logins::invitations::InvitationGrant;
use super::outcome::Refusal;
use super::programs::tokens::TokenDigest;
use super::record::Record;
use super::state::{CLUSTER_VERSION, ChatState};
use super::views::Rows;
use crate::clock::WallTime;
use crate::log::{ErasableData, Index, Name, NameKind, NameRef, Salt, Text};

operations! {
    "login" logins::login::Login,
    "password" logins::password::SetPassword,
    "logout" logins::logout::Logout,
    "channel" channels::channel::CreateChannel,
    "publish" messages::publish::SendToChannel,
    "message" messages::message::SendMessage,
    "join" channels::join::Join,
    "leave" channels::leave::Leave,
    "delete" messages::delete::DeleteMessage,
    "subject" channels::subject::SetSubject,
    "invite" channels::invite::InviteToChannel,
    "remove" administration::remove::Ban,
    "forget" administration::forget::DeleteAccount,
    "edit" messages::edit::EditMessage,
    "react" messages::react::React,
    "pin" messages::pin::Pin,
    "rename" channels::rename::RenameChannel,
    "archive" channels::archive::ArchiveChannel,
    "unarchive" channels::unarchive::UnarchiveChannel,
    "transfer" channels::transfer::TransferChannel,
    "delete_channel" administration::delete_channel::DeleteChannel,
    "group" channels::group::CreateGroup,
    "markers" attention::markers::SaveMarkers,
    "profile" accounts::profile::SetProfile,
    "role" administration::role::SetRole,
    "default_channel" channels::default_channel::SetDefaultChannel,
    "invitation_link" logins::invitation_link::CreateInvitationLink,
    "revoke_invitation" logins::revoke_invitation::RevokeInvitation,
    "notify" attention::notify::SetNotifyLevel,
    "pause" attention::pause::PauseNotifications,
    "subscribe" attention::subscribe::Subscribe,
    "unsubscribe" attention::unsubscribe::Unsubscribe,
    "bot" programs::bot::CreateBot,
    "token" programs::token::CreateToken,
    "hook" programs::hook::CreateHook,
    "revoke_token" programs::revoke_token::RevokeToken,
    "sso_login" logins::sso_login::SingleSignOn,
    "upload" files::upload::StartUpload,
    "chunk" files::chunk::UploadChunk,
    "cancel_upload" files::cancel_upload::CancelUpload,
    "avatar" files::avatar::SetAvatar,
    "retention" retention::retention::SetRetention,
    "mark_unread" attention::mark_unread::MarkUnread,
    "mark_read" attention::mark_read::MarkAsRead,
    "mark_all_read" attention::mark_all_read::MarkAllRead,
    "follow" attention::follow::Follow,
    "section" attention::section::SetSection,
    "arrange" attention::arrange::Arrange,
    "set_status" attention::set_status::SetStatus,
    "working_hours" attention::working_hours::SetWorkingHours,
    "save" attention::save::SaveMessage,
    "remind" attention::remind::Remind,
    "guest" administration::guest::SetGuest,
    "guest_ended" administration::guest_ended::EndGuest,
    "deactivate" administration::deactivate::Deactivate,
    "reactivate" administration::reactivate::Reactivate,
    "delete_messages" messages::delete_messages::DeleteMessages,
    "messages_deleted" messages::messages_deleted::MessagesDeleted,
    "provision" administration::provision::Provision,
    "directory_entry" accounts::directory_entry::SetDirectoryEntry,
    "email" accounts::email::SetEmail,
    "display_name" accounts::display_name::SetDisplayName,
    "sso_email" logins::sso_email::SsoEmail,
    "enable_second_factor" logins::enable_second_factor::EnableSecondFactor,
    "disable_second_factor" logins::disable_second_factor::DisableSecondFactor,
    "require_second_factor" logins::require_second_factor::RequireSecondFactor,
    "use_code" logins::use_code::UseCode,
    "audit_note" administration::audit_note::AuditNote,
    "announcements" channels::announcements::SetAnnouncements,
    "add_emoji" files::add_emoji::AddEmoji,
    "remove_emoji" files::remove_emoji::RemoveEmoji,
    "import_mark" administration::import_mark::ImportMark,
    "attach" messages::attach::AttachFile,
    "detach" messages::detach::DetachFile,
    "sso_claims" logins::sso_claims::SsoClaims,
    "login_refused" logins::login_refused::RefuseLogin,
    "connect_login" logins::connect_login::ConnectLogin,
    "dismiss_login" logins::dismiss_login::DismissLogin,
    "keep_traces" accounts::keep_traces::KeepTraces,
    "directory_status" administration::directory_status::SetDirectoryStatus,
    "twin" accounts::twin::SetTwin,
    "keep_account" administration::keep_account::KeepAccount,
    "end_sessions" administration::end_sessions::EndSessions,
    "password_rules" logins::password_rules::SetPasswordRules,
    "drop_password" logins::drop_password::DropPassword,
    "accept_invitation" logins::accept_invitation::AcceptInvitation,
    "invitation_note" logins::invitation_note::NoteInvitation,
    "dismiss_notices" accounts::dismiss_notices::DismissNotices,
    "record_archive" administration::record_archive::RecordArchive,
    "retire_archive" administration::retire_archive::RetireArchive,
    "make_public" channels::make_public::MakePublic,
    "setup" administration::setup::SetUp,
    "team_name" administration::team_name::SetTeamName,
    "team_picture" administration::team_picture::SetTeamPicture,
    "mention" messages::mention::MentionNewcomer,
    "time_zone" attention::time_zone::SetTimeZone,
    "device_copies" administration::device_copies::SetDeviceCopies,
    "withdraw" messages::withdraw::Withdraw,
    "read_token" programs::read_token::CreateReadToken,
    "controls" messages::controls::SetControls,
    "command" apps::command::SetCommand,
    "run_command" apps::run_command::RunCommand,
    "press" apps::press::Press,
    "acknowledge" apps::acknowledge::Acknowledge,
    "expire_interactions" apps::expire_interactions::ExpireInteractions,
    "listen" apps::listen::Listen,
    "heard" apps::heard::Heard,
    "skip_backlog" apps::skip_backlog::SkipBacklog,
    "handle" handles::handle::SetHandle,
    "schedule" schedule::schedule::ScheduleMessage,
    "unschedule" schedule::unschedule::Unschedule,
    "return_scheduled" schedule::return_scheduled::ReturnScheduled,
    "add_preview" previews::add_preview::AddPreview,
    "remove_preview" previews::remove_preview::RemovePreview,
    "mail_invitation" mail::mail_invitation::MailInvitation,
    "test_mail" mail::test_mail::TestMail,
    "request_email" mail::request_email::RequestEmail,
    "confirm_email" mail::confirm_email::ConfirmEmail,
    "mail_choices" mail::mail_choices::SetMailChoices,
    "mail_note" mail::mail_note::NoteMail,
    "free_handle" handles::free_handle::FreeHandle,
    "accept_clock" timekeeping::accept_clock::AcceptClock,
    "device_note" logins::device_note::NoteDevices,
    "end_device" logins::end_device::EndDevice,
    "invited_email" mail::invited_email::KeepInvitedEmail,
    "sso_dismiss" logins::sso_dismiss::SsoDismiss,
    "reinstate" recovery::reinstate::Reinstate,
    "keywords" attention::keywords::SetKeywords,
    "notify_default" attention::notify_default::SetDefaultLevel,
    "export_note" administration::export_note::NoteExport,
    "file_text" files::file_text::NoteFileText,
    "join_stream" apps::join_stream::JoinStream,
    "bot_settings" apps::bot_settings::SetBotSettings,
    "bot_addresses" apps::bot_addresses::SetBotAddresses,
    "thread_title" apps::thread_title::SetThreadTitle,
    "thread_context" apps::thread_context::SetThreadContext,
    "interact" apps::interact::Interact,
    "show_view" apps::show_view::ShowView,
    "answer" apps::answer::AnswerInteraction,
    "call_answer" calls::call_answer::NoteCallAnswer,
    "end_call" calls::end_call::EndCall,
    "admission" logins::admission::SetAdmission,
    "status_ended" attention::status_ended::EndStatus,
    "device_listed" logins::device_listed::ListDevice,
    "device_used" logins::device_used::NoteDeviceUse,
    "past_act" administration::past_act::PastAct,
    "past_calls" attention::past_calls::PastCalls,
}
pub use self::invalid::InvalidKey;
pub use self::reply::{OperationReply, Uncalled};
pub use super::accounts::listings::DirectoryStatus;
pub use super::administration::operations::past_act::{PastActFields, PastExport};
pub use super::apps::operations::bot_settings::{BotSettingsFields, Shortcut, ShortcutKind};
pub use super::apps::operations::interact::{BotTab, InteractFields};
pub use super::apps::operations::press::PressFields;
pub use super::apps::operations::show_view::{ShowViewFields, ViewAction};
pub use super::attention::operations::markers::Marker;
pub use super::attention::operations::notify::LevelChoice;
pub use super::attention::operations::subscribe::SubscribeFields;
pub use super::logins::operations::login_refused::RefuseLoginFields;
pub use super::logins::operations::sso_claims::SsoClaimsFields;
pub use super::mail::MailLanguage;
pub use super::messages::operations::color::{Color, ColorChange};
pub use super::messages::operations::controls::SetControlsFields;
pub use super::messages::operations::extensions::{Extensions, Mentions, MentionsAll};
pub use super::previews::operations::add_preview::AddPreviewFields;
pub use super::schedule::operations::schedule::{ScheduleFields, ScheduledAdditions};

/// The operations that each earlier cluster version introduced. All others are of [`CLUSTER_VERSION`].
const EARLIER_OPERATIONS: [&[&str]; CLUSTER_VERSION as usize - 1] = [
    &[
        "login", "password", "logout", "channel", "publish", "message", "join", "leave", "delete", "subject",
        "invite", "remove", "forget",
    ],
    &[
        "edit",
        "react",
        "pin",
        "rename",
        "archive",
        "unarchive",
        "transfer",
        "delete_channel",
        "group",
        "markers",
        "profile",
        "role",
        "default_channel",
        "invitation_link",
        "revoke_invitation",
        "notify",
        "pause",
        "subscribe",
        "unsubscribe",
        "bot",
        "token",
        "hook",
        "revoke_token",
        "sso_login",
        "upload",
        "chunk",
        "cancel_upload",
        "avatar",
        "retention",
    ],
    &[
        "mark_unread",
        "mark_read",
        "mark_all_read",
        "follow",
        "section",
        "arrange",
        "set_status",
        "working_hours",
        "save",
        "remind",
        "guest",
        "guest_ended",
        "deactivate",
        "reactivate",
        "delete_messages",
        "messages_deleted",
        "provision",
        "directory_entry",
        "email",
        "display_name",
        "sso_email",
        "enable_second_factor",
        "disable_second_factor",
        "require_second_factor",
        "use_code",
        "audit_note",
        "announcements",
        "add_emoji",
        "remove_emoji",
        "import_mark",
        "attach",
        "detach",
    ],
    &[
        "sso_claims",
        "login_refused",
        "connect_login",
        "dismiss_login",
        "keep_traces",
        "directory_status",
        "twin",
        "keep_account",
        "end_sessions",
        "password_rules",
        "drop_password",
        "accept_invitation",
        "invitation_note",
        "dismiss_notices",
        "record_archive",
        "retire_archive",
        "make_public",
        "setup",
        "team_name",
        "team_picture",
        "mention",
        "time_zone",
        "device_copies",
        "withdraw",
        "read_token",
        "controls",
        "command",
        "run_command",
        "press",
        "acknowledge",
        "expire_interactions",
        "listen",
        "heard",
        "skip_backlog",
        "handle",
        "schedule",
        "unschedule",
        "return_scheduled",
        "add_preview",
        "remove_preview",
        "mail_invitation",
        "test_mail",
        "request_email",
        "confirm_email",
        "mail_choices",
        "mail_note",
    ],
    &[
        "free_handle",
        "accept_clock",
        "device_note",
        "end_device",
        "invited_email",
        "sso_dismiss",
        "reinstate",
        "keywords",
        "notify_default",
        "export_note",
        "file_text",
        "join_stream",
        "bot_settings",
        "bot_addresses",
        "thread_title",
        "thread_context",
        "interact",
        "show_view",
        "answer",
        "call_answer",
        "end_call",
    ],
];

/// Handles one kind of operation.
pub trait OperationHandler {
    /// Who may request it.
    fn requester(&self) -> Requester;

    /// Its fields that are names or texts. They are checked where a request enters, and get ids or salts on
    /// the way to the log.
    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        Vec::new()
    }

    /// Checks and normalizes what the types of its fields do not, where a request enters.
    ///
    /// # Errors
    /// The key that is wrong.
    fn check(&mut self, _is_restored: bool) -> Result<(), InvalidKey> {
        Ok(())
    }

    /// Checks what depends on texts in the state, where a request enters. Applying cannot, because they may be erased by then.
    ///
    /// # Errors
    /// The reason for the refusal.
    fn check_texts(&self, _chat: &ChatState, _author: Index) -> Result<(), Refusal> {
        Ok(())
    }

    /// The key of its author on the wire.
    fn author_key(&self) -> &'static str {
        "user"
    }

    /// The text of the message, if this is one: clients show it, and its author can delete it. It is also one
    /// of the [fields](OperationHandler::fields_mut).
    fn text(&self) -> Option<&Text> {
        None
    }

    /// Its text, the users whom that mentions, and whether it mentions all members; `None` if it cannot mention anybody.
    fn mentions_mut(&mut self) -> Option<(&Text, &mut Mentions, &mut MentionsAll)> {
        None
    }

    /// The conversation that shows it. Operations without one appear in exports only.
    fn conversation(&self) -> Option<ConversationRef<'_>> {
        None
    }

    /// Whether the reply to its author includes a session.
    fn gives_a_session(&self) -> bool {
        false
    }

    /// Copies fields from the session that authenticated the author.
    fn use_session(&mut self, _session: &SessionClaims) {}

    /// Sets fields from the random salt of its request, because applying must draw nothing.
    fn use_random(&mut self, _salt: Salt) {}

    /// Copies fields from the state in which its request arrives.
    fn use_state(&mut self, _chat: &ChatState) {}

    /// The prefix of the token that it creates, and the place for its hash.
    fn token_mut(&mut self) -> Option<(&'static str, &mut TokenDigest)> {
        None
    }

    /// The earlier entry that it refers to. That entry is looked up before this one is appended.
    fn target_entry(&self) -> Option<Index> {
        None
    }

    /// The entry that [`authorize`](OperationHandler::authorize) gets: the target, or a later one that holds a part of it.
    fn entry_to_authorize(&self, _chat: &ChatState) -> Option<Index> {
        self.target_entry()
    }

    /// Its fields that hold indices of earlier messages. A restore replaces them by those of the new log.
    fn references_mut(&mut self) -> Vec<&mut Index> {
        Vec::new()
    }

    /// Authorizes `author` to act on the [referenced entry](OperationHandler::target_entry) and copies fields
    /// from it.
    ///
    /// Called before the operation is appended to the log, never in [`apply`](OperationHandler::apply). The
    /// result must not depend on whether the entry's text was erased.
    ///
    /// # Errors
    /// The reason for the refusal.
    fn authorize(&mut self, _chat: &ChatState, _author: &Name, _entry: &Record) -> Result<(), Refusal> {
        Ok(())
    }

    /// Checks limits that only the views know, when the referenced entry is looked up. Requests that arrive together can
    /// exceed them a little.
    ///
    /// # Errors
    /// The reason for the refusal.
    fn check_limits(&self, _rows: &dyn Rows, _author: Index) -> Result<(), Refusal> {
        Ok(())
    }

    /// Data that is erased from all disks once this is applied. Called just before that.
    fn erases(&self, _chat: &ChatState, _context: ApplyContext) -> Vec<ErasableData> {
        Vec::new()
    }

    /// Changes the state, in the same way on every replica. Names in it are ids, as in the log.
    ///
    /// # Errors
    /// The reason why it changes nothing. It is remembered like a success, and retries get it again.
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal>;

    /// The reply to its author once it has taken effect.
    fn answer(&self, _chat: &ChatState, _author: &Name) -> OperationReply {
        OperationReply::default()
    }

    /// The cluster version that introduced it, or the newest of the fields that this value uses. It is not
    /// appended before the cluster has that version, because older builds could not read it.
    fn since_version(&self) -> u32;
}

/// Who may request an operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Requester {
    /// Any client, even without a name.
    Anybody,
    /// A client that gives a name, without proof: legacy clients have none.
    Named,
    /// A user who is authenticated by a session.
    Authenticated,
    /// Such a user, or an operator, who gives no name.
    AuthenticatedOrOperator,
    /// A gateway, which has checked who its visitor is. A client's key is not enough.
    Gateway,
    /// No client: servidores write it themselves.
    Servidor,
}

/// A field of an operation that is a name or a text.
#[derive(Debug)]
pub enum Field<'a> {
    /// The name of an existing user or channel.
    ExistingName(NameKind, &'static str, &'a mut NameRef),
    /// The name of a new user or channel.
    NewName(NameKind, &'static str, &'a mut NameRef),
    /// Text that the author wrote.
    Text(&'static str, &'a mut Text),
    /// A password hash.
    Hash(&'a mut Option<PasswordHash>),
    /// What the author's invitation allows.
    InvitationGrant(&'a mut Option<InvitationGrant>),
}

impl<'a> Field<'a> {
    /// The name, if the field is one.
    pub fn into_name(self) -> Option<(NameKind, &'a mut NameRef)> {
        match self {
            Self::ExistingName(kind, _, name) | Self::NewName(kind, _, name) => Some((kind, name)),
            Self::Text(..) | Self::Hash(_) | Self::InvitationGrant(_) => None,
        }
    }
}

/// A conversation, as an operation names it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ConversationRef<'a> {
    /// A channel.
    Channel(&'a NameRef),
    /// The private messages to this user.
    User(&'a NameRef),
}

impl ConversationRef<'_> {
    /// Its id, where `index` is the entry that holds it.
    pub(super) fn id(self, index: Index) -> ConversationId {
        match self {
            Self::Channel(channel) => ConversationId::Channel(channel.id(index)),
            Self::User(user) => ConversationId::User(user.id(index)),
        }
    }
}

/// The entry that applies an operation, and its author.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ApplyContext {
    /// The index of the entry.
    pub index: Index,
    /// When it first happened, which for an imported operation is not the time of its entry.
    pub time: WallTime,
    /// The id of its author, 0 for none.
    pub author: Index,
    /// Whether the author was authenticated. This is true for all entries from other systems.
    pub is_authenticated: bool,
    /// Whether it was imported from another system.
    pub is_imported: bool,
    /// Whether it was imported from a backup. Then it was allowed, whatever it does.
    pub is_restored: bool,
    /// Whether it was written in a chat that had read markers. Older and imported messages count as read.
    pub is_tracked: bool,
}

impl ApplyContext {
    /// Refuses what is not allowed, unless it was in a backup. An import from another system must grant no access.
    pub(super) fn require(self, is_allowed: bool) -> Result<(), Refusal> {
        if self.is_restored || is_allowed && !self.is_imported { Ok(()) } else { Err(Refusal::Denied) }
    }

    /// Refuses to import what no backup holds.
    pub(super) const fn require_native(self) -> Result<(), Refusal> {
        if self.is_imported { Err(Refusal::Denied) } else { Ok(()) }
    }
}

impl Operation {
    /// The cluster version that introduced the operation with this name.
    pub fn introduced_in(wire_name: &str) -> u32 {
        let earlier = (1..).zip(EARLIER_OPERATIONS).find(|(_, names)| names.contains(&wire_name));
        earlier.map_or(CLUSTER_VERSION, |(version, _)| version)
    }

    /// Who may request the operation with this name, if that is neither a user nor any client.
    pub fn requester_of(wire_name: &str) -> Option<Requester> {
        match Self::policy_of(wire_name)?.senders {
            Senders::Servidores => Some(Requester::Servidor),
            Senders::Gateways => Some(Requester::Gateway),
            Senders::Clients | Senders::Operators => None,
        }
    }

    /// Whether the operation with this name is refused to every user, even an administrator.
    pub fn is_for_operators(wire_name: &str) -> bool {
        Self::policy_of(wire_name).is_some_and(|policy| policy.senders == Senders::Operators)
    }

    /// The text of the message, if this is one.
    pub fn text(&self) -> Option<&Text> {
        self.handler().text()
    }

    /// The text, if this is a message or an edit.
    pub fn written_text(&self) -> Option<&Text> {
        if let Self::EditMessage(edit) = self { Some(&edit.message) } else { self.text() }
    }

    /// The bytes of its texts. Batches are sized by this.
    pub fn text_bytes(&self) -> usize {
        // Most entries are messages, which have one text and need no copy.
        if let Some(text) = self.written_text() {
            return text.len();
        }
        let bytes = |field| if let Field::Text(_, text) = field { text.len() } else { 0 };
        let mut copy = self.clone();
        copy.fields_mut().into_iter().map(bytes).sum()
    }

    /// Whether it starts, continues or cancels an upload, or gives one to an earlier message.
    pub const fn is_upload(&self) -> bool {
        matches!(
            self,
            Self::StartUpload(_) | Self::UploadChunk(_) | Self::CancelUpload(_) | Self::AttachFile(_)
        )
    }

    /// Whether it is a message or an edit whose text has an at sign. Most have none, and cost nothing more.
    pub fn may_mention(&self) -> bool {
        self.written_text().and_then(Text::as_str).is_some_and(|text| text.contains(['@', '＠']))
    }

    /// The optional keys of the message, if this is one.
    pub fn extensions(&self) -> Option<&Extensions> {
        match self {
            Self::SendToChannel(SendToChannel { extensions, .. })
            | Self::SendMessage(SendMessage { extensions, .. }) => Some(extensions),
            _ => None,
        }
    }

    /// The same, to change them.
    pub const fn extensions_mut(&mut self) -> Option<&mut Extensions> {
        match self {
            Self::SendToChannel(SendToChannel { extensions, .. })
            | Self::SendMessage(SendMessage { extensions, .. }) => Some(extensions),
            _ => None,
        }
    }

    /// See [`OperationHandler::fields_mut`].
    pub fn fields_mut(&mut self) -> Vec<Field<'_>> {
        self.handler_mut().fields_mut()
    }

    /// All texts in it that can be erased: names that it introduces, and texts that its author wrote.
    pub(crate) fn texts(&mut self) -> Vec<&mut Text> {
        let texts = self.fields_mut().into_iter().filter_map(|field| match field {
            Field::Text(_, text) | Field::NewName(_, _, NameRef::New(text)) => Some(text),
            Field::Hash(hash) => hash.as_mut().map(|hash| &mut hash.0),
            Field::ExistingName(..) | Field::NewName(..) | Field::InvitationGrant(_) => None,
        });
        texts.collect()
    }
}

/// The fields of an operation, without its name.
#[derive(Debug)]
pub struct Fields<'a>(&'a Operation);

/// Defines the list: one enum, and what depends on an operation's name on the wire.
macro_rules! operations {
    ($($wire_name:literal $subject:ident::$module:ident::$Operation:ident),* $(,)?) => {
        $(pub use super::$subject::operations::$module::$Operation;)*

        /// An operation of the chat.
        #[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
        #[allow(missing_docs, reason = "each operation is documented where it is defined")]
        pub enum Operation {
            $(#[serde(rename = $wire_name)] $Operation($Operation),)*
        }

        impl Operation {
            /// The names of all operations on the wire.
            pub const WIRE_NAMES: &[&'static str] = &[$($wire_name),*];

            /// Its name on the wire.
            pub const fn wire_name(&self) -> &'static str {
                match self { $(Self::$Operation(_) => $wire_name,)* }
            }

            /// Its handler.
            pub fn handler(&self) -> &dyn OperationHandler {
                match self { $(Self::$Operation(operation) => operation,)* }
            }

            /// What it means for imports, restores, the audit trail and guests.
            pub fn consequences(&self) -> &dyn Consequences {
                match self { $(Self::$Operation(operation) => operation,)* }
            }

            /// Who may send it, and where it goes.
            pub fn policy(&self) -> Policy {
                match self { $(Self::$Operation(_) => $Operation::policy(),)* }
            }

            fn policy_of(wire_name: &str) -> Option<Policy> {
                match wire_name { $($wire_name => Some($Operation::policy()),)* _ => None }
            }

            /// Its handler, to change its fields.
            pub fn handler_mut(&mut self) -> &mut dyn OperationHandler {
                match self { $(Self::$Operation(operation) => operation,)* }
            }

            /// Reads the fields of the operation with this name, and ignores other fields. `None` if there is
            /// no such operation.
            ///
            /// # Errors
            /// If a field is missing or has the wrong type.
            pub fn read<'de, D: Deserializer<'de>>(wire_name: &str, fields: D) -> Result<Option<Self>, D::Error> {
                match wire_name {
                    $($wire_name => $Operation::deserialize(fields).map(|operation| Some(Self::$Operation(operation))),)*
                    _ => Ok(None),
                }
            }

            /// The JSON Schema of the keys that clients send for the operation with this name.
            pub fn schema(wire_name: &str, generator: &mut SchemaGenerator) -> Option<Schema> {
                match wire_name { $($wire_name => Some($Operation::json_schema(generator)),)* _ => None }
            }

            /// Its fields alone, as clients write them beside other keys.
            pub fn fields(&self) -> Fields<'_> {
                Fields(self)
            }
        }

        impl Serialize for Fields<'_> {
            fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                match self.0 { $(Operation::$Operation(operation) => operation.serialize(serializer),)* }
            }
        }

        $(impl From<$Operation> for Operation {
            fn from(operation: $Operation) -> Self { Self::$Operation(operation) }
        })*
    };
}
use operations;
