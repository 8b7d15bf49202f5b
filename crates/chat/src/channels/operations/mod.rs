//! Each of these operations also has a line in [the list](crate::operation).

pub(crate) mod announcements;
pub(crate) mod archive;
pub(crate) mod channel;
pub(crate) mod default_channel;
pub(crate) mod group;
pub(crate) mod invite;
pub(crate) mod join;
pub(crate) mod leave;
pub(crate) mod make_public;
pub(crate) mod rename;
pub(crate) mod subject;
pub(crate) mod transfer;
pub(crate) mod unarchive;
