//! Each of these operations also has a line in [the list](crate::chat::operation).

pub(in crate::chat) mod directory_entry;
pub(in crate::chat) mod dismiss_notices;
pub(in crate::chat) mod display_name;
pub(in crate::chat) mod email;
pub(in crate::chat) mod keep_traces;
pub(in crate::chat) mod profile;
pub(in crate::chat) mod twin;
