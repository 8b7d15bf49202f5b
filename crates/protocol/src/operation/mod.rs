//! **The one list of the operations of the chat.**
//!
//! An operation is one type in one file of its subject's `operations`, which defines its fields and its [facts](OperationFacts). The file
//! of the same name in `papo-chat` says what applying it does. Everything else works with [`Operation`], whatever is in the list.
//! `docs/contributing.md#add-a-feature` shows how to add one.

mod facts;
mod footprint;
pub mod invalid;
mod reply;

use schemars::{JsonSchema, Schema, SchemaGenerator};
use serde::{Deserialize, Serialize, Serializer};

use super::ConversationId;
use super::accounts::credentials::PasswordHash;
use super::accounts::sessions::SessionClaims;
use super::consequences::{AuditDetails, Effects};
use super::programs::tokens::TokenDigest;
use crate::codec::{self, DecodeError, Map};
use crate::invitations::codes::InvitationGrant;
use crate::log::{Index, NameKind, NameRef, Salt, Text};

pub use self::facts::{OperationFacts, Requester};
pub use self::footprint::{Footprint, Holding};
pub use self::invalid::InvalidKey;
pub use self::reply::{OperationReply, Silenced, Uncalled};
pub use super::accounts::listings::DirectoryStatus;
pub use super::administration::operations::past_act::{PastActFields, PastExport};
pub use super::apps::operations::bot_settings::{BotSettingsFields, Shortcut, ShortcutKind};
pub use super::apps::operations::interact::{BotTab, InteractFields};
pub use super::apps::operations::press::PressFields;
pub use super::apps::operations::show_view::{ShowViewFields, ViewAction};
pub use super::attention::operations::markers::Marker;
pub use super::attention::operations::repeat::Recurrence;
pub use super::declarations::operations::declare::{DeclaredKey, DeclaredKeys};
pub use super::logins::operations::login_refused::RefuseLoginFields;
pub use super::logins::operations::sso_claims::SsoClaimsFields;
pub use super::messages::operations::color::{Color, ColorChange};
pub use super::messages::operations::controls::SetControlsFields;
pub use super::messages::operations::extensions::{EVERYBODY, Extensions, Mentions, MentionsAll};
pub use super::previews::operations::add_preview::AddPreviewFields;
pub use super::reports::operations::report::{ReportFields, Silence, Wording};
pub use super::schedule::operations::schedule::{ScheduleFields, ScheduledAdditions};
pub use crate::credentials::operations::subscribe::SubscribeFields;
pub use crate::preferences::operations::notify::LevelChoice;

