//! Each of these operations also has a line in [the list](crate::chat::operation).

pub(in crate::chat) mod audit_note;
pub(in crate::chat) mod deactivate;
pub(in crate::chat) mod delete_channel;
pub(in crate::chat) mod device_copies;
pub(in crate::chat) mod directory_status;
pub(in crate::chat) mod end_sessions;
pub(in crate::chat) mod export_note;
pub(in crate::chat) mod forget;
pub(in crate::chat) mod guest;
pub(in crate::chat) mod guest_ended;
pub(in crate::chat) mod import_mark;
pub(in crate::chat) mod keep_account;
pub(in crate::chat) mod past_act;
pub(in crate::chat) mod provision;
pub(in crate::chat) mod reactivate;
pub(in crate::chat) mod record_archive;
pub(in crate::chat) mod remove;
pub(in crate::chat) mod retire_archive;
pub(in crate::chat) mod role;
pub(in crate::chat) mod setup;
pub(in crate::chat) mod team_name;
pub(in crate::chat) mod team_picture;
