//! Hand-made evidence: the load of a drill, and the histories of the servidores.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use papo_client::operation::SendToChannel;
use papo_protocol::FileId;

use crate::audit::{Act, Entry, Event, FileContent, HistoryDump, Record, StateDigest};
use crate::evidence::Evidence;
use crate::judge::{CausedFault, Expectations, Proof, Restore, Trial, judge, judge_restored};
use crate::read_back::ReadBack;
use crate::watch::WatchReport;
use crate::{FailedRequest, LoadRecord, Timeline, Verdict};

pub(super) const CHANNEL: &str = "ensaio";
/// The last index.
const END: u64 = 100_000;
/// When the fault of each story happens.
pub(super) const FAULT: u64 = 1000;

/// Changes the history of a servidor.
type Corruption = Box<dyn Fn(&mut Vec<Record>)>;

/// A drill on three servidores. Times are in milliseconds.
pub(super) struct Story {
    entries: Vec<Entry>,
    records: Vec<Record>,
    pub(super) load: LoadRecord,
    pub(super) watched: WatchReport,
    pub(super) fault: Option<CausedFault>,
    pub(super) restore: Option<Restore>,
    pub(super) expectations: Expectations,
    pub(super) missing: Vec<String>,
    /// The last index of every servidor's log.
    pub(super) end: u64,
    /// Changes the history of the third servidor.
    pub(super) corrupt: Corruption,
    /// What each servidor gives for files.
    pub(super) files: [BTreeMap<FileId, Option<FileContent>>; 3],
    /// The files that each servidor calls lost.
    pub(super) lost_files: [BTreeSet<FileId>; 3],
}

/// The outcome of a message.
pub(super) enum Ends {
    Acknowledged(u64),
    Refused(u64),
    TurnedAway(u64),
    Silent(u64),
    Open,
}

fn publish(user: &str, message: &str) -> Act {
    Act::new(user, SendToChannel::new(CHANNEL.into(), message.into()))
}

pub(super) fn at(ms: u64) -> Duration {
    Duration::from_millis(ms)
}

impl Story {
    pub(super) fn new() -> Self {
        let load =
            LoadRecord { stopped: at(5000), speakers: ["ana".to_owned()].into(), ..LoadRecord::default() };
        Self {
            entries: Vec::new(),
            records: Vec::new(),
            load,
            watched: WatchReport::default(),
            fault: Some(CausedFault { at: at(FAULT), until: None, proof: seen(FAULT) }),
            restore: None,
            expectations: Expectations::default(),
            missing: Vec::new(),
            end: END,
            corrupt: Box::new(|_| {}),
            files: Default::default(),
            lost_files: Default::default(),
        }
    }

    /// Returns a story in which all is well. `ana` sends a message every 100 ms, except for a pause after the fault.
    pub(super) fn well(pause: u64) -> Self {
        let mut story = Self::new();
        for sent in (90..FAULT).step_by(100).chain((FAULT + pause - 50..5000).step_by(100)) {
            story.says("ana", sent, &Ends::Acknowledged(sent + 50), true);
        }
        story
    }

    /// Sends a message with this outcome, which is in the history if `present`. Returns its id.
    pub(super) fn says(&mut self, client: &str, sent: u64, ends: &Ends, present: bool) -> String {
        let id = format!("{client}-{sent}");
        let act = publish(client, &format!("{client} diz {sent}"));
        let attempted = Event::Attempted { request_id: id.clone(), act: act.clone(), replies_to: None };
        self.happens(client, sent, attempted);
        // The order of sending. Messages of the same millisecond differ by the first letter of their author.
        let index = sent * 10 + u64::from(client.as_bytes()[0] - b'a');
        let request_id = id.clone();
        let reason = "não".to_owned();
        match ends {
            Ends::Acknowledged(at) => self.happens(client, *at, Event::Acknowledged { request_id, index }),
            Ends::Refused(at) => self.happens(client, *at, Event::Refused { request_id, reason }),
            Ends::TurnedAway(at) => self.happens(client, *at, Event::TurnedAway { request_id, reason }),
            Ends::Silent(at) => {
                let reason = crate::notes::NO_ANSWER.to_owned();
                self.happens(client, *at, Event::Unknown { request_id, reason });
            }
            Ends::Open => {}
        }
        if present {
            self.records.push(Record {
                index,
                act,
                timestamp: format!("2026-11-23T12:00:{:02}.{:03}Z", sent / 1000, sent % 1000),
                clock: index,
                request_id: Some(id.clone()),
                rest: [].into_iter().collect(),
            });
        }
        id
    }