// The name on the wire, the cluster version that introduced it, and the operation.
operations! {
    "login" 1 logins::login::Login,
    "password" 1 credentials::password::SetPassword,
    "logout" 1 credentials::logout::Logout,
    "channel" 1 channels::channel::CreateChannel,
    "publish" 1 messages::publish::SendToChannel,
    "message" 1 messages::message::SendMessage,
    "join" 1 channels::join::Join,
    "leave" 1 channels::leave::Leave,
    "delete" 1 messages::delete::DeleteMessage,
    "subject" 1 channels::subject::SetSubject,
    "invite" 1 channels::invite::InviteToChannel,
    "remove" 1 administration::remove::Ban,
    "forget" 1 administration::forget::DeleteAccount,
    "edit" 2 messages::edit::EditMessage,
    "react" 2 messages::react::React,
    "pin" 2 messages::pin::Pin,
    "rename" 2 channels::rename::RenameChannel,
    "archive" 2 channels::archive::ArchiveChannel,
    "unarchive" 2 channels::unarchive::UnarchiveChannel,
    "transfer" 2 channels::transfer::TransferChannel,
    "delete_channel" 2 administration::delete_channel::DeleteChannel,
    "group" 2 channels::group::CreateGroup,
    "markers" 2 attention::markers::SaveMarkers,
    "profile" 2 accounts::profile::SetProfile,
    "role" 2 administration::role::SetRole,
    "default_channel" 2 channels::default_channel::SetDefaultChannel,
    "invitation_link" 2 invitations::invitation_link::CreateInvitationLink,
    "revoke_invitation" 2 invitations::revoke_invitation::RevokeInvitation,
    "notify" 2 preferences::notify::SetNotifyLevel,
    "pause" 2 preferences::pause::PauseNotifications,
    "subscribe" 2 credentials::subscribe::Subscribe,
    "unsubscribe" 2 credentials::unsubscribe::Unsubscribe,
    "bot" 2 apps::bot::CreateBot,
    "token" 2 programs::token::CreateToken,
    "hook" 2 apps::hook::CreateHook,
    "revoke_token" 2 programs::revoke_token::RevokeToken,
    "sso_login" 2 logins::sso_login::SingleSignOn,
    "upload" 2 files::upload::StartUpload,
    "chunk" 2 files::chunk::UploadChunk,
    "cancel_upload" 2 files::cancel_upload::CancelUpload,
    "avatar" 2 files::avatar::SetAvatar,
    "retention" 2 retention::retention::SetRetention,
    "mark_unread" 3 attention::mark_unread::MarkUnread,
    "mark_read" 3 attention::mark_read::MarkAsRead,
    "mark_all_read" 3 attention::mark_all_read::MarkAllRead,
    "follow" 3 attention::follow::Follow,
    "section" 3 preferences::section::SetSection,
    "arrange" 3 preferences::arrange::Arrange,
    "set_status" 3 preferences::set_status::SetStatus,
    "working_hours" 3 preferences::working_hours::SetWorkingHours,
    "save" 3 attention::save::SaveMessage,
    "remind" 3 attention::remind::Remind,
    "guest" 3 administration::guest::SetGuest,
    "guest_ended" 3 administration::guest_ended::EndGuest,
    "deactivate" 3 administration::deactivate::Deactivate,
    "reactivate" 3 administration::reactivate::Reactivate,
    "delete_messages" 3 administration::delete_messages::DeleteMessages,
    "messages_deleted" 3 messages::messages_deleted::MessagesDeleted,
    "provision" 3 administration::provision::Provision,
    "directory_entry" 3 accounts::directory_entry::SetDirectoryEntry,
    "email" 3 accounts::email::SetEmail,
    "display_name" 3 accounts::display_name::SetDisplayName,
    "sso_email" 3 logins::sso_email::SsoEmail,
    "enable_second_factor" 3 credentials::enable_second_factor::EnableSecondFactor,
    "disable_second_factor" 3 credentials::disable_second_factor::DisableSecondFactor,
    "require_second_factor" 3 credentials::require_second_factor::RequireSecondFactor,
    "use_code" 3 credentials::use_code::UseCode,
    "audit_note" 3 administration::audit_note::AuditNote,
    "announcements" 3 channels::announcements::SetAnnouncements,
    "add_emoji" 3 files::add_emoji::AddEmoji,
    "remove_emoji" 3 files::remove_emoji::RemoveEmoji,
    "import_mark" 3 administration::import_mark::ImportMark,
    "attach" 3 messages::attach::AttachFile,
    "detach" 3 messages::detach::DetachFile,
    "sso_claims" 4 logins::sso_claims::SsoClaims,
    "login_refused" 4 logins::login_refused::RefuseLogin,
    "connect_login" 4 logins::connect_login::ConnectLogin,
    "dismiss_login" 4 logins::dismiss_login::DismissLogin,
    "keep_traces" 4 matching::keep_traces::KeepTraces,
    "directory_status" 4 administration::directory_status::SetDirectoryStatus,
    "twin" 4 matching::twin::SetTwin,
    "keep_account" 4 administration::keep_account::KeepAccount,
    "end_sessions" 4 administration::end_sessions::EndSessions,
    "password_rules" 4 credentials::password_rules::SetPasswordRules,
    "drop_password" 4 credentials::drop_password::DropPassword,
    "accept_invitation" 4 invitations::accept_invitation::AcceptInvitation,
    "invitation_note" 4 invitations::invitation_note::NoteInvitation,
    "dismiss_notices" 4 accounts::dismiss_notices::DismissNotices,
    "record_archive" 4 administration::record_archive::RecordArchive,
    "retire_archive" 4 administration::retire_archive::RetireArchive,
    "make_public" 4 channels::make_public::MakePublic,
    "setup" 4 administration::setup::SetUp,
    "team_name" 4 administration::team_name::SetTeamName,
    "team_picture" 4 administration::team_picture::SetTeamPicture,
    "mention" 4 messages::mention::MentionNewcomer,
    "time_zone" 4 preferences::time_zone::SetTimeZone,
    "device_copies" 4 administration::device_copies::SetDeviceCopies,
    "withdraw" 4 messages::withdraw::Withdraw,
    "read_token" 4 programs::read_token::CreateReadToken,
    "controls" 4 messages::controls::SetControls,
    "command" 4 apps::command::SetCommand,
    "run_command" 4 apps::run_command::RunCommand,
    "press" 4 apps::press::Press,
    "acknowledge" 4 apps::acknowledge::Acknowledge,
    "expire_interactions" 4 apps::expire_interactions::ExpireInteractions,
    "listen" 4 apps::listen::Listen,
    "heard" 4 apps::heard::Heard,
    "skip_backlog" 4 apps::skip_backlog::SkipBacklog,
    "handle" 4 handles::handle::SetHandle,
    "schedule" 4 schedule::schedule::ScheduleMessage,
    "unschedule" 4 schedule::unschedule::Unschedule,
    "return_scheduled" 4 schedule::return_scheduled::ReturnScheduled,
    "add_preview" 4 previews::add_preview::AddPreview,
    "remove_preview" 4 previews::remove_preview::RemovePreview,
    "mail_invitation" 4 mail::mail_invitation::MailInvitation,
    "test_mail" 4 mail::test_mail::TestMail,
    "request_email" 4 mail::request_email::RequestEmail,
    "confirm_email" 4 mail::confirm_email::ConfirmEmail,
    "mail_choices" 4 mail::mail_choices::SetMailChoices,
    "mail_note" 4 mail::mail_note::NoteMail,
    "free_handle" 5 handles::free_handle::FreeHandle,
    "accept_clock" 5 timekeeping::accept_clock::AcceptClock,
    "device_note" 5 credentials::device_note::NoteDevices,
    "end_device" 5 credentials::end_device::EndDevice,
    "invited_email" 5 mail::invited_email::KeepInvitedEmail,
    "sso_dismiss" 5 logins::sso_dismiss::SsoDismiss,
    "reinstate" 5 recovery::reinstate::Reinstate,
    "keywords" 5 preferences::keywords::SetKeywords,
    "notify_default" 5 preferences::notify_default::SetDefaultLevel,
    "export_note" 5 administration::export_note::NoteExport,
    "file_text" 5 files::file_text::NoteFileText,
    "join_stream" 5 apps::join_stream::JoinStream,
    "bot_settings" 5 apps::bot_settings::SetBotSettings,
    "bot_addresses" 5 apps::bot_addresses::SetBotAddresses,
    "thread_title" 5 apps::thread_title::SetThreadTitle,
    "thread_context" 5 apps::thread_context::SetThreadContext,
    "interact" 5 apps::interact::Interact,
    "show_view" 5 apps::show_view::ShowView,
    "answer" 5 apps::answer::AnswerInteraction,
    "call_answer" 5 calls::call_answer::NoteCallAnswer,
    "end_call" 5 calls::end_call::EndCall,
    "admission" 6 logins::admission::SetAdmission,
    "status_ended" 6 preferences::status_ended::EndStatus,
    "device_listed" 6 credentials::device_listed::ListDevice,
    "device_used" 6 credentials::device_used::NoteDeviceUse,
    "past_act" 6 administration::past_act::PastAct,
    "past_calls" 6 attention::past_calls::PastCalls,
    "delete_creations" 6 administration::delete_creations::DeleteCreations,
    "report" 6 reports::report::Report,
    "hook_settings" 6 reports::hook_settings::SetHookSettings,
    "hook_key" 6 reports::hook_key::HookKey,
    "test_push" 6 credentials::test_push::TestPush,
    "any_hour" 6 preferences::any_hour::SetAnyHour,
    "allow_notify_anyway" 6 preferences::allow_notify_anyway::AllowNotifyAnyway,
    "notify_anyway" 6 attention::notify_anyway::NotifyAnyway,
    "repeat" 6 attention::repeat::Repeat,
    "next_time" 6 attention::next_time::SetNextTime,
    "profile_field" 6 accounts::profile_field::SetProfileField,
    "user_group" 6 user_groups::user_group::SetUserGroup,
    "group_member" 6 user_groups::group_member::SetGroupMember,
    "sso_groups" 6 user_groups::sso_groups::SsoGroups,
    "tie" 6 user_groups::tie::TieGroup,
    "declare" 6 declarations::declare::Declare,
}

