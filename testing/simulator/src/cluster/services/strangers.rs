//! Requests that come from no client session: tools, operators and servidores of the old system ask a servidor directly. Others
//! send too many requests, or malformed ones, directly or through a broker.

use papo_client::operation::Join;
use papo_protocol::clock::{Lamport, WallTime};
use papo_protocol::log::{ErasableData, Name};
use papo_protocol::operation::Field;
use papo_protocol::query::{Channels, QueryReply, Users};
use papo_protocol::wire::envelope::{Dispatch, ToServidor, Trust};
use papo_protocol::wire::limits::PAGE_ITEMS;
use papo_protocol::wire::reply::{Answer, Reply};
use papo_protocol::wire::request::{Body, Conversation, PageRange, Request};
use papo_protocol::wire::{admin, names, peer};
use papo_protocol::{Operation, Record};
use papo_transport::Frames;

use super::people::CHANNELS;
use super::{ServiceEvent, Side};
use crate::checks::{broken, require};
use crate::cluster::node::Incoming;
use crate::cluster::{Cluster, uploads};
use crate::coverage::Happening;

/// The identity of strangers at a broker. No person has it.
pub(super) const STRANGER: u8 = 0xff;

/// A byte that starts no valid message.
const NONSENSE: u8 = 0xc1;

impl Cluster {
    /// Sends a random request and waits for no answer.
    pub(super) fn stranger_asks(&mut self) {
        let node = self.rng.usize(..self.nodes.len());
        let body = match self.rng.u8(..16) {
            0 => return self.stranger_asks_broker(),
            1 => vec![vec![NONSENSE]],
            2 => vec![Vec::new(); 2],
            3 | 4 => vec![self.operators_request()],
            5 => vec![peer::PeerRequest::Clock.encode(WallTime::UNIX_EPOCH, Lamport::default())],
            6 => {
                let rank = self.rng.u64(..4);
                vec![peer::PeerRequest::Election { rank }.encode(WallTime::UNIX_EPOCH, Lamport::default())]
            }
            _ => vec![self.readers_request()],
        };
        // Sometimes more than the disk is given at a time, or more than may wait for it.
        let times = match self.rng.u8(..100) {
            0 => 1_200,
            1..5 => 100,
            _ => 1,
        };
        for _ in 0..times {
            self.deliver(node, Incoming::Direct { body: body.clone() });
        }
        if times > 1 {
            self.late_request(node);
        }
    }

    /// Sends a read that a broker has kept for so long that its client is about to give up.
    fn late_request(&mut self, node: usize) {
        let broker = self.rng.usize(..2);
        let life = self.services_mut().brokers[broker].life;
        let (ticket, counter) = (u64::MAX, u64::MAX);
        let dispatch =
            Dispatch { ticket, incarnation: 0, counter, seen: 0, deadline_ms: 1, trust: Trust::None };
        let payload = Request::new(Body::Export { after: 0, limit: 1 }).encode();
        let mut frames = Frames::new();
        ToServidor::Dispatch { dispatch, payload }.append_to(&mut frames);
        self.deliver(node, Incoming::Dispatch { broker: (broker, life), frames });
    }

    fn stranger_asks_broker(&mut self) {
        let broker = self.rng.usize(..2);
        let life = self.services_mut().brokers[broker].life;
        let frames = vec![vec![STRANGER], Vec::new(), vec![NONSENSE]];
        self.soon(ServiceEvent::AtBroker { broker, life, side: Side::Clients, frames });
    }

    /// Returns an operator's request that changes nothing: the plan decides who joins and leaves.
    fn operators_request(&mut self) -> Vec<u8> {
        let change = match self.rng.u8(..3) {
            0 => None,
            1 => Some(admin::Change::Admit("no name of a servidor".to_owned())),
            _ => Some(admin::Change::Dismiss("nobody".to_owned())),
        };
        let request = change.map_or(admin::AdminRequest::Members, |change| admin::AdminRequest::Change {
            request_id: format!("operator{}", self.token()),
            change,
        });
        request.encode(WallTime::UNIX_EPOCH, Lamport::default())
    }

