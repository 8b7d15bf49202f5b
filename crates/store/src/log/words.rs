//! What people wrote, in a column of its own, from which it can be erased.
//!
//! **Erased words are overwritten in place**, with zeros, so that the row keeps its size. When a row shrinks or is deleted, SQLite moves
//! its neighbours, and sometimes leaves copies of them in the unused part of a page. SQLite's `secure_delete` clears deleted data, but not
//! those copies: a neighbour that is erased later would still be found there. Appending moves nothing. So a log whose rows keep their size
//! holds every text once, and only [`truncate`] and [repacking](super::repack) have to take care.
//! A [rewrite](crate::rewrite) frees the room of the zeros.

use papo_protocol::log::{EntryPlaintexts, ErasableData, Index, Position, Salt, SaltedPlaintext};
use rusqlite::{Connection, params};

use super::readable::unless_damaged;
use super::row::{self, COLUMNS};
use super::values;
use crate::disk_error::DiskError;
use crate::meta;
use crate::sqlite::{PAGE_BYTES, signed};

/// Stands in place of the salt of an erased text. No random salt has this value.
const ERASED: Salt = Salt([0; 16]);

/// More entries than SQLite may move before a cut: it merges the page of the cut with up to two pages before it, and none holds a hundred
/// entries.
pub(crate) const NEIGHBOURS: Index = 1000;
/// More than those three pages hold.
const MOVABLE_BYTES: usize = 4 * PAGE_BYTES as usize;
/// SQLite keeps at least so much of a long row on its page. The rest is on overflow pages, which never move.
const LEAST_ON_PAGE: usize = 480;

/// The words of an entry as they are stored: a salt and a text for each of its texts.
pub(super) fn encode(words: &EntryPlaintexts, stored: &mut Vec<u8>) {
    let pairs: Vec<(Salt, &str)> = words
        .iter()
        .map(|words| words.as_ref().map_or((ERASED, ""), |words| (words.salt, &*words.text)))
        .collect();
    rmp_serde::encode::write(stored, &pairs).expect("memory takes any number of bytes");
}

/// Decodes stored words. Their hashes show whether they belong to the entry.
pub(super) fn decode(stored: &[u8]) -> Result<EntryPlaintexts, rmp_serde::decode::Error> {
    // As bytes, so that one damaged text does not cost the others.
    let pairs: Vec<(Salt, &[u8])> = rmp_serde::from_slice(stored)?;
    let words = |(salt, text): (Salt, &[u8])| {
        (salt != ERASED).then(|| SaltedPlaintext { salt, text: String::from_utf8_lossy(text).into() })
    };
    Ok(pairs.into_iter().map(words).collect())
}

/// What an erasure has done.
#[derive(Debug, Default)]
pub(crate) struct Erasure {
    /// The position of a chunk, whose file must go once this is committed.
    pub(crate) chunk: Option<Position>,
    /// How many bytes of texts have become zeros.
    pub(crate) bytes: u64,
    /// Whether the row was damaged.
    pub(crate) met_damage: bool,
    /// Whether no row was found. A wrong key may hide it, until a rewrite finds it again.
    pub(crate) is_missing: bool,
}

/// Whether an erasure would fail on a damaged page. Outside of a transaction, finding that out rolls nothing back.
pub(crate) fn is_on_damaged_page(connection: &Connection, what: ErasableData) -> bool {
    let read = || -> Result<_, DiskError> {
        let mut select = connection.prepare_cached("SELECT words FROM log WHERE idx = ?1")?;
        Ok(select.exists([signed(what.index())])?)
    };
    read().is_err_and(|error| error.is_corrupt())
}

/// Erases `what`, if its entry is there. After an error, its page cannot be reached, and the transaction must be rolled back.
pub(crate) fn erase(connection: &Connection, what: ErasableData) -> Result<Erasure, DiskError> {
    let index = what.index();
    let mut select = connection.prepare_cached(&format!("SELECT {COLUMNS} FROM log WHERE idx = ?1"))?;
    let mut rows = select.query([signed(index)])?;
    let Some(row) = rows.next()? else { return Ok(Erasure { is_missing: true, ..Erasure::default() }) };
    let decoded = unless_damaged(row::decode_partly(row))?;
    let stored = row.get_ref("words")?.as_bytes().unwrap_or_default().to_vec();
    drop(rows);
    let is_whole = decoded.as_ref().is_some_and(|decoded| decoded.is_whole);
    let mut entry =
        decoded.map(|decoded| decoded.entry).filter(|entry| is_whole || entry.has_no_text_besides(what));
    if !is_whole {
        meta::put(connection, &values::UNTIDY, &true)?;
    }
    // Nobody can tell which of the damaged words are meant. A repair brings back the others.
    let Some(entry) = &mut entry else {
        return blank(connection, index).map(|()| Erasure { met_damage: true, ..Erasure::default() });
    };
    entry.erase(what);
    let chunk = entry.chunk().filter(|chunk| chunk.digest().is_none()).map(|_| entry.position());
    let mut left = Vec::new();
    if is_whole {
        left = overwrite(&stored, &entry.take_plaintexts());
    } else {
        encode(&entry.take_plaintexts(), &mut left);
    }
    put(connection, index, &left)?;
    let bytes = erased_bytes(&left).saturating_sub(erased_bytes(&stored));
    Ok(Erasure { chunk, bytes, ..Erasure::default() })
}

