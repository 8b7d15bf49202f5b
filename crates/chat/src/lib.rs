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
//! The rules are ordered by subject. Each folder has that subject's state, whose fields are private to it, and its `operations` and
//! `reads`. A subject changes only itself and, through their functions, the subjects before it in this list. Its `mod.rs` names the
//! few questions that it asks of later ones.
//!
//! | folder | is about |
//! |---|---|
//! | `accounts` | who exists: names, roles, profiles, the directory |
//! | `channels` | channels and groups, members, guests, permissions, topics |
//! | `handles` | names such as `@designers`, which call the members of a channel |
//! | `programs` | bots, hooks and tokens |
//! | `files` | uploads, profile pictures, custom emoji |
//! | `messages` | sending, editing, deleting, reactions, pins, history |
//! | `previews` | the titles and descriptions of links |
//! | `schedule` | messages that are sent later |
//! | `attention` | what is unread or saved, the sidebar, presence, notifications |
//! | `calls` | who may be in a call, for whom it rings, and when it ends |
//! | `apps` | bots that listen: their events, commands and presses |
//! | `search` | finding messages |
//! | `retention` | erasing old messages |
//! | `logins` | passwords, single sign-on, second factors, invitations |
//! | `mail` | invitations, forgotten passwords and unread messages by e-mail |
//! | `recovery` | what the thief of an account may have set up |
//! | `administration` | deactivating, deleting accounts and channels, the audit trail |
//!
//! Everything else here is machinery that all subjects share.
//!
//! Out of scope: checking that names, ids and texts are well-formed, and that an author may use a name. Both
//! happen where a request enters (`papo_wire`, `papo_access`), the latter with [`ChatState::verify_session`].

mod accounts;
mod administration;
mod apply;
mod apps;
mod attention;
mod calls;
mod channels;
mod cluster;
pub mod consequences;
mod ending;
mod erasable_text;
mod expectation;
mod files;
mod handles;
mod logins;
mod mail;
pub mod mending;
mod messages;
mod name_resolver;
mod name_search;
mod names;
pub mod operation;
mod outcome;
mod previews;
mod programs;
pub mod query;
mod record;
mod recovery;
pub mod replica;
mod requests;
mod restore;
mod retention;
mod schedule;
pub mod search;
mod shortlist;
mod snapshot;
mod state;
mod supplements;
#[cfg(test)]
mod tests;
mod timekeeping;
pub mod views;

pub use accounts::credentials::Password;
pub use accounts::identify::{Candidate, Claims, Identification, identify};
pub use accounts::operations::email::address_gives_away;
pub use accounts::operations::keep_traces::traces_before_deleting;
pub use accounts::operations::keep_traces::traces_before_erasing_address;
pub use accounts::operations::twin::missed_deactivation;
pub use accounts::sessions::Invitation;
pub use administration::operations::directory_status::is_repeated_status;
pub use administration::operations::keep_account::limits_to_carry_over;
pub use administration::reads::takeout::export_note;
pub use apply::ApplyResult;
pub use attention::live::Live;
pub use attention::marker_copies::MarkerCopies;
pub use attention::notification::{
    DueReminder, Notification, Notifier, NotifierRead, NotifierReadDone, NotifierStep, Route,
};
pub use calls::supervision::CallAction;
pub use cluster::desired_members::DesiredMembers;
pub use cluster::fork::Fork;
pub use cluster::rules::Rules;
pub use files::{ChunkAddress, ChunkId, FileUsage};
pub use handles::HandleCall;
pub use logins::operations::admission::admission_to_keep;
pub use logins::operations::logout::is_repeated_logout;
pub use logins::operations::sso_dismiss::provider_dismissal;
pub use logins::reset_links::RESET_LINK_LIFETIME;
pub use logins::setup_links::SETUP_LINK_LIFETIME;
pub use logins::sign_on::SignOnStep;
pub use mail::alerts::AccountChange;
pub use mail::content::{Mail, MailContent, Missed};
pub use mail::mailer::{MailFailure, MailRead, MailReadDone, MailStep, Mailer};
pub use mail::operations::invited_email::invited_email_to_keep;
pub use mail::operations::mail_note::note_before_reading;
pub use mail::reads::forgot_password::reset_note;
pub use mail::reads::stop_mail::choice_to_stop_mail;
pub use messages::authored::BulkDeletion;
pub use name_resolver::NameResolver;
pub use record::ViewUpdate;
pub use requests::dedup_table::{IMPORTS_REMEMBERED, RecordedOutcome};
pub use requests::fingerprint::ContentHash;
pub use requests::request_ring::RequestBlock;
pub use retention::{SweepRead, SweepReadDone, Sweeper};
pub use schedule::sending::{DueMessage, DueRead};
pub use snapshot::SnapshotSource;
pub use state::ChatState;
pub use supplements::{Supplements, export_page};
pub use timekeeping::due_time::DueTime;
pub(crate) use timekeeping::logged_clock::LoggedClock;
