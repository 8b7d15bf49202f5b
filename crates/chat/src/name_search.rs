//! Finds people and channels by their names, and pages the results.

mod catalog;
mod order;
mod signatures;

use papo_protocol::name_search::{Fit, NameQuery, fold};

pub(crate) use self::catalog::{Catalog, Listing};
pub(crate) use self::order::ByName;
use self::signatures::Probe;

/// One pass of a search over names.
pub(crate) struct NameMatcher {
    query: NameQuery,
    probe: Probe,
    forgives_typos: bool,
    is_empty: bool,
}

impl NameMatcher {
    pub(crate) fn exact(query: &str) -> Self {
        Self::new(query, false)
    }

    pub(crate) fn with_typos(query: &str) -> Self {
        Self::new(query, true)
    }

    fn new(query: &str, forgives_typos: bool) -> Self {
        let folded = fold(query);
        let query = NameQuery::new(query);
        let probe = Probe::new(&folded, if forgives_typos { query.most_typos() } else { 0 });
        Self { query, probe, forgives_typos, is_empty: folded.trim().is_empty() }
    }

    /// Whether all names fit alike, so that only their order counts.
    pub(crate) const fn fits_all(&self) -> bool {
        self.is_empty && !self.forgives_typos
    }

    /// How well a folded text fits.
    pub(crate) fn fit(&self, folded: &str) -> Option<Fit> {
        if self.forgives_typos { self.query.near_fit(folded) } else { self.query.fit(folded) }
    }

    /// How well the better of its names fits.
    pub(crate) fn best_fit<K>(&self, listing: &Listing<K>) -> Option<Fit> {
        listing.names().filter_map(|name| self.fit(name)).min()
    }
}

/// Returns up to `count` of the smallest items after the first `offset`, in order.
pub(super) fn page_of<T: Ord>(mut items: Vec<T>, offset: usize, count: usize) -> impl Iterator<Item = T> {
    let end = offset.saturating_add(count);
    if end < items.len() {
        items.select_nth_unstable(end);
        items.truncate(end);
    }
    items.sort_unstable();
    items.into_iter().skip(offset)
}

/// Applies the keys `skip` and `count` to a list. Also returns the reply's `skipped`.
pub(crate) fn part_of<I: Iterator>(
    mut list: I,
    skip: Option<usize>,
    count: Option<usize>,
) -> (std::iter::Take<I>, Option<usize>) {
    let skipped = skip.map(|skip| list.by_ref().take(skip).count());
    (list.take(count.unwrap_or(usize::MAX)), skipped)
}
