//! Derives what happened to the cluster from the statuses of single servidores.

use std::collections::BTreeMap;
use std::time::Duration;

use papo_protocol::wire::reply::{Role, Status};

use super::WatchReport;
use super::newcomer::Newcomers;
use crate::Timeline;
use crate::evidence::MomentKind;
use crate::view::Leadership;

/// A servidor that answers, but does not follow the existing coordinator for this long, counts as lost. The limit allows for
/// elections and leadership transfers, in which servidores learn of the new coordinator at different times.
const NOT_FOLLOWING: Duration = Duration::from_secs(1);
/// If the cluster was unhealthy for less than this and no servidor was lost, it was only observed in the middle of a change.
const PASSING: Duration = Duration::from_millis(400);

/// The previous observations, so that only changes are recorded.
pub(super) struct Observer {
    servidores: BTreeMap<String, ObservedServidor>,
    /// Whether the cluster has been healthy once. Nothing is recorded before that.
    telling: bool,
    /// The current coordinator, as long as it reports that it coordinates.
    leadership: Option<Leadership>,
    /// The highest epoch in which a coordinator was observed.
    epoch: u64,
    coordinators: BTreeMap<u64, String>,
    /// Since when the cluster is not healthy.
    broken_since: Duration,
    /// Whether a servidor was lost since the cluster was last healthy.
    lost_somebody: bool,
    newcomers: Newcomers,
}

/// What is known about one servidor.
#[derive(Default)]
struct ObservedServidor {
    /// The uptime that it reported last. A shorter one means that the process was restarted.
    uptime: u64,
    /// Since when it answers without following the coordinator, although there is one.
    not_following_since: Option<Duration>,
    catch_up: CatchUp,
}

#[derive(Default, PartialEq)]
enum CatchUp {
    /// It was lost or is new, and does not follow the coordinator yet.
    #[default]
    Away,
    /// It follows, but has not applied the log up to this index, which was committed when it returned.
    Behind(u64),
    /// It has caught up.
    Level,
}

impl Observer {
    pub(super) fn new(servidores: impl Iterator<Item = String>) -> Self {
        Self {
            servidores: servidores.map(|name| (name, ObservedServidor::default())).collect(),
            telling: false,
            leadership: None,
            epoch: 0,
            coordinators: BTreeMap::new(),
            broken_since: Duration::ZERO,
            lost_somebody: false,
            newcomers: Newcomers::default(),
        }
    }

    /// Handles the status of one servidor. `None` means that it does not answer.
    pub(super) fn saw(
        &mut self,
        name: &str,
        status: Option<Status>,
        watched: &mut WatchReport,
        timeline: &Timeline,
    ) {
        if let Some(status) = &status {
            self.note_conflict(status, watched);
        }
        if !self.servidores.contains_key(name) {
            match status {
                Some(status) => drop(watched.view.optional.insert(name.to_owned(), status)),
                None => drop(watched.view.optional.remove(name)),
            }
            return self.note_leadership(watched, timeline);
        }
        if let Some(status) = &status {
            self.newcomers.saw(status, watched);
        }
        let was_answering = watched.view.servidores.get(name).is_some_and(Option::is_some);
        watched.view.servidores.insert(name.to_owned(), status);
        self.note_loss(name, was_answering, watched, timeline);
        self.note_leadership(watched, timeline);
        self.note_return(name, watched, timeline);
        self.note_whole(watched, timeline);
    }

    fn note_conflict(&mut self, status: &Status, watched: &mut WatchReport) {
        if status.role != Role::Coordinator {
            return;
        }
        let first = self.coordinators.entry(status.epoch).or_insert_with(|| status.name.clone());
        if *first != status.name {
            let sentence = format!("{first} and {} both coordinated epoch {}", status.name, status.epoch);
            if !watched.conflicts.contains(&sentence) {
                watched.conflicts.push(sentence);
            }
        }
    }