    /// Writes the last event of the ledger.
    pub(super) fn ends(&mut self, ms: u64) {
        self.happens("eva", ms, Event::CaughtUp { index: END });
    }

    pub(super) fn happens(&mut self, client: &str, ms: u64, event: Event) {
        self.entries.push(Entry { at: ms * 1000, client: client.to_owned(), event });
    }

    pub(super) fn fails(&mut self, when: u64, id: &str) {
        let failed = FailedRequest { at: at(when), request_id: id.to_owned(), reason: "não".to_owned() };
        self.load.failures.push(failed);
    }

    pub(super) fn judged(mut self) -> Evidence {
        self.entries.sort_by_key(|entry| entry.at);
        self.load.ledger = self.entries.into_iter().collect();
        self.records.sort_by_key(|record| record.index);
        self.records.retain(|record| record.index <= self.end);
        let mut read = ReadBack { missing: self.missing, ..ReadBack::default() };
        for (number, servidor) in ["s-0", "s-1", "s-2"].into_iter().enumerate() {
            let mut dump = HistoryDump::everything(servidor, 0);
            dump.upto = self.end;
            dump.records = self.records.clone();
            dump.files = self.files[number].clone();
            dump.lost_files = self.lost_files[number].clone();
            if number == 2 {
                (self.corrupt)(&mut dump.records);
            }
            read.histories.push(dump);
            let servidor = servidor.to_owned();
            read.digests.push(StateDigest { servidor, applied: self.end, digest: "ab".to_owned() });
        }
        let timeline = Timeline::start();
        let trial = Trial {
            drill: "a-story",
            timeline: &timeline,
            load: &self.load,
            watched: &self.watched,
            read: &read,
            fault: self.fault.as_ref(),
            expectations: &self.expectations,
            not_undone: &[],
        };
        let judgement = self.restore.map_or_else(|| judge(&trial), |restore| judge_restored(&trial, restore));
        assert_eq!(judgement.fates.len() as u64, judgement.evidence.messages.attempted);
        judgement.evidence
    }
}

pub(super) fn seen(ms: u64) -> Proof {
    Proof::Seen { at: at(ms), how: "it was seen".to_owned() }
}

#[track_caller]
pub(super) fn assert_passes(evidence: &Evidence) {
    assert_eq!(evidence.verdict, Verdict::Pass, "{:#?}", evidence.because);
    assert!(evidence.broken.is_empty() && !evidence.because.is_empty());
}

#[track_caller]
pub(super) fn assert_fails(evidence: &Evidence, promise: &str) {
    assert_eq!(evidence.verdict, Verdict::Fail, "{:#?}", evidence.because);
    assert!(evidence.broken.iter().any(|broken| broken.promise == promise), "{:#?}", evidence.broken);
    assert!(evidence.because.iter().any(|why| why.starts_with(promise)), "{:#?}", evidence.because);
}

#[track_caller]
pub(super) fn assert_unknown(evidence: &Evidence, why: &str) {
    assert_eq!(evidence.verdict, Verdict::Unknown, "{:#?}", evidence.because);
    assert!(evidence.broken.is_empty(), "{:#?}", evidence.broken);
    assert!(evidence.because.iter().any(|because| because.contains(why)), "{:#?}", evidence.because);
}
