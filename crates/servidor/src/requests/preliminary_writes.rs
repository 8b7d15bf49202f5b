//! Logs the [`PreliminaryWrite`] of a request, and goes on with the request once that is applied.

use papo_access::PreliminaryWrite;
use papo_chat::replica::{Answer as Verdict, ClientRequest, Input, Replica, ReplicaRequest, RequestToken};
use papo_chat::reports::ReportWrite;
use papo_protocol::clock::Now;
use papo_protocol::wire::reply::Reason;
use papo_protocol::{Outcome, Refusal};

use super::reserve::Admission;
use super::{ClientRequests, Outgoing};
use crate::bugs::{BUG, contain};

/// How often one request may log the same preliminary write. Somebody may have undone the first one, but a third shows that it has no effect.
const MOST_REPEATS: usize = 2;

impl<B> ClientRequests<B> {
    /// The core answers under `answer_to`. If that is the request's own token, the request waits.
    ///
    /// Returns the answer to the request if the preliminary write has met a bug, or finds no room.
    pub(super) fn log_preliminary(
        &mut self,
        now: Now,
        replica: &mut Replica,
        token: RequestToken,
        answer_to: RequestToken,
        preliminary: PreliminaryWrite,
    ) -> Option<Outgoing<B>> {
        let pending = self.pending.get_mut(&token)?;
        pending.after_preliminary = (answer_to == token).then(|| preliminary.refusal.map_or(Ok(()), Err));
        let service = pending.request.service();
        let salt = self.submitter.salt();
        let write =
            || pending.request.preliminary_request(replica.chat(), preliminary, &pending.fallback, salt);
        let Ok(write) = contain("order", service, write) else {
            return self.answer(now, replica, token, Err(BUG));
        };
        if answer_to == token {
            if pending.preliminaries.iter().filter(|earlier| **earlier == write.payload).count()
                >= MOST_REPEATS
            {
                tracing::error!(%service, "a request keeps writing the same entry: report this bug");
                return self.answer(now, replica, token, Err(BUG));
            }
            let asked = (token, pending.deadline);
            match self.reserve.admit(now.instant, replica, &pending.request, &write, asked) {
                // It is small, and the write that follows it waits.
                Admission::Now | Admission::Later => {}
                Admission::Refused => return self.refuse_for_room(now, replica, token),
            }
            pending.preliminaries.push(write.payload.clone());
        }
        let request = ClientRequest::Write(Box::new(write));
        replica.handle(
            now,
            Input::Request(ReplicaRequest { token: answer_to, deadline: pending.deadline, request }),
        );
        None
    }

    /// Logs one write for the report of a hook. A report that has begun is finished whatever its quotas say.
    pub(super) fn log_report(
        &mut self,
        now: Now,
        replica: &mut Replica,
        token: RequestToken,
        write: ReportWrite,
    ) -> Option<Outgoing<B>> {
        let request = &self.pending.get(&token)?.request;
        let service = request.service();
        if !request.has_had_preliminary_write
            && let Some(refused) = self.refuse_beyond_quota(now, replica, token)
        {
            return Some(refused);
        }
        let is_online = |user| self.live.online.is_online(user, now.instant);
        match contain("order", service, || PreliminaryWrite::of_report(replica.chat(), write, &is_online)) {
            Ok(preliminary) => self.log_preliminary(now, replica, token, token, preliminary),
            Err(bug) => self.answer(now, replica, token, Err(bug)),
        }
    }

    pub(super) fn preliminary_decided(
        &mut self,
        now: Now,
        replica: &mut Replica,
        token: RequestToken,
        verdict: Verdict,
        next: Result<(), Refusal>,
    ) -> Option<Outgoing<B>> {
        let reason = match (verdict, next) {
            (Verdict::Written { outcome: Outcome::Refused(refusal), .. }, _)
            | (Verdict::Written { .. }, Err(refusal)) => refusal.into(),
            (Verdict::Written { .. }, Ok(())) => {
                self.pending.get_mut(&token)?.request.has_had_preliminary_write = true;
                return self.readable(now, replica, token);
            }
            _ => Reason::Unavailable,
        };
        self.answer(now, replica, token, Err(reason))
    }
}
