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
mod facet;
mod forms;
mod phrase;
mod reactions;
pub(super) mod reads;
mod rewrites;
mod syntax;
mod words;

pub use criteria::{Condition, Criteria, Scope};
pub use document::Document;
pub use facet::Facet;
pub use phrase::{Phrase, PhraseWord, highlighted_spans};
pub use reactions::ever_reacted;
pub(in crate::chat) use reactions::note_reactions;
pub use rewrites::last_rewrite;
pub(in crate::chat) use rewrites::{edited_since, note_rewrites};
pub use words::{WORDS_VERSION, Word, Words};

use crate::chat::views::Rows;
use crate::log::Index;

/// Narrows a search down.
pub trait SearchIndex {
    /// Proposes messages of a stretch of the log that ends at `last`. `None` if that entry is not indexed.
    fn candidates(&self, rows: &dyn Rows, last: Index, criteria: &Criteria) -> Option<Candidates>;

    /// Whether the search must answer with what it has found so far.
    fn is_late(&self) -> bool;

    /// The percentage of the log that is indexed, while so much is missing that searches are slow.
    fn progress(&self) -> Option<u8>;
}

/// The messages of a stretch of the log that may meet the criteria.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Candidates {
    /// The first entry of the stretch.
    pub first: Index,
    /// The index does not know the edits after this entry.
    pub as_of: Index,
    /// In any order.
    pub messages: Vec<Index>,
}

/// Makes a search read every entry.
#[derive(Clone, Copy, Debug)]
pub struct NoIndex;

impl SearchIndex for NoIndex {
    fn candidates(&self, _: &dyn Rows, _: Index, _: &Criteria) -> Option<Candidates> {
        None
    }

    fn is_late(&self) -> bool {
        false
    }

    fn progress(&self) -> Option<u8> {
        None
    }
}
