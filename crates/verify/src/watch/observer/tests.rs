use papo_protocol::wire::reply::{MemberStatus, Role, Status};

use super::{NOT_FOLLOWING, Observer};
use crate::Timeline;
use crate::evidence::MomentKind::{
    self, CoordinatorLost, NewCoordinator, Note, Recovered, ServidorCaughtUp, ServidorLost,
};
use crate::watch::WatchReport;

const NAMES: [&str; 3] = ["s-0", "s-1", "s-2"];

struct Scene {
    observer: Observer,
    watched: WatchReport,
    timeline: Timeline,
    told: usize,
}

impl Scene {
    /// Returns a scene with three healthy servidores under `s-0`, in epoch 1.
    fn whole() -> Self {
        let names = NAMES.into_iter().map(str::to_owned);
        let mut scene = Self {
            observer: Observer::new(names),
            watched: WatchReport::default(),
            timeline: Timeline::start(),
            told: 0,
        };
        for name in NAMES {
            scene.says(name, status(name, "s-0", 1));
        }
        assert_eq!(scene.news(), [], "the initial state is not recorded");
        assert!(scene.watched.is_whole);
        scene
    }

    fn says(&mut self, name: &str, status: Status) {
        self.observer.saw(name, Some(status), &mut self.watched, &self.timeline);
    }

    fn is_silent(&mut self, name: &str) {
        self.observer.saw(name, None, &mut self.watched, &self.timeline);
    }

    fn news(&mut self) -> Vec<MomentKind> {
        let moments = self.timeline.moments();
        let news = moments[self.told..].iter().map(|moment| moment.what).collect();
        self.told = moments.len();
        news
    }
}

fn status(name: &str, coordinator: &str, epoch: u64) -> Status {
    let members = NAMES.map(|name| MemberStatus { name: name.to_owned(), ..MemberStatus::default() });
    Status {
        name: name.to_owned(),
        role: if name == coordinator { Role::Coordinator } else { Role::Follower },
        coordinator: coordinator.to_owned(),
        epoch,
        members: members.into(),
        uptime_ms: 60_000,
        commit: 10,
        applied: 10,
        ..Status::default()
    }
}

#[test]
fn a_coordinator_that_dies_is_reported_as_lost_replaced_and_recovered() {
    let mut scene = Scene::whole();
    scene.is_silent("s-0");
    assert_eq!(scene.news(), [ServidorLost, CoordinatorLost]);
    scene.says("s-1", status("s-1", "s-1", 2));
    scene.says("s-2", status("s-2", "s-1", 2));
    assert_eq!(scene.news(), [NewCoordinator]);
    assert!(!scene.watched.is_whole);

    let back = Status { uptime_ms: 5, applied: 3, ..status("s-0", "s-1", 2) };
    scene.says("s-0", back.clone());
    assert_eq!(scene.news(), [Note], "it was lost already, so the restart is no second loss");
    scene.says("s-0", Status { uptime_ms: 6, applied: 10, ..back });
    assert_eq!(scene.news(), [ServidorCaughtUp, Recovered]);
    assert!(scene.watched.is_whole);
    assert_eq!(scene.watched.recovered.len(), 1);
    let leaderships: Vec<u64> =
        scene.watched.leaderships.iter().map(|(_, leadership)| leadership.epoch).collect();
    assert_eq!(leaderships, [1, 2]);
}

#[test]
fn a_leadership_transfer_is_no_recovery() {
    let mut scene = Scene::whole();
    scene.says("s-1", status("s-1", "s-1", 2));
    assert!(!scene.watched.is_whole);
    scene.says("s-0", status("s-0", "s-1", 2));
    scene.says("s-2", status("s-2", "s-1", 2));
    assert_eq!(scene.news(), [CoordinatorLost, NewCoordinator]);
    assert!(scene.watched.is_whole && scene.watched.recovered.is_empty());
}

#[test]
fn a_restart_between_two_polls_is_detected() {
    let mut scene = Scene::whole();
    scene.says("s-2", Status { uptime_ms: 3, ..status("s-2", "s-0", 1) });
    assert_eq!(scene.news(), [ServidorLost, ServidorCaughtUp]);
}

#[test]
fn a_resumed_old_coordinator_is_not_reported_as_new() {
    let mut scene = Scene::whole();
    scene.is_silent("s-0");
    scene.says("s-1", status("s-1", "s-1", 2));
    scene.says("s-2", status("s-2", "s-1", 2));
    scene.news();
    scene.says("s-0", status("s-0", "s-0", 1));
    assert_eq!(scene.news(), []);
    assert!(!scene.watched.is_whole, "it does not follow yet");
    scene.says("s-0", status("s-0", "s-1", 2));
    assert_eq!(scene.news(), [ServidorCaughtUp, Recovered]);
    assert!(scene.watched.conflicts.is_empty());
}

#[test]
fn two_coordinators_of_one_epoch_are_reported_once() {
    let mut scene = Scene::whole();
    for _ in 0..2 {
        scene.says("s-2", status("s-2", "s-2", 1));
    }
    assert_eq!(scene.watched.conflicts, ["s-0 and s-2 both coordinated epoch 1"]);
}

#[test]
fn an_isolated_servidor_is_lost_even_if_it_answers() {
    let mut scene = Scene::whole();
    let alone = Status { role: Role::Candidate, ..status("s-2", "", 1) };
    scene.says("s-2", alone.clone());
    assert_eq!(scene.news(), [], "it may be about to learn of another coordinator");
    scene.timeline.pass(NOT_FOLLOWING);
    scene.says("s-2", alone);
    assert_eq!(scene.news(), [ServidorLost]);
    scene.says("s-2", status("s-2", "s-0", 1));
    assert_eq!(scene.news(), [ServidorCaughtUp, Recovered]);
}

#[test]
fn a_new_disk_is_a_member_once_all_servidores_agree() {
    let mut scene = Scene::whole();
    let new = Status { role: Role::Learner, disk: "new".to_owned(), ..status("s-2", "s-0", 1) };
    scene.says("s-2", new.clone());
    assert_eq!(scene.news(), [ServidorLost]);
    scene.says("s-2", Status { role: Role::Follower, ..new.clone() });
    assert_eq!(scene.news(), [ServidorCaughtUp]);
    assert!(!scene.watched.is_whole, "the others know another disk");
    let knows = |mut status: Status| {
        status.members[2].disk = "new".to_owned();
        status
    };
    scene.says("s-0", knows(status("s-0", "s-0", 1)));
    scene.says("s-1", knows(status("s-1", "s-0", 1)));
    scene.says("s-2", knows(Status { role: Role::Follower, ..new }));
    assert_eq!(scene.news(), [Recovered]);
}

#[test]
fn an_optional_servidor_is_reported_only_when_it_takes_over() {
    let mut scene = Scene::whole();
    scene.says("s-3", Status { role: Role::Learner, ..status("s-3", "s-0", 1) });
    scene.is_silent("s-3");
    assert_eq!(scene.news(), []);
    scene.says("s-3", status("s-3", "s-3", 2));
    assert_eq!(scene.news(), [CoordinatorLost, NewCoordinator]);
    assert_eq!(
        scene.watched.leaderships.last().map(|(_, leadership)| leadership.coordinator.as_str()),
        Some("s-3")
    );
    for name in NAMES {
        scene.says(name, status(name, "s-3", 2));
    }
    assert!(scene.watched.is_whole);
    assert!(scene.watched.view.optional.contains_key("s-3"));
    scene.is_silent("s-3");
    assert!(scene.watched.view.optional.is_empty());
}
