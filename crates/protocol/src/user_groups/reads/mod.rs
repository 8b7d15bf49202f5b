pub(crate) mod group_members;
pub(crate) mod ties;
pub(crate) mod user_groups;
