//! The chat as a deterministic function of the log: names, channels, messages, channel membership, and which
//! requests were already carried out.
//!
//! [`ChatState::apply`] applies the committed entries in order. All replicas apply the same entries and so
//! reach the same results (Schneider 1990); [`ChatState::digest`] shows whether they did. A refusal is a
//! result too: it is remembered under the request's id, and retries get it again. Two things are decided
//! before an entry is appended: the ids of names, and what depends on an earlier message or on a text.
//!
//! The *desired* members are decided here ([`DesiredMembers`]), because changing them is a request like any
//! other. The *voters* are not, because they belong to the log (see [`crate::voters`]).
//!
//! [`operation`] lists the operations, with one file for each. [`NameResolver`] replaces names by ids on the
//! way into the log, and [`ChatState::record`] turns ids back into names for users. Messages are not kept
//! here: [`ApplyResult`] contains each once, and the store reads them again from the log.
//! [`views`] derives their present state, and [`query`] lists the reads.
//!
//! Out of scope: checking that names, ids and texts are well-formed, and that an author may use a name. Both
//! happen where a request enters (`papo_wire`, `papo_access`), the latter with [`ChatState::verify_session`].

mod accounts;
mod apply;
mod audit;
mod authored;
mod bots;
mod deactivation;
mod dedup_table;
mod desired_members;
pub(crate) mod digest;
mod directory;
mod erasable_text;
mod files;
mod fingerprint;
mod fork;
mod guests;
mod identities;
mod inheritance;
mod invitation_links;
mod invitations;
mod live;
mod memberships;
mod name_resolver;
mod names;
mod notification;
pub mod operation;
mod outcome;
mod partners;
mod permissions;
mod personal;
mod preferences;
mod profiles;
pub mod query;
mod reactions;
mod recent_people;
mod record;
mod reminders;
mod request_ring;
mod restore;
mod retention;
mod revisions;
mod rights;
mod saved;
mod schema;
pub mod search;
mod second_factor;
mod sessions;
mod snapshot;
mod state;
mod subscriptions;
mod tips;
mod tokens;
mod topic;
mod totp;
pub mod views;
mod withdrawal;
mod working_hours;

#[cfg(test)]
mod tests;

pub use accounts::{Password, PasswordHash, SESSION_LIFETIME};
pub use apply::ApplyResult;
pub use audit::AuditAction;
pub use authored::BulkDeletion;
pub use dedup_table::{IMPORTS_REMEMBERED, RecordedOutcome};
pub use desired_members::DesiredMembers;
pub use files::{
    AVATAR_BYTES, Attachment, BadFileId, CHUNK_BYTES, ChunkAddress, FileId, FileInfo, FileLimits, FileUpkeep,
    FileUsage, MAX_FILES, MAX_UNSENT, Media, with_links,
};
pub use fingerprint::{ContentHash, RequestKey};
pub use fork::{Fork, ForkStep};
pub use invitations::{INVITATION_LIFETIME, Invitation, InvitationGrant};
pub use live::{Live, Signal};
pub use name_resolver::NameResolver;
pub use notification::{
    DueReminder, Notification, Notifier, NotifierRead, NotifierReadDone, NotifierStep, Route,
};
pub use operation::Operation;
pub use outcome::{Outcome, Refusal};
pub use papo_replica::HistoryDigest;
pub use permissions::ChannelInfo;
pub use preferences::NotifyLevel;
pub use reactions::ReactionGroup;
pub use record::{ConversationName, Delivery, Record, Timeline, ViewUpdate};
pub use request_ring::RequestBlock;
pub use restore::{Provenance, Reservation, RestoreStep};
pub use retention::{ExpiredEntry, Expiry, SweepRead, SweepReadDone, Sweeper, SweptAccount, SweptBlock};
pub use rights::Rights;
pub use sessions::{INVITATION_PREFIX, SessionClaims};
pub use snapshot::SnapshotSource;
pub use state::{CLUSTER_VERSION, ChatState};
pub use subscriptions::Subscription;
pub use tips::ConversationId;
pub use tokens::{HOOK_PREFIX, TOKEN_PREFIX, TokenDigest};
pub use topic::{BadTopic, ConversationTopic};
pub use totp::Totp;
