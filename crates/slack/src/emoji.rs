//! Emoji under Slack's names. Papo knows those names too, but a few of them mean another emoji here, as they do on GitHub.

use std::sync::LazyLock;

use papo_markup::{Emoji, between_colons};
use unicode_segmentation::UnicodeSegmentation;

use crate::inline::code_length;

/// Signs before this one, such as © and ™, are text unless a selector follows them.
const FIRST_PICTURE: char = '⌚';

fn table() -> impl Iterator<Item = &'static str> {
    include_str!("emoji_names.txt")
        .lines()
        .filter(|line| !line.starts_with('#'))
        .flat_map(str::split_whitespace)
}

static OWN_NAMES: LazyLock<Vec<(&str, &str)>> =
    LazyLock::new(|| table().filter_map(|pair| pair.split_once('=')).collect());
static ALIASES: LazyLock<Vec<&str>> = LazyLock::new(|| table().filter(|word| !word.contains('=')).collect());

/// Splits `wave::skin-tone-2` before its colons.
fn split_tones(name: &str) -> (&str, &str) {
    name.split_at(name.find("::").unwrap_or(name.len()))
}

/// Returns the emoji that a `:name:` means in Slack and Mattermost.
pub fn find(shortcode: &str) -> Option<&'static str> {
    let (name, tones) = split_tones(between_colons(shortcode).unwrap_or_default());
    match OWN_NAMES.iter().find(|(own, _)| *own == name) {
        Some((_, emoji)) => papo_markup::emoji(&format!(":{}{tones}:", Emoji::slack_name(emoji)?)),
        None => papo_markup::emoji(shortcode),
    }
}

/// Returns Slack's name of an emoji or a `:custom:` one, without colons around it.
pub fn name(emoji: &str) -> String {
    standard_name(emoji).unwrap_or_else(|| emoji.trim_matches(':').to_owned())
}

fn standard_name(emoji: &str) -> Option<String> {
    let name = Emoji::slack_name(emoji)?;
    let toneless = Emoji::toneless(emoji);
    match OWN_NAMES.iter().find(|(_, own)| *own == toneless) {
        Some((own, _)) => Some(format!("{own}{}", split_tones(&name).1)),
        None => Some(name),
    }
}

/// Yields the emoji of a text, each with where it starts and its name.
pub(crate) fn all_in(text: &str) -> impl Iterator<Item = (usize, &str, String)> {
    let pictures = text.grapheme_indices(true).filter(|(_, letter)| letter.contains(|c| c >= FIRST_PICTURE));
    pictures.filter_map(|(at, emoji)| Some((at, emoji, standard_name(emoji)?)))
}

/// Gives Slack's names to the emoji and shortcodes of a text without markup. A shortcode that Slack has too stays as it was typed.
pub fn with_names(text: &str) -> String {
    let mut named = String::with_capacity(text.len());
    for word in text.split_inclusive(char::is_whitespace) {
        let may_differ = word.contains(':') && !word.split(':').any(|name| ALIASES.contains(&name));
        let word = if may_differ { &papo_markup::with_emoji(word) } else { word };
        let mut done = 0;
        for (at, emoji, name) in all_in(word) {
            named.extend([&word[done..at], ":", &name, ":"]);
            done = at + emoji.len();
        }
        named += &word[done..];
    }
    named
}

/// Replaces those shortcodes outside code that Papo would misread: it has another meaning for them, or they touch other text.
pub(crate) fn replace_misread(text: &str, replace: &mut dyn FnMut(&str) -> Option<String>) -> String {
    let mut replaced = String::with_capacity(text.len());
    let mut rest = text;
    while !rest.is_empty() {
        let (prose, code) = rest.split_at(rest.find('`').unwrap_or(rest.len()));
        for word in prose.split_inclusive(|c: char| c.is_whitespace() || "<>|".contains(c)) {
            push_word(&mut replaced, word, replace);
        }
        let backticks = code.len() - code.trim_start_matches('`').len();
        let length = backticks + code_length(&code[backticks..], backticks).unwrap_or(code.len() - backticks);
        replaced += &code[..length];
        rest = &code[length..];
    }
    replaced
}

/// Addresses, `main.rs:100:` and `job:up:sum` have no emoji.
fn push_word(replaced: &mut String, word: &str, replace: &mut dyn FnMut(&str) -> Option<String>) {
    let mut rest = word;
    let mut touches_text = false;
    while let Some(start) = rest.find(':')
        && let Some(shortcode) = shortcode_at(&rest[start..])
    {
        let before = &rest[..start];
        let after = &rest[start + shortcode.len()..];
        let is_data = before.trim_end_matches('.').contains(['.', '/', '='])
            || after.starts_with(|c: char| c.is_ascii_alphanumeric() || c == '/');
        if is_data {
            break;
        }
        touches_text |= !before.is_empty() || !after.trim().is_empty();
        let is_misread = touches_text || find(shortcode) != papo_markup::emoji(shortcode);
        let emoji = if is_misread { replace(shortcode) } else { None };
        replaced.extend([before, emoji.as_deref().unwrap_or(shortcode)]);
        rest = after;
    }
    *replaced += rest;
}

/// The standard shortcode with which a text begins, with its skin tones.
fn shortcode_at(text: &str) -> Option<&str> {
    let up_to_colon = |number| text.match_indices(':').nth(number).map(|(at, _)| &text[..=at]);
    [3, 1].into_iter().filter_map(up_to_colon).find(|shortcode| find(shortcode).is_some())
}
