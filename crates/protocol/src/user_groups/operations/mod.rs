//! Each of these operations also has a line in [the list](crate::operation).

pub(crate) mod group_member;
pub(crate) mod sso_groups;
pub(crate) mod tie;
pub(crate) mod user_group;
