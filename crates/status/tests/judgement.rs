//! Tests which answers of servidores need an operator.

use papo_protocol::MAX_PLACES;
use papo_protocol::clock::WallTime;
use papo_protocol::query::Election;
use papo_protocol::wire::reply::{
    ArchiverReport, DamagedEntries, HeardGateway, PeerStatus, Reachability, Role, Status, StatusDetails,
};
use papo_status::{
    Flaw, Note, OLDEST_PEER_VERSION, Problem, judge, merge_elections, notes, places, report, sentence,
    withhold, worst,
};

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
            supported_version: OLDEST_PEER_VERSION,
            disk_bytes: 85,
            disk_free_bytes: 15,
            ..Status::default()
        };
        let details = StatusDetails {
            serving: true,
            places: places.iter().map(ToString::to_string).collect(),
            ..StatusDetails::default()
        };
        Self {
            statuses: [status("a", Role::Coordinator), status("b", Role::Follower)],
            details: [details.clone(), details],
        }
    }

    fn answers(&self) -> [Status; 2] {
        [0, 1].map(|at| Status { details: Some(self.details[at].clone()), ..self.statuses[at].clone() })
    }

    fn problems(&self) -> Vec<Problem> {
        judge(&self.answers().each_ref(), &[])
    }

    fn notes(&self) -> Vec<Note> {
        notes(&self.answers().each_ref(), WallTime::UNIX_EPOCH)
    }

    /// An archived chat whose coordinator has listened to a broker for a minute.
    fn listening() -> Self {
        let mut chat = Self::remembering(&[]);
        chat.hear("/archive", MINUTE, 0);
        chat.details[1].reach = Some(Reachability::default());
        chat.reach().has_broker = true;
        chat.reach().listening_ms = MINUTE;
        chat
    }

    fn reach(&mut self) -> &mut Reachability {
        self.details[0].reach.get_or_insert_default()
    }

    /// Gives the coordinator a good report of a further gateway, which is named by its id.
    fn hear_gateway(&mut self, id: u32, silent_ms: u64) -> &mut HeardGateway {
        let mut gateway = HeardGateway::default();
        gateway.report.id = id;
        gateway.report.name = id.to_string();
        gateway.report.uptime_ms = 60 * MINUTE;
        gateway.silent_ms = silent_ms;
        self.reach().gateways.push(gateway);
        self.reach().gateways.last_mut().expect("it was pushed")
    }

    fn flaws(&self) -> Vec<Option<Flaw>> {
        places(&self.answers().each_ref()).iter().map(|place| place.flaw).collect()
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
    assert_eq!(after(|_, it| it.disk_reserve = true), [Problem::DiskReserve { servidor: b() }]);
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
        judge(&chat.answers().each_ref()[1..], &["a"]),
        [Problem::NoCoordinator, Problem::Missing { servidor: "a".into() }]
    );
    assert_eq!(judge(&[&chat.statuses[0]], &[]), [Problem::NoKey]);
    assert_eq!(Chat::remembering(&["/one"]).flaws(), [Some(Flaw::Unheard)]);
}

