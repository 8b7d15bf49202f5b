//! Keeps an import from doubling a record whose request id the chat no longer remembers.
//!
//! An importer reads the log, sends only what is missing, and says how far it has read. The chat must remember all imports
//! after that. Importers of release 2ec15c8 do not say it, so their messages are looked up in the views.

use papo_chat::views::{ALL, List, Order, Tables};
use papo_chat::{ChatState, channels};
use papo_protocol::RestoreStep;
use papo_protocol::clock::{Lamport, WallTime};
use papo_protocol::log::{Index, RequestId};
use papo_protocol::wire::reply::Reason;
use papo_protocol::wire::request::Body;

use crate::{Received, Step};

/// The most messages of one time that are searched. Beyond that the time tells nothing, and each search would be slow.
const MAX_CANDIDATES: usize = 32;

/// An imported message that the log may have.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EarlierImport {
    time: WallTime,
    clock: Lamport,
    request_id: RequestId,
}

impl EarlierImport {
    /// Returns its index, if it was imported.
    pub fn find(&self, tables: &dyn Tables) -> Option<Index> {
        let mut rows = Vec::new();
        tables.scan(List::Imported(self.time.as_micros()), ALL, Order::Ascending, &mut |row| {
            rows.push(row);
            rows.len() <= MAX_CANDIDATES
        });
        if rows.len() > MAX_CANDIDATES {
            return None;
        }
        let mut candidates = rows.iter().filter(|row| row.value == self.clock.get()).map(|row| row.index);
        candidates.find(|index| {
            tables.entry(*index).is_some_and(|entry| entry.request_id.as_ref() == Some(&self.request_id))
        })
    }
}

impl Received {
    /// The next step of an import or a restore.
    pub(crate) fn import_step(&self, chat: &ChatState) -> Result<Step, Reason> {
        // Records go by names, and one that was freed may be somebody else's by now.
        if self.known.is_some_and(|known| known < channels::name_freed_at(chat)) {
            return Err(Reason::Behind);
        }
        self.step_if_remembered_from(chat.imports_remembered_from())
    }

    fn step_if_remembered_from(&self, first: Index) -> Result<Step, Reason> {
        match self.known {
            known if first <= known.unwrap_or(0).saturating_add(1) => Ok(Step::Order),
            Some(_) => Err(Reason::Behind),
            None => Ok(self.earlier_import().map_or(Step::Order, Step::FindImport)),
        }
    }

    fn earlier_import(&self) -> Option<EarlierImport> {
        let (Body::Import { operation, time, clock }
        | Body::Restore(RestoreStep::Record { operation, time, clock, .. })) = &self.body
        else {
            return None;
        };
        operation.text()?;
        let request_id = RequestId::Client(self.request_id.clone()?);
        Some(EarlierImport { time: *time, clock: *clock, request_id })
    }
}

#[cfg(test)]
mod tests {
    use papo_fuzz::MemoryChat;
    use papo_fuzz::samples::{TIME, name, operation};
    use papo_protocol::wire::request::Request;

    use super::*;

    fn import(id: &str, clock: u64, known: Option<Index>) -> Received {
        let operation = operation("publish", "geral", "", "oi");
        let body = Body::Import { operation, time: TIME, clock: Lamport::new(clock) };
        let request = Request {
            author: Some(name("ana")),
            request_id: Some(id.to_owned()),
            known,
            ..Request::new(body)
        };
        Received::from(Request::decode(&request.encode()).expect("it is a request"))
    }

    #[test]
    fn an_importer_must_know_all_entries_whose_ids_are_forgotten() {
        let step = |known, first| import("a", 1, known).step_if_remembered_from(first);
        for (known, first) in [(None, 0), (Some(1), 0), (Some(99), 100), (Some(Index::MAX), 100)] {
            assert_eq!(step(known, first), Ok(Step::Order), "{known:?}, {first}");
        }
        assert_eq!(step(Some(98), 100), Err(Reason::Behind));
    }

    #[test]
    fn the_message_of_an_importer_that_says_nothing_is_found_by_its_id() {
        let mut chat = MemoryChat::new(TIME);
        chat.write("ana", false, operation("channel", "geral", "", "")).expect("it is free");
        let [a, b] = ["a", "b"].map(|id| {
            let (id, payload) = (RequestId::Client(id.to_owned()), import(id, 1, None).body.payload());
            chat.append(Some(&name("ana")), false, Some(id), payload.expect("a write"))
                .expect("it is imported")
        });
        let find = |id, clock| match import(id, clock, None).step_if_remembered_from(100) {
            Ok(Step::FindImport(earlier)) => earlier.find(&chat.tables),
            step => panic!("{step:?}"),
        };
        assert_eq!([find("a", 1), find("b", 1), find("c", 1), find("a", 2)], [Some(a), Some(b), None, None]);
    }
}
