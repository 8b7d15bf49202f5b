//! **The one list of the reads of the chat**, and of the other requests that write nothing to the log.
//!
//! A query is one type in one file of its subject's `reads`. The file defines its keys, who may ask, its reply, and how that is
//! found. The wire, the servidor, the client library and the gateway work with [`Query`], whatever is in the list.

mod page;
mod plan;

use schemars::{JsonSchema, Schema, SchemaGenerator};
use serde::{Deserialize, Deserializer, Serialize, Serializer};

pub use self::page::{Limit, PAGE_BYTES, PAGE_DEFAULT, PAGE_ITEMS, PageRange};
pub use self::plan::{Asker, Finish, Plan, SearchRead, SyncTopics, TableRead};
pub use super::accounts::identify::Doubt;
pub use super::accounts::reads::accounts::{AccountInfo, AccountPage};
pub use super::accounts::reads::directory_match::DirectoryMatch;
pub use super::accounts::reads::doubles::{Double, DoubleList};
pub use super::accounts::reads::find_people::FoundPeople;
pub use super::accounts::reads::notices::{LinkTerms, Notice, NoticeList};
pub use super::accounts::reads::people::{PeoplePage, Person};
pub use super::accounts::reads::people_changes::ChangedPeople;
pub use super::accounts::reads::people_updates::{PeopleGap, UpdatedPeople};
pub use super::accounts::reads::users::UserNames;
pub use super::accounts::twins::Likeness;
pub use super::administration::operations::export_note::ExportDetails;
pub use super::administration::reads::audit::{AuditEvent, AuditPage};
pub use super::administration::reads::audit_trail::{TrailEvent, TrailPage};
pub use super::administration::reads::cluster::{
    Election, HealthProblem, HealthReport, PlaceHealth, ServidorHealth,
};
pub use super::administration::reads::departure::{Handover, PassedChannel, PassedHook};
pub use super::administration::reads::greeting::Greeting;
pub use super::administration::reads::takeout::lists::{TakeoutChannel, TakeoutPerson};
pub use super::administration::reads::takeout::messages::TakeoutMessage;
pub use super::administration::reads::takeout::{TakeoutFormat, TakeoutPage, TakeoutPart};
pub use super::administration::reads::team::TeamInfo;
pub use super::apps::named::NamedId;
pub use super::apps::reads::apps::{AppInfo, AppList};
pub use super::apps::reads::bot_events::{BotEvent, BotEventKind, BotEventPage, ThreadRoot};
pub use super::apps::reads::bot_socket::SocketLease;
pub use super::apps::reads::bot_status::BotStatus;
pub use super::apps::reads::commands::{CommandInfo, CommandList};
pub use super::apps::reads::describe::{Authorship, ChannelDescription, Descriptions, PersonDescription};
pub use super::apps::reads::ids::{ChannelId, FoundIds, LastingIds, UserId};
pub use super::apps::reads::interaction_details::InteractionDetails;
pub use super::apps::reads::interaction_state::{InteractionInfo, Suggestion};
pub use super::apps::reads::sync_stream::{StreamProgress, StreamState};
pub use super::apps::reads::views::{ViewInfo, ViewList};
pub use super::attention::personal::PersonStatus;
pub use super::attention::reads::changed_lists::{ChangedList, ListChanges};
pub use super::attention::reads::full_presence::{FullOnline, ReadMarker};
pub use super::attention::reads::list::{
    CallKind, FullListPage, ListPage, ListPageOf, ListedMessage, ListedMessageOf,
};
pub use super::attention::reads::local_time::PersonZone;
pub use super::attention::reads::preferences::{AllPreferences, ChosenLevel, ChosenPreferences};
pub use super::attention::reads::presence::Online;
pub use super::attention::reads::push::PushInfo;
pub use super::attention::reads::sidebar::{ArrangedConversation, Section, SidebarLayout};
pub use super::attention::reads::unread::{
    Advance, LateMention, PackedTracker, UnreadConversation, UnreadCounts, UnreadMessage, UnreadThread,
    UnreadTracker,
};
pub use super::calls::CallSummary;
pub use super::calls::reads::calls::{CallInfo, CallList};
pub use super::calls::reads::join_call::CallAdmission;
pub use super::channels::reads::channels::ChannelNames;
pub use super::channels::reads::directory::{ChannelDirectory, ChannelEntry};
pub use super::channels::reads::find_channels::FoundChannels;
pub use super::channels::reads::short_about::ShortChannelInfo;
pub use super::consequences::{AuditAction, AuditSource, LaterAction};
pub use super::files::reads::custom_emoji::{EmojiInfo, EmojiPage};
pub use super::files::reads::download::FilePart;
pub use super::files::reads::file::FileState;
pub use super::files::reads::storage::{AccountStorage, StorageInfo};
pub use super::handles::reads::handles::{HandleInfo, HandleList};
pub use super::logins::reads::admission_rules::AdmissionRules;
pub use super::logins::reads::devices::{DeviceInfo, DeviceList};
pub use super::logins::reads::invitations::{OpenInvitation, OpenInvitations};
pub use super::logins::reads::login_rules::PasswordRules;
pub use super::logins::reads::named_invitations::{NamedInvitation, NamedInvitationPage};
pub use super::logins::reads::refused_logins::{RefusedLogin, RefusedLoginList};
pub use super::logins::reads::second_factor::SecondFactorState;
pub use super::logins::reads::setup_link::SetupLink;
pub use super::mail::health::MailAttempt;
pub use super::mail::invitations::MailDelivery;
pub use super::mail::reads::mail_status::MailStatus;
pub use super::mail::reads::own_mail::OwnMail;
pub use super::messages::reads::by_time::PeriodPage;
pub use super::messages::reads::full_message::{FullMessage, MessageDetails};
pub use super::messages::reads::lookup::{
    FullLookupReply, LookedUp, LookedUpOf, LookupReply, LookupReplyOf, RemovedMessage,
};
pub use super::messages::reads::message_at::FoundMessage;
pub use super::messages::reads::message_controls::{ControlList, ControlledMessage};
pub use super::messages::reads::message_sources::{MessageSource, SourceList};
pub use super::messages::reads::messages::{
    ChannelEvent, FullMessagePage, LastReply, MessagePage, MessagePageOf, PresentMessage,
};
pub use super::messages::reads::own_messages::{OwnMessage, OwnMessagePage};
pub use super::messages::reads::receipt::WriteReceipt;
pub use super::messages::reads::repliers::{ReplierList, ThreadRepliers};
pub use super::previews::reads::previews::{LinkPreview, PreviewList};
pub use super::programs::reads::read_tokens::ReadTokenList;
pub use super::programs::reads::tokens::{TokenInfo, TokenList};
pub use super::recovery::reads::review::{ReviewItem, ReviewPage};
pub use super::recovery::reads::suspensions::{Suspension, SuspensionPage};
pub use super::retention::reads::retention_policy::{ChannelAge, RetentionAges};
pub use super::schedule::reads::scheduled::{ScheduledMessage, ScheduledPage};
pub use super::search::reads::ranked_search::RankedPage;
pub use super::search::reads::search::{FullSearchPage, SearchHit, SearchHitOf, SearchPage, SearchPageOf};
use super::{ChannelInfo, Refusal};
use crate::log::{NameKind, NameRef};

