//! **The one list of the reads of the chat**, and of the other requests that write nothing to the log.
//!
//! A query is one type in one file of its subject's `reads`, which defines its keys, its [facts](QueryFacts) and its reply. The file of
//! the same name in `papo-chat` says how the reply is found. Everything else works with [`Query`], whatever is in the list.

mod page;

use schemars::{JsonSchema, Schema, SchemaGenerator};
use serde::{Deserialize, Serialize, Serializer};

use super::ChannelInfo;
use crate::codec::{self, DecodeError, Map};
use crate::log::{NameKind, NameRef};

pub use self::page::{Limit, PAGE_BYTES, PAGE_DEFAULT, PAGE_ITEMS, PageRange};
pub use super::accounts::reads::users::UserNames;
pub use super::accounts::twins::Likeness;
pub use super::administration::operations::export_note::ExportDetails;
pub use super::administration::reads::audit::{AuditEvent, AuditPage};
pub use super::administration::reads::cluster::{
    Election, HealthProblem, HealthReport, PlaceHealth, ServidorHealth,
};
pub use super::administration::reads::departure::{Handover, PassedChannel, PassedHook};
pub use super::administration::reads::greeting::Greeting;
pub use super::administration::reads::inspect_team::{
    ChannelSettings, ChatSettings, NameUse, NameUser, TeamState,
};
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
pub use super::apps::reads::interaction_details::InteractionDetails;
pub use super::apps::reads::interaction_state::{InteractionInfo, Suggestion};
pub use super::apps::reads::sync_stream::{StreamProgress, StreamState};
pub use super::apps::reads::tokens::{HookInfo, TokenInfo, TokenList};
pub use super::apps::reads::views::{ViewInfo, ViewList};
pub use super::attention::reads::changed_lists::{ChangedList, ListChanges};
pub use super::attention::reads::list::{CallKind, ListPage, ListedMessage};
pub use super::attention::reads::presence::{Online, ReadMarker};
pub use super::attention::reads::unread::{
    Advance, LateMention, PackedTracker, UnreadConversation, UnreadCounts, UnreadMessage, UnreadThread,
    UnreadTracker,
};
pub use super::calls::CallSummary;
pub use super::calls::reads::calls::{CallInfo, CallList};
pub use super::calls::reads::join_call::CallAdmission;
pub use super::channels::reads::channels::ChannelNames;
pub use super::channels::reads::directory::{ChannelDirectory, ChannelEntry, Membership};
pub use super::channels::reads::find_channels::{ChannelKind, FoundChannels};
pub use super::consequences::{AuditAction, AuditSource};
pub use super::files::reads::custom_emoji::{EmojiInfo, EmojiPage};
pub use super::files::reads::download::FilePart;
pub use super::files::reads::file::FileState;
pub use super::files::reads::storage::{AccountLimits, AccountStorage, AccountUsage, StorageInfo, UsageOf};
pub use super::handles::reads::handles::{HandleInfo, HandleList};
pub use super::logins::reads::admission_rules::AdmissionRules;
pub use super::logins::reads::refused_logins::{RefusedLogin, RefusedLoginList};
pub use super::mail::health::MailAttempt;
pub use super::mail::reads::mail_status::MailStatus;
pub use super::mail::reads::own_mail::OwnMail;
pub use super::recovery::reads::review::{ReviewItem, ReviewPage};
pub use super::recovery::reads::suspensions::{Suspension, SuspensionPage};
pub use super::retention::reads::retention_policy::{ChannelAge, RetentionAges};
pub use super::schedule::reads::scheduled::{ScheduledMessage, ScheduledPage};
pub use super::search::reads::ranked_search::RankedPage;
pub use super::search::reads::search::{SearchHit, SearchPage};
pub use crate::credentials::reads::devices::{DeviceInfo, DeviceList};
pub use crate::credentials::reads::login_rules::PasswordRules;
pub use crate::credentials::reads::push::PushInfo;
pub use crate::credentials::reads::read_tokens::ReadTokenList;
pub use crate::credentials::reads::second_factor::SecondFactorState;
pub use crate::descriptions::reads::accounts::{AccountInfo, AccountPage};
pub use crate::descriptions::reads::describe::{
    Authorship, ChannelDescription, Descriptions, PersonDescription,
};
pub use crate::descriptions::reads::directory_match::DirectoryMatch;
pub use crate::descriptions::reads::doubles::{Double, DoubleList};
pub use crate::descriptions::reads::find_people::{AccountKind, FoundPeople};
pub use crate::descriptions::reads::ids::{ChannelId, FoundIds, LastingIds, UserId};
pub use crate::descriptions::reads::notices::{LinkTerms, Notice, NoticeList};
pub use crate::descriptions::reads::people::{PeoplePage, Person};
pub use crate::descriptions::reads::people_changes::ChangedPeople;
pub use crate::descriptions::reads::people_updates::{PeopleGap, UpdatedPeople};
pub use crate::history::reads::by_time::PeriodPage;
pub use crate::history::reads::lookup::{LookedUp, LookupReply, RemovedMessage};
pub use crate::history::reads::message_at::FoundMessage;
pub use crate::history::reads::message_controls::{ControlList, ControlledMessage};
pub use crate::history::reads::message_sources::{MessageSource, SourceList};
pub use crate::history::reads::messages::{ChannelEvent, LastReply, MessagePage, PresentMessage};
pub use crate::history::reads::own_messages::{OwnMessage, OwnMessagePage};
pub use crate::history::reads::previews::{LinkPreview, PreviewList};
pub use crate::history::reads::receipt::WriteReceipt;
pub use crate::history::reads::repliers::{ReplierList, ThreadRepliers};
pub use crate::invitations::mailed::MailDelivery;
pub use crate::invitations::reads::invitations::{OpenInvitation, OpenInvitations};
pub use crate::invitations::reads::named_invitations::{NamedInvitation, NamedInvitationPage};
pub use crate::invitations::reads::setup_link::SetupLink;
pub use crate::matching::identify::Doubt;
pub use crate::preferences::personal::PersonStatus;
pub use crate::preferences::reads::local_time::PersonZone;
pub use crate::preferences::reads::preferences::{ChosenConversation, ChosenLevel, ChosenPreferences};
pub use crate::preferences::reads::sidebar::{ArrangedConversation, Section, SidebarLayout};
pub use crate::user_groups::reads::group_members::{GroupMemberInfo, GroupMemberPage};
pub use crate::user_groups::reads::ties::{TieInfo, TieList, TiePreview};
pub use crate::user_groups::reads::user_groups::{UserGroupInfo, UserGroupPage};

