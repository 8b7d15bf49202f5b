//! Keeps from a page what it does not understand. A page can stay open for months, while the chat gains operations and events.

use std::collections::HashMap;

use papo_client::query::{History, Limit, PAGE_ITEMS, Query};
use papo_client::{Answer, Answered, Ask, Event, HistoryPage, Record, RequestId, RequestOutcome, json};
use serde::Deserialize;

/// What a page understands.
#[derive(Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct Understands {
    /// All operations that it can show. Without this list, it gets every record.
    operations: Option<Names>,
    /// The signals that it knows, and whether it takes `tree` and `changed`.
    events: Names,
}

/// Names in one text, which takes a quarter of the memory of a list.
#[derive(Debug, Default, Deserialize)]
#[serde(from = "Vec<String>")]
struct Names(String);

impl From<Vec<String>> for Names {
    fn from(names: Vec<String>) -> Self {
        Self(names.join(" "))
    }
}

impl Names {
    fn has(&self, name: &str) -> bool {
        self.0.split_ascii_whitespace().any(|known| known == name)
    }
}

impl Understands {
    fn record(&self, record: &Record) -> bool {
        // It needs no rule for an operation on a message.
        let is_change = self.changes() && record.changed_messages().next().is_some();
        is_change || self.operations.as_ref().is_none_or(|names| names.has(record.operation.wire_name()))
    }

    /// Whether it takes whole messages and unread counts from the gateway.
    pub(super) fn changes(&self) -> bool {
        self.event("changed")
    }

    pub(super) fn event(&self, name: &str) -> bool {
        self.events.has(name)
    }
}

/// What to do with an event.
pub(super) enum Filtered {
    Send(Event),
    Skip,
    /// Read more history before the page is answered.
    Ask(RequestId, Ask),
}

/// The filter of one page.
pub(super) struct Filter {
    understands: Understands,
    /// The open requests for history, each with what was found so far.
    reading: HashMap<RequestId, (History, HistoryPage)>,
}

impl Filter {
    pub(super) fn new(understands: Understands) -> Self {
        Self { understands, reading: HashMap::new() }
    }

    /// The bytes of what the page has announced.
    pub(super) fn size(&self) -> usize {
        self.understands.operations.iter().chain([&self.understands.events]).map(|names| names.0.len()).sum()
    }

    /// Notes a request of the page.
    pub(super) fn asked(&mut self, id: &RequestId, ask: &Ask) {
        if let Ask::Read(Query::History(query)) = ask {
            self.reading.insert(id.clone(), (query.clone(), HistoryPage::default()));
        }
    }

    pub(super) fn filter(&mut self, event: Event) -> Filtered {
        // No wildcard: whoever adds an event decides here what older pages get.
        match event {
            Event::Message(shown) if !self.understands.record(&shown.record) => Filtered::Skip,
            Event::Signal(signal) if !self.understands.event(json::signal_name(&signal)) => Filtered::Skip,
            Event::Answered(answered) => self.answer(answered),
            Event::Connected
            | Event::Lost
            | Event::Unavailable(_)
            | Event::LoggedIn { .. }
            | Event::SessionRejected(_)
            | Event::Following { .. }
            | Event::Unfollowed { .. }
            | Event::Message(_)
            | Event::Signal(_)
            | Event::Restored { .. }
            | Event::CaughtUp { .. }
            | Event::Progress(_) => Filtered::Send(event),
        }
    }

    /// Removes unknown records from history, and reads on to replace them. A page continues from the last record that it has, so after
    /// an empty answer it would ask the same for ever.
    fn answer(&mut self, mut answered: Answered) -> Filtered {
        let reading = self.reading.remove(&answered.request);
        self.reading.shrink_to_fit();
        if let RequestOutcome::Stored(Answer::History(history)) = &mut answered.outcome {
            let read: Vec<_> = history.messages.iter().map(|message| message.record.index).collect();
            history.messages.retain(|message| self.understands.record(&message.record));
            let has_removed = history.messages.len() < read.len();
            if let Some((query, earlier)) = reading {
                history.messages.extend(earlier.messages);
                history.messages.sort_by_key(|message| message.record.index);
                let (found, wanted) = (history.messages.len(), query.limit.get());
                if history.more && has_removed && found < wanted {
                    // Thousands of reactions may lie between two messages.
                    let mut next = History { limit: Limit::new(PAGE_ITEMS), ..query.clone() };
                    match query.after {
                        Some(_) => next.after = read.last().copied(),
                        None => next.before = read.first().copied(),
                    }
                    self.reading.insert(answered.request.clone(), (query, std::mem::take(history)));
                    return Filtered::Ask(answered.request, Ask::Read(next.into()));
                }
                history.more |= found > wanted;
                match query.after {
                    Some(_) => history.messages.truncate(wanted),
                    None => drop(history.messages.drain(..found.saturating_sub(wanted))),
                }
            }
        }
        Filtered::Send(Event::Answered(answered))
    }
}
