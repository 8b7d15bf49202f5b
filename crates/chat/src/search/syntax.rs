//! Splits what a person typed into words and filters. Every text within the limits is a query.

use papo_protocol::Refusal;
use papo_protocol::query::Search;
use papo_protocol::search::{Matcher, Phrase, Words};

use super::ranking::TypedWords;
use crate::search::Condition;

pub(super) const QUOTES: [char; 9] = ['"', '“', '”', '„', '«', '»', '＂', '「', '」'];

/// A word, a phrase or a filter.
#[derive(Clone, Debug)]
pub(super) struct Term<'a> {
    /// All of it.
    pub(super) typed: &'a str,
    pub(super) filter: Option<Filter<'a>>,
    /// Whether it begins with a minus.
    pub(super) is_excluded: bool,
    /// Whether it follows an `OR`.
    pub(super) is_alternative: bool,
    is_quoted: bool,
    /// Its words. A filter that cannot be text has none.
    phrase: Phrase,
}

/// `key:value`, whose value is not looked up yet.
#[derive(Clone, Copy, Debug)]
pub(super) struct Filter<'a> {
    pub(super) key: Key,
    /// The `@` or `#` before the value.
    pub(super) sigil: Option<char>,
    pub(super) value: &'a str,
    /// The key as typed, if the whole may be a piece of a message, such as `on:click` or `sent from: London`.
    label: Option<&'a str>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Key {
    From,
    In,
    With,
    To,
    Mentions,
    Before,
    After,
    On,
    Since,
    Until,
    /// `has:` and `is:`, which chats use for the same things.
    Has,
    Pinned,
    Extension,
    /// Only other chats have it.
    Foreign,
}

impl Key {
    /// Knows the keys of Slack, Mattermost, Discord and Zulip.
    fn of(folded: &str) -> Option<Self> {
        Some(match folded {
            "from" | "de" | "sender" | "author" | "autor" => Self::From,
            "in" | "em" | "channel" | "stream" | "canal" => Self::In,
            "with" | "com" | "dm" | "dm including" | "dm with" | "pm with" | "group pm with" => Self::With,
            "to" | "para" => Self::To,
            "mentions" | "mention" | "menciona" | "mencoes" | "mencao" => Self::Mentions,
            "before" | "antes" => Self::Before,
            "after" | "depois" => Self::After,
            "on" | "during" | "date" | "dia" | "durante" => Self::On,
            "since" | "desde" => Self::Since,
            "until" | "ate" => Self::Until,
            "has" | "is" | "tem" | "e" | "esta" => Self::Has,
            "pinned" | "fixado" | "fixada" => Self::Pinned,
            "ext" | "extension" | "filetype" | "extensao" => Self::Extension,
            "hasmy" | "creator" | "type" | "tipo" | "filename" | "authortype" | "author type" | "topic"
            | "topico" | "subject" | "near" | "id" | "channels" | "streams" => Self::Foreign,
            _ => return None,
        })
    }
}

/// The terms of a query, in order. Each has a filter or words.
pub(super) fn parse(query: &str) -> Result<Vec<Term<'_>>, Refusal> {
    if query.len() > Search::MAX_BYTES {
        return Err(Refusal::QueryTooLong);
    }
    let (mut terms, mut rest) = (Vec::new(), query.trim());
    let (mut words, mut filters, mut is_alternative) = (0, 0, false);
    while !rest.is_empty() {
        let mut term = Term { is_alternative, ..Term::first_of(rest) };
        rest = rest[term.typed.len()..].trim_start();
        if matches!(term.typed, "OR" | "OU" | "AND") && !terms.is_empty() && !rest.is_empty() {
            is_alternative = term.typed != "AND";
            continue;
        }
        match term.filter {
            Some(filter) => {
                filters += 1;
                if filter.label.is_none() {
                    term.phrase.words.clear();
                }
            }
            None if term.word_count() == 0 => continue,
            None => words += term.word_count(),
        }
        if words > Search::MAX_WORDS || filters > Search::MAX_FILTERS {
            return Err(Refusal::QueryTooLong);
        }
        is_alternative = false;
        terms.push(term);
    }
    Ok(terms)
}

/// Longer terms are not compared with each exclusion, because writes wait while a query is planned.
const WORD_BYTES: usize = 32;

impl<'a> Term<'a> {
    fn first_of(text: &'a str) -> Self {
        let inner = text.trim_start_matches('(');
        let excluded = inner.strip_prefix('-').filter(|rest| can_be_excluded(rest));
        let inner = excluded.unwrap_or(inner);
        let filter = Filter::first_of(inner);
        let (words, rest) =
            filter.map_or_else(|| piece(inner), |(_, rest)| (&inner[..inner.len() - rest.len()], rest));
        let (typed, mut phrase) = (&text[..text.len() - rest.len()], Phrase::of(words));
        if let Some(last) = phrase.words.last_mut() {
            last.is_prefix = words.ends_with('*') || rest.starts_with('*');
        }
        let (filter, is_quoted) = (filter.map(|(filter, _)| filter), typed.contains(QUOTES));
        Self { typed, filter, is_excluded: excluded.is_some(), is_alternative: false, is_quoted, phrase }
    }

