use papo_protocol::wire::reply::{MemberStatus, PeerStatus};

use papo_status::OLDEST_PEER_VERSION;

use super::*;

fn status(name: &str, role: Role, commit: u64, applied: u64, peers: &[(&str, &str)]) -> Status {
    let peer = |(name, address): &(&str, &str)| PeerStatus {
        name: (*name).to_owned(),
        alive: true,
        index: 0,
        address: (*address).to_owned(),
    };
    Status {
        name: name.to_owned(),
        role,
        epoch: 4,
        commit,
        applied,
        coordinator: "servidor-3".to_owned(),
        coordinator_since: "2025-11-03T21:14:07.000000Z".to_owned(),
        members: ["servidor-1", "servidor-2", "servidor-3"]
            .map(|name| MemberStatus { name: name.to_owned(), ..MemberStatus::default() })
            .to_vec(),
        peers: peers.iter().map(peer).collect(),
        ..Status::default()
    }
}

fn found(statuses: Vec<Status>) -> StatusSearch {
    let answered = statuses.into_iter().map(|status| (status.name.clone(), status)).collect();
    StatusSearch { answered, ..StatusSearch::default() }
}

fn at(address: &str) -> HostPort {
    address.parse().expect("an address")
}

#[test]
fn peers_that_did_not_answer_yet_are_asked_once() {
    let peers = [("servidor-2", "127.0.0.1:5590"), ("servidor-3", "127.0.0.1:5600"), ("servidor-4", "")];
    let mut found = found(vec![status("servidor-1", Role::Follower, 9, 9, &peers)]);
    assert_eq!(found.unasked(), [at("127.0.0.1:5590"), at("127.0.0.1:5600")]);
    found.asked.push(at("127.0.0.1:5590"));
    assert_eq!(found.unasked(), [at("127.0.0.1:5600")]);
}

#[test]
fn servidores_that_left_are_neither_asked_nor_missing() {
    let peers = [
        ("servidor-2", "127.0.0.1:5590"),
        ("servidor-4", "127.0.0.1:5610"),
        ("servidor-5", "127.0.0.1:5620"),
    ];
    let all =
        [("servidor-1", Role::Follower), ("servidor-2", Role::Follower), ("servidor-3", Role::Coordinator)];
    let all = all.map(|(name, role)| {
        let mut status = status(name, role, 9, 9, &peers);
        // Neither is a member, and only one of them runs.
        status.peers.iter_mut().filter(|peer| peer.name == "servidor-5").for_each(|peer| peer.alive = false);
        status
    });
    let found = found(all.to_vec());
    assert_eq!(found.unasked(), [at("127.0.0.1:5610")]);
    let overview = found.overview();
    let names: Vec<&str> = overview.servidores.iter().map(|row| row.name.as_str()).collect();
    assert_eq!(names, ["servidor-1", "servidor-2", "servidor-3", "servidor-4"]);
    assert!(!overview.healthy, "one that runs does not answer");
}

#[test]
fn a_member_that_does_not_answer_is_listed_and_makes_the_status_unhealthy() {
    let overview = found(vec![
        status("servidor-3", Role::Coordinator, 9, 9, &[]),
        status("servidor-1", Role::Follower, 9, 7, &[]),
    ])
    .overview();
    assert!(!overview.healthy);
    assert_eq!(overview.trouble().as_deref(), Some("no answer from servidor-2"));
    // The coordinator was chosen at 1762204447.
    let now = SystemTime::UNIX_EPOCH + Duration::from_secs(1_762_204_447 + 90);
    let text = table::render(&overview, now);
    assert!(
        text.starts_with("servidor-3 coordinates since 2025-11-03T21:14:07.000000Z (1 min ago), in epoch 4."),
        "{text}"
    );
    let line =
        |name: &str| text.lines().skip(1).find(|line| line.starts_with(name)).expect("a line").to_owned();
    assert!(line("servidor-2").contains("no answer"), "{text}");
    let columns: Vec<String> =
        line("servidor-1").split("  ").map(|c| c.trim().to_owned()).filter(|c| !c.is_empty()).collect();
    assert_eq!(columns[..6], ["servidor-1", "0", "follower", "4", "7", "2"], "{text}");
}

#[test]
fn a_restarted_follower_does_not_make_the_coordinator_look_new() {
    let mut follower = status("servidor-4", Role::Follower, 9, 9, &[]);
    follower.coordinator_since = "2025-11-03T22:00:00.000000Z".to_owned();
    let overview = found(vec![status("servidor-3", Role::Coordinator, 9, 9, &[]), follower]).overview();
    assert_eq!(overview.coordinator_since, "2025-11-03T21:14:07.000000Z");
}

#[test]
fn before_the_founding_missing_founders_are_reported() {
    let founders = ["servidor-1", "servidor-2"].map(str::to_owned).to_vec();
    let alone = Status { members: Vec::new(), ..status("servidor-1", Role::Candidate, 0, 0, &[]) };
    let names = |found: StatusSearch| -> Vec<(String, bool)> {
        found.overview().servidores.into_iter().map(|row| (row.name, row.answered)).collect()
    };
    let missing = StatusSearch { founders, ..found(vec![alone]) };
    assert_eq!(names(missing), [("servidor-1".to_owned(), true), ("servidor-2".to_owned(), false)]);
    // Once there are entries, the log names the voters.
    let founders = vec!["servidor-9".to_owned()];
    let grown = StatusSearch { founders, ..found(vec![status("servidor-1", Role::Follower, 9, 9, &[])]) };
    assert!(names(grown).iter().all(|(name, _)| name != "servidor-9"));
}