// The name on the wire, the cluster version from which on every servidor offers it, the query, and its reply.
queries! {
    "users" 1 accounts::users::Users => UserNames,
    "channels" 1 channels::channels::Channels => ChannelNames,
    "about" 1 channels::about::About => ChannelInfo,
    "history" 1 messages::history::History,
    "sync" 1 messages::sync::Sync,
    "messages" 2 messages::messages::Messages => MessagePage,
    "search" 2 search::search::Search => SearchPage,
    "directory" 2 channels::directory::Directory => ChannelDirectory,
    "unread" 2 attention::unread::Unread => UnreadCounts,
    "read" 2 attention::read::MarkRead => Done,
    "typing" 2 attention::typing::Typing => Done,
    "presence" 2 attention::presence::Presence => Online,
    "save_markers" 2 attention::save_markers::SaveMarkersNow => Done,
    "people" 2 accounts::people::People => PeoplePage,
    "invitations" 2 logins::invitations::Invitations => OpenInvitations,
    "preferences" 2 attention::preferences::Preferences => ChosenPreferences,
    "push" 2 attention::push::PushStatus => PushInfo,
    "tokens" 2 programs::tokens::Tokens => TokenList,
    "file" 2 files::file::DescribeFile => FileState,
    "download" 2 files::download::Download => FilePart,
    "storage" 2 files::storage::Storage => StorageInfo,
    "retention_policy" 2 retention::retention_policy::RetentionPolicy => RetentionAges,
    "lookup" 3 messages::lookup::Lookup => LookupReply,
    "activity" 3 attention::activity::Activity => ListPage,
    "threads" 3 attention::threads::Threads => ListPage,
    "sidebar" 3 attention::sidebar::Sidebar => SidebarLayout,
    "saved" 3 attention::saved::SavedMessages => ListPage,
    "departure" 3 administration::departure::Departure => Handover,
    "own_messages" 3 messages::own_messages::OwnMessages => OwnMessagePage,
    "accounts" 3 accounts::accounts::Accounts => AccountPage,
    "second_factor" 3 logins::second_factor::SecondFactor => SecondFactorState,
    "audit" 3 administration::audit::Audit => AuditPage,
    "custom_emoji" 3 files::custom_emoji::CustomEmoji => EmojiPage,
    "people_changes" 3 accounts::people_changes::PeopleChanges => ChangedPeople,
    "login_rules" 4 logins::login_rules::LoginRules => PasswordRules,
    "refused_logins" 4 logins::refused_logins::RefusedLogins => RefusedLoginList,
    "named_invitations" 4 logins::named_invitations::NamedInvitations => NamedInvitationPage,
    "notices" 4 accounts::notices::Notices => NoticeList,
    "doubles" 4 accounts::doubles::Doubles => DoubleList,
    "directory_match" 4 accounts::directory_match::MatchDirectory => DirectoryMatch,
    "audit_trail" 4 administration::audit_trail::AuditTrail => TrailPage,
    "team" 4 administration::team::Team => TeamInfo,
    "greeting" 4 administration::greeting::Greet => Greeting,
    "setup_link" 4 logins::setup_link::MakeSetupLink => SetupLink,
    "cluster" 4 administration::cluster::ClusterHealth => HealthReport,
    "repliers" 4 messages::repliers::Repliers => ReplierList,
    "message_at" 4 messages::message_at::MessageAt => FoundMessage,
    "local_time" 4 attention::local_time::LocalTime => PersonZone,
    "receipt" 4 messages::receipt::Receipt => WriteReceipt,
    "read_tokens" 4 programs::read_tokens::ReadTokens => ReadTokenList,
    "message_controls" 4 messages::message_controls::MessageControls => ControlList,
    "commands" 4 apps::commands::Commands => CommandList,
    "interaction_state" 4 apps::interaction_state::DescribeInteraction => InteractionInfo,
    "show_ephemeral" 4 apps::ephemeral::ShowEphemeral => Done,
    "ids" 4 apps::ids::FindIds => FoundIds,
    "bot_events" 4 apps::bot_events::BotEvents => BotEventPage,
    "bot_socket" 4 apps::bot_socket::LeaseSocket => SocketLease,
    "bot_status" 4 apps::bot_status::DescribeBot => BotStatus,
    "handles" 4 handles::handles::ListHandles => HandleList,
    "scheduled" 4 schedule::scheduled::ListScheduled => ScheduledPage,
    "previews" 4 previews::previews::ListPreviews => PreviewList,
    "own_mail" 4 mail::own_mail::DescribeOwnMail => OwnMail,
    "mail_status" 4 mail::mail_status::DescribeMail => MailStatus,
    "forgot_password" 4 mail::forgot_password::ForgotPassword => Done,
    "stop_mail" 4 mail::stop_mail::StopMail => Done,
    "people_updates" 4 accounts::people_updates::PeopleUpdates => UpdatedPeople,
    "full_messages" 5 messages::messages::FullMessages => FullMessagePage,
    "full_lookup" 5 messages::lookup::FullLookup => FullLookupReply,
    "full_search" 5 search::search::FullSearch => FullSearchPage,
    "full_activity" 5 attention::activity::FullActivity => FullListPage,
    "full_threads" 5 attention::threads::FullThreads => FullListPage,
    "full_saved" 5 attention::saved::FullSavedMessages => FullListPage,
    "devices" 5 logins::devices::ListDevices => DeviceList,
    "review" 5 recovery::review::ReviewAccount => ReviewPage,
    "full_preferences" 5 attention::preferences::FullPreferences => AllPreferences,
    "full_presence" 5 attention::full_presence::FullPresence => FullOnline,
    "ranked_search" 5 search::ranked_search::RankedSearch => RankedPage,
    "takeout" 5 administration::takeout::Takeout => TakeoutPage,
    "message_sources" 5 messages::message_sources::MessageSources => SourceList,
    "sync_stream" 5 apps::sync_stream::SyncStream => StreamProgress,
    "messages_by_time" 5 messages::by_time::MessagesByTime => PeriodPage,
    "describe" 5 apps::describe::Describe => Descriptions,
    "apps" 5 apps::apps::ListApps => AppList,
    "show_status" 5 apps::show_status::ShowStatus => Done,
    "show_prompts" 5 apps::show_prompts::ShowPrompts => Done,
    "views" 5 apps::views::ListViews => ViewList,
    "calls" 5 calls::calls::ListCalls => CallList,
    "join_call" 5 calls::join_call::JoinCall => CallAdmission,
    "leave_call" 5 calls::leave_call::LeaveCall => Done,
    "find_people" 5 accounts::find_people::FindPeople => FoundPeople,
    "find_channels" 5 channels::find_channels::FindChannels => FoundChannels,
    "short_about" 5 channels::short_about::ShortAbout => ShortChannelInfo,
    "changed_lists" 5 attention::changed_lists::ChangedLists => ListChanges,
    "suspensions" 6 recovery::suspensions::ListSuspensions => SuspensionPage,
    "admission_rules" 6 logins::admission_rules::DescribeAdmission => AdmissionRules,
}

