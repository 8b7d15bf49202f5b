//! Surveys the cluster's health. This servidor asks the others for their status, as `papo status` does, and all who ask at about the
//! same time share that survey. Nothing is asked while nobody wants to know.
//!
//! A gateway could not do this, because its key reaches only brokers.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use papo_chat::replica::{Replica, RequestToken};
use papo_protocol::clock::{Instant, Now};
use papo_protocol::query::{ClusterHealth, HealthReport};
use papo_protocol::wire::reply::{Answer, Reply, Status};
use papo_service::Activity;

/// For how long a report is given out again.
const FRESH: Duration = Duration::from_millis(500);
/// How long a survey waits for a servidor that seems to run.
const PATIENCE: Duration = Duration::from_secs(1);

/// The last report, and the work on the next one.
#[derive(Debug, Default)]
pub(crate) struct HealthSurveys {
    last: Option<(Instant, HealthReport)>,
    survey: Option<Survey>,
}

impl HealthSurveys {
    /// Returns a fresh report, or lets the request wait for one.
    pub(crate) fn report_or_wait(
        &mut self,
        now: Now,
        replica: &Replica,
        token: RequestToken,
    ) -> Option<&HealthReport> {
        let fresh = self.last.as_ref().filter(|(made, _)| now.instant < *made + FRESH);
        if fresh.is_none() {
            self.survey.get_or_insert_with(|| Survey::begin(now, replica)).waiting.push(token);
        }
        fresh.map(|(_, report)| report)
    }

    /// Returns the servidores that must be asked for their status. Pass their replies to [`HealthSurveys::hear_status`].
    pub(crate) fn take_peers_to_ask(&mut self) -> Vec<String> {
        self.survey.as_mut().map(|survey| std::mem::take(&mut survey.unasked)).unwrap_or_default()
    }

    /// Notes the reply of another servidor.
    pub(crate) fn hear_status(&mut self, payload: &[u8]) {
        let Some(survey) = &mut self.survey else { return };
        let Ok(Reply { answer: Ok(Answer::Status(status)), .. }) = Reply::decode(payload) else { return };
        survey.unanswered.remove(&status.name);
        survey.answers.insert(status.name.clone(), *status);
    }

    /// Ends the survey if it is over. Returns the requests that waited for it, and the report unless that has met a bug.
    pub(crate) fn finish(
        &mut self,
        now: Now,
        replica: &Replica,
        own_status: impl FnOnce() -> Status,
    ) -> Option<(Vec<RequestToken>, Option<&HealthReport>)> {
        let mut survey = self.survey.take_if(|survey| survey.is_over(now, replica))?;
        let report = Activity::Request(ClusterHealth::WIRE_NAME).contain_panic(|| {
            let status = own_status();
            survey.answers.insert(status.name.clone(), status);
            let servidores: Vec<_> = survey.answers.values().collect();
            papo_status::report(&servidores, now.wall)
        });
        let report = report.map(|report| &self.last.insert((now.instant, report)).1);
        Some((survey.waiting, report))
    }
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
