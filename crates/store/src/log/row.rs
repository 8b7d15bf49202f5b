//! Encoding an entry as a row.
//!
//! Index, epoch, clock and time are columns, because queries use them and because a person who inspects the file should see them. The other
//! permanent data is one MessagePack body. Each row has a CRC-32 over all of that. SQLite checks the structure of its pages, not their
//! content, so without the CRC a bit that flipped on the disk would be served as part of a message. What people wrote can be erased, so it
//! has a column of its own ([`words`]). The body holds salted hashes of it, which serve as its checksum.

use papo_protocol::clock::{Lamport, WallTime};
use papo_protocol::codec::{decode_body, encode_body};
use papo_protocol::log::{Entry, Index};
use rusqlite::{Row, Statement};
use serde::{Deserialize, Serialize};

use super::words;
use crate::disk_error::DiskError;

/// The columns that [`decode`] reads, in order.
pub(crate) const COLUMNS: &str = "idx, epoch, lamport, time, batch, committed, body, crc, words";

/// Encodes rows, and reuses its buffers for each.
#[derive(Debug, Default)]
pub(crate) struct Encoder {
    body: Vec<u8>,
    words: Vec<u8>,
}

/// The encoded parts of a row, besides its numbers.
pub(crate) struct Encoded<'a> {
    pub(crate) body: &'a [u8],
    pub(crate) crc: u32,
    pub(crate) words: &'a [u8],
}

impl Encoder {
    /// Encodes the row of `entry`.
    pub(crate) fn encode(&mut self, entry: &Entry, stamp: Stamp) -> Encoded<'_> {
        let mut lasting = entry.clone();
        self.words.clear();
        words::encode(&lasting.take_plaintexts(), &mut self.words);
        self.body.clear();
        encode_body(&lasting, &mut self.body);
        let time = entry.time.as_nanos().cast_unsigned();
        let crc = checksum([entry.index, entry.epoch, entry.lamport.get(), time], stamp, &self.body);
        Encoded { body: &self.body, crc, words: &self.words }
    }

    /// Stores the row of `entry` by a statement that takes all [`COLUMNS`].
    pub(crate) fn put(
        &mut self,
        statement: &mut Statement<'_>,
        entry: &Entry,
        stamp: Stamp,
    ) -> Result<(), DiskError> {
        let Encoded { body, crc, words } = self.encode(entry, stamp);
        let (lamport, time) = (entry.lamport.get(), entry.time.as_nanos());
        statement.execute((
            entry.index,
            entry.epoch,
            lamport,
            time,
            stamp.batch,
            stamp.committed,
            body,
            crc,
            words,
        ))?;
        Ok(())
    }
}

/// Data in each row that is not part of the entry.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Stamp {
    /// The number of the transaction that wrote it.
    pub(crate) batch: u64,
    /// A lower bound of the committed index at that time.
    pub(crate) committed: Index,
}

impl Stamp {
    /// The greater of each of the two numbers.
    pub(crate) fn max(self, other: Self) -> Self {
        Self { batch: self.batch.max(other.batch), committed: self.committed.max(other.committed) }
    }
}

/// A row of [`COLUMNS`], decoded and checked.
#[derive(Debug)]
pub(crate) struct Decoded {
    pub(crate) entry: Entry,
    pub(crate) stamp: Stamp,
    /// The size of its body and its words in bytes.
    pub(crate) size: usize,
    /// False if some of its words are damaged. The entry lacks those.
    pub(crate) is_whole: bool,
}

impl Decoded {
    /// Fails unless all its words are there.
    pub(crate) fn whole(self) -> Result<Self, DiskError> {
        if self.is_whole { Ok(self) } else { Err(DiskError::damaged("its words are not what was written")) }
    }
}

/// Decodes a row of [`COLUMNS`].
pub(crate) fn decode(row: &Row<'_>) -> Result<Decoded, DiskError> {
    decode_partly(row)?.whole()
}

/// The same, but damaged words are only left out.
pub(crate) fn decode_partly(row: &Row<'_>) -> Result<Decoded, DiskError> {
    let (index, epoch, lamport, time): (u64, u64, u64, i64) =
        (row.get(0)?, row.get(1)?, row.get(2)?, row.get(3)?);
    let stamp = Stamp { batch: row.get(4)?, committed: row.get(5)? };
    let (body, crc, words) = (row.get_ref(6)?, row.get::<_, u32>(7)?, row.get_ref(8)?);
    let undecodable =
        |why: &dyn std::fmt::Display| DiskError::damaged(format!("it cannot be decoded: {why}"));
    let body = body.as_blob().map_err(|error| undecodable(&error))?;
    if checksum([index, epoch, lamport, time.cast_unsigned()], stamp, body) != crc {
        return Err(DiskError::damaged("its checksum differs"));
    }
    let (author, is_authenticated, request_id, payload) =
        decode_body(body).map_err(|error| undecodable(&error))?;
    let lamport = Lamport::try_from(lamport).map_err(|error| undecodable(&error))?;
    let time = WallTime::from_nanos(time);
    let mut entry = Entry { index, epoch, lamport, time, author, is_authenticated, request_id, payload };
    let words = words.as_bytes().unwrap_or_default();
    let is_whole = words::decode(words).is_ok_and(|plaintexts| entry.restore_plaintexts(plaintexts));
    Ok(Decoded { entry, stamp, size: body.len() + words.len(), is_whole })
}