#[test]
fn a_good_place_hides_no_flaw_of_another() {
    let after = |fault: fn(&mut ArchiverReport)| {
        let mut chat = Chat::remembering(&[]);
        fault(chat.hear("/bad", MINUTE, 0));
        chat.hear("/good", MINUTE, 0);
        assert_eq!(chat.problems().len(), 1);
        worst(&places(&chat.answers().each_ref())).and_then(|place| place.flaw)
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
fn a_rehearsal_is_not_told_to_set_up_the_archive_that_it_came_from() {
    let mut chat = Chat::remembering(&["/original"]);
    chat.details.iter_mut().for_each(|it| it.inherited_places.push("/original".into()));
    chat.statuses.iter_mut().for_each(|it| it.rehearsal = true);
    assert_eq!(chat.notes(), []);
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
    let seen = |epoch, second: u32, failover| Election {
        epoch,
        timestamp: format!("2025-11-03T21:14:{second:02}.000000Z"),
        failover,
        ..Election::default()
    };
    let reports = [seen(3, 40, false), seen(2, 1, false), seen(3, 8, true), seen(3, 7, false)];
    assert_eq!(merge_elections(&reports), [seen(3, 7, true), seen(2, 1, false)]);
}

#[test]
fn each_fault_of_the_only_gateway_is_one_problem() {
    let after = |fault: fn(&mut HeardGateway)| {
        let mut chat = Chat::listening();
        fault(chat.hear_gateway(1, 0));
        chat.problems()
    };
    assert_eq!(after(|gateway| gateway.report.missed_echoes = 3), []);
    assert_eq!(after(|gateway| gateway.report.has_stopped = true), []);
    assert_eq!(after(|gateway| gateway.silent_ms = 600 * MINUTE), [Problem::NoGateway]);
    assert_eq!(after(|gateway| gateway.report.missed_echoes = 10), [Problem::NoProxy]);
    assert_eq!(
        after(|gateway| gateway.report.missed_turns = 10),
        [Problem::GatewayStuck { gateway: "1".into() }]
    );
}

#[test]
fn a_gateway_that_never_came_is_missed_only_if_it_should_and_could_have_reported() {
    let after = |change: fn(&mut Chat)| {
        let mut chat = Chat::listening();
        chat.reach().expects_gateway = true;
        change(&mut chat);
        chat.problems()
    };
    assert_eq!(after(|_| {}), [Problem::NoGateway]);
    assert_eq!(after(|chat| chat.hear_gateway(1, 0).report.has_stopped = true), [Problem::NoGateway]);
    assert_eq!(after(|chat| chat.reach().has_broker = false), [Problem::NoBroker]);
    assert_eq!(after(|chat| chat.statuses[0].role = Role::Candidate), [Problem::NoCoordinator]);
    assert_eq!(after(|chat| chat.reach().expects_gateway = false), []);
    assert_eq!(after(|chat| chat.reach().listening_ms = 1000), []);
    assert_eq!(after(|chat| chat.details[0].reach = None), []);
}

#[test]
fn a_silent_gateway_beside_a_working_one_is_a_note_until_it_is_replaced_or_forgotten() {
    let mut chat = Chat::listening();
    chat.hear_gateway(1, 0);
    chat.hear_gateway(2, MINUTE);
    chat.hear_gateway(3, 11 * MINUTE);
    chat.hear_gateway(4, MINUTE).report.has_stopped = true;
    assert_eq!(chat.problems(), []);
    assert_eq!(chat.notes(), [Note::GatewaySilent { gateway: "2".into(), silent_ms: MINUTE }]);
    chat.hear_gateway(5, 0).report.uptime_ms = 1000;
    assert_eq!(chat.notes(), []);
    chat.hear_gateway(6, 0).report.missed_echoes = 10;
    assert_eq!(chat.problems(), [Problem::GatewayCutOff { gateway: "6".into() }]);
}

#[test]
fn a_former_coordinator_remembers_a_frozen_gateway() {
    let mut chat = Chat::listening();
    chat.hear_gateway(1, MINUTE);
    chat.details[1] = chat.details[0].clone();
    chat.reach().gateways.clear();
    assert_eq!(chat.problems(), [Problem::NoGateway]);
    chat.hear_gateway(1, 0);
    assert_eq!(chat.problems(), []);
}

#[test]
fn causes_come_first_and_hide_their_consequences() {
    let mut chat = Chat::remembering(&["/unheard"]);
    assert_eq!(judge(&[&chat.statuses[1]], &["a"]), [Problem::NoKey]);
    let b = || "b".to_owned();
    chat.statuses[0].role = Role::Candidate;
    chat.details[1].disk_full = true;
    assert_eq!(chat.problems(), [Problem::DiskFull { servidor: b() }, Problem::NoCoordinator]);
    chat.details[1].disk_full = false;
    chat.details[1].set_aside = true;
    assert_eq!(chat.problems(), [Problem::SetAside { servidor: b() }]);
    chat.details[1].folder_gone = true;
    chat.details[1].files.lost = 3;
    assert_eq!(chat.problems(), [Problem::FolderGone { servidor: b() }]);
}

#[test]
fn a_lost_file_is_named_once_and_a_repair_under_way_not_at_all() {
    const FILE: &str = "00000000000000ab";
    let mut chat = Chat::listening();
    for details in &mut chat.details {
        details.files.mending = 5;
        details.files.lost = 1;
        details.files.lost_files = vec![FILE.parse().expect("an id")];
    }
    chat.details[0].files.unmended = 2;
    chat.details[1].files.given_up = 3;
    chat.details[1].files.unerased = 4;
    let expected = [
        Problem::FilesLost { count: 1, files: vec![FILE.into()] },
        Problem::FilesUnmended { servidor: "a".into(), count: 2 },
        Problem::FilesGivenUp { servidor: "b".into(), count: 3 },
        Problem::FilesUnerased { servidor: "b".into() },
    ];
    assert_eq!(chat.problems(), expected);
}

#[test]
fn waits_are_notes_and_timestamps_in_the_future_are_a_problem() {
    let mut chat = Chat::listening();
    chat.details[1].clock.ahead_ms = 60 * MINUTE;
    chat.details[0].clock.ahead_ms = MINUTE;
    chat.details[0].clock.due_waits_ms = 10 * MINUTE;
    chat.details[0].clock.erasing_waits_ms = 10 * MINUTE;
    let short = Note::ClockWaits { step_ms: 0, until: "1970-01-01T00:10:00.000000Z".into() };
    assert_eq!(chat.notes(), std::slice::from_ref(&short));
    chat.details[0].clock.erasing_waits_ms = 24 * 60 * MINUTE;
    let long = Note::ErasingWaits { step_ms: 0, until: "1970-01-02T00:00:00.000000Z".into() };
    assert_eq!(chat.notes(), [long, short]);
    assert_eq!(chat.problems(), []);
    chat.details[0].clock.ahead_ms = 2 * MINUTE;
    assert_eq!(chat.problems(), [Problem::ClockAhead { ahead_ms: 2 * MINUTE }]);
}

#[test]
fn a_survived_bug_and_the_lack_of_an_archive_fail_nothing() {
    let mut chat = Chat::remembering(&[]);
    chat.details[1].panics = 2;
    assert_eq!(chat.notes(), [Note::Bugs { servidor: "b".into(), count: 2 }, Note::Unprotected]);
    assert_eq!(chat.problems(), []);
}

#[test]
fn only_the_coordinator_tells_whether_livekit_fails() {
    let reason = "http://livekit:7880 does not answer in time".to_owned();
    let mut chat = Chat::listening();
    chat.details[1].calls_problem = Some(reason.clone());
    assert_eq!(chat.problems(), []);
    chat.details[0].calls_problem = Some(reason.clone());
    assert_eq!(chat.problems(), [Problem::Calls { reason }]);
}

fn entries(first: &[u64]) -> DamagedEntries {
    DamagedEntries { count: first.len() as u64, first: first.to_vec() }
}

/// Both servidores wait for entry 10, and know no coordinator and no broker.
fn waiting_chat(places: &[&str]) -> Chat {
    let mut chat = Chat::remembering(places);
    chat.statuses[0].role = Role::Follower;
    for details in &mut chat.details {
        details.serving = false;
        details.reach = Some(Reachability::default());
        details.log.waits_for = Some(10);
        details.log.unmended = entries(&[10]);
    }
    chat
}

#[test]
fn a_servidor_that_waits_for_an_entry_has_no_other_problem() {
    let waits = |name: &str| Problem::WaitsForEntry { servidor: name.into(), entries: [10] };
    let mut chat = waiting_chat(&[]);
    chat.statuses[1].digest.push('7');
    chat.statuses[1].rehearsal = true;
    chat.details[1].files.lost = 1;
    assert_eq!(chat.problems(), [waits("a"), waits("b")]);
    chat.statuses[0].role = Role::Coordinator;
    chat.details[0] = StatusDetails { serving: true, ..StatusDetails::default() };
    assert_eq!(chat.problems(), [waits("b")]);
}

#[test]
fn a_lost_entry_is_named_once_with_the_archive_that_has_it() {
    let lost = |place: Option<&str>| Problem::EntriesLost {
        count: 1,
        entries: vec![10],
        place: place.map(Into::into),
    };
    for place in [None, Some("/archive")] {
        let mut chat = waiting_chat(place.as_slice());
        chat.details[1].log.lost = entries(&[10]);
        assert_eq!(chat.problems(), [lost(place)]);
        chat.hear("/archive", MINUTE, 0).archive.index = 9;
        assert_eq!(chat.problems(), [lost(None)]);
    }
    let said = sentence(&lost(Some("/archive")));
    for part in ["entry 10", "With the archive /archive", "papo restore", "Without an archive", "--from-disk"]
    {
        assert!(said.contains(part), "{said}");
    }
}

#[test]
fn an_end_that_no_log_reaches_is_lost_once_everybody_has_answered() {
    let after = |change: fn(&mut Chat)| {
        let mut chat = waiting_chat(&[]);
        for (at, last) in [(0, 9), (1, 11)] {
            chat.statuses[at].last = last;
            chat.details[at].log.waits_for = Some(last + 1);
            chat.details[at].log.had = Some(13);
            chat.details[at].log.unmended = entries(&[]);
        }
        change(&mut chat);
        chat.problems()
    };
    assert_eq!(after(|_| {}), [Problem::EntriesLost { count: 2, entries: vec![12, 13], place: None }]);
    let reasons_for_hope: [fn(&mut Chat); 3] = [
        |chat| chat.statuses[1].last = 13,
        |chat| chat.statuses[1].desired.push("c".into()),
        |chat| chat.details[0].log.mending = entries(&[10]),
    ];
    for change in reasons_for_hope {
        assert!(after(change).iter().all(|problem| matches!(problem, Problem::WaitsForEntry { .. })));
    }
}

#[test]
fn a_lost_vote_is_a_problem_of_its_own_only_without_a_coordinator() {
    let mut chat = Chat::remembering(&[]);
    chat.statuses[1].role = Role::Learner;
    chat.details[1].log.has_lost_vote = true;
    assert_eq!(chat.problems(), [Problem::NotReady { servidor: "b".into() }]);
    chat.statuses[0].role = Role::Candidate;
    assert_eq!(chat.problems(), [Problem::VoteLost { servidor: "b".into() }]);
}

#[test]
fn lost_texts_are_joined_and_hide_no_failed_repair() {
    let mut chat = Chat::listening();
    chat.details[0].log.lost_texts = entries(&[3, 5]);
    chat.details[1].log.lost_texts = entries(&[2, 3]);
    chat.details[1].log.unmended = DamagedEntries { count: 30, first: vec![7, 8] };
    let problems = chat.problems();
    let expected = [
        Problem::EntriesUnmended { servidor: "b".into(), count: 30, entries: vec![7, 8] },
        Problem::TextsLost { count: 3, entries: vec![2, 3, 5], place: Some("/archive".into()) },
    ];
    assert_eq!(problems, expected);
    assert!(sentence(&problems[0]).contains("entries 7, 8 and 28 more"));
    assert!(sentence(&problems[1]).contains("`papo files forget 2 3 5`"));
}

#[test]
fn a_former_administrator_learns_why_the_chat_stands_but_no_archive_and_no_lost_text() {
    for places in [&[][..], &["/archive"]] {
        let mut chat = waiting_chat(places);
        chat.details[0].log.lost = entries(&[10]);
        chat.details[0].log.lost_texts = entries(&[3]);
        let mut shown = report(&chat.answers().each_ref(), WallTime::UNIX_EPOCH);
        assert_eq!(shown.needs_operator.len(), 2);
        withhold(&mut shown);
        assert_eq!(
            Vec::from_iter(shown.needs_operator.iter().map(|problem| &problem.kind)),
            ["entries_lost"]
        );
        assert!(!format!("{shown:?}").contains("/archive"), "{shown:?}");
    }
}

#[test]
fn repairs_are_notes_and_the_third_occasion_advises_a_new_disk() {
    let b = || "b".to_owned();
    let mut chat = Chat::listening();
    chat.details[1].log.mended = 4;
    assert_eq!(chat.notes(), []);
    chat.details[1].log.occasions = 2;
    assert_eq!(chat.notes(), [Note::LogDamaged { servidor: b(), count: 4, occasions: 2 }]);
    chat.details[1].log.occasions = 3;
    chat.details[1].log.mending = entries(&[7]);
    let expected = [
        Note::DiskFailing { servidor: b(), occasions: 3 },
        Note::LogMending { servidor: b(), count: 1 },
        Note::LogDamaged { servidor: b(), count: 4, occasions: 3 },
    ];
    assert_eq!(chat.notes(), expected);
    assert_eq!(chat.problems(), []);
}
