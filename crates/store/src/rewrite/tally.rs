//! Counts the bytes of the log that erased texts still take.
//!
//! Earlier releases erase without counting, also after a rollback. So nothing is stored, and each process reads the log once.

use papo_protocol::log::Index;
use rusqlite::Connection;

use crate::disk_error::DiskError;
use crate::log::readable::unless_damaged;
use crate::log::words;
use crate::sqlite::signed;

/// The most that one step reads. Writes wait for a step.
const STEP_ROWS: Index = 4096;
const STEP_BYTES: usize = 1 << 20;

#[derive(Debug, Default)]
pub(super) struct Tally {
    pub(super) bytes: u64,
    /// The entries up to this one are counted.
    counted: Index,
}

impl Tally {
    pub(super) const fn is_complete(&self) -> bool {
        self.counted == Index::MAX
    }

    /// Notes that `bytes` of the entry at `index` have been erased.
    pub(super) const fn add(&mut self, index: Index, bytes: u64) {
        if index <= self.counted {
            self.bytes += bytes;
        }
    }

    /// Counts some more entries. Damage ends the count, and the rewrite that it leads to frees everything.
    pub(super) fn step(&mut self, log: &Connection) -> Result<(), DiskError> {
        if unless_damaged(self.count(log))?.is_none() {
            self.counted = Index::MAX;
        }
        Ok(())
    }

    fn count(&mut self, log: &Connection) -> Result<(), DiskError> {
        let mut select = log.prepare_cached("SELECT idx, words FROM log WHERE idx > ?1 ORDER BY idx")?;
        let mut rows = select.query([signed(self.counted)])?;
        let last = self.counted + STEP_ROWS;
        let mut read = 0;
        while let Some(row) = rows.next()? {
            let stored: Vec<u8> = row.get(1)?;
            self.counted = row.get::<_, Index>(0)?.max(self.counted + 1);
            self.bytes += words::erased_bytes(&stored);
            read += stored.len();
            if self.counted >= last || read >= STEP_BYTES {
                return Ok(());
            }
        }
        self.counted = Index::MAX;
        Ok(())
    }
}
