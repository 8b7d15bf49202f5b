//! Decides from the index alone in which order messages are worth reading.

use papo_protocol::log::{Entry, Index};

use super::ALWAYS_READ;
use super::corpus::{Corpus, Part};
use super::score::{IN_LONG_TEXT, Weight};
use crate::search::Coverage;
use crate::search::deadline::{Deadline, Late};
use crate::search::newest_first::{Moment, NewestFirst};
use crate::search::stretch::Stretch;
use crate::views::Tables;

/// A sum of weights, in whole numbers so that equal sums are equal in any order of adding.
type Points = u16;

const POINTS_PER_WEIGHT: f32 = 16.0;

/// How many entries share a peak.
const GROUP: usize = 256;

pub(super) struct Shortlist(Vec<Tally>);

/// The points of the entries of one part, or 0 for those that are taken or no candidates.
struct Tally {
    coverage: Coverage,
    points: Vec<Points>,
    /// The highest points of each [`GROUP`], so that taking the best skips the others.
    peaks: Vec<Points>,
    best: Points,
}

impl Shortlist {
    pub(super) fn new(corpus: Corpus<'_>, weights: &[Weight]) -> Self {
        Self(corpus.parts.into_iter().map(|part| Tally::new(part, weights)).collect())
    }

    /// Passes on the entries with the most points first, and the newer of two equals, until `each` returns false. The deadline holds only
    /// after [`ALWAYS_READ`] entries.
    pub(super) fn read(
        mut self,
        tables: &dyn Tables,
        deadline: Deadline<'_>,
        mut each: impl FnMut(Moment, Entry) -> Result<bool, Late>,
    ) -> Result<(), Late> {
        let mut read = 0;
        while let Some(best @ 1..) = self.0.iter().map(|tally| tally.best).max() {
            let mut leading: Vec<_> = self.0.iter_mut().filter(|tally| tally.best == best).collect();
            let stretches: Vec<Stretch> = leading.iter().map(|tally| tally.coverage.into()).collect();
            let candidates = |number: usize, _: Deadline<'_>| Ok(leading[number].take_best());
            let mut entries = NewestFirst::new(tables, &stretches, None, candidates);
            while let Some((moment, entry)) =
                entries.next(if read < ALWAYS_READ { Deadline::NEVER } else { deadline })?
            {
                read += 1;
                if !each(moment, entry)? {
                    return Ok(());
                }
            }
        }
        Ok(())
    }
}

impl Tally {
    fn new(part: Part<'_>, weights: &[Weight]) -> Self {
        let coverage = part.segment.coverage();
        let mut points: Vec<Points> = vec![0; coverage.length().next_multiple_of(GROUP)];
        for (matches, weight) in part.matches.into_iter().zip(weights) {
            for (mut entries, weight) in
                [(matches.close, weight.close), (matches.others, weight.expected_of_others())]
            {
                let gain = ((weight * POINTS_PER_WEIGHT) as Points).max(1);
                entries.combine(&part.allowed, |entries, allowed| entries & allowed);
                entries.for_each(|offset| points[offset] = points[offset].saturating_add(gain));
            }
        }
        // A long file has most words somewhere, and would crowd out the messages that BM25 prefers.
        part.with_long_files
            .for_each(|offset| points[offset] = (f32::from(points[offset]) * IN_LONG_TEXT).ceil() as Points);
        let peaks: Vec<_> = points.chunks(GROUP).map(highest).collect();
        Self { coverage, best: highest(&peaks), peaks, points }
    }

    fn take_best(&mut self) -> Vec<Index> {
        let mut entries = Vec::new();
        for (number, peak) in self.peaks.iter_mut().enumerate().filter(|(_, peak)| **peak == self.best) {
            let start = number * GROUP;
            let group = &mut self.points[start..start + GROUP];
            for (points, entry) in group.iter_mut().zip(self.coverage.first + start as Index..) {
                if *points == self.best {
                    entries.push(entry);
                    *points = 0;
                }
            }
            *peak = highest(group);
        }
        self.best = highest(&self.peaks);
        entries
    }
}

fn highest(points: &[Points]) -> Points {
    points.iter().copied().fold(0, Points::max)
}
