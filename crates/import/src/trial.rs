//! An empty chat in memory, into which a check restores a backup. It has the real rules, and keeps no messages.

use std::collections::BTreeMap;

use papo_chat::{ChatState, NameResolver, Supplements};
use papo_protocol::clock::{Lamport, WallTime};
use papo_protocol::log::{Bootstrap, ClusterId, Entry, Index, Name, Payload, RequestId, Salt};
use papo_protocol::operation::OperationReply;
use papo_protocol::wire::reply::{Answer, Failure as Refused, Reply, Status};
use papo_protocol::wire::request::{Body, Request};
use papo_protocol::{CLUSTER_VERSION, Operation, Outcome, Refusal};
use papo_service::Failure;

use crate::chat::Chat;

pub(crate) struct Trial {
    state: ChatState,
    time: WallTime,
    /// The entries that a restore reads again, to learn the ids of handles and of deleted accounts.
    kept: BTreeMap<Index, Entry>,
}

impl Trial {
    pub(crate) fn new() -> Self {
        let mut trial =
            Self { state: ChatState::default(), time: papo_service::wall_time(), kept: BTreeMap::new() };
        let bootstrap = Bootstrap {
            cluster: ClusterId(fastrand::u64(1..)),
            voters: Vec::new(),
            session_key: uuid::Uuid::new_v4().into_bytes().to_vec(),
            cluster_version: CLUSTER_VERSION,
        };
        trial.apply(None, None, Payload::Bootstrap(bootstrap)).expect("founding is never refused");
        trial
    }

    fn apply(
        &mut self,
        author: Option<&Name>,
        id: Option<String>,
        payload: Payload,
    ) -> Result<Index, Refusal> {
        let index = self.state.last_applied() + 1;
        let (author, payload) =
            NameResolver::default().resolve(&self.state, index, author, payload, Salt([1; 16]));
        let entry = Entry {
            index,
            epoch: 1,
            lamport: Lamport::new(index),
            time: self.time,
            author,
            is_authenticated: false,
            request_id: id.map(RequestId::Client),
            payload,
        };
        let result = self.state.apply(&entry);
        if let Outcome::Refused(refusal) = result.outcome {
            return Err(refusal);
        }
        if matches!(entry.payload.operation(), Some(Operation::SetHandle(_) | Operation::DeleteAccount(_))) {
            self.kept.insert(index, entry);
        }
        Ok(result.retry_of.unwrap_or(index))
    }

    fn answer(&mut self, request: &Request) -> Result<Reply, Failure> {
        // A servidor checks names and texts while it decodes them.
        let request = Request::decode(&request.encode()).map_err(|bad| Failure::failed(bad.to_string()))?;
        let service = request.service();
        let mut index = self.state.last_applied();
        let answer = match request.body {
            Body::Status => {
                Ok(Answer::Status(Box::new(Status { cluster_version: CLUSTER_VERSION, ..Status::default() })))
            }
            Body::Export { after, .. } => {
                let next = self.kept.get(&(after + 1)).cloned();
                Ok(Answer::Export(papo_chat::export_page(
                    &self.state,
                    next.as_slice(),
                    &Supplements::default(),
                    false,
                    index,
                )))
            }
            body => {
                let payload =
                    body.payload().ok_or_else(|| Failure::broken_invariant("a check answers no reads"))?;
                let written = self.apply(request.author.as_ref(), request.request_id, payload);
                index = written.unwrap_or(index);
                written.map(|_| Answer::Done(service, OperationReply::default()))
            }
        };
        let answer = answer.map_err(|refusal| Refused::new(service, refusal.into()));
        Ok(Reply { time: self.time, clock: Lamport::new(index), index, answer })
    }
}

impl Chat for Trial {
    fn in_flight(&self) -> usize {
        1
    }

    fn has_keys(&self) -> bool {
        true
    }

    fn activity(&self) -> &'static str {
        "trying a restore in memory"
    }

    fn replies(&mut self, requests: Vec<Request>) -> Vec<Result<Reply, Failure>> {
        requests.iter().map(|request| self.answer(request)).collect()
    }

    /// Without a reply, the records are sent one at a time.
    fn series(&mut self, _: &[Request]) -> Result<Vec<Index>, Failure> {
        Ok(Vec::new())
    }
}
