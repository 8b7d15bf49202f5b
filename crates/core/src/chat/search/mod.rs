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
mod forms;
mod imports;
mod index;
mod near;
mod newest_first;
mod phrase;
mod ranking;
mod reactions;
pub(super) mod reads;
mod rewrites;
mod stretch;
mod syntax;
mod words;

pub use criteria::{Condition, Criteria, Scope};
pub use document::Document;
pub use excerpt::Excerpt;
pub use facet::Facet;
pub(in crate::chat) use imports::{has_imports, note_imports};
pub use index::{Coverage, Damaged, NoIndex, SearchIndex, Segment, terms};
pub use phrase::{Phrase, PhraseWord, highlighted_spans};
pub(in crate::chat) use reactions::note_reactions;
pub use rewrites::last_rewrite;
pub(in crate::chat) use rewrites::{edited_since, note_rewrites};
pub use words::{WORDS_VERSION, Word, Words};