/// What is known of one kind of operation without the state of the chat.
pub trait OperationHandler {
    /// Its facts.
    fn facts() -> OperationFacts
    where
        Self: Sized;

    /// Changes the facts that depend on the values of its fields.
    fn adjust(&self, _facts: &mut OperationFacts) {}

    /// The cluster version that the values of its fields need, if that is later than the one that introduced it.
    fn version_of_values(&self) -> u32 {
        0
    }

    /// What the operation decides, and what it relies on. By this an import lets the newer decision about a thing win.
    ///
    /// The author and the names in the operation must be [ids](NameRef::ById).
    fn effects(&self, author: &NameRef) -> Effects;

    /// What the audit trail and the log of a servidor show of it, besides its names.
    fn audit_details(&self) -> AuditDetails {
        AuditDetails::default()
    }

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

    /// The text of the message, if this is one: clients show it, and its author can delete it. It is also one
    /// of the [fields](OperationHandler::fields_mut).
    fn text(&self) -> Option<&Text> {
        None
    }

    /// Its text, the users whom that mentions, and whether it mentions all members; `None` if it cannot mention anybody.
    fn mentions_mut(&mut self) -> Option<(&Text, &mut Mentions, &mut MentionsAll)> {
        None
    }

    /// The people and handles that it mentions, or will have mentioned. They are the last names among its fields.
    fn mentioned_mut(&mut self) -> Option<&mut Vec<NameRef>> {
        self.mentions_mut().map(|(_, mentions, _)| &mut mentions.0)
    }