/// Overwrites all words of an entry, so that they count as damaged.
pub(super) fn blank(connection: &Connection, index: Index) -> Result<(), DiskError> {
    let sql = "UPDATE log SET words = zeroblob(octet_length(words)) WHERE idx = ?1";
    connection.prepare_cached(sql)?.execute([signed(index)])?;
    Ok(())
}

/// How many bytes of stored words are the zeros of erased texts. Damage is left to the reads that check the row.
pub(crate) fn erased_bytes(stored: &[u8]) -> u64 {
    let pairs: Vec<(Salt, &str)> = rmp_serde::from_slice(stored).unwrap_or_default();
    pairs.iter().filter(|(salt, _)| *salt == ERASED).map(|(_, zeros)| zeros.len() as u64).sum()
}

/// Returns the stored words, and overwrites erased ones, which `left` lacks, with zeros.
fn overwrite(stored: &[u8], left: &EntryPlaintexts) -> Vec<u8> {
    let pairs: Vec<(Salt, &[u8])> = rmp_serde::from_slice(stored).expect("it was decoded before");
    // The zeros of a text that was erased before may be damaged.
    let text = |(salt, text): (Salt, &[u8])| {
        (salt, String::from_utf8(text.into()).unwrap_or_else(|_| "\0".repeat(text.len())))
    };
    let mut pairs: Vec<(Salt, String)> = pairs.into_iter().map(text).collect();
    for ((salt, text), _) in pairs.iter_mut().zip(left).filter(|(_, left)| left.is_none()) {
        (*salt, *text) = (ERASED, "\0".repeat(text.len()));
    }
    rmp_serde::to_vec(&pairs).expect("memory takes any number of bytes")
}

/// Deletes all entries after `after`.
///
/// Their words are overwritten first. Those of some [`NEIGHBOURS`] are overwritten too, while SQLite may move them, and then restored.
pub(crate) fn truncate(connection: &Connection, after: Index, neighbours: Index) -> Result<(), DiskError> {
    let neighbours = movable(connection, after, neighbours)?;
    let first = signed(neighbours.last().map_or(after, |(index, _)| index - 1));
    connection
        .prepare_cached("UPDATE log SET words = zeroblob(length(words)) WHERE idx > ?1")?
        .execute([first])?;
    connection.prepare_cached("DELETE FROM log WHERE idx > ?1")?.execute([signed(after)])?;
    neighbours.iter().try_for_each(|(index, stored)| put(connection, *index, stored))
}

/// The words of at most `most` entries up to `last` that may share the pages before a cut, the newest first.
///
/// A thousand long texts would need megabytes in the WAL, which a full disk does not have.
fn movable(connection: &Connection, last: Index, most: Index) -> Result<Vec<(Index, Vec<u8>)>, DiskError> {
    let mut select = connection
        .prepare_cached("SELECT idx, words FROM log WHERE idx > ?1 AND idx <= ?2 ORDER BY idx DESC")?;
    let mut rows = select.query([signed(last.saturating_sub(most)), signed(last)])?;
    let (mut found, mut bytes) = (Vec::new(), 0);
    while bytes < MOVABLE_BYTES
        && let Some(row) = rows.next()?
    {
        let words: Vec<u8> = row.get(1)?;
        bytes += words.len().min(LEAST_ON_PAGE);
        found.push((row.get(0)?, words));
    }
    Ok(found)
}

/// Replaces the words of an entry by others of the same size.
pub(super) fn put(connection: &Connection, index: Index, stored: &[u8]) -> Result<(), DiskError> {
    connection
        .prepare_cached("UPDATE log SET words = ?2 WHERE idx = ?1")?
        .execute(params![signed(index), stored])?;
    Ok(())
}