// The name on the wire and its alias, the cluster version from which on every servidor offers it, the query, and its reply.
queries! {
    "users" 1 accounts::users::Users => UserNames,
    "channels" 1 channels::channels::Channels => ChannelNames,
    "about" | "short_about" 1 descriptions::about::About => ChannelInfo,
    "history" 1 history::history::History,
    "sync" 1 history::sync::Sync,
    "messages" | "full_messages" 2 history::messages::Messages => MessagePage,
    "search" | "full_search" 2 search::search::Search => SearchPage,
    "directory" 2 channels::directory::Directory => ChannelDirectory,
    "unread" 2 attention::unread::Unread => UnreadCounts,
    "read" 2 attention::read::MarkRead => Done,
    "typing" 2 attention::typing::Typing => Done,
    "presence" | "full_presence" 2 attention::presence::Presence => Online,
    "save_markers" 2 attention::save_markers::SaveMarkersNow => Done,
    "people" 2 descriptions::people::People => PeoplePage,
    "invitations" 2 invitations::invitations::Invitations => OpenInvitations,
    "preferences" | "full_preferences" 2 preferences::preferences::Preferences => ChosenPreferences,
    "push" 2 credentials::push::PushStatus => PushInfo,
    "tokens" 2 apps::tokens::Tokens => TokenList,
    "file" 2 files::file::DescribeFile => FileState,
    "download" 2 files::download::Download => FilePart,
    "storage" 2 files::storage::Storage => StorageInfo,
    "retention_policy" 2 retention::retention_policy::RetentionPolicy => RetentionAges,
    "lookup" | "full_lookup" 3 history::lookup::Lookup => LookupReply,
    "activity" | "full_activity" 3 attention::activity::Activity => ListPage,
    "threads" | "full_threads" 3 attention::threads::Threads => ListPage,
    "sidebar" 3 preferences::sidebar::Sidebar => SidebarLayout,
    "saved" | "full_saved" 3 attention::saved::SavedMessages => ListPage,
    "departure" 3 administration::departure::Departure => Handover,
    "own_messages" 3 history::own_messages::OwnMessages => OwnMessagePage,
    "accounts" 3 descriptions::accounts::Accounts => AccountPage,
    "second_factor" 3 credentials::second_factor::SecondFactor => SecondFactorState,
    "audit" | "audit_trail" 3 administration::audit::Audit => AuditPage,
    "custom_emoji" 3 files::custom_emoji::CustomEmoji => EmojiPage,
    "people_changes" 3 descriptions::people_changes::PeopleChanges => ChangedPeople,
    "login_rules" 4 credentials::login_rules::LoginRules => PasswordRules,
    "refused_logins" 4 logins::refused_logins::RefusedLogins => RefusedLoginList,
    "named_invitations" 4 invitations::named_invitations::NamedInvitations => NamedInvitationPage,
    "notices" 4 descriptions::notices::Notices => NoticeList,
    "doubles" 4 descriptions::doubles::Doubles => DoubleList,
    "directory_match" 4 descriptions::directory_match::MatchDirectory => DirectoryMatch,
    "team" 4 administration::team::Team => TeamInfo,
    "greeting" 4 administration::greeting::Greet => Greeting,
    "setup_link" 4 invitations::setup_link::MakeSetupLink => SetupLink,
    "cluster" 4 administration::cluster::ClusterHealth => HealthReport,
    "repliers" 4 history::repliers::Repliers => ReplierList,
    "message_at" 4 history::message_at::MessageAt => FoundMessage,
    "local_time" 4 preferences::local_time::LocalTime => PersonZone,
    "receipt" 4 history::receipt::Receipt => WriteReceipt,
    "read_tokens" 4 credentials::read_tokens::ReadTokens => ReadTokenList,
    "message_controls" 4 history::message_controls::MessageControls => ControlList,
    "commands" 4 apps::commands::Commands => CommandList,
    "interaction_state" 4 apps::interaction_state::DescribeInteraction => InteractionInfo,
    "show_ephemeral" 4 apps::ephemeral::ShowEphemeral => Done,
    "ids" 4 descriptions::ids::FindIds => FoundIds,
    "bot_events" 4 apps::bot_events::BotEvents => BotEventPage,
    "bot_socket" 4 apps::bot_socket::LeaseSocket => SocketLease,
    "bot_status" 4 apps::bot_status::DescribeBot => BotStatus,
    "handles" 4 handles::handles::ListHandles => HandleList,
    "scheduled" 4 schedule::scheduled::ListScheduled => ScheduledPage,
    "previews" 4 history::previews::ListPreviews => PreviewList,
    "own_mail" 4 mail::own_mail::DescribeOwnMail => OwnMail,
    "mail_status" 4 mail::mail_status::DescribeMail => MailStatus,
    "forgot_password" 4 mail::forgot_password::ForgotPassword => Done,
    "stop_mail" 4 mail::stop_mail::StopMail => Done,
    "people_updates" 4 descriptions::people_updates::PeopleUpdates => UpdatedPeople,
    "devices" 5 credentials::devices::ListDevices => DeviceList,
    "review" 5 recovery::review::ReviewAccount => ReviewPage,
    "ranked_search" 5 search::ranked_search::RankedSearch => RankedPage,
    "takeout" 5 administration::takeout::Takeout => TakeoutPage,
    "message_sources" 5 history::message_sources::MessageSources => SourceList,
    "sync_stream" 5 apps::sync_stream::SyncStream => StreamProgress,
    "messages_by_time" 5 history::by_time::MessagesByTime => PeriodPage,
    "describe" 5 descriptions::describe::Describe => Descriptions,
    "apps" 5 apps::apps::ListApps => AppList,
    "show_status" 5 apps::show_status::ShowStatus => Done,
    "show_prompts" 5 apps::show_prompts::ShowPrompts => Done,
    "views" 5 apps::views::ListViews => ViewList,
    "calls" 5 calls::calls::ListCalls => CallList,
    "join_call" 5 calls::join_call::JoinCall => CallAdmission,
    "leave_call" 5 calls::leave_call::LeaveCall => Done,
    "find_people" 5 descriptions::find_people::FindPeople => FoundPeople,
    "find_channels" 5 channels::find_channels::FindChannels => FoundChannels,
    "changed_lists" 5 attention::changed_lists::ChangedLists => ListChanges,
    "suspensions" 6 recovery::suspensions::ListSuspensions => SuspensionPage,
    "admission_rules" 6 logins::admission_rules::DescribeAdmission => AdmissionRules,
    "user_groups" 6 user_groups::user_groups::ListUserGroups => UserGroupPage,
    "group_members" 6 user_groups::group_members::ListGroupMembers => GroupMemberPage,
    "ties" 6 user_groups::ties::ListTies => TieList,
    "inspect_team" 6 administration::inspect_team::InspectTeam => TeamState,
}

