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

pub mod accounts;
pub mod administration;
mod announcements;
mod apply;
pub mod apps;
pub mod attention;
pub mod calls;
pub mod channels;
pub mod cluster;
pub mod consequences;
pub mod credentials;
pub mod descriptions;
mod ending;
mod erasable_text;
mod expectation;
pub mod files;
mod fork;
pub mod handles;
pub mod history;
pub mod invitations;
mod live;
pub mod logins;
pub mod mail;
pub mod matching;
mod memory;
pub mod mending;
pub mod messages;
mod name_resolver;
mod name_search;
mod names;
pub mod operation;
pub mod outbox;
mod outcome;
pub mod preferences;
pub mod previews;
pub mod programs;
pub mod query;
pub mod records;
pub mod recovery;
pub mod replica;
mod requests;
mod restore;
pub mod retention;
pub mod schedule;
pub mod search;
mod shortlist;
mod snapshot;
mod state;
mod supplements;
#[cfg(test)]
mod tests;
pub mod timekeeping;
pub mod views;

pub use accounts::credentials::Password;
pub use accounts::sessions::Invitation;
pub use administration::operations::directory_status::is_repeated_status;
pub use administration::operations::keep_account::limits_to_carry_over;
pub use administration::reads::takeout::export_note;
pub use apply::ApplyResult;
pub use attention::marker_copies::MarkerCopies;
pub use attention::notification::read::{DueReminder, NotifierRead, NotifierReadDone};
pub use attention::notification::{Notification, Notifier, NotifierStep, Route};
pub use calls::supervision::CallAction;
pub use cluster::desired_members::DesiredMembers;
pub use cluster::fork::Fork;
pub use cluster::rules::Rules;
pub use credentials::operations::logout::is_repeated_logout;
pub use credentials::reset_links::RESET_LINK_LIFETIME;
pub use files::ChunkAddress;
pub use files::limits::FileUsage;
pub use files::losses::ChunkId;
pub use invitations::setup_links::SETUP_LINK_LIFETIME;
pub use live::Live;
pub use logins::operations::admission::admission_to_keep;
pub use logins::operations::sso_dismiss::provider_dismissal;
pub use logins::sign_on::SignOnStep;
pub use mail::content::{Mail, MailContent, Missed};
pub use mail::mailer::{MailFailure, MailRead, MailReadDone, MailStep, Mailer};
pub use mail::operations::invited_email::invited_email_to_keep;
pub use mail::operations::mail_note::note_before_reading;
pub use mail::reads::forgot_password::reset_note;
pub use mail::reads::stop_mail::choice_to_stop_mail;
pub use matching::candidates::address_gives_away;
pub use matching::identify::{Candidate, Claims, Identification, identify};
pub use matching::operations::keep_traces::{traces_before_deleting, traces_before_erasing_address};
pub use matching::operations::twin::missed_deactivation;
pub use messages::authored::BulkDeletion;
pub use name_resolver::NameResolver;
pub use outbox::alerts::AccountChange;
pub use requests::dedup_table::{IMPORTS_REMEMBERED, RecordedOutcome};
pub use requests::fingerprint::ContentHash;
pub use requests::request_ring::RequestBlock;
pub use retention::find::{SweepRead, SweepReadDone};
pub use retention::sweeper::Sweeper;
pub use schedule::sending::{DueMessage, DueRead};
pub use snapshot::SnapshotSource;
pub use state::ChatState;
pub use supplements::{Supplements, export_page};
pub use timekeeping::due_time::DueTime;
pub(crate) use timekeeping::logged_clock::LoggedClock;
pub use views::calls::HandleCall;
pub use views::update::ViewUpdate;
