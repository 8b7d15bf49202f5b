//! What Papo's programs say to each other and store: requests, replies, records and entries, with their codecs.
//!
//! It knows no rule that needs the state of the chat. Those are in `papo-chat`, whose folders have the same names, so a client compiles
//! none of them.
//!
//! | module | has |
//! |---|---|
//! | [`operation`], [`query`] | the one list of writes and the one list of reads, which are defined in their subjects' folders |
//! | [`log`] | what an entry holds: names, erasable texts, operations |
//! | [`codec`] | the one decoder, and the encoding of the log |
//! | [`wire`] | the messages between clients, brokers, proxies and servidores, and the checks of a request |
//!
//! The digest of the history hashes each entry as it is encoded, so that encoding never changes.

pub mod accounts;
mod administration;
pub mod apps;
pub mod attention;
mod calls;
mod channels;
mod cluster;
pub mod codec;
pub mod consequences;
pub mod credentials;
mod declarations;
mod descriptions;
/// The digest of the history: what it hashes of each entry and outcome.
pub mod digest;
mod disguise;
mod expectation;
pub mod files;
mod handles;
/// Hashes that are the same in every build.
pub mod hash;
mod history;
pub mod invitations;
mod language;
pub mod log;
pub mod logins;
pub mod mail;
mod matching;
mod message_link;
pub mod messages;
pub mod name_search;
pub mod operation;
/// How an operation ends: done, or refused for a reason.
pub mod outcome;
pub mod preferences;
mod previews;
mod programs;
pub mod query;
mod record;
mod recovery;
mod reports;
mod restore;
mod retention;
mod schedule;
mod schema;
pub mod search;
mod signal;
mod supplements;
mod timekeeping;
mod user_groups;
pub mod wire;

pub use accounts::admission::RegistrationRule;
pub use accounts::credentials::{PasswordHash, SESSION_LIFETIME};
pub use accounts::device_label::{DeviceLabel, DeviceProgram, DeviceSystem};
pub use accounts::profile::{Profile, ProfileField};
pub use accounts::sessions::{INVITATION_PREFIX, SessionClaims};
pub use accounts::traces::Trace;
pub use administration::archives::{MAX_PLACES, PLACE_BYTES};
pub use apps::assistants::{ChatStart, Prompt};
pub use apps::ids::LastingId;
pub use apps::interactions::{ANSWER_TIME, InteractionKind, InteractionState};
pub use apps::retries::EventRetry;
pub use apps::settings::SUBSCRIPTIONS;
pub use apps::sockets::SOCKET_LEASE;
pub use calls::supervision::{CallParticipant, CallRoom};
pub use channels::permissions::ChannelInfo;
pub use channels::rights::Rights;
pub use channels::topic::{BadTopic, ConversationTopic};
pub use cluster::fork::ForkStep;
pub use cluster::version::{CLUSTER_VERSION, OLDEST_SERVED_VERSION};
pub use consequences::AuditAction;
pub use credentials::operations::end_device::DeviceId;
pub use credentials::passwords::check_new_password;
pub use credentials::reset_links::is_reset_link;
pub use credentials::session_kind::SessionKind;
pub use credentials::subscriptions::Subscription;
pub use credentials::totp::Totp;
pub use disguise::{Disguise, IdOf};
pub use expectation::Expectation;
pub use files::{
    AVATAR_BYTES, Attachment, BadFileId, CHUNK_BYTES, FileId, FileInfo, FileLimits, FileUpkeep, LostFile,
    MAX_FILES, MAX_UNSENT, Media, with_links,
};
pub use invitations::codes::{INVITATION_LIFETIME, InvitationGrant};
pub use invitations::setup_links::is_setup_link;
pub use language::{BaseLanguage, InvalidLanguage, MailLanguage};
pub use log::RequestKey;
pub use matching::identify::Doubt;
pub use message_link::MessageLink;
pub use messages::control::{Confirmation, Control, MenuOption};
pub use messages::layout;
pub use messages::layout::Layout;
pub use messages::reactions::ReactionGroup;
pub use messages::writing::Writing;
pub use operation::Operation;
pub use outcome::{Outcome, Refusal};
pub use papo_replica::replica::{Availability, Role};
pub use papo_replica::{HistoryDigest, clock, voters};
pub use preferences::keywords::{KeywordIndex, KeywordMatches};
pub use preferences::levels::NotifyLevel;
pub use previews::link::first_link;
pub use programs::tokens::{BadToken, HOOK_PREFIX, TOKEN_PREFIX, TokenDigest, check_token};
pub use record::{ConversationId, ConversationName, Delivery, Record, Timeline};
pub use reports::state::{Reported, ReportedState, Severity};
pub use restore::{Provenance, Reservation, RestoreStep};
pub use retention::{ExpiredEntry, Expiry, SweptAccount, SweptBlock};
pub use signal::Signal;
pub use timekeeping::logged_clock::{ClockReading, ClockState};
pub use user_groups::id::{BadGroupId, GroupId, GroupSource, check_group_name};
