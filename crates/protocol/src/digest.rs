use papo_replica::HistoryDigest;

use super::outcome::{self, Outcome};
use crate::hash::hash;
use crate::log::Entry;

/// The digest after one more entry. `is_retry` distinguishes a retry from the first request. Texts are covered by their
/// salted hashes, so erasing one changes no digest.
pub fn extend(digest: HistoryDigest, entry: &Entry, outcome: Outcome, is_retry: bool) -> HistoryDigest {
    let mut entry = entry.clone();
    entry.take_plaintexts();
    let mut bytes = Vec::with_capacity(256);
    bytes.extend(digest.0);
    push_outcome(&mut bytes, outcome::code(outcome), is_retry);
    crate::codec::encode_entry(&entry, &mut bytes);
    HistoryDigest(hash(&bytes))
}

/// The retry flag takes the highest bit of the first byte, so a code that does not fit beside it follows in two more.
fn push_outcome(bytes: &mut Vec<u8>, code: u16, is_retry: bool) {
    const LONG_CODE: u16 = 0x7f;
    bytes.push(code.min(LONG_CODE) as u8 | u8::from(is_retry) << 7);
    if code >= LONG_CODE {
        bytes.extend(code.to_le_bytes());
    }
}

/// The digest of one entry by itself.
pub fn of(entry: &Entry) -> HistoryDigest {
    extend(HistoryDigest::default(), entry, Outcome::Done, false)
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::push_outcome;

    fn encoded(code: u16, is_retry: bool) -> Vec<u8> {
        let mut bytes = Vec::new();
        push_outcome(&mut bytes, code, is_retry);
        bytes
    }

    #[test]
    fn no_outcome_is_encoded_as_another_or_as_its_beginning() {
        let all: BTreeSet<_> =
            (0..=u16::MAX).flat_map(|code| [encoded(code, false), encoded(code, true)]).collect();
        assert_eq!(all.len(), 2 << 16);
        assert!(all.iter().zip(all.iter().skip(1)).all(|(one, next)| !next.starts_with(one)));
    }

    #[test]
    fn the_codes_in_stored_digests_take_one_byte() {
        assert_eq!([encoded(0, false), encoded(117, false), encoded(117, true)], [[0], [117], [245]]);
    }
}
