//! Tests which answers of servidores need an operator.

use papo_core::chat::MAX_PLACES;
use papo_core::chat::query::Election;
use papo_status::{Flaw, Problem, Servidor, judge, merge_elections, places, worst};
use papo_wire::reply::{ArchiverReport, PeerStatus, Role, Status, StatusDetails};

const MINUTE: u64 = 60_000;

/// The coordinator `a` and the follower `b`.
struct Chat {
    statuses: [Status; 2],
    details: [StatusDetails; 2],
}

impl Chat {
    fn remembering(places: &[&str]) -> Self {
        let status = |name: &str, role| Status {
            name: name.to_owned(),
            role,
            cluster: "c1".to_owned(),
            applied: 9,
            supported_version: 4,
            disk_bytes: 85,
            disk_free_bytes: 15,
            ..Status::default()
        };
        let mut details = StatusDetails::default();
        details.serving = true;
        details.places = places.iter().map(ToString::to_string).collect();
        Self {
            statuses: [status("a", Role::Coordinator), status("b", Role::Follower)],
            details: [details.clone(), details],
        }
    }

    fn servidores(&self) -> [Servidor<'_>; 2] {
        [0, 1].map(|at| Servidor::new(&self.statuses[at], Some(&self.details[at])))
    }

    fn problems(&self) -> Vec<Problem> {
        judge(&self.servidores(), &[])
    }

    fn flaws(&self) -> Vec<Option<Flaw>> {
        places(&self.servidores()).iter().map(|place| place.flaw).collect()
    }

    /// Gives the coordinator a good report of a further archiver.
    fn hear(&mut self, place: &str, known_ms: u64, silent_ms: u64) -> &mut ArchiverReport {
        let mut report = ArchiverReport::default();
        place.clone_into(&mut report.place);
        report.archiver = known_ms;
        report.known_ms = known_ms;
        report.has_caught_up = true;
        report.has_held_entries = true;
        report.archive.index = 9;
        report.archive.verified = "2026-03-01T16:00:00Z".to_owned();
        report.archive.silent_ms = silent_ms;
        self.details[0].archivers.push(report);
        self.details[0].archivers.last_mut().expect("it was pushed")
    }

    /// Leaves the reports so far with a servidor that no longer coordinates.
    fn change_coordinator(&mut self) {
        self.details.reverse();
    }
}

#[test]
fn each_fault_of_a_servidor_is_one_problem() {
    let after = |fault: fn(&mut Status, &mut StatusDetails)| {
        let mut chat = Chat::remembering(&[]);
        fault(&mut chat.statuses[1], &mut chat.details[1]);
        chat.problems()
    };
    let b = || "b".to_owned();
    let diverged = [Problem::Diverged { servidor: b(), other: "a".to_owned() }];
    assert_eq!(after(|_, _| {}), []);
    assert_eq!(after(|it, _| it.refuses_keys_of.push("a stranger".into())), []);
    assert_eq!(after(|it, _| *it = Status { applied: 8, digest: "earlier".into(), ..it.clone() }), []);
    assert_eq!(after(|it, _| it.digest.push('7')), diverged);
    assert_eq!(after(|it, _| it.cluster.push('7')), diverged);
    assert_eq!(after(|_, it| it.disk_full = true), [Problem::DiskFull { servidor: b() }]);
    assert_eq!(after(|it, _| it.disk_free_bytes = 14), [Problem::DiskFillsUp { servidor: b() }]);
    assert_eq!(after(|it, _| it.keys_refused_by.push("a".into())), [Problem::KeysRefused { servidor: b() }]);
    assert_eq!(after(|_, it| it.serving = false), [Problem::NotReady { servidor: b() }]);
    assert_eq!(after(|it, _| it.role = Role::Learner), [Problem::NotReady { servidor: b() }]);
    assert_eq!(after(|it, _| it.catch_up_to = Some(9000)), [Problem::NotReady { servidor: b() }]);
    assert_eq!(
        after(|it, _| it.peers.push(PeerStatus { name: "a".into(), ..PeerStatus::default() })),
        [Problem::CutOff { servidor: b(), other: "a".to_owned() }]
    );
}

