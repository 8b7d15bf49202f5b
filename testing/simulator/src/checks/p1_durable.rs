//! P1: an acknowledged write is on a majority of disks, and stays there.

use std::collections::BTreeMap;

use papo_protocol::log::{Entry, Index};
use papo_protocol::{Outcome, RequestKey};

use super::{Check, broken};

const P: &str = "P1 durable";

/// The acknowledged writes.
#[derive(Clone, Debug, Default)]
pub struct Durable {
    acknowledged: BTreeMap<RequestKey, (Index, Outcome)>,
}

impl Durable {
    /// Checks an entry that `by` has applied. It is on the disks of `disks` of `voters` voters.
    ///
    /// # Errors
    /// If that is no majority.
    pub fn applied(&self, by: &str, entry: &Entry, disks: usize, voters: usize) -> Check {
        if disks > voters / 2 {
            return Ok(());
        }
        broken(
            P,
            format!(
                "{by} applied the entry {} of epoch {} ({:?}), which is on {disks} disks of {voters} only",
                entry.index, entry.epoch, entry.payload
            ),
        )
    }

    /// Records an acknowledged write. `settled` is what the log says about it.
    ///
    /// # Errors
    /// If no servidor has applied it.
    pub fn acknowledged(
        &mut self,
        key: RequestKey,
        told: (Index, Outcome),
        settled: Option<(Index, Outcome)>,
    ) -> Check {
        if settled.is_none() {
            return broken(P, format!("request {key} was acknowledged, and nobody has applied it"));
        }
        self.acknowledged.insert(key, told);
        Ok(())
    }

    /// Checks the end of a run. `settled` looks up the index of a request in the log.
    ///
    /// # Errors
    /// If an acknowledged write is missing.
    pub fn end(&self, settled: impl Fn(RequestKey) -> Option<Index>) -> Check {
        for (key, (index, _)) in &self.acknowledged {
            if settled(*key) != Some(*index) {
                return broken(P, format!("request {key} was acknowledged at {index} and is missing"));
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::super::testing::{entry, key, sentence};
    use super::*;

    #[test]
    fn an_entry_on_only_half_of_the_disks_is_found() {
        let durable = Durable::default();
        assert_eq!(durable.applied("s1", &entry(3, 1, 3, 3), 3, 5), Ok(()));
        assert!(sentence(durable.applied("s1", &entry(3, 1, 3, 3), 2, 4)).contains("on 2 disks of 4 only"));
    }

    #[test]
    fn a_missing_acknowledged_entry_is_found() {
        let mut durable = Durable::default();
        let told = (7, Outcome::Done);
        assert!(sentence(durable.acknowledged(key("a"), told, None)).contains("nobody has applied it"));
        assert_eq!(durable.acknowledged(key("b"), told, Some(told)), Ok(()));
        assert_eq!(durable.end(|_| Some(7)), Ok(()));
        assert!(sentence(durable.end(|_| None)).ends_with("was acknowledged at 7 and is missing"));
    }
}
