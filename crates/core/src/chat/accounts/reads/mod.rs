//! Each of these reads also has a line in [the list](crate::chat::query).

pub(in crate::chat) mod accounts;
pub(in crate::chat) mod directory_match;
pub(in crate::chat) mod doubles;
pub(in crate::chat) mod find_people;
pub(in crate::chat) mod notices;
pub(in crate::chat) mod people;
pub(in crate::chat) mod people_changes;
pub(in crate::chat) mod people_updates;
pub(in crate::chat) mod users;
