//! What a search finds.
//!
//! An index only proposes candidates. Each one is read from the log as it is now, and compared with the [`Criteria`]. So
//! deleted and replaced words leave the results at once, and a search without any index gives the same results, slowly.
//!
//! This is the only part of the core that uses Unicode tables. No replicated state depends on it.
//!
//! **Keeps** nothing: the store has the index.
//!
//! **Uses** `accounts`, `channels`, `files`, `messages` and `attention`.

mod criteria;
mod dates;
mod document;
mod excerpt;
mod facet;
mod imports;
mod index;
mod near;
mod newest_first;
mod ranking;
mod reactions;
pub(super) mod reads;
mod rewrites;
mod stretch;
mod syntax;
mod words;

pub use criteria::{Condition, Criteria, Scope};
pub use document::Document;
pub use facet::Facet;
pub(crate) use imports::{has_imports, note_imports};
pub use index::{Coverage, Damaged, NoIndex, SearchIndex, Segment, terms};
pub(crate) use reactions::note_reactions;
pub use rewrites::last_rewrite;
pub(crate) use rewrites::{edited_since, note_rewrites};
pub use words::WORDS_VERSION;
