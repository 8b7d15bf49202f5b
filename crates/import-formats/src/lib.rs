//! Reads the exports of Slack and Mattermost, and turns them into Papo's records.
//!
//! [`Export::open`] reads everything, so damage is refused before anything is imported. An odd record is repaired or skipped, and
//! counted in [`Notes`]. People and conversations stay in memory. Messages are converted at once, and sorted in a temporary file;
//! their mentions get names only in [`Export::each_message`], because the importer chooses those.

mod builder;
mod container;
mod error;
mod export;
mod json;
pub mod links;
mod mattermost;
mod model;
mod notes;
mod packed;
mod recognition;
pub mod records;
mod secrets;
mod slack;
pub mod sorter;
mod spellings;
mod split;
pub mod table;
mod teams;
mod text;
mod timeline;

pub use error::{DEFAULT_MAX_BYTES, Error};
pub use export::{Export, Input, Options};
pub use json::decoded;
pub use model::*;
pub use notes::{Case, Cases, Notes};
pub use recognition::may_be_export;
pub use slack::papo::{EMOJI_LIST, NO_EMAIL_DOMAIN};
