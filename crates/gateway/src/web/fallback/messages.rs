//! Builds a page of `messages` from `about` and `history`. In cluster version 1, deleting is all that can happen to a message.

use papo_client::query::{About, ChannelEvent, History, Limit, MessagePage, Messages, PAGE_ITEMS, Query};
use papo_client::{Answer, ChannelInfo, HistoryPage, Operation, Record, Rights, json, posted_message};
use papo_core::clock::timestamp;
use papo_core::log::Index;

use super::Reader;
use crate::web::tree;

pub(super) struct PageBuilder {
    query: Messages,
    about: Option<ChannelInfo>,
    /// The index of the oldest answer from history. The page leaves out what is newer.
    index: Option<Index>,
    older: Side,
    newer: Side,
}

/// The records on one side of the page's starting point.
struct Side {
    is_forwards: bool,
    /// The index beyond which the next records are; `None` at the end of the conversation.
    cursor: Option<Index>,
    /// The most messages that the page takes from this side. One more shows that there are more.
    wanted: usize,
    /// Messages and events, the nearest first.
    records: Vec<Record>,
}

/// The highest index that servidores accept.
const END: Index = i64::MAX as Index;

impl PageBuilder {
    /// Returns `None` for threads, pins and links, which history does not have.
    pub(super) fn new(query: &Messages) -> Option<Self> {
        if query.thread.is_some() || query.pinned || query.link.is_some() {
            return None;
        }
        let limit = query.limit.get();
        // The last index of the older side.
        let (split, older, newer) = match (query.around, query.after) {
            (Some(around), _) => (around, limit, limit),
            (None, Some(after)) => (after, 0, limit),
            (None, None) => (query.before.map_or(END, |before| before.saturating_sub(1)), limit, 0),
        };
        let side = |is_forwards, cursor, wanted| Side { is_forwards, cursor, wanted, records: Vec::new() };
        Some(Self {
            query: query.clone(),
            about: None,
            index: None,
            older: side(false, Some(split.saturating_add(1).min(END)), older),
            newer: side(true, (split < END).then_some(split), newer),
        })
    }

    /// The next read that the page needs, if any.
    pub(super) fn next_query(&self) -> Option<Query> {
        let Messages { channel, with, .. } = self.query.clone();
        if let Some(channel) = channel.clone().filter(|_| self.about.is_none()) {
            return Some(About { channel }.into());
        }
        let side = [&self.older, &self.newer].into_iter().find(|side| !side.is_complete())?;
        let (after, before) = if side.is_forwards { (side.cursor, None) } else { (None, side.cursor) };
        // Some records are not messages.
        let limit = Limit::new(side.wanted + PAGE_ITEMS / 10);
        Some(History { channel, with, after, before, limit }.into())
    }

    /// Adds the answer to the last query.
    pub(super) fn add(&mut self, index: Index, answer: &Answer) {
        match answer {
            Answer::About(about) => self.about = Some((**about).clone()),
            Answer::History(history) => {
                let index = *self.index.get_or_insert(index);
                let side = if self.older.is_complete() { &mut self.newer } else { &mut self.older };
                side.add(history, index);
            }
            _ => {}
        }
    }

    /// Returns the page, and the index that it reflects.
    pub(super) fn finish(&mut self, reader: &Reader) -> (Index, MessagePage) {
        let (limit, is_forwards) = (self.query.limit.get(), self.older.wanted == 0);
        if let Some(before) = self.query.before.filter(|_| is_forwards) {
            self.newer.records.retain(|record| record.index < before);
        }
        // Each side gets half of the page, and what the other does not need.
        let newer =
            self.newer.cut(limit - self.older.messages().min(self.older.wanted).min(limit.div_ceil(2)));
        let older = self.older.cut(limit - self.newer.messages());
        let records = || self.older.records.iter().rev().chain(&self.newer.records);
        let mut messages: Vec<_> = records().filter_map(posted_message).collect();
        for message in &mut messages {
            if message.message.as_ref().is_some_and(|text| tree::mentions(text, &reader.name)) {
                message.mentions = vec![reader.name.clone()];
            }
        }
        let channel = self.about.as_ref().map(|about| about.channel.clone());
        let page = MessagePage {
            with: self
                .query
                .with
                .as_ref()
                .filter(|_| channel.is_none())
                .map(|with| with.display().to_owned()),
            channel,
            messages,
            events: records().filter(|record| record.text().is_none()).map(event).collect(),
            older,
            newer,
            more: if is_forwards { newer } else { older },
            may: rights(reader, self.about.as_ref()),
            ..MessagePage::default()
        };
        (self.index.unwrap_or(0), page)
    }
}

impl Side {
    fn messages(&self) -> usize {
        self.records.iter().filter_map(Record::text).count()
    }

    fn is_complete(&self) -> bool {
        self.cursor.is_none() || self.messages() > self.wanted
    }

    fn add(&mut self, history: &HistoryPage, upto: Index) {
        let mut records: Vec<&Record> = history.messages.iter().map(|message| &message.record).collect();
        if !self.is_forwards {
            records.reverse();
        }
        self.cursor = records.last().filter(|_| history.more).map(|record| record.index);
        let is_shown = |record: &&Record| match &record.operation {
            Operation::DeleteMessage(_) => false,
            operation => record.index <= upto && (operation.text().is_none() || record.text().is_some()),
        };
        self.records.extend(records.into_iter().filter(is_shown).cloned());
    }

    /// Keeps the nearest messages and the events among them. Returns whether there were more messages.
    fn cut(&mut self, count: usize) -> bool {
        let count = count.min(self.wanted);
        let is_message = |position: &usize| self.records[*position].text().is_some();
        let positions: Vec<_> = (0..self.records.len()).filter(is_message).collect();
        let has_more = positions.len() > count;
        if has_more || self.wanted == 0 {
            self.records.truncate(positions[..count].last().map_or(0, |last| last + 1));
        }
        has_more
    }
}

fn event(record: &Record) -> ChannelEvent {
    let keys = json::record_keys(record);
    let detail = |key: &str| Some((key.to_owned(), keys.get(key)?.as_str()?.to_owned()));
    ChannelEvent {
        index: record.index,
        timestamp: timestamp::format(record.time),
        service: record.operation.wire_name().to_owned(),
        by: record.from.clone(),
        details: ["user", "subject"].into_iter().filter_map(detail).collect(),
    }
}

/// What cluster version 1 allows. The gateway does not know who is banned: the servidor refuses their writes.
fn rights(reader: &Reader, channel: Option<&ChannelInfo>) -> Rights {
    let moderates =
        channel.is_some_and(|about| reader.is_admin || about.owner.as_ref() == Some(&reader.name));
    let allowed = |rights: &[(&str, bool)]| {
        rights.iter().filter(|(_, is_allowed)| *is_allowed).map(|(name, _)| (*name).to_owned()).collect()
    };
    Rights {
        own: allowed(&[("delete", true)]),
        others: allowed(&[("delete", moderates)]),
        here: allowed(&[
            ("post", true),
            ("subject", channel.is_some()),
            ("invite", moderates),
            ("remove", moderates),
        ]),
    }
}
