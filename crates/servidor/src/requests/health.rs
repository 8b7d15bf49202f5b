//! The service `cluster`. This servidor asks the others for their status, as `papo status` does, and all who ask at about the same
//! time share that survey. Nothing is asked while nobody wants to know.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use papo_access::Step;
use papo_core::chat::query::{ClusterHealth, HealthReport, Query, QueryReply};
use papo_core::clock::{Instant, Now};
use papo_core::replica::{Replica, RequestToken};
use papo_service::Activity;
use papo_wire::reply::{Answer, Reply, Status};
use papo_wire::request::{Body, Request, Sender};

use super::{ClientRequests, Outgoing, Pending, answers};
use crate::bugs::{BUG, contain};

/// For how long a report is given out again.
const FRESH: Duration = Duration::from_millis(500);
/// How long a survey waits for a servidor that seems to run.
const PATIENCE: Duration = Duration::from_secs(1);

/// The last report, and the work on the next one.
#[derive(Debug, Default)]
pub(super) struct Health {
    last: Option<(Instant, HealthReport)>,
    survey: Option<Survey>,
}

#[derive(Debug)]
struct Survey {
    deadline: Instant,
    waiting: Vec<RequestToken>,
    /// The servidores to which the question has yet to be sent.
    unasked: Vec<String>,
    unanswered: BTreeSet<String>,
    answers: BTreeMap<String, Status>,
}

impl Survey {
    fn begin(now: Now, replica: &Replica) -> Self {
        let peers = running_peers(now, replica);
        Self {
            deadline: now.instant + PATIENCE,
            waiting: Vec::new(),
            unasked: peers.iter().cloned().collect(),
            unanswered: peers,
            answers: BTreeMap::new(),
        }
    }

    fn is_over(&self, now: Now, replica: &Replica) -> bool {
        now.instant >= self.deadline || self.unanswered.is_disjoint(&running_peers(now, replica))
    }
}

fn running_peers(now: Now, replica: &Replica) -> BTreeSet<String> {
    let peers = replica.status(now).peers.into_iter();
    peers.filter(|peer| peer.alive).map(|peer| peer.id.name).collect()
}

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
        let Some((_, report)) = self.health.last.as_ref().filter(|(made, _)| now.instant < *made + FRESH)
        else {
            self.health.survey.get_or_insert_with(|| Survey::begin(now, replica)).waiting.push(token);
            return None;
        };
        let mut report = report.clone();
        // The asker's right may have been withdrawn elsewhere. So it learns no places of the archive, and no ids of files.
        if !self.knows_rights(now, replica) {
            report.archives = None;
            report.needs_operator.retain(|problem| problem.place.is_none() && problem.files.is_empty());
            report.notes.clear();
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

    /// Returns the servidores that must be asked for their status. Pass their replies to [`ClientRequests::hear_status`].
    pub(crate) fn take_peers_to_ask(&mut self) -> Vec<String> {
        self.health.survey.as_mut().map(|survey| std::mem::take(&mut survey.unasked)).unwrap_or_default()
    }

    /// Notes the reply of another servidor.
    pub(crate) fn hear_status(&mut self, payload: &[u8]) {
        let Some(survey) = &mut self.health.survey else { return };
        let Ok(Reply { answer: Ok(Answer::Status(status)), .. }) = Reply::decode(payload) else { return };
        survey.unanswered.remove(&status.name);
        survey.answers.insert(status.name.clone(), *status);
    }

    /// Ends the survey if it is over, and answers the requests that waited for it. Their rights are checked again.
    pub(super) fn finish_survey(&mut self, now: Now, replica: &mut Replica) -> Vec<Outgoing<B>> {
        let Some(mut survey) = self.health.survey.take_if(|survey| survey.is_over(now, replica)) else {
            return Vec::new();
        };
        let report = Activity::Request(ClusterHealth::WIRE_NAME).contain_panic(|| {
            let mut status = answers::status(now, replica, &self.about, Sender::Operator);
            status.details = Some(answers::details(now, replica, &self.live, &self.about));
            survey.answers.insert(status.name.clone(), status);
            let servidores: Vec<_> = survey.answers.values().collect();
            papo_status::report(&servidores, now.wall)
        });
        let Some(report) = report else {
            let refuse = |token| self.answer(now, replica, token, Err(BUG));
            return survey.waiting.into_iter().filter_map(refuse).collect();
        };
        self.about.elections.learn(&report.elections);
        self.health.last = Some((now.instant, report));
        survey.waiting.into_iter().filter_map(|token| self.readable(now, replica, token)).collect()
    }
}
