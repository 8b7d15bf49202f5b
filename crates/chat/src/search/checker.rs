//! Compares messages with the criteria of a search.

use std::cell::OnceCell;

use papo_protocol::search::{Match, Matcher, Phrase, Words};

use super::deadline::{Deadline, Late};
use super::highlights::Highlights;
use super::syntax::QUOTES;
use crate::search::{Condition, Criteria, Document, Facet};
use crate::views::Rows;
use crate::views::reactions::has_reaction;

/// Further matches of a phrase in one text would only repeat its highlights.
const MAX_MATCHES: usize = 128;

/// Criteria that are prepared for many messages.
pub(super) struct Checker<'a> {
    criteria: &'a Criteria,
    /// All their phrases, as the matcher numbers them.
    phrases: Vec<&'a Phrase>,
    matcher: Matcher,
}

impl<'a> Checker<'a> {
    pub(super) fn new(criteria: &'a Criteria) -> Self {
        let phrases: Vec<_> = criteria.conditions.iter().flat_map(Condition::phrases).collect();
        Self { criteria, matcher: Matcher::new(phrases.iter().copied()), phrases }
    }

    /// The pieces of a message that match. `None` if it does not meet the criteria.
    pub(super) fn highlights(
        &self,
        rows: &dyn Rows,
        message: &Document,
        deadline: Deadline<'_>,
    ) -> Result<Option<Highlights>, Late> {
        if !self.criteria.scope.includes(message.timeline) {
            return Ok(None);
        }
        let (pieces, unquoted, facets) = Default::default();
        let candidate = Candidate { checker: self, rows, message, deadline, pieces, unquoted, facets };
        let mut highlights = Highlights::default();
        Ok(candidate.meets_all(&self.criteria.conditions, &mut highlights)?.then_some(highlights))
    }

    /// For each phrase, the pieces of the message's texts that match it.
    fn pieces<'m>(&self, message: &'m Document, deadline: Deadline<'_>) -> Result<Vec<Vec<&'m str>>, Late> {
        let mut pieces = vec![Vec::new(); self.phrases.len()];
        for text in message.texts_until(deadline) {
            let text = text?;
            let mut counts = vec![0; self.phrases.len()];
            self.matcher.find(text, &Words::of(text), |Match { phrase, span, .. }| {
                pieces[phrase].push(&text[span]);
                counts[phrase] += 1;
                counts[phrase] < MAX_MATCHES
            });
        }
        Ok(pieces)
    }
}

/// A message, and what was derived from it for earlier conditions. Filters do without its texts.
struct Candidate<'a> {
    checker: &'a Checker<'a>,
    rows: &'a dyn Rows,
    message: &'a Document,
    deadline: Deadline<'a>,
    pieces: OnceCell<Result<Vec<Vec<&'a str>>, Late>>,
    /// Its texts in lower case and without quotes.
    unquoted: OnceCell<Result<Vec<String>, Late>>,
    facets: OnceCell<Vec<Facet>>,
}

impl Candidate<'_> {
    fn meets(&self, condition: &Condition, highlights: &mut Highlights) -> Result<bool, Late> {
        let (message, index) = (self.message, self.message.entry.index);
        Ok(match condition {
            Condition::Phrase(phrase) => self.has_phrase(phrase, highlights)?,
            Condition::Verbatim(piece) => self.has_verbatim(piece)?,
            Condition::From(authors) => authors.binary_search(&message.author).is_ok(),
            Condition::In(scope) => scope.includes(message.timeline),
            Condition::During(times) => times.contains(&message.time),
            Condition::Has(facet) => self.facets.get_or_init(|| message.facets()).contains(facet),
            Condition::Reaction(emoji) => has_reaction(self.rows, index, emoji.as_deref()),
            Condition::Pinned => self.checker.criteria.pins.binary_search(&index).is_ok(),
            Condition::Among(messages) => messages.binary_search(&index).is_ok(),
            Condition::All(all) => self.meets_all(all, highlights)?,
            Condition::Any(any) => {
                // Every alternative adds its highlights.
                let mut is_met = false;
                for alternative in any {
                    is_met |= self.meets(alternative, highlights)?;
                }
                is_met
            }
            Condition::Not(inner) => !self.meets(inner, &mut Highlights::default())?,
        })
    }

    fn meets_all(&self, conditions: &[Condition], highlights: &mut Highlights) -> Result<bool, Late> {
        for condition in conditions {
            if !self.meets(condition, highlights)? {
                return Ok(false);
            }
        }
        Ok(true)
    }

    fn has_phrase(&self, phrase: &Phrase, highlights: &mut Highlights) -> Result<bool, Late> {
        let number = self.checker.phrases.iter().position(|known| std::ptr::eq(*known, phrase));
        let all = self.pieces.get_or_init(|| self.checker.pieces(self.message, self.deadline));
        let pieces = &all.as_ref().map_err(|late| *late)?[number.expect("it is one of the criteria")];
        for piece in pieces {
            highlights.add(piece);
        }
        Ok(!pieces.is_empty())
    }

    fn has_verbatim(&self, piece: &str) -> Result<bool, Late> {
        let texts = self.unquoted.get_or_init(|| {
            let texts = self.message.texts_until(self.deadline);
            texts.map(|text| Ok(text?.replace(QUOTES, "").to_lowercase())).collect()
        });
        let texts = texts.as_ref().map_err(|late| *late)?;
        if self.message.file_texts().next().is_some() {
            self.deadline.check()?;
        }
        let has_piece = |text: &String| {
            text.match_indices(piece).any(|(at, _)| !text[..at].ends_with(char::is_alphanumeric))
        };
        Ok(texts.iter().any(has_piece))
    }
}
