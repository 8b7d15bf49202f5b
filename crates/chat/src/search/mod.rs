//! What a search finds.
//!
//! An index only proposes candidates. Each one is read from the log as it is now, and compared with the [`Criteria`]. So
//! deleted and replaced words leave the results at once, and a search without any index gives the same results, slowly.
//!
//! No replicated state depends on its Unicode tables.
//!
//! **Keeps** nothing: the store has the index.

mod checker;
mod criteria;
mod dates;
mod deadline;
mod document;
mod excerpt;
mod facet;
mod highlights;
mod index;
mod near;
mod newest_first;
mod ranking;
pub(super) mod reads;
mod stretch;
mod syntax;
mod words;

pub use self::criteria::{Condition, Criteria, Scope};
pub use self::document::Document;
pub use self::facet::Facet;
pub use self::index::{Coverage, Damaged, NoIndex, SearchIndex, Segment, terms};
pub use self::words::WORDS_VERSION;
