//! The rules of the chat, without any I/O. [`papo_protocol`] has the requests, replies and records, in folders of the same names.
//!
//! The chat is a deterministic function of the log. [`ChatState::apply`] applies the committed entries in order, so all replicas reach
//! the same results (Schneider 1990), and [`ChatState::digest`] shows whether they did. A refusal is a result too: it is remembered
//! under the request's id, and retries get it again. Messages are not kept here: [`ApplyResult`] contains each once, and the store
//! reads them again from the log.
//!
//! Events and the time go in, and actions come out. This crate opens no socket or file, reads no clock and starts no thread, which
//! `clippy.toml` enforces. So the same code runs in a servidor and in the simulator. [`replica::Replica`] drives it.
//!
//! # The order
//!
//! The rules are ordered by subject. A subject's folder has its part of the state, its `operations` and its `reads`. What needs only
//! that part is a method of it, such as `chat.accounts.is_admin(user)`. What needs more is a function of the module, such as
//! `channels::may_post(chat, …)`. A subject calls only the subjects above it in this table, which `tests/core/order.rs` checks.
//!
//! | subject | is about |
//! |---|---|
//! | `cluster` | the cluster's id, its desired members, and the rules of each version |
//! | `timekeeping` | what the log knows of the wall clocks |
//! | `accounts` | who exists: names, roles, profiles, the directory |
//! | `channels` | channels and groups, members, guests, permissions, topics |
//! | `programs` | bots, hooks and tokens |
//! | `declarations` | what the file of `papo apply` manages |
//! | `credentials` | passwords, identities, second factors, sessions and devices |
//! | `user_groups` | groups from a provider, a directory or a file, and the channels that they fill |
//! | `matching` | which account belongs to a person whom another system describes |
//! | `outbox` | the mails that wait to be sent |
//! | `invitations` | who may come in |
//! | `handles` | names such as `@designers`, which mention the members of a channel |
//! | `files` | uploads, profile pictures, custom emoji |
//! | `records` | entries as users see them, with names instead of ids |
//! | `preferences` | what each person has chosen |
//! | `messages` | sending, editing, deleting, reactions, pins |
//! | `previews` | the titles and descriptions of links |
//! | `reports` | one message for each alert of a hook, and the end of its calls |
//! | `schedule` | messages that are sent later, and what repeats |
//! | `calls` | who may be in a call, for whom it rings, and when it ends |
//! | `history` | reading messages |
//! | `attention` | what is unread, reminders, presence, notifications |
//! | `apps` | bots that listen: their events, commands and presses |
//! | `search` | finding messages |
//! | `retention` | erasing old messages |
//! | `usage` | what each account takes, and its quotas |
//! | `logins` | registering and logging in |
//! | `descriptions` | people and channels as a reader sees them |
//! | `recovery` | what the thief of an account may have set up |
//! | `administration` | deactivating, deleting accounts and channels, the audit trail |
//! | `mail` | what each mail says, and when it is sent |
//!
//! Every subject may use these modules. Through `ending` and `views`, it tells later subjects what has happened without knowing them.
//!
//! | shared | is about |
//! |---|---|
//! | `state`, `live` | the replicated state, and the coordinator's state outside the log |
//! | `operation`, `query`, `consequences`, `outcome` | what an operation or a read implements |
//! | `ending`, `views` | what has ended, and the tables that are derived from the log |
//! | `requests` | which requests were already carried out |
//! | `names`, `name_search`, `erasable_text`, `pairs`, `shortlist` | containers |
//!
//! No subject uses these, which stand after all of them:
//!
//! | combining | is about |
//! |---|---|
//! | `name_resolver`, `expectation` | what is decided before an entry is appended |
//! | `apply`, `announcements` | applying an entry, and the signals that follow |
//! | `restore`, `supplements`, `fork` | backups, and copies of the chat |
//! | `snapshot`, `memory` | saving and measuring the state |
//! | `replica` | the chat as the state machine of [`papo_replica`] |
//! | `repair` | which copies of files are checked and replaced |
//!
//! Whether a request is well-formed, and whether its author may use a name, is checked where it enters: in `papo_protocol::wire` and
//! `papo_access`.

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
pub mod declarations;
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
pub mod messages;
mod name_resolver;
mod name_search;
mod names;
pub mod operation;
pub mod outbox;
mod outcome;
mod pairs;
pub mod preferences;
pub mod previews;
pub mod programs;
pub mod query;
pub mod records;
pub mod recovery;
pub mod repair;
pub mod replica;
pub mod reports;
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
pub mod usage;
pub mod user_groups;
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
pub use outbox::alerts::{AccountChange, ReportedChange};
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
pub use user_groups::operations::sso_groups::account_with_other_groups;
pub use views::calls::HandleMention;
pub use views::update::ViewUpdate;
