//! Finds emoji by what people type.

use papo_markup::{Emoji, all_emoji};
use papo_protocol::name_search::{NameQuery, fold};

/// The emoji itself, or its shortcode with or without the colons.
pub(crate) fn parse(typed: &str) -> Option<&'static str> {
    papo_markup::emoji(typed).or_else(|| papo_markup::emoji(&format!(":{}:", bare(typed))))
}

/// The emoji whose name, group or shortcodes have all words. One that is named exactly comes first.
pub(crate) fn search(words: &str) -> Vec<Emoji> {
    let exact = parse(words);
    let query = NameQuery::new(&words.replace(':', " "));
    let fits = |emoji: &Emoji| {
        let names = format!("{} {} {}", emoji.name, emoji.group, emoji.shortcodes.join(" "));
        Some(emoji.emoji) == exact || query.fit(&fold(&names)).is_some()
    };
    let mut found: Vec<_> = all_emoji().filter(fits).collect();
    found.sort_by_key(|emoji| Some(emoji.emoji) != exact);
    found
}

/// All shortcodes without their colons, in order.
pub(crate) fn shortcodes() -> Vec<&'static str> {
    let mut codes: Vec<_> = all_emoji().flat_map(|emoji| emoji.shortcodes).collect();
    codes.sort_unstable();
    codes
}

fn bare(shortcode: &str) -> String {
    shortcode.trim_matches(':').to_lowercase()
}
