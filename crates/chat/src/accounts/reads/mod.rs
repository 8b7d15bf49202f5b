//! Each of these reads also has a line in [the list](crate::chat::query).

pub(crate) mod accounts;
pub(crate) mod directory_match;
pub(crate) mod doubles;
pub(crate) mod find_people;
pub(crate) mod notices;
pub(crate) mod people;
pub(crate) mod people_changes;
pub(crate) mod people_updates;
pub(crate) mod users;
