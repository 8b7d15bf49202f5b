//! Names for people whom a provider knows under texts that need not be valid here.

use papo_protocol::log::{Name, NameKind};
use papo_protocol::wire::limits::NAME_LETTERS;
use papo_protocol::wire::names;

/// A user name leaves room for a number of this many digits.
const DIGITS: usize = 6;

/// Returns the name of an account, from the first usable login or e-mail address, or else from a full name.
pub(super) fn stem<'a>(
    logins: impl Iterator<Item = &'a str>,
    full_names: impl Iterator<Item = &'a str>,
) -> Option<Name> {
    let local_parts = logins.filter_map(|login| login.split('@').find(|part| !part.is_empty()));
    local_parts.chain(full_names).find_map(|text| valid_name(text, NAME_LETTERS - DIGITS))
}

/// Returns the names to try for a new account, in order. `seed` tells the person from their namesakes.
pub(super) fn numbered(stem: Option<Name>, seed: &str) -> impl Iterator<Item = Name> + use<> {
    let stem = stem.map_or_else(|| "user".to_owned(), |name| name.display);
    // Each try is a request, so a common name soon gets a number that is almost surely free.
    let hash = blake3::hash(seed.as_bytes());
    let scattered = hash
        .as_bytes()
        .as_chunks()
        .0
        .iter()
        .map(|bytes| u32::from_le_bytes(*bytes) % 10_u32.pow(DIGITS as u32));
    let numbers: Vec<_> = (2..10).chain(scattered.take(4)).map(|number| number.to_string()).collect();
    let endings = std::iter::once(String::new()).chain(numbers);
    endings.filter_map(move |ending| names::parse(NameKind::User, &format!("{stem}{ending}")).ok())
}

pub(super) fn display_name(text: &str) -> Option<Name> {
    valid_name(text, NAME_LETTERS)
}

/// Makes a name of at most `most` characters from a text, without what a name cannot have.
fn valid_name(text: &str, most: usize) -> Option<Name> {
    let parse = |text: &str| names::parse(NameKind::User, text).ok();
    let tidy = |text: &str| {
        let words: Vec<_> =
            text.split(|c: char| c.is_whitespace() || c == ':').filter(|word| !word.is_empty()).collect();
        parse(words.join(" ").chars().take(most).collect::<String>().trim_end())
    };
    // Joiners are valid only between certain letters, so single characters are judged only if the whole is refused.
    let is_allowed = |c: &char| c.is_whitespace() || *c == ':' || parse(&format!("a{c}")).is_some();
    let name = tidy(text).or_else(|| tidy(&text.chars().filter(is_allowed).collect::<String>()))?;
    (!name.key.starts_with(Name::DELETED_USER)).then_some(name)
}