/// Handles one kind of query.
pub trait QueryHandler {
    /// Who may ask. In a closed chat, clients need a session for every query.
    fn audience(&self) -> Audience<'_>;

    /// Its fields that are names. They are checked where a request enters.
    fn names_mut(&mut self) -> Vec<(NameKind, &mut NameRef)> {
        Vec::new()
    }

    /// Whether it measures the age of entries, and so needs the time by which they are dated.
    fn compares_timestamps(&self) -> bool {
        false
    }

    /// Checks what the types of its fields do not.
    ///
    /// # Errors
    /// The key that is wrong.
    fn check(&self) -> Result<(), BadKey> {
        Ok(())
    }

    /// Decides how it is answered.
    ///
    /// # Errors
    /// The reason for the refusal. What the asker may not see is refused as if it did not exist.
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal>;
}

/// Who may ask a query.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Audience<'a> {
    /// Any client. With a session, it may see more.
    Anybody,
    /// Any client if this channel is public, otherwise a user with a session.
    ReadersOf(&'a NameRef),
    /// A user who is authenticated by a session.
    Authenticated,
    /// Such a user, or an operator, who gives no name.
    AuthenticatedOrOperator,
    /// Operators' tools, but no client of a closed chat.
    Tools,
    /// Whoever may export the chat.
    Backups,
}

