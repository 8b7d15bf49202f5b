//! Reading the views.

use std::cell::{OnceCell, RefCell};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;
use std::path::PathBuf;

use papo_chat::Supplements;
use papo_chat::views::{List, Order, Row, Rows, Tables, present};
use papo_protocol::Timeline;
use papo_protocol::log::{Blob, Entry, ErasableData, Index};
use rusqlite::{Connection, params};

use super::index::{self, Lists};
use super::query::{PageQuery, Records, RecordsQuery, Since, SinceQuery, TimelinePage};
use crate::disk_error::DiskError;
use crate::error::ReadError;
use crate::log::LogReader;
use crate::sqlite::signed;

/// What a read needs.
pub(super) struct ReadContext<'a> {
    pub(super) connection: &'a Connection,
    pub(super) path: &'a PathBuf,
    pub(super) log: &'a LogReader,
    /// Data that must not be shown any more.
    pub(super) erased: &'a BTreeSet<ErasableData>,
    pub(super) applied: Index,
    /// The entries that were read from the log.
    pub(super) used: RefCell<Vec<Index>>,
}

/// Indices strictly between the two.
#[derive(Clone, Copy)]
struct Between(Index, Index);

const BEYOND: Index = i64::MAX as Index;

impl ReadContext<'_> {
    pub(super) fn page(&self, query: &PageQuery) -> Result<TimelinePage, ReadError> {
        let (mut indices, more) = self.explain(self.page_indices(query))?;
        let previous = match indices.first() {
            Some(&first) => self.explain(self.index_before(query, first))?,
            None => 0,
        };
        indices.truncate(query.limit);
        Ok(TimelinePage { entries: self.entries(&indices)?, previous, more, applied: self.applied })
    }

    pub(super) fn since(&self, query: &SinceQuery) -> Result<Since, ReadError> {
        let since = self.known(query).map_err(|error| ReadError::new(self.log.path(), &error))?;
        let indices = self.explain(self.since_indices(query, since))?;
        let (entries, up_to, more) = self.cut(indices, since, query.limit)?;
        Ok(Since { entries, restored: (since < query.since).then_some(since), up_to, more })
    }

    pub(super) fn records(&self, query: RecordsQuery) -> Result<Records, ReadError> {
        let indices = self.explain(self.record_indices(query))?;
        let (entries, up_to, more) = self.cut(indices, query.after, query.limit)?;
        let supplements = self.tables(|tables| Supplements::read(tables, &entries))?;
        Ok(Records { entries, supplements, up_to, more, applied: self.applied })
    }

    /// The indices of a page, ascending, and whether there are more.
    fn page_indices(&self, query: &PageQuery) -> Result<(Vec<Index>, bool), DiskError> {
        let range = Between(query.after.unwrap_or(0), query.before.unwrap_or(BEYOND));
        let one_more = query.limit.saturating_add(1);
        let mut indices = if query.after.is_some() {
            self.oldest(query.timeline, range, one_more)?
        } else {
            self.newest(query.timeline, range, one_more)?
        };
        let more = indices.len() > query.limit;
        indices.truncate(query.limit);
        indices.sort_unstable();
        Ok((indices, more))
    }

    fn index_before(&self, query: &PageQuery, first: Index) -> Result<Index, DiskError> {
        Ok(self.newest(query.timeline, Between(0, first), 1)?.first().copied().unwrap_or(0))
    }

    /// Returns how much of the log a client has that had everything up to `since` at the time `at`. Times in the log never decrease, so if
    /// one entry is later than that, all entries after it are.
    fn known(&self, SinceQuery { since, at, .. }: &SinceQuery) -> Result<Index, DiskError> {
        let Some(at) = at else { return Ok(*since) };
        let is_known =
            |index| Ok::<_, DiskError>(self.log.entry(index)?.is_some_and(|entry| entry.time <= *at));
        if *since == 0 || is_known(*since)? {
            return Ok(*since);
        }
        let (mut known, mut unknown) = (0, *since);
        while unknown - known > 1 {
            let middle = known.midpoint(unknown);
            *(if is_known(middle)? { &mut known } else { &mut unknown }) = middle;
        }
        Ok(known)
    }

    /// Returns up to one more index than the limit, ascending, each once.
    fn since_indices(&self, query: &SinceQuery, since: Index) -> Result<Vec<Index>, DiskError> {
        let one_more = query.limit.saturating_add(1);
        let mut indices = Vec::new();
        for timeline in &query.timelines {
            indices.extend(self.oldest(*timeline, Between(since, BEYOND), one_more)?);
        }
        indices.sort_unstable();
        indices.dedup();
        indices.truncate(one_more);
        Ok(indices)
    }

    /// Returns up to one more index than the limit.
    pub(super) fn record_indices(&self, query: RecordsQuery) -> Result<Vec<Index>, DiskError> {
        record_indices(self.connection, query)
    }

    fn oldest(&self, timeline: Timeline, range: Between, count: usize) -> Result<Vec<Index>, DiskError> {
        self.part(Order::Ascending, timeline, range, count)
    }

    fn newest(&self, timeline: Timeline, range: Between, count: usize) -> Result<Vec<Index>, DiskError> {
        self.part(Order::Descending, timeline, range, count)
    }

    fn part(
        &self,
        order: Order,
        timeline: Timeline,
        Between(after, before): Between,
        count: usize,
    ) -> Result<Vec<Index>, DiskError> {
        let (lists, mut indices) = (Lists::new(self.connection), Vec::new());
        for list in [List::Timeline(timeline), List::Expired(timeline)] {
            let most = indices.len().saturating_add(count);
            lists.scan(list, after.saturating_add(1)..=before.saturating_sub(1), order, &mut |row| {
                indices.push(row.index);
                indices.len() < most
            });
        }
        indices.sort_unstable();
        // An expired message with replies is in both lists.
        indices.dedup();
        if order == Order::Descending {
            indices.reverse();
        }
        indices.truncate(count);
        lists.finish().map(|()| indices)
    }

    /// Returns the entries at up to `limit` of the indices, the index up to which that is complete, and whether there are more.
    fn cut(
        &self,
        mut indices: Vec<Index>,
        from: Index,
        limit: usize,
    ) -> Result<(Vec<Entry>, Index, bool), ReadError> {
        let more = indices.len() > limit;
        indices.truncate(limit);
        let up_to = if more { indices.last().copied().unwrap_or(from) } else { self.applied.max(from) };
        Ok((self.entries(&indices)?, up_to, more))
    }

    fn entries(&self, indices: &[Index]) -> Result<Vec<Entry>, ReadError> {
        let read = || indices.iter().map(|&index| self.entry(index)).collect::<Result<Vec<Entry>, _>>();
        let entries = self.log.in_transaction(read)?;
        let mut entries = entries.map_err(|error| ReadError::new(self.log.path(), &error))?;
        self.tables(|tables| entries.iter_mut().for_each(|entry| present(tables, entry)))?;
        Ok(entries)
    }

    /// Lets the core read the lists and the log. Its result is discarded if either failed.
    pub(super) fn tables<T>(&self, read: impl FnOnce(&dyn Tables) -> T) -> Result<T, ReadError> {
        let tables = OpenTables {
            context: self,
            lists: Lists::new(self.connection),
            log_error: OnceCell::new(),
            has_any: RefCell::default(),
        };
        let found = read(&tables);
        self.explain(tables.lists.finish())?;
        tables.log_error.get().map_or(Ok(found), |error| Err(ReadError::new(self.log.path(), error)))
    }

    fn entry(&self, index: Index) -> Result<Entry, DiskError> {
        let missing = || DiskError::DamagedEntry(index, "it was indexed but is not in the log".to_owned());
        let mut entry = self.log.entry(index)?.ok_or_else(missing)?;
        self.used.borrow_mut().push(index);
        let erasable =
            [ErasableData::Text, ErasableData::Name, ErasableData::ChannelName].map(|kind| kind(index));
        erasable.into_iter().filter(|what| self.erased.contains(what)).for_each(|what| entry.erase(what));
        Ok(entry)
    }

    fn explain<T>(&self, result: Result<T, DiskError>) -> Result<T, ReadError> {
        result.map_err(|error| ReadError::new(self.path, &error))
    }
}

