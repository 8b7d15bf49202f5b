//! Emoji and their shortcodes, which are GitHub's and Slack's. Where the two disagree, GitHub's meaning counts.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use emojis::{Group, SkinTone};

/// The longest name of a custom emoji, in bytes.
pub const EMOJI_NAME_BYTES: usize = 100;

/// The skin tones by Slack's numbers.
const TONES: [(&str, &str); 5] = [("2", "🏻"), ("3", "🏼"), ("4", "🏽"), ("5", "🏾"), ("6", "🏿")];

/// Only flags follow a rule. One over Unicode's names would also take names that Slack's teams use for custom emoji.
fn slack_names() -> impl Iterator<Item = (String, &'static str)> {
    let lines = include_str!("slack_names.txt").lines().filter(|line| !line.starts_with('#'));
    let listed = lines.flat_map(str::split_whitespace).filter_map(|pair| pair.split_once('='));
    let letter = |c| ('🇦'..='🇿').zip('a'..='z').find(|(sign, _)| *sign == c).map(|(_, letter)| letter);
    let flags = Group::Flags.emojis().map(emojis::Emoji::as_str).filter_map(move |flag| {
        let country = flag.chars().map(letter).collect::<Option<String>>()?;
        Some((format!("flag-{country}"), flag))
    });
    listed.map(|(name, emoji)| (name.to_owned(), emoji)).chain(flags)
}

static SLACK_NAMES: LazyLock<BTreeMap<String, &str>> = LazyLock::new(|| slack_names().collect());

/// The first of those names for each emoji.
static SLACK_NAME_OF: LazyLock<BTreeMap<&str, String>> = LazyLock::new(|| {
    let mut names = BTreeMap::new();
    for (name, emoji) in slack_names() {
        names.entry(emoji).or_insert(name);
    }
    names
});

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

/// Returns the fully qualified form of one emoji or of one `:shortcode:`, which `:skin-tone-2:` to `:skin-tone-6:` may follow.
pub fn emoji(text: &str) -> Option<&'static str> {
    let Some(shortcode) = between_colons(text) else {
        return find(text).map(emojis::Emoji::as_str).or_else(|| as_tone(text));
    };
    match shortcode.split_once("::skin-tone-") {
        Some((name, numbers)) => in_tones(emojis::get(named(name)?)?, numbers),
        None => named(shortcode),
    }
}

impl Emoji {
    /// Returns a shortcode with its skin tones, such as `+1::skin-tone-2`. A name that only Slack has is preferred.
    pub fn slack_name(text: &str) -> Option<String> {
        let toneless = find(Self::toneless(text))?;
        let name =
            SLACK_NAME_OF.get(toneless.as_str()).map(String::as_str).or_else(|| toneless.shortcode())?;
        let tones = text.chars().filter_map(|c| TONES.into_iter().find(|(_, tone)| tone.starts_with(c)));
        let numbers: Vec<_> = tones.map(|(number, _)| number).collect();
        Some(if numbers.is_empty() {
            name.to_owned()
        } else {
            format!("{name}::skin-tone-{}", numbers.join("-"))
        })
    }

    /// Returns the fully qualified emoji without its skin tones. Any other text stays as it is.
    pub fn toneless(text: &str) -> &str {
        find(text).map_or(text, |found| found.with_skin_tone(SkinTone::Default).unwrap_or(found).as_str())
    }
}

/// Some keyboards add a variation selector to emoji that need none.
fn find(text: &str) -> Option<&'static emojis::Emoji> {
    emojis::get(text).or_else(|| emojis::get(text.strip_suffix(['\u{fe0e}', '\u{fe0f}'])?))
}

/// Whether a custom emoji may have this name, which is without colons.
pub fn is_emoji_name(name: &str) -> bool {
    let fits = |c: char| c.is_alphanumeric() && !c.is_uppercase() || "_-+'・〜！？".contains(c);
    (1..=EMOJI_NAME_BYTES).contains(&name.len()) && name.chars().all(fits) && named(name).is_none()
}

/// Returns the name in `:name:`.
pub fn between_colons(text: &str) -> Option<&str> {
    text.strip_prefix(':')?.strip_suffix(':')
}

fn named(name: &str) -> Option<&'static str> {
    let of_github = emojis::get_by_shortcode(name).map(emojis::Emoji::as_str);
    of_github.or_else(|| SLACK_NAMES.get(name).copied()).or_else(|| tone(name.strip_prefix("skin-tone-")?))
}

fn tone(number: &str) -> Option<&'static str> {
    TONES.into_iter().find(|(it, _)| *it == number).map(|(_, tone)| tone)
}

fn as_tone(text: &str) -> Option<&'static str> {
    TONES.into_iter().map(|(_, tone)| tone).find(|tone| *tone == text)
}

/// Two people can have two tones, as in `2-5`. An emoji without such a variant stays as it is.
fn in_tones(emoji: &'static emojis::Emoji, numbers: &str) -> Option<&'static str> {
    let (first, last) = numbers.split_once('-').unwrap_or((numbers, numbers));
    let wanted = (Some(tone(first)?), Some(tone(last)?));
    let variant = emoji.skin_tones().into_iter().flatten().find(|variant| {
        let tones = || variant.as_str().matches(|c| ('🏻'..='🏿').contains(&c));
        (tones().next(), tones().next_back()) == wanted
    });
    Some(variant.unwrap_or(emoji).as_str())
}

/// Returns all emoji in Unicode's order, which keeps groups together.
pub fn all_emoji() -> impl Iterator<Item = Emoji> {
    let mut of_slack = BTreeMap::<_, Vec<_>>::new();
    for (name, emoji) in &*SLACK_NAMES {
        of_slack.entry(*emoji).or_default().push(name.as_str());
    }
    emojis::iter().map(move |emoji| Emoji {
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
        shortcodes: emoji.shortcodes().chain(of_slack.remove(emoji.as_str()).unwrap_or_default()).collect(),
        skin_tones: emoji.skin_tones().into_iter().flatten().skip(1).map(emojis::Emoji::as_str).collect(),
    })
}
