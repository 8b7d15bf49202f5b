//! A chat that keeps every promise, and is simple enough to be obviously correct: its log is one list. Tests let people talk in
//! it, and then corrupt the observer's ledger or a servidor's history.

use papo_protocol::operation::{CreateChannel, Login, SendMessage, SendToChannel};
use papo_verify::audit::{
    Act, Entry, Event, Evidence, HistoryDump, Ledger, Record, Report, StateDigest, Topic, audit,
};

/// The people. From the start, each follows `geral` and all private messages to them.
pub(crate) const PEOPLE: [&str; 3] = ["ana", "bia", "caio"];

/// The evidence of one run: one observer, three servidores.
#[derive(Clone, Debug)]
pub(crate) struct Run {
    pub(crate) ledger: Ledger,
    pub(crate) histories: Vec<HistoryDump>,
    pub(crate) digests: Vec<StateDigest>,
    at: u64,
    next_id: u64,
}

impl Run {
    /// Returns a run in which everybody has logged in and follows `geral`.
    pub(crate) fn begin() -> Self {
        let histories = (1..=3).map(|n| HistoryDump::everything(format!("servidor-{n}"), 0)).collect();
        let mut run = Self { ledger: Ledger::default(), histories, digests: Vec::new(), at: 0, next_id: 1 };
        for user in PEOPLE {
            run.write(user, &login(user));
        }
        run.write("ana", &create("ana", "geral"));
        for user in PEOPLE {
            run.note(user, Event::Follows { topic: geral(), after: 0 });
            for other in PEOPLE {
                run.note(user, Event::Follows { topic: from_to(other, user), after: 0 });
            }
        }
        run
    }

    /// The last index of the log.
    pub(crate) fn last(&self) -> u64 {
        self.histories[0].upto
    }

    /// Records an event of a client, one millisecond after the previous event.
    pub(crate) fn note(&mut self, client: &str, event: Event) {
        self.at += 1_000;
        self.ledger.push(Entry { at: self.at, client: client.into(), event });
    }

    pub(crate) fn now(&self) -> u64 {
        self.at
    }

    pub(crate) fn fresh_id(&mut self) -> String {
        self.next_id += 1;
        format!("r{}", self.next_id)
    }

    pub(crate) fn attempt(&mut self, client: &str, id: &str, act: &Act) {
        let attempted = Event::Attempted { request_id: id.into(), act: act.clone(), replies_to: None };
        self.note(client, attempted);
    }

    /// Orders an act and applies it on all servidores. Now and then it leaves an index out, like an entry that has no record.
    pub(crate) fn order(&mut self, id: &str, act: &Act) -> u64 {
        let index = self.last() + 1 + u64::from(self.last().is_multiple_of(5));
        let record = Record {
            index,
            act: act.clone(),
            timestamp: format!("2025-11-03T21:{:02}:{:02}.{index:06}Z", index / 60 % 60, index % 60),
            clock: index * 2,
            request_id: Some(id.into()),
            rest: serde_json::Map::new(),
        };
        for history in &mut self.histories {
            history.records.push(record.clone());
            history.upto = index;
        }
        index
    }

    /// Sends a request that succeeds at once. Returns its id and index.
    pub(crate) fn write(&mut self, client: &str, act: &Act) -> (String, u64) {
        let id = self.fresh_id();
        self.attempt(client, &id, act);
        let index = self.order(&id, act);
        self.note(client, Event::Acknowledged { request_id: id.clone(), index });
        (id, index)
    }

    /// `client` says something new in `geral`. It is acknowledged, and shown to everybody.
    pub(crate) fn say(&mut self, client: &str) -> (String, u64) {
        let (id, index) = self.write(client, &publish(client, &format!("message {}", self.next_id + 1)));
        for user in PEOPLE {
            self.show(user, geral(), index, &id);
        }
        (id, index)
    }

    /// `src` says something new to `dst` in private. It is acknowledged and shown.
    pub(crate) fn whisper(&mut self, src: &str, dst: &str) -> (String, u64) {
        let message = format!("secret {}", self.next_id + 1);
        let (id, index) = self.write(src, &private(src, dst, &message));
        self.show(dst, from_to(src, dst), index, &id);
        (id, index)
    }

    pub(crate) fn show(&mut self, client: &str, topic: Topic, index: u64, id: &str) {
        self.note(client, Event::Shown { topic, index, request_id: Some(id.into()) });
    }

    /// `client` reads the newest page of `geral`, with at most `limit` messages.
    pub(crate) fn read_page(&mut self, client: &str, limit: usize) {
        let all = self.histories[0].records.iter().filter(|record| record.act.is_in(&geral()));
        let all: Vec<u64> = all.map(|record| record.index).collect();
        let messages = all[all.len().saturating_sub(limit)..].to_vec();
        let page = Event::Page {
            topic: geral(),
            asked: self.at,
            seen: 0,
            index: self.last(),
            newest: true,
            messages,
        };
        self.note(client, page);
    }

    pub(crate) fn catch_up(&mut self) {
        for user in PEOPLE {
            self.note(user, Event::CaughtUp { index: self.last() });
        }
    }

    pub(crate) fn audit(&self) -> Report {
        audit(&self.evidence())
    }

    pub(crate) fn evidence(&self) -> Evidence<'_> {
        Evidence {
            ledgers: std::slice::from_ref(&self.ledger),
            histories: &self.histories,
            digests: &self.digests,
        }
    }

    /// Changes the ledger. `change` returns the new entry, or `None` to remove it.
    pub(crate) fn rewrite(&mut self, change: impl FnMut(Entry) -> Option<Entry>) {
        self.ledger = self.ledger.entries().iter().cloned().filter_map(change).collect();
    }
}

pub(crate) fn geral() -> Topic {
    Topic::Channel("geral".into())
}

pub(crate) fn from_to(user: &str, other: &str) -> Topic {
    Topic::Private(user.into(), other.into())
}

pub(crate) fn login(user: &str) -> Act {
    Act::new(user, Login::default())
}

pub(crate) fn create(user: &str, channel: &str) -> Act {
    Act::new(user, CreateChannel { private: false, channel: channel.into() })
}

pub(crate) fn publish(user: &str, message: &str) -> Act {
    Act::new(user, SendToChannel::new("geral".into(), message.into()))
}

pub(crate) fn private(user: &str, dst: &str, message: &str) -> Act {
    Act::new(user, SendMessage::new(dst.into(), message.into()))
}