/// A key of a query that cannot be used.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BadKey {
    /// It is needed, but missing.
    Missing(&'static str),
    /// Its value is out of range.
    Range(&'static str),
}

/// A reply without keys.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Done {}

impl Query {
    /// Whether the query with this name is only for operators' tools, or for gateways themselves.
    pub fn is_for_tools(wire_name: &str) -> bool {
        matches!(
            wire_name,
            "save_markers"
                | MakeSetupLink::WIRE_NAME
                | Greet::WIRE_NAME
                | ForgotPassword::WIRE_NAME
                | StopMail::WIRE_NAME
                | Takeout::WIRE_NAME
        )
    }

    /// Whether the query with this name uses the [state outside the log](super::Live). That is kept by the coordinator, and
    /// only once an upgrade is finished. SCIM's reads count too: it writes what differs from them, so they must not lag.
    /// Nor must the list of devices, which would lack a login of a moment ago, or the sources from which a message is rewritten.
    /// Nor must views and the answers of bots, which a client reads as soon as their signal arrives.
    pub fn is_live(wire_name: &str) -> bool {
        matches!(
            wire_name,
            "unread"
                | "activity"
                | "full_activity"
                | "read"
                | "typing"
                | "presence"
                | "full_presence"
                | "save_markers"
                | "accounts"
                | "directory_match"
                | "show_ephemeral"
                | "show_status"
                | "show_prompts"
                | "bot_socket"
                | "message_sources"
                | "sync_stream"
                | "bot_status"
                | "mail_status"
                | "devices"
                | "views"
                | "interaction_state"
                | "calls"
                | "join_call"
                | "leave_call"
        )
    }

    /// Whether a token that only reads may ask it. The others change something, or return a secret that would.
    pub const fn only_reads(&self) -> bool {
        match self {
            Self::MarkRead(_)
            | Self::Typing(_)
            | Self::Presence(_)
            | Self::FullPresence(_)
            | Self::SaveMarkersNow(_)
            | Self::ShowEphemeral(_)
            | Self::ShowStatus(_)
            | Self::ShowPrompts(_)
            | Self::LeaseSocket(_)
            | Self::SyncStream(_)
            | Self::JoinCall(_)
            | Self::LeaveCall(_)
            | Self::Invitations(_)
            | Self::SecondFactor(_)
            | Self::ForgotPassword(_)
            | Self::StopMail(_)
            | Self::Takeout(_)
            | Self::MakeSetupLink(_) => false,
            Self::Users(_)
            | Self::Channels(_)
            | Self::About(_)
            | Self::History(_)
            | Self::Sync(_)
            | Self::Messages(_)
            | Self::Search(_)
            | Self::Directory(_)
            | Self::Unread(_)
            | Self::People(_)
            | Self::FindPeople(_)
            | Self::FindChannels(_)
            | Self::ShortAbout(_)
            | Self::ChangedLists(_)
            | Self::Preferences(_)
            | Self::FullPreferences(_)
            | Self::PushStatus(_)
            | Self::Tokens(_)
            | Self::DescribeFile(_)
            | Self::Download(_)
            | Self::Storage(_)
            | Self::RetentionPolicy(_)
            | Self::Lookup(_)
            | Self::Activity(_)
            | Self::Threads(_)
            | Self::Sidebar(_)
            | Self::SavedMessages(_)
            | Self::FullMessages(_)
            | Self::FullLookup(_)
            | Self::FullSearch(_)
            | Self::RankedSearch(_)
            | Self::FullActivity(_)
            | Self::FullThreads(_)
            | Self::FullSavedMessages(_)
            | Self::Departure(_)
            | Self::OwnMessages(_)
            | Self::Accounts(_)
            | Self::Audit(_)
            | Self::CustomEmoji(_)
            | Self::PeopleChanges(_)
            | Self::PeopleUpdates(_)
            | Self::LoginRules(_)
            | Self::DescribeAdmission(_)
            | Self::RefusedLogins(_)
            | Self::NamedInvitations(_)
            | Self::Notices(_)
            | Self::ReviewAccount(_)
            | Self::ListSuspensions(_)
            | Self::Doubles(_)
            | Self::MatchDirectory(_)
            | Self::AuditTrail(_)
            | Self::Team(_)
            | Self::Greet(_)
            | Self::ClusterHealth(_)
            | Self::Repliers(_)
            | Self::MessageAt(_)
            | Self::MessagesByTime(_)
            | Self::Describe(_)
            | Self::LocalTime(_)
            | Self::Receipt(_)
            | Self::ListApps(_)
            | Self::ReadTokens(_)
            | Self::MessageControls(_)
            | Self::MessageSources(_)
            | Self::Commands(_)
            | Self::DescribeInteraction(_)
            | Self::ListViews(_)
            | Self::ListCalls(_)
            | Self::FindIds(_)
            | Self::BotEvents(_)
            | Self::ListDevices(_)
            | Self::ListHandles(_)
            | Self::ListScheduled(_)
            | Self::ListPreviews(_)
            | Self::DescribeOwnMail(_)
            | Self::DescribeMail(_)
            | Self::DescribeBot(_) => true,
        }
    }
}

/// The names in the keys `channel` and `with`. If both are present, only the channel counts.
pub(super) fn conversation_names<'a>(
    channel: &'a mut Option<NameRef>,
    with: &'a mut Option<NameRef>,
) -> Vec<(NameKind, &'a mut NameRef)> {
    let channel = channel.as_mut().map(|name| (NameKind::Channel, name));
    channel.or_else(|| with.as_mut().map(|name| (NameKind::User, name))).into_iter().collect()
}

