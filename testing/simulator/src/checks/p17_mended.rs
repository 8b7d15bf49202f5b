//! P17: a chunk of which any servidor has a good copy is repaired everywhere, and one that nobody has is named as lost.

use std::collections::{BTreeMap, BTreeSet};

use papo_chat::ChunkId;
use papo_protocol::FileId;
use papo_protocol::voters::ServerName;

use super::{Check, broken};

const P: &str = "P17 mended";

/// A servidor's copy of a chunk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CopyState {
    /// It has the bytes.
    Good,
    /// It is missing or damaged.
    Bad,
    /// The servidor says that nobody has the chunk.
    NamedLost,
}

/// For each chunk, the servidores that have ever had a bad copy of it.
#[derive(Clone, Debug, Default)]
pub struct BadCopies(BTreeMap<ChunkId, BTreeSet<ServerName>>);

impl BadCopies {
    /// Records a bad copy.
    pub fn add(&mut self, chunk: ChunkId, servidor: &str) {
        self.0.entry(chunk).or_default().insert(servidor.to_owned());
    }

    /// Whether any copy of this chunk was ever bad.
    pub fn has(&self, chunk: ChunkId) -> bool {
        self.0.contains_key(&chunk)
    }

    /// Checks a claim that a file is lost.
    ///
    /// # Errors
    /// Unless it has a chunk of which each of `voters` has had a bad copy.
    pub fn may_be_lost(&self, file: FileId, voters: &[ServerName]) -> Check {
        let mut chunks = self.0.iter().filter(|(chunk, _)| chunk.file == file);
        if chunks.any(|(_, bad)| voters.iter().all(|voter| bad.contains(voter))) {
            return Ok(());
        }
        broken(P, format!("file {file} is called lost, although each chunk has a good copy"))
    }
}

/// Checks all copies of a chunk, once the servidores have had the time to mend it.
///
/// # Errors
/// Unless all are good, or all are named as lost.
pub fn settled(chunk: ChunkId, copies: &[CopyState]) -> Check {
    let expected = if copies.contains(&CopyState::Good) { CopyState::Good } else { CopyState::NamedLost };
    if copies.iter().all(|copy| *copy == expected) {
        return Ok(());
    }
    broken(P, format!("the copies of {chunk:?} stay {copies:?}"))
}

#[cfg(test)]
mod tests {
    use super::CopyState::{Bad, Good, NamedLost};
    use super::*;

    const CHUNK: ChunkId = ChunkId { file: FileId(1), entry: 5 };

    #[test]
    fn a_copy_that_is_neither_repaired_nor_named_is_found() {
        assert_eq!(settled(CHUNK, &[Good, Good]), Ok(()));
        assert_eq!(settled(CHUNK, &[NamedLost, NamedLost]), Ok(()));
        for copies in [[Good, Bad], [Good, NamedLost], [NamedLost, Bad], [Bad, Bad]] {
            assert!(settled(CHUNK, &copies).is_err(), "{copies:?}");
        }
    }

    #[test]
    fn a_file_that_is_called_lost_despite_good_copies_is_found() {
        let voters = ["s1".to_owned(), "s2".to_owned()];
        let mut bad = BadCopies::default();
        bad.add(CHUNK, "s1");
        bad.add(ChunkId { entry: 6, ..CHUNK }, "s2");
        assert!(bad.may_be_lost(CHUNK.file, &voters).is_err());
        bad.add(CHUNK, "s2");
        assert_eq!(bad.may_be_lost(CHUNK.file, &voters), Ok(()));
        assert!(bad.may_be_lost(FileId(2), &voters).is_err());
    }
}