    fn note_loss(&mut self, name: &str, was_answering: bool, watched: &WatchReport, timeline: &Timeline) {
        let Some(servidor) = self.servidores.get_mut(name) else { return };
        let why = match watched.view.servidores.get(name).and_then(Option::as_ref) {
            None if was_answering => "does not answer any more",
            None => return,
            Some(status) => {
                let before = std::mem::replace(&mut servidor.uptime, status.uptime_ms);
                if status.uptime_ms < before {
                    "was restarted"
                } else if servidor.catch_up != CatchUp::Level {
                    return;
                } else if status.role == Role::Learner {
                    "is no member any more"
                } else if servidor.has_stopped_following(status, self.leadership.as_ref(), timeline.now()) {
                    "does not follow the coordinator any more"
                } else {
                    return;
                }
            }
        };
        let what = match servidor.catch_up {
            CatchUp::Away => MomentKind::Note,
            CatchUp::Behind(_) | CatchUp::Level => MomentKind::ServidorLost,
        };
        servidor.catch_up = CatchUp::Away;
        servidor.not_following_since = None;
        self.lost_somebody = true;
        if self.telling {
            timeline.mark(what, format!("{name} {why}"));
        }
    }

    fn note_leadership(&mut self, watched: &mut WatchReport, timeline: &Timeline) {
        let now = watched.view.coordinator().filter(|leadership| leadership.epoch >= self.epoch);
        if now == self.leadership {
            return;
        }
        if let Some(old) = self.leadership.take()
            && self.telling
        {
            timeline.mark(
                MomentKind::CoordinatorLost,
                format!("{} does not coordinate any more", old.coordinator),
            );
        }
        let Some(new) = now else { return };
        let text = format!("{} coordinates epoch {}", new.coordinator, new.epoch);
        let at = match (self.telling, new.epoch > self.epoch) {
            (true, true) => timeline.mark(MomentKind::NewCoordinator, text),
            (true, false) => timeline.mark(MomentKind::Note, format!("{text} still")),
            (false, _) => timeline.now(),
        };
        if new.epoch > self.epoch {
            watched.leaderships.push((at, new.clone()));
        }
        self.epoch = new.epoch;
        self.leadership = Some(new);
    }

    fn note_return(&mut self, name: &str, watched: &WatchReport, timeline: &Timeline) {
        let (Some(servidor), Some(leadership)) = (self.servidores.get_mut(name), &self.leadership) else {
            return;
        };
        let Some(status) = watched.view.servidores.get(name).and_then(Option::as_ref) else { return };
        if !follows(status, leadership) {
            return;
        }
        if servidor.catch_up == CatchUp::Away {
            let committed = watched.view.answering().map(|status| status.commit).max();
            servidor.catch_up = CatchUp::Behind(committed.unwrap_or(0));
        }
        if let CatchUp::Behind(goal) = servidor.catch_up
            && status.applied >= goal
        {
            servidor.catch_up = CatchUp::Level;
            if self.telling {
                let text = format!("{name} follows {} and has caught up", leadership.coordinator);
                timeline.mark(MomentKind::ServidorCaughtUp, text);
            }
        }
    }

    fn note_whole(&mut self, watched: &mut WatchReport, timeline: &Timeline) {
        let is_whole = self.servidores.values().all(|servidor| servidor.catch_up == CatchUp::Level)
            && watched.view.servidores.len() == self.servidores.len()
            && watched.view.flaw(u64::MAX).is_none();
        if is_whole == watched.is_whole {
            return;
        }
        watched.is_whole = is_whole;
        if !is_whole {
            self.broken_since = timeline.now();
            return;
        }
        let passing = !std::mem::take(&mut self.lost_somebody)
            && timeline.now().saturating_sub(self.broken_since) < PASSING;
        if self.telling && !passing {
            let count = self.servidores.len();
            let text = format!("all {count} servidores follow one coordinator and have caught up");
            watched.recovered.push(timeline.mark(MomentKind::Recovered, text));
        }
        self.telling = true;
    }
}

impl ObservedServidor {
    fn has_stopped_following(
        &mut self,
        status: &Status,
        leadership: Option<&Leadership>,
        now: Duration,
    ) -> bool {
        let follows = leadership.is_none_or(|leadership| follows(status, leadership));
        if follows {
            self.not_following_since = None;
            return false;
        }
        now.saturating_sub(*self.not_following_since.get_or_insert(now)) >= NOT_FOLLOWING
    }
}

fn follows(status: &Status, leadership: &Leadership) -> bool {
    matches!(status.role, Role::Follower | Role::Coordinator) && status.coordinator == leadership.coordinator
}

#[cfg(test)]
mod tests;
