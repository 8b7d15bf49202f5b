//! Emoji and their shortcodes, which are GitHub's.

use emojis::Group;

/// An emoji, as a picker lists it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Emoji {
    /// The fully qualified emoji.
    pub emoji: &'static str,
    /// Unicode's English name.
    pub name: &'static str,
    /// `smileys`, `people`, `nature`, `food`, `travel`, `activities`, `objects`, `symbols` or `flags`.
    pub group: &'static str,
    /// The shortcodes, without colons. The newest emoji have none.
    pub shortcodes: Vec<&'static str>,
    /// The variants with skin tones. The first five go from light to dark, and mixed tones follow.
    pub skin_tones: Vec<&'static str>,
}

/// Returns the fully qualified form of one emoji or of one `:shortcode:`.
pub fn emoji(text: &str) -> Option<&'static str> {
    let found = match text.strip_prefix(':').and_then(|rest| rest.strip_suffix(':')) {
        Some(shortcode) => emojis::get_by_shortcode(shortcode),
        // Some keyboards add a variation selector to emoji that need none.
        None => emojis::get(text).or_else(|| emojis::get(text.strip_suffix('\u{fe0f}')?)),
    };
    found.map(emojis::Emoji::as_str)
}

/// Returns all emoji in Unicode's order, which keeps groups together.
pub fn all_emoji() -> impl Iterator<Item = Emoji> {
    emojis::iter().map(|emoji| Emoji {
        emoji: emoji.as_str(),
        name: emoji.name(),
        group: match emoji.group() {
            Group::SmileysAndEmotion => "smileys",
            Group::PeopleAndBody => "people",
            Group::AnimalsAndNature => "nature",
            Group::FoodAndDrink => "food",
            Group::TravelAndPlaces => "travel",
            Group::Activities => "activities",
            Group::Objects => "objects",
            Group::Symbols => "symbols",
            Group::Flags => "flags",
        },
        shortcodes: emoji.shortcodes().collect(),
        skin_tones: emoji.skin_tones().into_iter().flatten().skip(1).map(emojis::Emoji::as_str).collect(),
    })
}