fn checksum([index, epoch, lamport, time]: [u64; 4], stamp: Stamp, body: &[u8]) -> u32 {
    let mut hasher = crc32fast::Hasher::new();
    let numbers = [index, epoch, lamport, time, stamp.batch, stamp.committed];
    hasher.update(numbers.map(u64::to_le_bytes).as_flattened());
    hasher.update(body);
    hasher.finalize()
}

#[cfg(test)]
mod tests {
    use papo_fuzz::{corrupted, corruptions};
    use proptest::prelude::*;
    use rusqlite::{Connection, params};

    use super::*;

    /// The body and the words of the row of `entry`.
    fn encoded(entry: &Entry) -> (Vec<u8>, Vec<u8>) {
        let mut encoder = Encoder::default();
        let Encoded { body, words, .. } = encoder.encode(entry, Stamp::default());
        (body.to_vec(), words.to_vec())
    }

    /// Reads a row of `entry` that holds this body and these words. The checksum is right.
    fn read(entry: &Entry, body: &[u8], words: &[u8]) -> Result<Entry, DiskError> {
        let Entry { index, epoch, lamport, time, .. } = entry;
        let crc = checksum(
            [*index, *epoch, lamport.get(), time.as_nanos().cast_unsigned()],
            Stamp::default(),
            body,
        );
        let row = params![index, epoch, lamport.get(), time.as_nanos(), 0, 0, body, crc, words];
        let connection = Connection::open_in_memory()?;
        let mut select = connection.prepare("SELECT ?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9")?;
        let mut rows = select.query(row)?;
        decode(rows.next()?.expect("there is one")).map(|decoded| decoded.entry)
    }

    /// A row whose checksum is right cannot have been corrupted by a disk. A later release may have written it.
    #[test]
    fn a_deeply_nested_body_does_not_exhaust_the_stack() {
        for bomb in papo_fuzz::bombs("Imported") {
            assert!(decode_body(&bomb).is_err());
            assert!(decode_body(&[&b"\x93\x00\xc0"[..], &bomb].concat()).is_err());
        }
    }

    proptest! {
        #![proptest_config(papo_fuzz::cases(256))]

        #[test]
        fn rows_survive_encoding_and_decoding((_, entries) in papo_fuzz::values::run()) {
            for entry in entries {
                let (body, words) = encoded(&entry);
                let mut stored = Entry::clone(&entry);
                stored.set_bytes(None);
                prop_assert_eq!(read(&entry, &body, &words).unwrap(), stored);
            }
        }

        #[test]
        fn a_corrupted_body_never_panics(
            (_, entries) in papo_fuzz::values::run(),
            (_, others) in papo_fuzz::values::run(),
            corruptions in corruptions(),
        ) {
            for (entry, other) in entries.iter().zip(&others) {
                let (body, words) = encoded(entry);
                let _ = read(entry, &corrupted(&body, &encoded(other).0, &corruptions), &words);
            }
        }

        /// The checksum notices changed bits and bytes, truncation and insertions.
        #[test]
        fn a_corrupted_row_is_never_read_as_another_entry(
            (_, entries) in papo_fuzz::values::run(),
            (_, others) in papo_fuzz::values::run(),
            corruptions in corruptions(),
        ) {
            for (entry, other) in entries.iter().zip(&others) {
                let numbers = [entry.index, entry.epoch, entry.lamport.get(), entry.time.as_nanos().cast_unsigned()];
                let (written, _) = encoded(entry);
                let read = corrupted(&written, &encoded(other).0, &corruptions);
                let (sum, found) = (checksum(numbers, Stamp::default(), &written), checksum(numbers, Stamp::default(), &read));
                prop_assert!(sum != found || read == written);
            }
        }

        #[test]
        fn corrupted_text_is_never_read_as_other_text(
            (_, entries) in papo_fuzz::values::run(),
            (_, others) in papo_fuzz::values::run(),
            corruptions in corruptions(),
        ) {
            for (entry, other) in entries.iter().zip(&others) {
                let (body, words) = encoded(entry);
                if let Ok(read) = read(entry, &body, &corrupted(&words, &encoded(other).1, &corruptions)) {
                    prop_assert_eq!(&read, &**entry);
                }
            }
        }
    }
}