#[test]
fn a_cluster_with_all_answers_and_a_coordinator_is_healthy() {
    let all =
        [("servidor-1", Role::Follower), ("servidor-2", Role::Follower), ("servidor-3", Role::Coordinator)];
    let overview = found(all.map(|(name, role)| status(name, role, 9, 9, &[])).to_vec()).overview();
    assert!(overview.healthy);
    assert_eq!(overview.trouble(), None);
    assert_eq!(overview.coordinator, "servidor-3");
    let none = found(vec![status("servidor-1", Role::Candidate, 9, 9, &[])]).overview();
    assert!(none.trouble().is_some());
}

#[test]
fn a_missing_coordinator_is_reported_first() {
    let lost = Status { coordinator: String::new(), ..status("servidor-1", Role::Candidate, 9, 9, &[]) };
    let text = table::render(&found(vec![lost]).overview(), SystemTime::now());
    assert!(text.starts_with("No coordinator: "), "{text}");
}

#[test]
fn servidores_missing_for_the_founding_are_listed() {
    let desired = ["servidor-1", "servidor-2", "servidor-3"].map(str::to_owned).to_vec();
    let alone = Status { name: "servidor-1".to_owned(), desired, ..Status::default() };
    let trouble = found(vec![alone]).overview().trouble();
    assert_eq!(trouble.as_deref(), Some("no answer from servidor-2, servidor-3"));
}

#[test]
fn only_an_unfinished_upgrade_is_mentioned() {
    for (versions, is_unfinished) in [
        ([(5, 5), (5, 5)], false),
        ([(5, 6), (5, 5)], true),
        ([(5, 6), (6, 6)], false),
        ([(0, 6), (0, 6)], false),
        ([(4, 5), (4, 5)], true),
        ([(4, 6), (4, 5)], true),
        ([(4, 6), (4, 6)], false),
    ] {
        let statuses = ["servidor-1", "servidor-2"].into_iter().zip(versions).map(
            |(name, (cluster_version, supported_version))| Status {
                cluster_version,
                supported_version,
                ..status(name, Role::Follower, 9, 9, &[])
            },
        );
        let text = table::render(&found(statuses.collect()).overview(), SystemTime::UNIX_EPOCH);
        assert_eq!(text.contains("papo upgrade finish"), is_unfinished, "{versions:?}: {text}");
    }
}

#[test]
fn a_release_that_is_too_old_to_roll_from_is_named() {
    for (supported_version, is_named) in [(OLDEST_PEER_VERSION - 1, true), (OLDEST_PEER_VERSION, false)] {
        let old = Status {
            cluster_version: 3,
            supported_version,
            ..status("servidor-1", Role::Follower, 9, 9, &[])
        };
        let text = table::render(&found(vec![old]).overview(), SystemTime::UNIX_EPOCH);
        assert_eq!(text.contains("servidor-1 runs a release before"), is_named, "{text}");
    }
}

#[test]
fn a_servidor_that_catches_up_shows_its_progress() {
    let learner = status("servidor-1", Role::Learner, 250_000, 250_000, &[]);
    let learner = Status { catch_up_to: Some(1_000_000), catch_up_rate: Some(5000), ..learner };
    let overview = found(vec![learner, status("servidor-3", Role::Coordinator, 1_000_000, 1_000_000, &[])]);
    let text = table::render(&overview.overview(), SystemTime::now());
    let line = "servidor-1 is catching up: 250000 of 1000000 entries (25 %), 5000 a second, 2 min left";
    assert!(text.contains(line) && text.matches("catching up").count() == 1, "{text}");
}

#[test]
fn refused_keys_are_named_with_their_remedy() {
    let refused = Status {
        keys_refused_by: vec!["10.0.0.2:5570".to_owned(), "10.0.0.9:5558".to_owned()],
        refuses_keys_of: vec!["10.0.0.2".to_owned()],
        ..status("servidor-1", Role::Candidate, 9, 9, &[])
    };
    let overview =
        StatusSearch { refused_by: vec!["10.0.0.9:5557".to_owned()], ..found(vec![refused]) }.overview();
    let expected = [
        "the keys of this command are refused by 10.0.0.9:5557",
        "the keys of servidor-1 are refused by 10.0.0.2:5570, 10.0.0.9:5558",
        "servidor-1 refuses the keys of 10.0.0.2",
    ];
    assert_eq!(overview.problems, expected);
    assert!(overview.trouble().is_some_and(|trouble| trouble.ends_with(KEYS_REMEDY)));
}

#[test]
fn a_refused_stranger_is_named_but_leaves_the_cluster_healthy() {
    let all = ["servidor-1", "servidor-2", "servidor-3"];
    let mut all = all.map(|name| status(name, Role::Follower, 9, 9, &[]));
    (all[2].role, all[2].refuses_keys_of) = (Role::Coordinator, vec!["10.0.0.7".to_owned()]);
    let overview = found(all.to_vec()).overview();
    assert_eq!((overview.trouble(), overview.problems.len()), (None, 1));
}

#[test]
fn a_missing_or_wrong_key_invents_no_outage() {
    let public = Status { supported_version: 5, ..status("servidor-1", Role::Follower, 9, 9, &[]) };
    let refused = StatusSearch { key_problem: Some(Problem::WrongKey), ..StatusSearch::default() };
    for mut search in [found(vec![public]), refused] {
        search.problems.push("127.0.0.1:5590: no answer within 2s".to_owned());
        let overview = search.overview();
        let text = table::render(&overview, SystemTime::UNIX_EPOCH);
        assert_eq!(text.matches("\n! ").count(), 1, "{text}");
        assert!(!text.contains("no answer") && !text.contains("No coordinator"), "{text}");
        assert!(overview.trouble().is_some_and(|trouble| trouble.contains("--keys")));
    }
}
