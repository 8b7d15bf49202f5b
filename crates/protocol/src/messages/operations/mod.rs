//! Each of these operations also has a line in [the list](crate::operation).

pub(crate) mod attach;
pub(crate) mod color;
pub(crate) mod controls;
pub(crate) mod delete;
pub(crate) mod detach;
pub(crate) mod edit;
pub(crate) mod extensions;
pub(crate) mod mention;
pub(crate) mod message;
pub(crate) mod messages_deleted;
pub(crate) mod pin;
pub(crate) mod publish;
pub(crate) mod react;
pub mod target;
pub(crate) mod withdraw;
