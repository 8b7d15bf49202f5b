//! The order in which people and channels are listed.

use std::cmp::Ordering;

/// A folded name that is ordered as a reader expects: `room-2` comes before `room-10`.
#[derive(PartialEq, Eq)]
pub(crate) struct ByName<T>(pub(crate) T);

impl<T: AsRef<str> + Eq> Ord for ByName<T> {
    fn cmp(&self, other: &Self) -> Ordering {
        let (one, other) = (self.0.as_ref(), other.0.as_ref());
        parts(one).cmp(parts(other)).then_with(|| one.cmp(other))
    }
}

impl<T: AsRef<str> + Eq> PartialOrd for ByName<T> {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

/// The numbers and the other bytes of a name. A number stands where digits do, and the shorter one is the smaller.
fn parts(name: &str) -> impl Iterator<Item = (u8, usize, &[u8])> {
    name.as_bytes().chunk_by(|one, next| one.is_ascii_digit() && next.is_ascii_digit()).map(|part| {
        let digits = &part[part.iter().take_while(|byte| **byte == b'0').count()..];
        (if part[0].is_ascii_digit() { b'0' } else { part[0] }, digits.len(), digits)
    })
}