    fn readers_request(&mut self) -> Vec<u8> {
        if let Some(query) =
            uploads::draw_read(&mut self.rng, &self.reference_log).filter(|_| self.rng.u8(..4) == 0)
        {
            return Request::new(Body::Read(query)).encode();
        }
        let channel = || names::refer(CHANNELS[0]).expect("it is a name");
        let (one, other) = (self.rng.u64(..50), self.rng.u64(..50));
        let page = match self.rng.u8(..4) {
            0 => PageRange::Newest,
            1 => PageRange::Before(one),
            2 => PageRange::After(one),
            _ => PageRange::Between { after: one, before: other },
        };
        let limit = if self.rng.bool() { PAGE_ITEMS } else { self.rng.usize(1..20) };
        let body = match self.rng.u8(..8) {
            0 => Body::Status,
            1 => Body::Export { after: one, limit },
            2 => Body::read(Users {}),
            3 => Body::read(Channels {}),
            4 => return self.with_session(Body::Write(Join { channel: channel().into() }.into())).encode(),
            5 => return self.with_session(Body::sync(0, None, limit)).encode(),
            _ => Body::history(Conversation::Channel(channel()), page, limit),
        };
        Request::new(body).encode()
    }

    /// Adds the session of a person, who may not be logged in yet.
    fn with_session(&mut self, body: Body) -> Request {
        let saved = self.services_mut().people[0].saved().unwrap_or_default();
        Request { author: names::refer(&saved.user).ok(), session: Some(saved.token), ..Request::new(body) }
    }

    /// Handles a request that was sent to the servidor itself.
    pub(in crate::cluster) fn takes_direct(&mut self, node: usize, envelope: Frames, body: &[Vec<u8>]) {
        let process = &mut self.nodes[node];
        let (now, generation) = (process.clocks.read(self.now), process.generation);
        let services = self.services.as_mut().expect("strangers are among them");
        let replica = process.replica.as_mut().expect("it runs");
        let requests = services.requests.of(node, generation);
        let answer = requests.asked_directly(now, replica, envelope, body);
        self.send_answer(node, answer);
    }

    /// Checks that the answer to a direct request can be decoded, and contains nothing that the servidor knows to be erased.
    pub(super) fn check_told(&mut self, node: usize, payload: &[u8]) {
        match admin::AdminReply::decode(payload) {
            Ok(admin::AdminReply::Refused(_)) => return self.coverage.count(Happening::ToldNothing),
            Err(_) if peer::PeerReply::decode(payload).is_err() => {}
            _ => return self.coverage.count(Happening::AskedItself),
        }
        let reply = Reply::decode(payload).expect("servidores answer in sentences");
        let told: Vec<Record> = match reply.answer {
            Ok(Answer::Export(page)) => page.entries,
            Ok(Answer::History(page)) => page.messages.into_iter().map(|message| message.record).collect(),
            Ok(Answer::Sync(page)) => page.messages.into_iter().map(|message| message.record).collect(),
            Ok(Answer::Read(QueryReply::DescribeFile(_) | QueryReply::Download(_))) => {
                return require(broken("P13 private", "a file was given to somebody without a session"));
            }
            Ok(_) => return self.coverage.count(Happening::AskedItself),
            Err(_) => return self.coverage.count(Happening::ToldNothing),
        };
        self.coverage.count(Happening::AskedItself);
        self.reference_log.check_erased(&self.nodes[node].name, reply.index, |what| {
            let of = |record: &&Record| record.index == what.index();
            told.iter().find(of).is_some_and(|record| match what {
                ErasableData::Text(index) => record.operation.clone().fields_mut().iter().any(|field| {
                    // An edited message has the text of its last edit.
                    let Field::Text(_, text) = field else { return false };
                    let is_scheduled = matches!(record.operation, Operation::ScheduleMessage(_));
                    text.as_str()
                        .is_some_and(|text| is_scheduled || self.reference_log.was_written(index, text))
                }),
                ErasableData::Name(_) => record.from != Name::DELETED_USER,
                // No record of a deleted channel is shown. That of an ended handle is, without its name.
                ErasableData::ChannelName(_) => match &record.operation {
                    Operation::SetHandle(set) => {
                        set.handle.iter().any(|it| it.display() != Name::DELETED_USER)
                    }
                    _ => true,
                },
            })
        });
    }
}
