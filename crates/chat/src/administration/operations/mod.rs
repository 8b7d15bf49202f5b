//! Each of these operations also has a line in [the list](crate::operation).

pub(crate) mod audit_note;
pub(crate) mod deactivate;
pub(crate) mod delete_channel;
pub(crate) mod delete_creations;
pub(crate) mod delete_messages;
pub(crate) mod device_copies;
pub(crate) mod directory_status;
pub(crate) mod end_sessions;
pub(crate) mod export_note;
pub(crate) mod forget;
pub(crate) mod guest;
pub(crate) mod guest_ended;
pub(crate) mod import_mark;
pub(crate) mod keep_account;
pub(crate) mod past_act;
pub(crate) mod provision;
pub(crate) mod reactivate;
pub(crate) mod record_archive;
pub(crate) mod remove;
pub(crate) mod retire_archive;
pub(crate) mod role;
pub(crate) mod setup;
pub(crate) mod team_name;
pub(crate) mod team_picture;
