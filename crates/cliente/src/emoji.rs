//! Finds emoji by what people type.

use papo_markup::{Emoji, all_emoji};

/// The emoji itself, or its shortcode with or without the colons.
pub(crate) fn parse(typed: &str) -> Option<&'static str> {
    papo_markup::emoji(typed).or_else(|| papo_markup::emoji(&format!(":{}:", bare(typed))))
}

/// The emoji whose name, group or shortcodes contain all words. One that is named exactly comes first.
pub(crate) fn search(words: &str) -> Vec<Emoji> {
    let exact = parse(words);
    let words: Vec<_> = words.split_whitespace().map(bare).collect();
    let fits = |emoji: &Emoji| {
        let text = format!("{} {} {}", emoji.name.to_lowercase(), emoji.group, emoji.shortcodes.join(" "));
        Some(emoji.emoji) == exact || words.iter().all(|word| text.contains(word))
    };
    let mut found: Vec<_> = all_emoji().filter(fits).collect();
    found.sort_by_key(|emoji| Some(emoji.emoji) != exact);
    found
}

/// The shortcodes that begin like this, with their colons.
pub(crate) fn shortcodes(begun: &str) -> Vec<String> {
    let begun = bare(begun);
    let codes = all_emoji().flat_map(|emoji| emoji.shortcodes).filter(|code| code.starts_with(&begun));
    let mut codes: Vec<_> = codes.map(|code| format!(":{code}:")).collect();
    codes.sort_unstable();
    codes
}

fn bare(shortcode: &str) -> String {
    shortcode.trim_matches(':').to_lowercase()
}
