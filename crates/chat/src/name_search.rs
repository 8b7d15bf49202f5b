//! Finds people and channels by a part of their names.
//!
//! The web app sorts the results again, and searches short lists by itself. So keep this in step with its `logic/text.js`.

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