/// Handles one kind of query.
pub trait QueryHandler {
    /// Its facts.
    fn facts() -> QueryFacts<'static>
    where
        Self: Sized;

    /// Changes the facts that depend on the values of its keys.
    fn adjust<'a>(&'a self, _facts: &mut QueryFacts<'a>) {}

    /// Sets the defaults in which its two names differ.
    fn use_defaults_of(&mut self, _name: Spelling) {}

    /// The name to send, if it has two. Only under the alias does release 0.5.0 answer with all keys.
    fn spelling(&self) -> Spelling {
        Spelling::Alias
    }

    /// Its fields that are names. They are checked where a request enters.
    fn names_mut(&mut self) -> Vec<(NameKind, &mut NameRef)> {
        Vec::new()
    }

    /// Checks what the types of its fields do not.
    ///
    /// # Errors
    /// The key that is wrong.
    fn check(&self) -> Result<(), BadKey> {
        Ok(())
    }
}

/// The answers about a kind of query. It has no default, so each query answers every question.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct QueryFacts<'a> {
    /// Who may ask. In a closed chat, clients need a session for every query.
    pub audience: Audience<'a>,
    /// Whether a gateway passes it on for a person. The others are for operators' tools, or for gateways themselves.
    pub for_people: bool,
    /// Whether a token that only reads may ask it. The others change something, or return a secret that would.
    pub only_reads: bool,
    /// Whether only the coordinator answers it: it uses the state outside the log, or its answer must not lag behind a write or a signal.
    pub is_live: bool,
    /// Whether it measures the age of entries, and so needs the time by which they are dated.
    pub compares_timestamps: bool,
}

