//! The reads of this subject.

pub(crate) mod about;
pub(crate) mod accounts;
pub(crate) mod describe;
pub(crate) mod directory_match;
pub(crate) mod doubles;
pub(crate) mod find_people;
pub(crate) mod ids;
pub(crate) mod notices;
pub(crate) mod people;
pub(crate) mod people_changes;
pub(crate) mod people_updates;
