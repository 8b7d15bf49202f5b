//! Pages the people and channels that a search by name has found.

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
