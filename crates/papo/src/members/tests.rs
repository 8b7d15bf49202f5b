use papo_protocol::wire::admin::MemberStatus;

use super::*;

fn names(text: &str) -> Vec<String> {
    text.split_whitespace().map(str::to_owned).collect()
}

fn admit(name: &str) -> Change {
    Change::Admit(name.to_owned())
}

fn dismiss(name: &str) -> Change {
    Change::Dismiss(name.to_owned())
}

fn servidor(name: &str, is_voter: bool, desired: bool, alive: bool) -> MemberStatus {
    MemberStatus {
        name: name.to_owned(),
        is_voter,
        desired,
        alive,
        index: 90,
        rank: 1,
        ..MemberStatus::default()
    }
}

fn membership() -> Membership {
    Membership {
        name: "s1".to_owned(),
        coordinator: "s2".to_owned(),
        epoch: 4,
        cluster_version: 2,
        commit: 100,
        servidores: vec![
            servidor("s1", true, true, true),
            servidor("s2", true, true, true),
            servidor("s3", true, false, true),
            MemberStatus { index: 0, ..servidor("s4", false, true, false) },
            servidor("s5", false, true, true),
            servidor("s6", false, false, true),
            servidor("s7", true, true, false),
        ],
        ..Membership::default()
    }
}

#[test]
fn set_admits_missing_and_dismisses_surplus_members() {
    let changes = difference(&names("s1 s2 s3 s4 s5"), &names("s1 s2 s3"));
    assert_eq!(changes, [dismiss("s4"), dismiss("s5")]);
    let changes = difference(&names("s1 s2"), &names("s2 s3"));
    assert_eq!(changes, [admit("s3"), dismiss("s1")]);
    assert_eq!(difference(&names("s1"), &names("s1")), []);
}

#[test]
fn changes_never_pass_through_more_than_seven_or_no_members() {
    let (old, new) = (names("a b c d e f g"), names("h i j k l m n"));
    let mut desired = old.clone();
    for change in difference(&old, &new) {
        match change {
            Change::Admit(name) => desired.push(name),
            Change::Dismiss(name) => desired.retain(|other| *other != name),
            Change::SessionKey(_) | Change::Promote => panic!("that is not about members"),
        }
        assert!((1..=MAX_MEMBERS).contains(&desired.len()), "{desired:?}");
    }
    desired.sort();
    assert_eq!(desired, new);
}

#[test]
fn the_table_shows_the_state_of_each_servidor() {
    let text = table::render(&membership());
    assert!(
        text.starts_with("4 members, of which 3 must be there for every write. s2 coordinates in epoch 4."),
        "{text}"
    );
    for (name, state) in [
        ("s1", "member"),
        ("s2", "coordinator"),
        ("s3", "leaving"),
        ("s4", "awaited"),
        ("s5", "joining"),
        ("s6", "learner"),
        ("s7", "silent"),
    ] {
        let line = text.lines().find(|line| line.starts_with(name)).expect("each servidor has a line");
        assert_eq!(line.split_whitespace().nth(1), Some(state), "{line}");
    }
    assert!(text.contains("Leaving, once the others can go on without them: s3\n"), "{text}");
    assert!(text.contains("Becoming voters, once alive with the whole log: s4, s5\n"), "{text}");
}

#[test]
fn the_json_has_the_same_data_as_the_table() {
    let membership = membership();
    let json = serde_json::to_value(table::Report::of(&membership)).expect("JSON");
    assert_eq!((json["settled"].as_bool(), json["majority"].as_u64()), (Some(false), Some(3)));
    assert_eq!(json["servidores"][4]["state"], "joining");
    assert_eq!(json["servidores"][4]["behind"], 10);
    assert_eq!(json["servidores"][2]["desired"], false);
}

#[test]
fn forgetting_a_member_prints_the_remaining_majority() {
    let text = cost(&membership(), "s7");
    assert!(text.starts_with("Without s7 there are 3 members, 3 of them alive; 2 are needed"), "{text}");
    assert!(text.contains("so that 1 more may fail"), "{text}");
}

#[test]
fn the_command_line_is_checked() {
    use clap::Parser;
    let mistakes = |line: &str| {
        let parsed = Members::try_parse_from(["members"].into_iter().chain(line.split_whitespace()));
        parsed.map_or(usize::MAX, |members| members.mistakes().len())
    };
    for right in
        ["", "--json", "admit s4 s5", "dismiss s4,s5 --wait none", "set s1,s2", "replace s1 s2", "forget s1"]
    {
        assert_eq!(mistakes(right), 0, "{right}");
    }
    assert_eq!((mistakes("set s1,s1"), mistakes("replace s1 s1")), (1, 1));
    assert_eq!((mistakes("admit"), mistakes("admit sé")), (usize::MAX, usize::MAX));
}

#[test]
fn only_listening_servidores_are_asked_by_default() {
    let listens = std::net::TcpListener::bind("127.0.0.1:0").expect("a port");
    let silent = std::net::TcpListener::bind("127.0.0.1:0").expect("a port");
    let [there, gone] = [&listens, &silent].map(|listener| listener.local_addr().expect("an address"));
    drop(silent);
    assert_eq!(listening([gone, there].into_iter()), [HostPort::from(there)]);
}
