mod group_members;
mod ties;
mod user_groups;
