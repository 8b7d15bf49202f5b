//! Finds the messages that fit a question best.
//!
//! The index counts the messages with each word, which gives the words their weights. The messages with the highest sums of
//! weights are read from the log, checked, and scored with BM25.
//!
//! Every count and every correction comes from the messages that the reader may read. Otherwise the order of two public
//! messages would tell whether a word occurs in a private one. Nothing is kept between searches, so nothing must be erased.

mod corpus;
mod lookup;
mod score;
mod shortlist;
mod typos;
mod wanted;

use papo_protocol::search::Phrase;

use self::corpus::Corpus;
use self::score::{Scorer, Weight};
use self::shortlist::Shortlist;
use super::checker::Checker;
use super::deadline::{Deadline, Unread};
use super::newest_first::Moment;
use crate::search::{Condition, Criteria, Damaged, Document, SearchIndex};
use crate::views::{Tables, was_accepted};

/// How many messages are scored.
const SCORED: usize = 200;
/// A message counts as one more for so many bytes of its files' texts.
const BYTES_PER_MESSAGE: usize = 20 * 1024;
/// So many are read even if the search is late, or all its counting would be lost. That does not hold for the texts of files.
const ALWAYS_READ: usize = 20;
/// The share of its time at which a search gives up even a segment that it has begun to count, and the excerpts of its hits.
pub(super) const OVERTIME: f32 = 1.25;

/// A query with ids instead of names, for either order.
pub(super) struct Question {
    /// All that it asks for.
    pub(super) criteria: Criteria,
    /// The conditions of those that a ranking does not relax.
    pub(super) strict: Vec<Condition>,
    /// What messages are ranked by. A hit has at least one.
    pub(super) words: Vec<TypedWords>,
}

/// A term of a query that is neither a filter nor excluded.
pub(super) struct TypedWords {
    pub(super) typed: String,
    pub(super) phrase: Phrase,
    pub(super) is_quoted: bool,
}

pub(super) struct Ranking {
    /// Best first, and the newer of two equals.
    pub(super) hits: Vec<Ranked>,
    pub(super) is_cut_short: bool,
}

pub(super) struct Ranked {
    pub(super) message: Document,
    pub(super) highlights: Vec<String>,
    /// Whether a search by date does not find it.
    pub(super) is_near: bool,
    score: f32,
    moment: Moment,
}

pub(super) fn rank(tables: &dyn Tables, index: &dyn SearchIndex, question: &Question) -> Ranking {
    let strict = Criteria { conditions: question.strict.clone(), ..question.criteria.clone() };
    loop {
        match try_rank(tables, index, question, &strict) {
            Ok(ranking) => return ranking,
            Err(Damaged) if index.time_used() >= 1.0 => {
                return Ranking { hits: Vec::new(), is_cut_short: true };
            }
            // The next attempt reads that segment's entries from the log.
            Err(Damaged) => {}
        }
    }
}

fn try_rank(
    tables: &dyn Tables,
    index: &dyn SearchIndex,
    question: &Question,
    strict: &Criteria,
) -> Result<Ranking, Damaged> {
    let mut wanted = wanted::all(&question.words);
    let mut corpus = Corpus::default();
    let counted = corpus.read(tables, index, strict, &wanted);
    match counted.and_then(|()| typos::correct(&mut corpus, index, &mut wanted)) {
        Ok(()) => {}
        Err(Unread::Late) => corpus.is_cut_short = true,
        Err(Unread::Damaged) => return Err(Damaged),
    }
    let weights: Vec<_> =
        wanted.iter().enumerate().map(|(number, word)| Weight::new(word, corpus.counts(number))).collect();
    let mut ranking = Ranking { hits: Vec::new(), is_cut_short: corpus.is_cut_short };
    let scorer = Scorer::new(&wanted, &weights);
    let (strict, exact) = (Checker::new(strict), Checker::new(&question.criteria));
    let deadline = Deadline::at(index, 1.0);
    let mut read = 0;
    let mut scored = 0;
    let shortlist = Shortlist::new(corpus, &weights);
    let finished = shortlist.read(tables, Deadline::at(index, OVERTIME), |moment, entry| {
        if let Some(message) = Document::of(tables, entry)
            && was_accepted(tables, &message.entry)
            && let Some(mut highlights) = strict.highlights(tables, &message, deadline)?
            && let Some(score) = scorer.bm25(&message, &mut highlights, deadline)?
        {
            let is_near = exact.highlights(tables, &message, deadline)?.is_none();
            scored += 1 + message.file_texts().map(str::len).sum::<usize>() / BYTES_PER_MESSAGE;
            ranking.hits.push(Ranked { message, highlights: highlights.pieces, is_near, score, moment });
        }
        read += 1;
        if read >= ALWAYS_READ {
            deadline.check()?;
        }
        Ok(scored < SCORED)
    });
    ranking.is_cut_short |= finished.is_err();
    ranking.hits.sort_by(|one, other| other.score.total_cmp(&one.score).then(other.moment.cmp(&one.moment)));
    Ok(ranking)
}
