use std::collections::{BTreeMap, HashMap};

use crate::audit::act::Act;
use crate::audit::event::Event;
use crate::audit::files::FileAudit;
use crate::audit::history::{HistoryDump, Record, StateDigest};
use crate::audit::ledger::Ledger;

/// What an audit examines.
#[derive(Clone, Copy, Debug, Default)]
pub struct Evidence<'a> {
    /// One ledger from each observer. The order of events is known within a ledger, but not between two.
    pub ledgers: &'a [Ledger],
    /// The histories of the servidores. Each must be complete, and read after the last entry of every ledger.
    pub histories: &'a [HistoryDump],
    /// State digests that servidores reported at any time.
    pub digests: &'a [StateDigest],
}

/// The evidence in the form that checkers use: requests with all their attempts and answers, and histories with lookup tables.
pub(crate) struct Facts<'a> {
    pub(crate) ledgers: &'a [Ledger],
    pub(crate) cases: BTreeMap<&'a str, Case<'a>>,
    pub(crate) histories: Vec<History<'a>>,
    pub(crate) digests: &'a [StateDigest],
    pub(crate) files: FileAudit,
}

/// One request, from its first attempt to its last answer.
pub(crate) struct Case<'a> {
    pub(crate) client: &'a str,
    pub(crate) act: &'a Act,
    pub(crate) replies_to: Option<&'a str>,
    /// The highest index that its observer knew before the first attempt. The request must be ordered after it.
    pub(crate) floor: u64,
    pub(crate) attempts: usize,
    /// The indices of the answers that acknowledged it.
    pub(crate) acknowledged: Vec<u64>,
    /// The texts of the answers that refused it for good.
    pub(crate) refused: Vec<&'a str>,
    pub(crate) turned_away: usize,
}

/// A history with lookup tables for records.
pub(crate) struct History<'a> {
    pub(crate) dump: &'a HistoryDump,
    by_id: HashMap<&'a str, Vec<&'a Record>>,
    /// Records without an id, by their normal form.
    by_meaning: HashMap<Act, Vec<&'a Record>>,
    by_index: BTreeMap<u64, &'a Record>,
}

// === impl Facts ===

impl<'a> Facts<'a> {
    pub(crate) fn gather(evidence: &Evidence<'a>) -> Self {
        let mut cases = BTreeMap::new();
        for ledger in evidence.ledgers {
            gather_cases(ledger, &mut cases);
        }
        let histories = evidence.histories.iter().map(History::index).collect();
        let files = FileAudit::of(evidence.ledgers, evidence.histories);
        Self { ledgers: evidence.ledgers, cases, histories, digests: evidence.digests, files }
    }
}

fn gather_cases<'a>(ledger: &'a Ledger, cases: &mut BTreeMap<&'a str, Case<'a>>) {
    let mut floor = 0;
    for entry in ledger.entries() {
        match &entry.event {
            Event::Attempted { request_id, act, replies_to } => {
                let case = cases.entry(request_id).or_insert(Case {
                    client: &entry.client,
                    act,
                    replies_to: replies_to.as_deref(),
                    floor,
                    attempts: 0,
                    acknowledged: Vec::new(),
                    refused: Vec::new(),
                    turned_away: 0,
                });
                case.attempts += 1;
            }
            Event::Acknowledged { request_id, index } => {
                if let Some(case) = cases.get_mut(request_id.as_str()) {
                    case.acknowledged.push(*index);
                }
            }
            Event::Refused { request_id, reason } => {
                if let Some(case) = cases.get_mut(request_id.as_str()) {
                    case.refused.push(reason);
                }
            }
            Event::TurnedAway { request_id, .. } => {
                if let Some(case) = cases.get_mut(request_id.as_str()) {
                    case.turned_away += 1;
                }
            }
            Event::Unknown { .. }
            | Event::Follows { .. }
            | Event::Unfollows { .. }
            | Event::Shown { .. }
            | Event::CaughtUp { .. }
            | Event::Read { .. }
            | Event::Page { .. }
            | Event::FileConfirmed { .. }
            | Event::FileRefused { .. }
            | Event::FileRead { .. }
            | Event::FileErasing { .. }
            | Event::FileErased { .. } => {}
        }
        floor = floor.max(known_by(&entry.event));
    }
}

/// Returns the highest index that an observer of `event` knows to exist, or 0.
pub(crate) fn known_by(event: &Event) -> u64 {
    match event {
        Event::Acknowledged { index, .. }
        | Event::Shown { index, .. }
        | Event::Read { index, .. }
        | Event::Page { index, .. }
        | Event::FileErased { index, .. } => *index,
        Event::Attempted { .. }
        | Event::Refused { .. }
        | Event::TurnedAway { .. }
        | Event::Unknown { .. }
        | Event::Follows { .. }
        | Event::Unfollows { .. }
        | Event::CaughtUp { .. }
        | Event::FileConfirmed { .. }
        | Event::FileRefused { .. }
        | Event::FileRead { .. }
        | Event::FileErasing { .. } => 0,
    }
}

// === impl Case ===

impl Case<'_> {
    /// Whether every attempt was answered, and each answer means that nothing was ordered.
    pub(crate) fn was_never_ordered(&self) -> bool {
        self.turned_away == self.attempts
    }
}

// === impl History ===

impl<'a> History<'a> {
    fn index(dump: &'a HistoryDump) -> Self {
        let mut by_id: HashMap<&str, Vec<&Record>> = HashMap::new();
        let mut by_meaning: HashMap<Act, Vec<&Record>> = HashMap::new();
        let mut by_index = BTreeMap::new();
        for record in &dump.records {
            match &record.request_id {
                Some(id) => by_id.entry(id).or_default().push(record),
                None => by_meaning.entry(record.act.meaning()).or_default().push(record),
            }
            by_index.insert(record.index, record);
        }
        Self { dump, by_id, by_meaning, by_index }
    }

    /// Returns the records of a request: those with its id or, if there are none, records without an id of the same act. If the
    /// request was acknowledged, the text of such a record may have been erased since.
    pub(crate) fn records_of(&self, request_id: &str, case: &Case<'_>) -> Vec<&'a Record> {
        let meaning = || case.act.meaning();
        let erased = || self.by_meaning.get(&meaning().without_words());
        let found = self.by_id.get(request_id).or_else(|| self.by_meaning.get(&meaning()));
        let found = found.or_else(|| if case.acknowledged.is_empty() { None } else { erased() });
        found.cloned().unwrap_or_default()
    }

    /// Returns the first record with this id.
    pub(crate) fn has_id(&self, request_id: &str) -> Option<&'a Record> {
        self.by_id.get(request_id).map(|found| found[0])
    }

    pub(crate) fn at(&self, index: u64) -> Option<&'a Record> {
        self.by_index.get(&index).copied()
    }

    /// Returns the records from `first` to `last`, inclusive.
    pub(crate) fn between(&self, first: u64, last: u64) -> impl Iterator<Item = &'a Record> {
        let records = (first <= last).then(|| self.by_index.range(first..=last));
        records.into_iter().flatten().map(|(_, record)| *record)
    }

    /// Whether the dump covers `index`.
    pub(crate) fn reaches(&self, index: u64) -> bool {
        index > self.dump.after && index <= self.dump.upto
    }
}
