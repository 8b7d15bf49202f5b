//! Splits texts into words, and folds their case, accents and width.
//!
//! Chinese, Japanese, Korean and Thai do not mark where a word ends. Each of their characters counts as a word, and what a
//! person types is searched as a phrase of them. Each emoji is a word too, and its `:shortcode:` is the same word.

/// Differs between builds that may split or fold a text differently. Raise the first number when the rules here, or the
/// shortcodes, change.
pub const WORDS_VERSION: [u64; 4] = [
    4,
    unicode_normalization::UNICODE_VERSION.0 as u64,
    unicode_properties::UNICODE_VERSION.0,
    caseless::UNICODE_VERSION.0,
];
