use papo_replica::HistoryDigest;

use super::outcome::{self, Outcome};
use crate::hash::hash;
use crate::log::Entry;

/// The digest after one more entry. `is_retry` distinguishes a retry from the first request. Texts are covered by their
/// salted hashes, so erasing one changes no digest.
pub(crate) fn extend(
    digest: HistoryDigest,
    entry: &Entry,
    outcome: Outcome,
    is_retry: bool,
) -> HistoryDigest {
    let mut entry = entry.clone();
    entry.take_plaintexts();
    let mut bytes = Vec::with_capacity(256);
    bytes.extend(digest.0);
    bytes.push(outcome::code(outcome) | u8::from(is_retry) << 7);
    rmp_serde::encode::write(&mut bytes, &entry).expect("an entry is plain data");
    HistoryDigest(hash(&bytes))
}

/// The digest of one entry by itself.
pub(crate) fn of(entry: &Entry) -> HistoryDigest {
    extend(HistoryDigest::default(), entry, Outcome::Done, false)
}
