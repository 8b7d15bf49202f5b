//! Keeps from a page what it does not understand. A page can stay open for months, while the chat gains operations and events.

use std::collections::HashMap;

use papo_client::{
    Answer, Answered, Ask, Event, HistoryPage, PageRange, Record, RequestId, RequestOutcome, Service,
};
use serde::Deserialize;

/// What a page understands. Pages of release 2ec15c8 announce nothing, and get what cluster version 1 has.
#[derive(Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct Understands {
    /// All operations that it can show.
    operations: Option<Vec<String>>,
    /// The events that it knows besides those of version 1.
    events: Vec<String>,
}

impl Understands {
    fn record(&self, record: &Record) -> bool {
        let service = Service::from(&record.operation);
        match &self.operations {
            Some(names) => names.iter().any(|name| name == service.as_str()),
            None => service.since_version() == 1,
        }
    }

    fn event(&self, name: &str) -> bool {
        self.events.iter().any(|known| known == name)
    }
}

/// What to do with an event.
pub(super) enum Filtered {
    Send(Event),
    /// Send these instead, if any.
    Replace(Vec<Event>),
    /// Read more history before the page is answered.
    Ask(RequestId, Ask),
}

/// The filter of one page.
pub(super) struct Filter {
    understands: Understands,
    /// The open requests for history, each with what was found so far.
    reading: HashMap<RequestId, (Ask, HistoryPage)>,
}

impl Filter {
    pub(super) fn new(understands: Understands) -> Self {
        Self { understands, reading: HashMap::new() }
    }

    /// Notes a request of the page.
    pub(super) fn asked(&mut self, id: &RequestId, ask: &Ask) {
        if ask.service() == Service::HISTORY {
            self.reading.insert(id.clone(), (ask.clone(), HistoryPage::default()));
        }
    }

    pub(super) fn filter(&mut self, event: Event) -> Filtered {
        // No wildcard: whoever adds an event decides here what older pages get.
        match event {
            Event::Message(shown) if !self.understands.record(&shown.record) => Filtered::Replace(Vec::new()),
            // After these two, older pages forget what they have beyond the index.
            Event::Restored { upto } if !self.understands.event("restored") => {
                Filtered::Replace(vec![Event::Lost, Event::CaughtUp { upto, missed: 0 }])
            }
            Event::Answered(answered) => self.answer(answered),
            Event::Connected
            | Event::Lost
            | Event::Unavailable(_)
            | Event::LoggedIn { .. }
            | Event::SessionRejected(_)
            | Event::Following { .. }
            | Event::Unfollowed { .. }
            | Event::Message(_)
            | Event::Restored { .. }
            | Event::CaughtUp { .. }
            | Event::Progress(_) => Filtered::Send(event),
        }
    }

    /// Removes unknown records from history, and reads on to replace them. A page continues from the oldest record that it has, so after
    /// an empty answer it would ask the same for ever.
    fn answer(&mut self, mut answered: Answered) -> Filtered {
        let reading = self.reading.remove(&answered.request);
        if let RequestOutcome::Stored(Answer::History(history)) = &mut answered.outcome {
            let read: Vec<_> = history.messages.iter().map(|message| message.record.index).collect();
            history.messages.retain(|message| self.understands.record(&message.record));
            let removed = read.len() - history.messages.len();
            if let Some((mut ask, earlier)) = reading {
                history.messages.extend(earlier.messages);
                history.messages.sort_by_key(|message| message.record.index);
                if let Ask::History { page, limit, .. } | Ask::Inbox { page, limit } = &mut ask
                    && history.more
                    && removed > 0
                {
                    *limit = removed;
                    *page = match page.bounds() {
                        (Some(_), before) => PageRange::new(read.last().copied(), before),
                        (None, _) => PageRange::new(None, read.first().copied()),
                    };
                    self.reading.insert(answered.request.clone(), (ask.clone(), std::mem::take(history)));
                    return Filtered::Ask(answered.request, ask);
                }
            }
        }
        Filtered::Send(Event::Answered(answered))
    }
}
