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
use self::score::Weight;
use self::shortlist::Shortlist;
use self::wanted::Wanted;
use super::newest_first::Moment;
use crate::search::{Condition, Criteria, Damaged, Document, SearchIndex};
use crate::views::{Tables, was_accepted};

/// How many messages are scored.
const SCORED: usize = 200;
/// A message counts as one more for so many bytes of its files' texts.
const BYTES_PER_MESSAGE: usize = 20 * 1024;
/// So many are read even if the search is late, or all its counting would be lost.
const ALWAYS_READ: usize = 20;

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
    score: f32,
    moment: Moment,
}

pub(super) fn rank(tables: &dyn Tables, index: &dyn SearchIndex, question: &Question) -> Ranking {
    let strict = Criteria { conditions: question.strict.clone(), ..question.criteria.clone() };
    loop {
        match try_rank(tables, index, &strict, wanted::all(&question.words)) {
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
    strict: &Criteria,
    mut wanted: Vec<Wanted>,
) -> Result<Ranking, Damaged> {
    let mut corpus = Corpus::read(tables, index, strict, &wanted)?;
    typos::correct(&mut corpus, index, &mut wanted)?;
    let weights: Vec<_> =
        wanted.iter().enumerate().map(|(number, word)| Weight::new(word, corpus.counts(number))).collect();
    let mut ranking = Ranking { hits: Vec::new(), is_cut_short: corpus.is_cut_short };
    let mut read = 0;
    let mut scored = 0;
    Shortlist::new(corpus, &weights).read(tables, |moment, entry| {
        if let Some(message) = Document::of(tables, entry)
            && was_accepted(tables, &message.entry)
            && let Some(mut highlights) = strict.highlights(tables, &message)
            && let Some(score) = score::bm25(&message, &wanted, &weights, &mut highlights)
        {
            scored += 1 + message.file_texts().map(str::len).sum::<usize>() / BYTES_PER_MESSAGE;
            ranking.hits.push(Ranked { message, highlights, score, moment });
        }
        read += 1;
        let is_late = read >= ALWAYS_READ && index.time_used() >= 1.0;
        ranking.is_cut_short |= is_late;
        scored < SCORED && !is_late
    });
    ranking.hits.sort_by(|one, other| other.score.total_cmp(&one.score).then(other.moment.cmp(&one.moment)));
    Ok(ranking)
}
