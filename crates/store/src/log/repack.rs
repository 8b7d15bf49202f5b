//! Stores some rows of the log again, without the zeros of their erased texts. SQLite then lists whole pages as free.
//!
//! That moves rows, which may leave copies of them behind (see [`words`]). So their words are hidden meanwhile, like those of all rows
//! that may move with them.

use papo_protocol::log::Index;
use rusqlite::types::Value;
use rusqlite::{Connection, TransactionBehavior, params_from_iter};

use super::readable::{self, unless_damaged};
use super::row::COLUMNS;
use super::words;
use crate::disk_error::DiskError;
use crate::sqlite::{self, PAGE_BYTES, signed};

/// The most rows that one step looks at. Writes wait for a step.
const STEP_ROWS: Index = 1024;
/// Rows are worth moving if erased texts take one in this many of their bytes.
const ERASED_SHARE: u64 = 8;
/// SQLite balances a page with two of its siblings, so rows that are farther away than this stay where they are.
const MARGIN_BYTES: u64 = 4 * PAGE_BYTES;
/// A row of up to this size lies in its page as a whole.
const WHOLE_ROW_BYTES: u64 = 4000;
/// Of a longer one, at least this much does. The rest is in overflow pages, which never move.
const LEAST_LOCAL_BYTES: u64 = 489;

/// What a step has done.
#[derive(Debug)]
pub(crate) struct Repacked {
    /// How far it has looked.
    pub(crate) last: Index,
    /// The bytes of erased texts that are gone.
    pub(crate) freed: u64,
}

/// The rows of a step, from the first to the last one with an erased text.
#[derive(Clone, Copy, Debug)]
struct Span {
    first: Index,
    last: Index,
    bytes: u64,
    erased: u64,
}

struct StoredRow {
    index: Index,
    /// All columns before the words.
    lasting: Vec<Value>,
    words: Vec<u8>,
    /// Its words without the zeros, if it is in the span.
    packed: Option<Vec<u8>>,
}

/// Repacks about `max_bytes` of the entries after `after`, in one transaction. It leaves alone what is near damage.
pub(crate) fn step(log: &mut Connection, after: Index, max_bytes: u64) -> Result<Repacked, DiskError> {
    let Some((last, span)) = unless_damaged(find_span(log, after, max_bytes))? else {
        return Ok(Repacked { last: after + STEP_ROWS, freed: 0 });
    };
    let freed = match span.filter(|span| span.erased >= PAGE_BYTES.max(span.bytes / ERASED_SHARE)) {
        Some(span) if unless_damaged(repack(log, span))? == Some(true) => span.erased,
        _ => 0,
    };
    Ok(Repacked { last, freed })
}

fn find_span(log: &Connection, after: Index, max_bytes: u64) -> Result<(Index, Option<Span>), DiskError> {
    let sql = "SELECT idx, octet_length(body), words FROM log WHERE idx > ?1 ORDER BY idx";
    let mut select = log.prepare_cached(sql)?;
    let mut rows = select.query([signed(after)])?;
    let (mut span, mut read, mut before_span) = (None, 0, 0);
    for looked_at in after + 1..=after + STEP_ROWS {
        let Some(row) = rows.next()? else { break };
        let (index, stored): (Index, Vec<u8>) = (row.get(0)?, row.get(2)?);
        if span.is_none() {
            before_span = read;
        }
        read += row.get::<_, u64>(1)? + stored.len() as u64;
        let erased = words::erased_bytes(&stored);
        if erased > 0 {
            let span = span.get_or_insert(Span { first: index, last: index, bytes: 0, erased: 0 });
            *span = Span { last: index, bytes: read - before_span, erased: span.erased + erased, ..*span };
        }
        if read >= max_bytes {
            return Ok((looked_at, span));
        }
    }
    Ok((after + STEP_ROWS, span))
}

/// Returns whether that has freed a page. Otherwise nothing is changed.
fn repack(log: &mut Connection, span: Span) -> Result<bool, DiskError> {
    let transaction = log.transaction_with_behavior(TransactionBehavior::Immediate)?;
    let before = sqlite::used_size(&transaction)?;
    let Some(rows) = read_with_margins(&transaction, span)? else { return Ok(false) };
    for row in &rows {
        words::put(&transaction, row.index, &hidden(&row.words))?;
    }
    let delete = "DELETE FROM log WHERE idx BETWEEN ?1 AND ?2";
    let deleted = transaction.prepare_cached(delete)?.execute([span.first, span.last])?;
    if deleted != rows.iter().filter(|row| row.packed.is_some()).count() {
        return Ok(false);
    }
    let insert = format!("INSERT INTO log ({COLUMNS}) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)");
    for row in &rows {
        if let Some(packed) = &row.packed {
            let words = Value::Blob(hidden(packed));
            transaction
                .prepare_cached(&insert)?
                .execute(params_from_iter(row.lasting.iter().chain([&words])))?;
        }
    }
    for row in &rows {
        words::put(&transaction, row.index, row.packed.as_ref().unwrap_or(&row.words))?;
    }
    let has_freed = sqlite::used_size(&transaction)? < before;
    if has_freed {
        transaction.commit()?;
    }
    Ok(has_freed)
}

/// Returns `None` if one of the rows is damaged or missing. A write to its page could harm the others.
fn read_with_margins(log: &Connection, span: Span) -> Result<Option<Vec<StoredRow>>, DiskError> {
    let first = end_of_margin(log, span.first, "idx < ?1 ORDER BY idx DESC")?;
    let last = end_of_margin(log, span.last, "idx > ?1 ORDER BY idx")?;
    // A damaged key can be any number.
    if first > span.first || last < span.last || !(0..3 * STEP_ROWS).contains(&last.wrapping_sub(first)) {
        return Ok(None);
    }
    let mut rows = Vec::new();
    readable::walk(log, first..=last, |row, mut decoded| {
        let index = decoded.entry.index;
        let packed = (span.first..=span.last).contains(&index).then(|| {
            let mut packed = Vec::new();
            words::encode(&decoded.entry.take_plaintexts(), &mut packed);
            packed
        });
        let words_at = row.as_ref().column_count() - 1;
        let lasting = (0..words_at).map(|column| row.get(column)).collect::<Result<_, _>>()?;
        if decoded.is_whole {
            rows.push(StoredRow { index, lasting, words: row.get(words_at)?, packed });
        }
        Ok(decoded.is_whole)
    })?;
    Ok((rows.len() as Index == last - first + 1).then_some(rows))
}

/// The farthest row on one side of `edge` that may move.
fn end_of_margin(log: &Connection, edge: Index, side: &str) -> Result<Index, DiskError> {
    let sql = format!("SELECT idx, octet_length(body) + octet_length(words) FROM log WHERE {side}");
    let mut select = log.prepare_cached(&sql)?;
    let mut rows = select.query([signed(edge)])?;
    let (mut end, mut bytes) = (edge, 0);
    while bytes < MARGIN_BYTES
        && let Some(row) = rows.next()?
    {
        let size: u64 = row.get(1)?;
        bytes += if size > WHOLE_ROW_BYTES { LEAST_LOCAL_BYTES } else { size };
        end = row.get(0)?;
    }
    Ok(end)
}

/// Stored words, with zeros for all that may lie in the page of their row.
fn hidden(words: &[u8]) -> Vec<u8> {
    let mut hidden = words.to_vec();
    hidden[..words.len().min(PAGE_BYTES as usize)].fill(0);
    hidden
}