/// One of the two names of a query.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Spelling {
    /// The first, such as `about`.
    Name,
    /// The second, such as `short_about`.
    Alias,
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

/// The names in the keys `channel` and `with`. If both are present, only the channel counts.
pub fn conversation_names<'a>(
    channel: &'a mut Option<NameRef>,
    with: &'a mut Option<NameRef>,
) -> Vec<(NameKind, &'a mut NameRef)> {
    let channel = channel.as_mut().map(|name| (NameKind::Channel, name));
    channel.or_else(|| with.as_mut().map(|name| (NameKind::User, name))).into_iter().collect()
}

/// Checks that a read names a conversation.
///
/// # Errors
/// If it names none.
pub fn require_conversation(channel: Option<&NameRef>, with: Option<&NameRef>) -> Result<(), BadKey> {
    channel.or(with).map(drop).ok_or(BadKey::Missing("channel"))
}

/// Defines the list: the enums of queries and of replies, and what depends on their names on the wire. Queries without a
/// reply of their own are answered with a page of records.
macro_rules! queries {
    ($($wire_name:literal $(| $alias:literal)? $version:literal $subject:ident::$module:ident::$Query:ident $(=> $Reply:ident)?),* $(,)?) => {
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
            /// The names of all queries on the wire, with their aliases.
            pub const WIRE_NAMES: &[&'static str] = &[$($wire_name, $($alias,)?)*];

            /// The cluster version that introduced the query with this name; `None` if there is none.
            pub fn introduced_in(wire_name: &str) -> Option<u32> {
                match wire_name { $($wire_name $(| $alias)? => Some($version),)* _ => None }
            }

            /// The name for which this is an alias, if it is one.
            pub fn name_behind(alias: &str) -> Option<&'static str> {
                match alias { $($($alias => Some($wire_name),)?)* _ => None }
            }

            /// The name under which it is sent.
            pub fn wire_name(&self) -> &'static str {
                match self {
                    $($(Self::$Query(query) if query.spelling() == Spelling::Alias => $alias,)?)*
                    $(Self::$Query(_) => $wire_name,)*
                }
            }

            /// Its facts, with the values that it has.
            pub fn facts(&self) -> QueryFacts<'_> {
                let mut facts = match self { $(Self::$Query(_) => $Query::facts(),)* };
                self.handler().adjust(&mut facts);
                facts
            }

            /// The facts of the query with this name.
            pub fn facts_of(wire_name: &str) -> Option<QueryFacts<'static>> {
                match wire_name { $($wire_name $(| $alias)? => Some($Query::facts()),)* _ => None }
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
                match wire_name { $($wire_name $(| $alias)? => Some($Query::json_schema(generator)),)* _ => None }
            }

            /// Reads the keys of the query with this name, and ignores other keys. `None` if there is no such query.
            ///
            /// # Errors
            /// If a key is missing or has the wrong type.
            pub fn read(wire_name: &str, keys: impl Serialize) -> Result<Option<Self>, DecodeError> {
                codec::read_keys(&keys, |keys| Self::decode(wire_name, keys))
            }

            #[inline(never)]
            pub(crate) fn decode(wire_name: &str, keys: &Map<'_>) -> Result<Option<Self>, DecodeError> {
                let mut query = match wire_name {
                    $($wire_name $(| $alias)? => Self::$Query(keys.decode()?),)*
                    _ => return Ok(None),
                };
                let spelling = Self::name_behind(wire_name).map_or(Spelling::Name, |_| Spelling::Alias);
                query.handler_mut().use_defaults_of(spelling);
                Ok(Some(query))
            }
        }

        impl QueryReply {
            /// The name of its query on the wire.
            pub const fn wire_name(&self) -> &'static str {
                match self { $($(Self::$Query(reply) => { let _: &Box<$Reply> = reply; $wire_name })?)* }
            }

            /// The JSON Schema of the reply to the query with this name. `None` if it has no reply of its own.
            pub fn schema(wire_name: &str, generator: &mut SchemaGenerator) -> Option<Schema> {
                match Query::name_behind(wire_name).unwrap_or(wire_name) { $($($wire_name => Some($Reply::json_schema(generator)),)?)* _ => None }
            }

            /// Reads the reply to the query with this name. `None` if it has no reply of its own.
            ///
            /// # Errors
            /// If a key is missing or has the wrong type.
            pub fn read(wire_name: &str, keys: impl Serialize) -> Result<Option<Self>, DecodeError> {
                codec::read_keys(&keys, |keys| Self::decode(wire_name, keys))
            }

            #[inline(never)]
            pub(crate) fn decode(wire_name: &str, keys: &Map<'_>) -> Result<Option<Self>, DecodeError> {
                match Query::name_behind(wire_name).unwrap_or(wire_name) {
                    $($($wire_name => Ok(Some(Self::$Query(Box::new(keys.decode::<$Reply>()?)))),)?)*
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

        /// Evaluates an expression for whichever query this is. By this, another crate adds its traits to all of them.
        #[macro_export]
        macro_rules! match_query {
            ($query:expr, $inner:ident => $result:expr) => {
                match $query { $($crate::query::Query::$Query($inner) => $result,)* }
            };
        }

        $(impl From<$Query> for Query {
            fn from(query: $Query) -> Self { Self::$Query(query) }
        })*
    };
}
use queries;