pub(super) fn require_conversation(channel: Option<&NameRef>, with: Option<&NameRef>) -> Result<(), BadKey> {
    channel.or(with).map(drop).ok_or(BadKey::Missing("channel"))
}

/// Defines the list: the enums of queries and of replies, and what depends on their names on the wire. Queries without a
/// reply of their own are answered with a page of records.
macro_rules! queries {
    ($($wire_name:literal $version:literal $subject:ident::$module:ident::$Query:ident $(=> $Reply:ident)?),* $(,)?) => {
        $(pub use super::$subject::reads::$module::$Query;)*

        /// A query. It is encoded as its keys alone.
        #[derive(Clone, Debug, PartialEq, Eq)]
        #[allow(missing_docs, reason = "each query is documented where it is defined")]
        pub enum Query {
            $($Query($Query),)*
        }

        /// The reply to a query. It is encoded as its keys alone.
        #[derive(Clone, Debug, PartialEq, Eq)]
        #[allow(missing_docs, reason = "each reply is documented where it is defined")]
        pub enum QueryReply {
            $($($Query(Box<$Reply>),)?)*
        }

        impl Query {
            /// The names of all queries on the wire.
            pub const WIRE_NAMES: &[&'static str] = &[$($wire_name),*];

            /// The cluster version that introduced the query with this name; `None` if there is none.
            pub fn introduced_in(wire_name: &str) -> Option<u32> {
                [$(($wire_name, $version)),*].into_iter().find(|(name, _)| *name == wire_name).map(|(_, it)| it)
            }

            /// Its name on the wire.
            pub const fn wire_name(&self) -> &'static str {
                match self { $(Self::$Query(_) => $wire_name,)* }
            }

            /// Its handler.
            pub fn handler(&self) -> &dyn QueryHandler {
                match self { $(Self::$Query(query) => query,)* }
            }

            /// Its handler, to change its fields.
            pub fn handler_mut(&mut self) -> &mut dyn QueryHandler {
                match self { $(Self::$Query(query) => query,)* }
            }

            /// The JSON Schema of the keys of the query with this name.
            pub fn schema(wire_name: &str, generator: &mut SchemaGenerator) -> Option<Schema> {
                match wire_name { $($wire_name => Some($Query::json_schema(generator)),)* _ => None }
            }

            /// Reads the keys of the query with this name, and ignores other keys. `None` if there is no such query.
            ///
            /// # Errors
            /// If a key is missing or has the wrong type.
            pub fn read<'de, D: Deserializer<'de>>(wire_name: &str, keys: D) -> Result<Option<Self>, D::Error> {
                match wire_name {
                    $($wire_name => $Query::deserialize(keys).map(|query| Some(Self::$Query(query))),)*
                    _ => Ok(None),
                }
            }
        }

        impl QueryReply {
            /// The name of its query on the wire.
            pub const fn wire_name(&self) -> &'static str {
                match self { $($(Self::$Query(reply) => { let _: &Box<$Reply> = reply; $wire_name })?)* }
            }

            /// The JSON Schema of the reply to the query with this name. `None` if it has no reply of its own.
            pub fn schema(wire_name: &str, generator: &mut SchemaGenerator) -> Option<Schema> {
                match wire_name { $($($wire_name => Some($Reply::json_schema(generator)),)?)* _ => None }
            }

            /// Reads the reply to the query with this name. `None` if it has no reply of its own.
            ///
            /// # Errors
            /// If a key is missing or has the wrong type.
            pub fn read<'de, D: Deserializer<'de>>(wire_name: &str, keys: D) -> Result<Option<Self>, D::Error> {
                match wire_name {
                    $($($wire_name => $Reply::deserialize(keys).map(|reply| Some(Self::$Query(Box::new(reply)))),)?)*
                    _ => Ok(None),
                }
            }
        }

        impl Serialize for Query {
            fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                match self { $(Self::$Query(query) => query.serialize(serializer),)* }
            }
        }

        impl Serialize for QueryReply {
            fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                match self { $($(Self::$Query(reply) => $Reply::serialize(reply, serializer),)?)* }
            }
        }

        $(impl From<$Query> for Query {
            fn from(query: $Query) -> Self { Self::$Query(query) }
        })*
    };
}
use queries;