    /// The conversation that shows it. Operations without one appear in exports only.
    fn conversation(&self) -> Option<ConversationRef<'_>> {
        None
    }

    /// Copies fields from the session that authenticated the author.
    fn use_session(&mut self, _session: &SessionClaims) {}

    /// Sets fields from the random salt of its request, because applying must draw nothing.
    fn use_random(&mut self, _salt: Salt) {}

    /// The prefix of the token that it creates, and the place for its hash.
    fn token_mut(&mut self) -> Option<(&'static str, &mut TokenDigest)> {
        None
    }

    /// The earlier entry that it refers to. That entry is looked up before this one is appended.
    fn target_entry(&self) -> Option<Index> {
        None
    }

    /// Its fields that hold indices of earlier messages. A restore replaces them by those of the new log.
    fn references_mut(&mut self) -> Vec<&mut Index> {
        Vec::new()
    }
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
    pub fn id(self, index: Index) -> ConversationId {
        match self {
            Self::Channel(channel) => ConversationId::Channel(channel.id(index)),
            Self::User(user) => ConversationId::User(user.id(index)),
        }
    }
}

impl Operation {
    /// The first cluster version that can read it.
    pub fn required_version(&self) -> u32 {
        self.since_version().max(self.handler().version_of_values())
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

    /// Whether an operator may request it. A public channel is the one thing that needs no name either.
    pub fn may_be_operators(&self) -> bool {
        matches!(self, Self::CreateChannel(_)) || self.facts().requester.may_be_operator()
    }

    /// Whether operators may request it only since cluster version 6.
    pub const fn is_new_for_operators(&self) -> bool {
        matches!(
            self,
            Self::CreateChannel(CreateChannel { private: true, .. })
                | Self::SetSubject(_)
                | Self::SetHandle(_)
                | Self::SetDefaultChannel(_)
                | Self::TransferChannel(_)
                | Self::SetTeamName(_)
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
    pub fn texts(&mut self) -> Vec<&mut Text> {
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
    ($($wire_name:literal $version:literal $subject:ident::$module:ident::$Operation:ident),* $(,)?) => {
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

            /// Its facts, with the values that it has.
            pub fn facts(&self) -> OperationFacts {
                let mut facts = match self { $(Self::$Operation(_) => $Operation::facts(),)* };
                self.handler().adjust(&mut facts);
                facts
            }

            /// The facts of the operation with this name.
            pub fn facts_of(wire_name: &str) -> Option<OperationFacts> {
                match wire_name { $($wire_name => Some($Operation::facts()),)* _ => None }
            }

            /// The cluster version that introduced the operation with this name.
            pub fn introduced_in(wire_name: &str) -> Option<u32> {
                match wire_name { $($wire_name => Some($version),)* _ => None }
            }

            /// The cluster version that introduced it.
            pub const fn since_version(&self) -> u32 {
                match self { $(Self::$Operation(_) => $version,)* }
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
            pub fn read(wire_name: &str, fields: impl Serialize) -> Result<Option<Self>, DecodeError> {
                codec::read_keys(&fields, |fields| Self::decode(wire_name, fields))
            }

            #[inline(never)]
            pub(crate) fn decode(wire_name: &str, fields: &Map<'_>) -> Result<Option<Self>, DecodeError> {
                match wire_name {
                    $($wire_name => Ok(Some(Self::$Operation(fields.decode()?))),)*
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

        /// Evaluates an expression for whichever operation this is. By this, another crate adds its traits to all of them.
        #[macro_export]
        macro_rules! match_operation {
            ($operation:expr, $inner:ident => $result:expr) => {
                match $operation { $($crate::Operation::$Operation($inner) => $result,)* }
            };
        }

        $(impl From<$Operation> for Operation {
            fn from(operation: $Operation) -> Self { Self::$Operation(operation) }
        })*
    };
}
use operations;
