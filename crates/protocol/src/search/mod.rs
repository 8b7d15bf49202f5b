//! What a search finds.

mod excerpt;
pub mod forms;
mod matcher;
mod phrase;
pub mod reads;
mod words;

pub use excerpt::Excerpt;
pub use matcher::{Match, Matcher, highlighted_spans};
pub use phrase::{Phrase, PhraseWord};
pub(crate) use words::is_separator;
pub use words::{Word, Words, fold};
