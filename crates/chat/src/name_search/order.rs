//! The order in which people and channels are listed.

use std::cmp::Ordering;

/// A folded name that is ordered as a reader expects: `room-2` comes before `room-10`.
#[derive(Clone, PartialEq, Eq)]
pub(crate) struct ByName<T>(pub(crate) T);

impl<T: AsRef<str> + Eq> Ord for ByName<T> {
    fn cmp(&self, other: &Self) -> Ordering {
        let (one, other) = (self.0.as_ref().as_bytes(), other.0.as_ref().as_bytes());
        // Neighbours in a sorted list begin alike. That part is skipped, except for a number that may go on.
        let common = one.iter().zip(other).take_while(|(one, other)| one == other).count();
        let start = one[..common].iter().rposition(|byte| !byte.is_ascii_digit()).map_or(0, |last| last + 1);
        parts(&one[start..]).cmp(parts(&other[start..])).then_with(|| one.cmp(other))
    }
}

impl<T: AsRef<str> + Eq> PartialOrd for ByName<T> {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

/// The numbers and the other bytes of a name. A number stands where digits do, and the shorter one is the smaller.
fn parts(name: &[u8]) -> impl Iterator<Item = (u8, usize, &[u8])> {
    name.chunk_by(|one, next| one.is_ascii_digit() && next.is_ascii_digit()).map(|part| {
        let digits = &part[part.iter().take_while(|byte| **byte == b'0').count()..];
        (if part[0].is_ascii_digit() { b'0' } else { part[0] }, digits.len(), digits)
    })
}
