//! P3: all servidores apply the same entries, and have the same state at the same index.

use std::sync::Arc;

use papo_protocol::HistoryDigest;
use papo_protocol::log::{Entry, Index};

use super::{Check, broken};

const P: &str = "P3 convergence";

/// The one log, as far as any servidor has applied it, and the state after each entry.
#[derive(Clone, Debug, Default)]
pub struct Convergence {
    entries: Vec<Arc<Entry>>,
    digests: Vec<HistoryDigest>,
}

impl Convergence {
    /// Returns the one log.
    pub fn entries(&self) -> &[Arc<Entry>] {
        &self.entries
    }

    /// Checks that `by` applies `entry`, and returns whether it is the first to do so.
    ///
    /// # Errors
    /// If another entry was applied at that index, or an entry was left out.
    pub fn applied(&self, by: &str, entry: &Arc<Entry>) -> Result<bool, super::Violation> {
        match self.entries.get(at(entry.index)) {
            Some(known) if known == entry || lasting(known) == lasting(entry) => Ok(false),
            Some(known) => broken(
                P,
                format!(
                    "{by} applied another entry at {}: {:?} of epoch {}, where others have {:?} of epoch {}",
                    entry.index, entry.payload, entry.epoch, known.payload, known.epoch
                ),
            )
            .map(|()| false),
            None if entry.index == self.entries.len() as Index + 1 => Ok(true),
            None => broken(P, format!("{by} applied {} and left out what is before it", entry.index))
                .map(|()| false),
        }
    }

    /// Appends `entry`, after which the state is `digest`.
    pub fn extend(&mut self, entry: &Arc<Entry>, digest: HistoryDigest) {
        self.entries.push(Arc::clone(entry));
        self.digests.push(digest);
    }

    /// Checks the state of a servidor that has applied `applied` entries.
    ///
    /// # Errors
    /// If it is not the state that the log leads to.
    pub fn state(&self, by: &str, applied: Index, digest: HistoryDigest) -> Check {
        if applied == 0 || self.digests.get(at(applied)) == Some(&digest) {
            return Ok(());
        }
        broken(P, format!("{by} has another state at {applied} than the log makes"))
    }
}

/// Returns an entry without its texts and names, which may be erased.
fn lasting(entry: &Entry) -> Entry {
    let mut entry = entry.clone();
    entry.take_plaintexts();
    entry
}

/// Returns the position of the entry at `index` in a list of all entries. For 0 that is no valid position.
pub(crate) fn at(index: Index) -> usize {
    usize::try_from(index).expect("logs are short").wrapping_sub(1)
}

#[cfg(test)]
mod tests {
    use super::super::testing::{entry, sentence};
    use super::*;

    #[test]
    fn different_entries_or_states_at_an_index_are_found() {
        let mut log = Convergence::default();
        let first = entry(1, 1, 1, 1);
        assert_eq!(log.applied("s1", &first), Ok(true));
        log.extend(&first, HistoryDigest::default());
        assert_eq!(log.applied("s2", &first), Ok(false));
        assert!(sentence(log.applied("s2", &entry(1, 2, 1, 1)).map(|_| ())).contains("another entry at 1"));
        assert!(sentence(log.applied("s2", &entry(3, 1, 3, 1)).map(|_| ())).contains("left out"));
        assert_eq!(log.state("s2", 1, HistoryDigest::default()), Ok(()));
        assert!(sentence(log.state("s2", 2, HistoryDigest::default())).contains("another state at 2"));
    }
}
