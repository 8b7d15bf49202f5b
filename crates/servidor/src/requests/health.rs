//! Answers the service `cluster`, with the report of a [survey](crate::workers::HealthSurveys).

use papo_access::Step;
use papo_chat::replica::{Replica, RequestToken};
use papo_protocol::clock::Now;
use papo_protocol::query::{Query, QueryReply};
use papo_protocol::wire::request::{Body, Request};

use super::{ClientRequests, Outgoing, Pending, answers};
use crate::bugs::{BUG, contain};

pub(super) const fn is_asked_by(request: &Request) -> bool {
    matches!(request.body, Body::Read(Query::ClusterHealth(_)))
}

impl<B> ClientRequests<B> {
    /// Answers an administrator with a fresh report, or lets the request wait for one.
    pub(super) fn tell_health(
        &mut self,
        now: Now,
        replica: &Replica,
        token: RequestToken,
    ) -> Option<Outgoing<B>> {
        let mut report = self.workers.surveys.report_or_wait(now, replica, token)?.clone();
        // The asker's right may have been withdrawn elsewhere.
        if !self.knows_rights(now, replica) {
            papo_status::withhold(&mut report);
        }
        self.answer(now, replica, token, Ok(QueryReply::ClusterHealth(Box::new(report)).into()))
    }

    /// Whether this servidor would have heard if somebody had lost a right.
    pub(super) fn knows_rights(&self, now: Now, replica: &Replica) -> bool {
        self.about.is_serving && replica.trusted_time(now).is_some()
    }

    /// Answers those whom this servidor last knew as administrators, because they need the report most when there is no majority.
    pub(super) fn tell_health_alone(
        &mut self,
        now: Now,
        replica: &Replica,
        token: RequestToken,
    ) -> Option<Outgoing<B>> {
        let moment = self.moment(now, replica, None);
        let chat = replica.chat();
        let request = &mut self.pending.get_mut(&token)?.request;
        let is_behind_asker = chat.last_applied() < request.seen;
        let Ok(step) = contain("check", request.service(), || request.step(chat, &moment)) else {
            return self.answer(now, replica, token, Err(BUG));
        };
        if let Ok(Step::Query(query)) = step {
            let user = request.authenticated_user;
            match self.plan(now, replica, &query, user) {
                Ok(_) => return self.tell_health(now, replica, token),
                Err(reason) if reason == BUG || !is_behind_asker => {
                    return self.answer(now, replica, token, Err(reason));
                }
                Err(_) => {}
            }
        }
        // The session or the role may be newer than this servidor's log, and a refused session would log its user out.
        let Pending { origin, request, .. } = self.pending.remove(&token)?;
        self.elsewhere(now, replica, origin, request.service(), false)
    }

    /// Ends the survey if it is over, and answers the requests that waited for it. Their rights are checked again.
    pub(super) fn finish_survey(&mut self, now: Now, replica: &mut Replica) -> Vec<Outgoing<B>> {
        let own_status = || answers::full_status(now, replica, &self.live, &self.about);
        let Some((waiting, report)) = self.workers.surveys.finish(now, replica, own_status) else {
            return Vec::new();
        };
        let Some(report) = report else {
            return waiting
                .into_iter()
                .filter_map(|token| self.answer(now, replica, token, Err(BUG)))
                .collect();
        };
        self.about.elections.learn(&report.elections);
        waiting.into_iter().filter_map(|token| self.readable(now, replica, token)).collect()
    }
}