struct OpenTables<'a> {
    context: &'a ReadContext<'a>,
    lists: Lists<'a>,
    log_error: OnceCell<DiskError>,
    /// The results of [`Lists::has_any`].
    has_any: RefCell<BTreeMap<(u8, u64), bool>>,
}

impl OpenTables<'_> {
    /// `unread` reads these lists for each conversation of a user, and usually all are empty. One statement finds that out.
    fn may_have_rows(&self, list: List) -> bool {
        let is_rare = matches!(
            list,
            List::LateMentions(..)
                | List::Ticked(..)
                | List::Choices(..)
                | List::Holds(..)
                | List::LateReplies(..)
                | List::UnreadThreads(..)
        );
        let (kind, one, _) = list.key();
        !is_rare
            || *self.has_any.borrow_mut().entry((kind, one)).or_insert_with(|| self.lists.has_any(kind, one))
    }
}

impl Rows for OpenTables<'_> {
    fn scan(
        &self,
        list: List,
        range: RangeInclusive<Index>,
        order: Order,
        each: &mut dyn FnMut(Row) -> bool,
    ) {
        if self.may_have_rows(list) {
            self.lists.scan(list, range, order, each);
        }
    }
}

impl Tables for OpenTables<'_> {
    fn applied(&self) -> Index {
        self.context.applied
    }

    fn entry(&self, index: Index) -> Option<Entry> {
        if !(1..=self.context.applied).contains(&index) {
            return None;
        }
        self.context.entry(index).map_err(|error| self.log_error.set(error)).ok()
    }

    /// A damaged chunk does not end the process: the disk still has everything else.
    fn bytes(&self, entry: &Entry) -> Option<Blob> {
        self.context.log.bytes(entry).ok()?
    }
}

pub(super) fn record_indices(connection: &Connection, query: RecordsQuery) -> Result<Vec<Index>, DiskError> {
    let mut statement =
        connection.prepare_cached("SELECT idx, crc FROM records WHERE idx > ?1 ORDER BY idx LIMIT ?2")?;
    let rows = statement.query(params![signed(query.after), limit(query.limit.saturating_add(1))])?;
    checked(rows, index::record_checksum)
}

/// Reads and checks the indices in rows of `idx, crc`.
fn checked(mut rows: rusqlite::Rows<'_>, checksum: impl Fn(Index) -> u32) -> Result<Vec<Index>, DiskError> {
    let mut indices = Vec::new();
    while let Some(row) = rows.next()? {
        let (index, crc): (Index, u32) = (row.get(0)?, row.get(1)?);
        if checksum(index) != crc {
            return Err(index::damaged(index));
        }
        indices.push(index);
    }
    Ok(indices)
}

fn limit(count: usize) -> i64 {
    i64::try_from(count).unwrap_or(i64::MAX)
}
