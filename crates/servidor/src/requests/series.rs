//! Orders a [series](papo_protocol::wire::series) of imported records.
//!
//! Its writes go to the core in one turn and with one deadline. The core forwards writes in the order of their arrival, and
//! the coordinator skips none. So whatever fails, and however often the series is sent, the log has a beginning of it.

use std::collections::BTreeMap;
use std::time::Duration;

use papo_access::{Received, Route, Step};
use papo_chat::replica::{Answer as Verdict, ClientRequest, Input, Replica, ReplicaRequest, RequestToken};
use papo_protocol::clock::Now;
use papo_protocol::log::{Index, RequestId, WriteRequest};
use papo_protocol::wire::envelope::Dispatch;
use papo_protocol::wire::request::Body;
use papo_protocol::wire::{Service, series};
use papo_protocol::{Operation, Outcome};

use super::reserve::Admission;
use super::{ClientRequests, Origin, Outgoing};
use crate::bugs::{contain, decode_request};

/// How many writes of all series may wait for the core. A broker counts a series as one request, so its limits alone would not
/// leave room for other writes.
const MOST_WAITING: usize = 1024;

/// The series that wait for the core, by their first token. The other tokens follow it.
pub(super) type Waiting<B> = BTreeMap<RequestToken, Series<B>>;

#[derive(Debug)]
pub(super) struct Series<B> {
    origin: Origin<B>,
    /// For each write its service, and what the reply says once its outcome is known.
    writes: Vec<(Service, Option<Index>)>,
    /// How many of them the core has not answered.
    open: usize,
}

impl<B> ClientRequests<B> {
    /// Submits the requests up to the first that needs more than that. Returns the answer if there is none.
    pub(super) fn order_series(
        &mut self,
        now: Now,
        replica: &mut Replica,
        origin: Origin<B>,
        dispatch: &Dispatch,
        requests: &[&[u8]],
    ) -> Option<Outgoing<B>> {
        // Any input brings the core up to date. Otherwise it might turn the first write away, and then accept the second.
        let unused = self.submitter.token();
        replica.handle(now, Input::CancelRequest(unused));
        let deadline = now.instant + Duration::from_millis(dispatch.deadline_ms.into());
        let (first, mut writes) = (unused + 1, Vec::new());
        let waiting: usize = self.series.values().map(|series| series.open).sum();
        for payload in requests.iter().take(MOST_WAITING.saturating_sub(waiting)) {
            let Some((received, write)) = self.write_of(now, replica, dispatch, payload) else { break };
            let token = self.submitter.token();
            if self.reserve.admit(now.instant, replica, &received, &write, (token, deadline))
                != Admission::Now
            {
                break;
            }
            let request = ClientRequest::Write(Box::new(write));
            replica.handle(now, Input::Request(ReplicaRequest { token, deadline, request }));
            writes.push((received.service(), None));
        }
        let series = Series { origin, open: writes.len(), writes };
        if series.open == 0 {
            return Some(self.answer_series(now, replica, series));
        }
        self.transfers.note_write(now.instant);
        self.series.insert(first, series);
        None
    }

    /// Returns the write of an imported record, if it can be ordered at once. One that meets a bug is sent again alone, and refused then.
    fn write_of(
        &mut self,
        now: Now,
        replica: &Replica,
        dispatch: &Dispatch,
        payload: &[u8],
    ) -> Option<(Received, WriteRequest)> {
        let (chat, mut request) = (replica.chat(), decode_request(payload)?.ok()?);
        request.arrive(chat, Route { trust: Some(dispatch.trust), flag: self.registration });
        let id = RequestId::Client(request.request_id.clone()?);
        let service = request.service();
        let moment = self.moment(now, replica, None);
        let is_ready = || {
            matches!(request.body, Body::Import { .. } | Body::Restore(_))
                && !request.body.operation().is_some_and(Operation::is_upload)
                && chat.last_applied() >= request.seen.max(dispatch.seen)
                && !request.lacks_key()
                && request.step(chat, &moment) == Ok(Step::Order)
        };
        if !contain("check", service, is_ready).ok()? || !self.budget.admits(now.instant, chat, &request, &id)
        {
            return None;
        }
        let salt = self.submitter.salt();
        let write =
            contain("order", service, || request.write_request(chat, &id, salt, &|_| false)).ok()??;
        (write.payload.required_version() <= chat.cluster.cluster_version()).then_some((request, write))
    }

    /// Notes the core's answer, if it is to a write of a series. Returns the answer to the series after its last write.
    pub(super) fn series_decided(
        &mut self,
        now: Now,
        replica: &Replica,
        token: RequestToken,
        verdict: Verdict,
    ) -> Option<Outgoing<B>> {
        let (&first, series) = self.series.range_mut(..=token).next_back()?;
        let (service, index) = series.writes.get_mut(usize::try_from(token - first).ok()?)?;
        *index = match verdict {
            Verdict::Written { outcome: Outcome::Done, index } => {
                self.metrics.answered(*service, "ok");
                Some(index)
            }
            Verdict::Written { .. } | Verdict::IdReused => Some(0),
            _ => None,
        };
        series.open -= 1;
        if series.open > 0 {
            return None;
        }
        let series = self.series.remove(&first)?;
        Some(self.answer_series(now, replica, series))
    }

    fn answer_series(&mut self, now: Now, replica: &Replica, series: Series<B>) -> Outgoing<B> {
        let indices: Vec<Index> = series.writes.iter().map_while(|(_, index)| *index).collect();
        let (time, clock) = self.stamps(now, replica);
        self.outgoing(
            series.origin,
            replica.chat().last_applied(),
            series::encode_reply(&indices, time, clock),
        )
    }
}
