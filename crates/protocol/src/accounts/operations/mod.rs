//! Each of these operations also has a line in [the list](crate::operation).

pub mod directory_entry;
pub(crate) mod dismiss_notices;
pub(crate) mod display_name;
pub(crate) mod email;
pub(crate) mod profile;
pub(crate) mod profile_field;
