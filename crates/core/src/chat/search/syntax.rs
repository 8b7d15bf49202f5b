//! Reads what a person typed. There are no errors: what is not a filter is searched as words.

use std::ops::Range;

use super::Phrase;
pub(in crate::chat) use super::dates::Calendar;
use crate::clock::WallTime;

/// Further words and names are ignored, which bounds the work of one search.
const MAX_WORDS: usize = 64;
const MAX_NAMES: usize = 16;

const QUOTES: [char; 9] = ['"', '“', '”', '„', '«', '»', '＂', '「', '」'];
const ALWAYS: Range<WallTime> = WallTime::from_nanos(i64::MIN)..WallTime::NEVER;

/// A query whose names are not looked up yet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::chat) struct Parsed<'a> {
    pub(in crate::chat) phrases: Vec<Phrase>,
    pub(in crate::chat) authors: Vec<Named<'a>>,
    pub(in crate::chat) conversations: Vec<Named<'a>>,
    pub(in crate::chat) times: Range<WallTime>,
    /// The date filters that name no date, as typed.
    pub(in crate::chat) bad_dates: Vec<&'a str>,
    /// Whether it has a filter. One with a far date leaves `times` as they are.
    has_filter: bool,
}

/// A filter that names a person or a channel.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::chat) struct Named<'a> {
    /// The whole filter.
    pub(in crate::chat) typed: &'a str,
    /// The `@` or `#` before the name.
    pub(in crate::chat) sigil: Option<char>,
    pub(in crate::chat) name: &'a str,
}

impl<'a> Parsed<'a> {
    pub(in crate::chat) fn new(query: &'a str, calendar: Calendar) -> Self {
        let mut parsed = Self {
            phrases: Vec::new(),
            authors: Vec::new(),
            conversations: Vec::new(),
            times: ALWAYS,
            bad_dates: Vec::new(),
            has_filter: false,
        };
        let mut rest = query.trim_start();
        while !rest.is_empty() {
            let after_filter = parsed.filter(rest, calendar);
            parsed.has_filter |= after_filter.is_some();
            rest = after_filter.unwrap_or_else(|| parsed.phrase(rest)).trim_start();
        }
        parsed
    }

    /// Whether it asks for nothing.
    pub(in crate::chat) fn is_empty(&self) -> bool {
        self.phrases.is_empty() && !self.has_filter
    }

    /// Takes a filter from the beginning of the text, and returns the rest.
    fn filter(&mut self, text: &'a str, calendar: Calendar) -> Option<&'a str> {
        let (key, value) = text.split_at(text.find(|c: char| !c.is_ascii_alphabetic())?);
        let value = value.strip_prefix([':', '：'])?;
        // After a space only an `@` or a `#` makes it a filter, because "de: Ana" also occurs in texts.
        let (outer, value) =
            Some(sigil(value.trim_start())).filter(|it| it.0.is_some()).unwrap_or((None, value));
        let (value, rest) = piece(value);
        let (inner, name) = if outer.is_some() { (outer, value.trim()) } else { sigil(value.trim()) };
        let named = Named { typed: &text[..text.len() - rest.len()], sigil: inner, name };
        let names = match key.to_ascii_lowercase().as_str() {
            _ if name.is_empty() => return None,
            "from" | "de" => &mut self.authors,
            "in" | "em" => &mut self.conversations,
            key @ ("before" | "antes" | "after" | "depois") => {
                match calendar.period(name) {
                    Some(period) if matches!(key, "before" | "antes") => {
                        self.times.end = self.times.end.min(period.start);
                    }
                    Some(period) => self.times.start = self.times.start.max(period.end),
                    None if self.bad_dates.len() < MAX_NAMES => self.bad_dates.push(named.typed),
                    None => {}
                }
                return Some(rest);
            }
            _ => return None,
        };
        if names.len() < MAX_NAMES {
            names.push(named);
        }
        Some(rest)
    }

    /// Takes a word or a quoted phrase from the beginning of the text, and returns the rest. `a-b` is a phrase too.
    fn phrase(&mut self, text: &'a str) -> &'a str {
        let (typed, rest) = piece(text);
        let room = MAX_WORDS - self.phrases.iter().map(|phrase| phrase.words.len()).sum::<usize>();
        if room == 0 {
            return rest;
        }
        let mut phrase = Phrase::of(typed);
        phrase.is_prefix = (typed.ends_with('*') || rest.starts_with('*')) && phrase.words.len() <= room;
        phrase.words.truncate(room);
        if !phrase.words.is_empty() && !self.phrases.contains(&phrase) {
            self.phrases.push(phrase);
        }
        rest
    }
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