#[test]
fn what_is_not_known_is_not_good() {
    let chat = Chat::remembering(&[]);
    assert_eq!(judge(&[], &[]), [Problem::NoAnswer]);
    assert_eq!(
        judge(&chat.servidores()[1..], &["a"]),
        [Problem::NoCoordinator, Problem::Missing { servidor: "a".into() }]
    );
    assert_eq!(judge(&[Servidor::new(&chat.statuses[0], None)], &[]), [Problem::NoKey]);
    assert_eq!(Chat::remembering(&["/one"]).flaws(), [Some(Flaw::Unheard)]);
}

#[test]
fn a_good_place_hides_no_flaw_of_another() {
    let after = |fault: fn(&mut ArchiverReport)| {
        let mut chat = Chat::remembering(&[]);
        fault(chat.hear("/bad", MINUTE, 0));
        chat.hear("/good", MINUTE, 0);
        assert_eq!(chat.problems().len(), 1);
        worst(&places(&chat.servidores())).and_then(|place| place.flaw)
    };
    assert_eq!(after(|it| it.archive.silent_ms = 10_001), Some(Flaw::Silent));
    assert_eq!(after(|it| it.archive.problem.push_str("full")), Some(Flaw::Failing));
    assert_eq!(after(|it| it.archive.behind_ms = 30_001), Some(Flaw::Behind));
    assert_eq!(after(|it| it.archive.index = 0), Some(Flaw::Behind));
    assert_eq!(after(|it| it.has_caught_up = false), Some(Flaw::Behind));
    assert_eq!(after(|it| it.archive.verified.clear()), Some(Flaw::Unverified));
}

#[test]
fn the_older_report_of_a_former_coordinator_does_not_count() {
    let mut chat = Chat::remembering(&["/one"]);
    chat.hear("/one", MINUTE, 2000).archive.problem.push_str("full");
    chat.change_coordinator();
    chat.hear("/one", MINUTE, 0).has_caught_up = false;
    assert_eq!(chat.flaws(), [None]);
}

#[test]
fn a_restart_replaces_an_archiver_but_a_second_one_does_not_hide_it() {
    let beside_a_new_one = |silent_ms, problem: &str| {
        let mut chat = Chat::remembering(&["/one"]);
        chat.hear("/one", MINUTE, silent_ms).archive.problem.push_str(problem);
        chat.hear("/one", 2000, 0);
        chat.flaws()
    };
    assert_eq!(beside_a_new_one(3000, "full"), [None]);
    assert_eq!(beside_a_new_one(900, "full"), [Some(Flaw::Failing)]);
    assert_eq!(beside_a_new_one(900, ""), [Some(Flaw::SharedName)]);
}

#[test]
fn a_mistyped_place_is_not_missed() {
    let mut chat = Chat::remembering(&[]);
    chat.hear("/typo", MINUTE, MINUTE).has_held_entries = false;
    assert_eq!(chat.flaws(), []);
}

#[test]
fn a_rehearsal_misses_only_its_own_places() {
    let mut chat = Chat::remembering(&["/original", "/own"]);
    chat.details.iter_mut().for_each(|it| it.inherited_places.push("/original".into()));
    assert_eq!(chat.flaws(), [Some(Flaw::Unheard); 2]);
    chat.statuses.iter_mut().for_each(|it| it.rehearsal = true);
    assert_eq!(chat.flaws(), [None, Some(Flaw::Unheard)]);
    assert_eq!(chat.problems()[0], Problem::Rehearsal);
}

#[test]
fn a_place_beyond_the_limit_is_a_problem() {
    let names: Vec<_> = (0..MAX_PLACES).map(|number| format!("/old/{number}")).collect();
    let mut chat = Chat::remembering(&names.iter().map(String::as_str).collect::<Vec<_>>());
    chat.hear("/new", MINUTE, 0);
    assert_eq!(chat.flaws()[0], Some(Flaw::NotRemembered));
}

#[test]
fn an_election_has_the_time_of_its_first_witness_and_is_a_failover_if_any_says_so() {
    let seen = |epoch, second: u32, failover| {
        let mut election = Election::default();
        election.epoch = epoch;
        election.timestamp = format!("2025-11-03T21:14:{second:02}.000000Z");
        election.failover = failover;
        election
    };
    let reports = [seen(3, 40, false), seen(2, 1, false), seen(3, 8, true), seen(3, 7, false)];
    assert_eq!(merge_elections(&reports), [seen(3, 7, true), seen(2, 1, false)]);
}
