//! What a search finds.

mod excerpt;
pub mod forms;
mod phrase;
pub mod reads;
mod words;

pub use excerpt::Excerpt;
pub use phrase::{Phrase, PhraseWord, highlighted_spans};
pub(crate) use words::is_separator;
pub use words::{Word, Words, fold};
