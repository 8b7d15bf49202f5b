//! Requests on the port for servidores: from servidores of the old system, from operators, and from clients that read without a
//! broker. They are answered from the local state, even while this servidor does not serve.

use std::time::Duration;

use papo_access::{Received, Route};
use papo_chat::replica::Replica;
use papo_protocol::clock::Now;
use papo_protocol::log::RequestId;
use papo_protocol::wire::reply::{Failure, Reason};
use papo_protocol::wire::request::{BadRequest, Body};
use papo_protocol::wire::{admin, peer};
use papo_transport::Frames;

use super::{ClientRequests, Origin, Outgoing, Pending, audit};
use crate::bugs::{BUG, decode_request, decoding};
use crate::workers::OperatorReply;

/// How long a direct request may wait for the disk. Such requests carry no deadline.
pub(super) const PATIENCE: Duration = Duration::from_secs(15);

impl<B> From<OperatorReply> for Outgoing<B> {
    fn from(OperatorReply { envelope, payload }: OperatorReply) -> Self {
        Self::Direct { envelope, payload }
    }
}

impl<B> ClientRequests<B> {
    /// Handles a direct request. `envelope` holds the routing frames of the request, `body` the frames after them.
    pub fn asked_directly(
        &mut self,
        now: Now,
        replica: &mut Replica,
        envelope: Frames,
        body: &[Vec<u8>],
    ) -> Option<Outgoing<B>> {
        let [payload] = body else {
            return Some(self.refuse(now, replica, Origin::Direct { envelope }, &BadRequest::frames()));
        };
        if let Some(Ok((request, clock))) = decoding(|| admin::AdminRequest::decode(payload)) {
            self.submitter.receive_clock(clock);
            audit::tell_of_operator(&request);
            let cx = &mut self.submitter.at(now, replica);
            return self.workers.members.ask(cx, &self.about, envelope, request).map(Outgoing::from);
        }
        if let Some(Ok((request, clock))) = decoding(|| peer::PeerRequest::decode(payload)) {
            self.submitter.receive_clock(clock);
            return Some(self.asked_by_peer(now, replica, envelope, request));
        }
        let Some(decoded) = decode_request(payload) else {
            let failure = Failure::new(None, BUG);
            return Some(self.reply(now, replica, Origin::Direct { envelope }, Err(failure), None));
        };
        match decoded {
            Ok(request) => self.asked_by_operator(now, replica, envelope, request),
            Err(bad) => Some(self.refuse(now, replica, Origin::Direct { envelope }, &bad)),
        }
    }

    fn asked_by_peer(
        &mut self,
        now: Now,
        replica: &Replica,
        envelope: Frames,
        request: peer::PeerRequest,
    ) -> Outgoing<B> {
        let reply = match request {
            peer::PeerRequest::Clock => peer::PeerReply::Clock { time: replica.agreed_time(now) },
            peer::PeerRequest::Election { rank } if replica.would_campaign_against(rank) => {
                peer::PeerReply::Election
            }
            peer::PeerRequest::Election { .. } => peer::PeerReply::NoElection,
        };
        let (time, clock) = self.stamps(now, replica);
        Outgoing::Direct { envelope, payload: reply.encode(time, clock) }
    }

    fn asked_by_operator(
        &mut self,
        now: Now,
        replica: &mut Replica,
        envelope: Frames,
        mut request: Received,
    ) -> Option<Outgoing<B>> {
        request.arrive(replica.chat(), Route { trust: None, flag: self.registration });
        self.submitter.receive_clock(request.clock);
        let (origin, service) = (Origin::Direct { envelope }, request.service());
        // Brokers cannot tell an operator from a service, and without an id, different requests would count as one.
        let is_operators = matches!(&request.body, Body::Write(it) if it.may_be_operators());
        if service.is_write() && !(is_operators && request.request_id.is_some()) {
            let failure = Failure::explained(service, Reason::BadRequest, "Escreva pelo broker.");
            return Some(self.reply(now, replica, origin, Err(failure), None));
        }
        let token = self.submitter.token();
        let fallback = RequestId::Broker { incarnation: 0, counter: 0 };
        let deadline = now.instant + PATIENCE;
        self.pending.insert(token, Pending::new(origin, request, fallback, deadline));
        self.readable(now, replica, token)
    }
}
