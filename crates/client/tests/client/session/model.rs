//! A minimal chat: a log, replicas that lag behind, and a network that loses, repeats, delays and reorders messages.

use std::collections::BTreeMap;
use std::sync::Arc;

use papo_client::operation::OperationReply;
use papo_client::session::CallId;
use papo_client::{ConversationName, Operation, Record};
use papo_protocol::clock::{Lamport, WallTime};
use papo_protocol::query::{Query, Sync};
use papo_protocol::wire::reply::{Answer, Failure, Message, Reason, Reply, SyncPage};
use papo_protocol::wire::request::{Body, Request};

use crate::session::harness::{message, publish, topics};

/// A message from the network to the session.
#[derive(Clone, Debug)]
#[allow(clippy::large_enum_variant, reason = "a test has few packets")]
pub(crate) enum Packet {
    Answer(CallId, Reply),
    Delivery(Arc<Record>, u64),
    Tip(ConversationName, u64),
}

/// The log. Entry 1 is at position 0.
#[derive(Default)]
pub(crate) struct Chat {
    log: Vec<Arc<Record>>,
    done: BTreeMap<String, u64>,
}

pub(crate) const USER: &str = "ana";

impl Chat {
    pub(crate) fn index(&self) -> u64 {
        self.log.len() as u64
    }

    /// Publishes a message from another user.
    pub(crate) fn say(&mut self, from: &str, to: ConversationName) -> (Arc<Record>, u64) {
        let operation = match to {
            ConversationName::Channel(channel) => publish(&channel, "oi").into(),
            ConversationName::User(user) => message(&user, "oi").into(),
        };
        self.write(from, operation, None)
    }

    /// Appends a record. Returns the index of the one before it in the same conversation.
    fn write(&mut self, from: &str, operation: Operation, request_id: Option<&str>) -> (Arc<Record>, u64) {
        let index = self.index() + 1;
        let record = Arc::new(Record {
            index,
            time: WallTime::UNIX_EPOCH,
            clock: Lamport::new(index),
            from: from.to_owned(),
            operation,
            request_id: request_id.map(str::to_owned),
        });
        let previous = self.log.iter().rfind(|earlier| earlier.conversation() == record.conversation());
        let previous = previous.map_or(0, |record| record.index);
        self.log.push(Arc::clone(&record));
        (record, previous)
    }

    /// The visible records.
    pub(crate) fn seen(&self) -> impl Iterator<Item = (ConversationName, &Arc<Record>)> {
        self.log.iter().filter_map(|record| Some((record.conversation()?, record)))
    }

    /// How often a request took effect.
    pub(crate) fn effects(&self, request: &str) -> usize {
        self.log.iter().filter(|record| record.request_id.as_deref() == Some(request)).count()
    }

    /// Executes a request at a replica that is `lag` entries behind, but never behind what the client has seen.
    pub(crate) fn serve(&mut self, request: &Request, lag: u64) -> (Reply, Option<(Arc<Record>, u64)>) {
        let mut published = None;
        let mut index = self.index().saturating_sub(lag).max(request.seen);
        let answer = match &request.body {
            Body::Write(operation) => {
                let id = request.request_id.as_deref().expect("every write has an id");
                if !self.done.contains_key(id) {
                    let written = self.write(USER, operation.clone(), Some(id));
                    published = Some(written).filter(|(record, _)| record.conversation().is_some());
                    self.done.insert(id.to_owned(), self.index());
                }
                index = self.done[id];
                let channel = if let Operation::Join(join) = operation {
                    Some(join.channel.display().to_owned())
                } else {
                    None
                };
                let done = OperationReply {
                    session: Some("token".to_owned()),
                    channel,
                    ..OperationReply::default()
                };
                Ok(Answer::Done(request.service(), done))
            }
            _ if request.seen > self.index() => Err(Failure::new(request.service(), Reason::Ahead)),
            Body::Read(Query::Sync(Sync { since, .. })) => Ok(Answer::Sync(self.page(*since, index))),
            other => panic!("the model has no {other:?}"),
        };
        (Reply { time: WallTime::UNIX_EPOCH, clock: Lamport::new(index), index, answer }, published)
    }

    fn page(&self, since: u64, index: u64) -> SyncPage {
        const MOST: usize = 5;
        let mut channels = Vec::new();
        for record in &self.log[..index as usize] {
            match &record.operation {
                Operation::Join(join) => channels.push(join.channel.display().to_owned()),
                Operation::Leave(leave) => channels.retain(|channel| channel != leave.channel.display()),
                _ => {}
            }
        }
        channels.sort();
        channels.dedup();
        let concerns = |to: &ConversationName, from: &str| match to {
            ConversationName::Channel(channel) => channels.contains(channel),
            ConversationName::User(user) => user == USER || from == USER,
        };
        let missed = self.seen().filter(|(_, record)| record.index > since && record.index <= index);
        let mut messages: Vec<_> = missed
            .filter(|(to, record)| concerns(to, &record.from))
            .map(|(_, record)| Message { record: (**record).clone(), previous: None })
            .collect();
        let more = messages.len() > MOST;
        messages.truncate(MOST);
        let upto = if more { messages[MOST - 1].record.index } else { index.max(since) };
        SyncPage { messages, more, restored: None, upto, channels: topics(channels), inbox: None }
    }
}
