//! Each of these operations also has a line in [the list](crate::operation).

mod group_member;
pub(crate) mod sso_groups;
mod tie;
mod user_group;