    pub(super) fn word_count(&self) -> usize {
        self.phrase.words.len()
    }

    /// The plain words that come right `after` it. They may be the rest of its value, as in `from:Ana Souza`.
    pub(super) fn continuation(&self, after: &[Self]) -> Vec<&'a str> {
        let is_plain =
            |it: &&Self| it.filter.is_none() && !(it.is_quoted || it.is_excluded || it.is_alternative);
        after.iter().take_while(is_plain).filter(|_| !self.is_quoted).map(|it| it.typed).collect()
    }

    /// What its words match, as one of `all` terms. The minus is not applied.
    pub(super) fn words(&self, all: &[Self]) -> Condition {
        let exact = self.phrase.clone();
        if self.is_quoted {
            return Condition::Phrase(exact);
        }
        let variants = exact.clone().variants(self.typed);
        // `deploy -deployed` would leave nothing otherwise.
        let is_wanted = |it: &&Self| !it.is_excluded && it.filter.is_none() && it.typed.len() <= WORD_BYTES;
        let mut is_exact = false;
        if self.is_excluded {
            let matcher = Matcher::new(&variants);
            for other in all.iter().filter(is_wanted) {
                matcher.find(other.typed, &Words::of(other.typed), |_| {
                    is_exact = true;
                    false
                });
            }
        }
        let words = Condition::any(if is_exact { vec![exact] } else { variants }, Condition::Phrase);
        if !self.is_excluded {
            return words;
        }
        // `rm -rf` must find that command.
        Condition::All(vec![words, !Condition::Verbatim(self.typed.to_lowercase())])
    }

    /// What it adds to a ranking.
    pub(super) fn ranked(&self) -> Option<TypedWords> {
        let Self { typed, filter: None, is_excluded: false, is_quoted, ref phrase, .. } = *self else {
            return None;
        };
        Some(TypedWords { typed: typed.to_owned(), phrase: phrase.clone(), is_quoted })
    }

    /// Finds a filter that was not understood in the messages that have it as text, with its colon.
    pub(super) fn as_text(&self) -> Option<Condition> {
        let label = self.filter?.label.filter(|_| !self.phrase.words.is_empty() && !self.is_excluded)?;
        let label = Condition::Verbatim(format!("{}:", label.to_lowercase()));
        Some(Condition::All(vec![Condition::Phrase(self.phrase.clone()), label]))
    }
}

impl<'a> Filter<'a> {
    /// Takes a filter from the beginning of the text, and returns the rest too.
    fn first_of(text: &'a str) -> Option<(Self, &'a str)> {
        let (label, after) =
            text.split_at(text.find(|c: char| !c.is_alphabetic() && !matches!(c, '-' | '_'))?);
        let after = after.strip_prefix([':', '：']).filter(|_| label.starts_with(char::is_alphabetic))?;
        let name = folded(label);
        let (key, is_spaced) = (Key::of(&name)?, after.starts_with(char::is_whitespace));
        let (outer, value) = sigil(after.trim_start());
        let (inner, rest) = piece(value);
        let is_bare = !value.starts_with(QUOTES) && !inner.contains('(');
        let value = if is_bare { inner.trim_end_matches(')') } else { inner.trim() };
        // `de::Error` and `stream://host` are words, and `has::tada:` is not.
        let is_path = after.starts_with(['/', '\\']) || after.starts_with(':') && !value.ends_with(':');
        if is_path || key == Key::Foreign && is_spaced {
            return None;
        }
        let (sigil, value) = if outer.is_some() { (outer, value) } else { sigil(value) };
        let is_reserved =
            matches!(name.as_str(), "from" | "de" | "in" | "em") || matches!(key, Key::Before | Key::After);
        let is_certain = is_reserved && !value.is_empty() && (sigil.is_some() || !is_spaced);
        Some((Self { key, sigil, value, label: (!is_certain).then_some(label) }, rest))
    }
}

/// The folded words of a text, with a space between them.
pub(super) fn folded(text: &str) -> String {
    Words::of(text).iter().map(|word| word.folded).collect::<Vec<_>>().join(" ")
}

/// `--force`, `-x`, `->next` and `-1` are words.
fn can_be_excluded(text: &str) -> bool {
    let is_word = text.starts_with(|c: char| c.is_alphabetic() || !c.is_ascii() || "@#:".contains(c));
    text.starts_with(QUOTES) || is_word && piece(text).0.len() > 1
}

fn sigil(text: &str) -> (Option<char>, &str) {
    text.strip_prefix(['@', '#']).map_or((None, text), |name| (text.chars().next(), name))
}

/// Splits off what is in quotes, or else what comes before the next space or quote.
fn piece(text: &str) -> (&str, &str) {
    match text.strip_prefix(QUOTES) {
        Some(quoted) => quoted.split_once(QUOTES).unwrap_or((quoted, "")),
        None => {
            text.split_at(text.find(|c: char| c.is_whitespace() || QUOTES.contains(&c)).unwrap_or(text.len()))
        }
    }
}
