//! One message for each key of a hook, and the end of a hook's calls.

use std::time::Duration;

use papo_chat::programs::MAX_HOOK_KEYS;
use papo_chat::reports::{self, SilenceWatch};
use papo_fuzz::samples::name;
use papo_protocol::operation::{Report, ReportFields, Wording};
use papo_protocol::{Operation, Refusal, ReportedState, Severity};

use super::*;

const MINUTE: Duration = Duration::from_mins(1);

/// Gives `geral` a hook that posts as `vigia`, and returns its id.
pub(super) fn add_hook(chat: &mut MemoryChat) -> u64 {
    chat.must("ana", "hook", json!({"channel": "geral", "name": "vigia"}));
    hooks(chat).last().expect("it is listed")["id"].as_u64().expect("an id")
}

fn hooks(chat: &mut MemoryChat) -> Vec<Value> {
    list(&chat.ask("ana", "tokens", json!({"channel": "geral"})).expect("she owns it")["tokens"]).to_vec()
}

fn team_with_hook() -> (MemoryChat, u64) {
    let mut chat = team();
    let hook = add_hook(&mut chat);
    (chat, hook)
}

fn with_text(hook: u64, state: ReportedState, text: &str) -> ReportFields {
    let wording = |text: &str| Wording { message: text.into(), history: format!("now {text}").into() };
    let digest = u128::from_le_bytes(papo_protocol::hash::hash(text.as_bytes())) as u64;
    ReportFields {
        hook,
        state: Some(ReportedState { digest, ..state }),
        english: Some(wording(text)),
        portuguese: Some(wording(&format!("em português: {text}"))),
        ..ReportFields::default()
    }
}

/// A delivery of Alertmanager. An alert is its id, and the time at which it began or ended.
pub(super) fn group(hook: u64, firing: &[(u64, i64)], over: &[(u64, i64)]) -> ReportFields {
    let ids = |alerts: &[(u64, i64)]| alerts.iter().map(|(id, _)| *id).collect::<Vec<_>>();
    let time = firing.iter().chain(over).map(|(_, time)| *time).max().expect("a group has an alert");
    let state = ReportedState {
        key: 1,
        severity: if firing.is_empty() { Severity::Resolved } else { Severity::Critical },
        order: Some((time, (firing.len() + 2 * over.len()) as u32)),
        firing_count: firing.len() as u32,
        opens_thread: !firing.is_empty(),
        firing: ids(firing),
        over: ids(over),
        ..ReportedState::default()
    };
    with_text(
        hook,
        state,
        &if firing.is_empty() { "resolved".to_owned() } else { format!("firing {:?}", ids(firing)) },
    )
}

/// A delivery with a key of its own, and no time.
pub(super) fn keyed(hook: u64, key: u64, severity: Severity, text: &str) -> ReportFields {
    with_text(hook, ReportedState { key, severity, ..ReportedState::default() }, text)
}

#[track_caller]
pub(super) fn deliver(chat: &mut MemoryChat, report: ReportFields) {
    chat.report("vigia", report).expect("it is accepted");
}

/// The hook's messages in `geral`, oldest first.
fn shown(chat: &mut MemoryChat) -> Vec<Value> {
    let mut messages = list(&page(chat, json!({"limit": 200}))["messages"]).to_vec();
    messages.retain(|it| it["user"] == "vigia" && it["message"].is_string());
    messages.sort_by_key(|it| it["index"].as_u64());
    messages
}

fn texts(messages: &[Value]) -> Vec<&str> {
    messages.iter().map(|it| it["message"].as_str().expect("a text")).collect()
}

fn history(chat: &mut MemoryChat, message: &Value) -> Vec<Value> {
    let mut replies = list(&page(chat, json!({"thread": message["index"]}))["messages"]).to_vec();
    replies.retain(|it| it["index"] != message["index"]);
    replies
}

fn life_of_a_group(hook: u64) -> Vec<ReportFields> {
    vec![
        group(hook, &[(1, 10)], &[]),
        group(hook, &[(1, 10), (2, 20)], &[]),
        group(hook, &[(2, 20)], &[(1, 30)]),
        group(hook, &[], &[(2, 40)]),
    ]
}

#[test]
fn a_group_has_one_message_with_its_state_and_a_thread_with_its_changes() {
    let (mut chat, hook) = team_with_hook();
    for report in life_of_a_group(hook) {
        deliver(&mut chat, report.clone());
        deliver(&mut chat, report);
    }
    let messages = shown(&mut chat);
    assert_eq!(texts(&messages), ["resolved"]);
    assert_eq!(
        texts(&history(&mut chat, &messages[0])),
        ["now firing [1]", "now firing [1, 2]", "now firing [2]", "now resolved"]
    );
    assert!(!is_in_log(&chat, "português"), "a repeat logs no text");

    deliver(&mut chat, group(hook, &[(3, 50)], &[]));
    life_of_a_group(hook).into_iter().for_each(|late| deliver(&mut chat, late));
    assert_eq!(texts(&shown(&mut chat)), ["resolved", "firing [3]"]);
}

#[test]
fn in_any_order_a_group_ends_resolved_and_never_turns_red_again() {
    let (start, hook) = team_with_hook();
    for seed in 0..200 {
        let mut reports = [life_of_a_group(hook), life_of_a_group(hook)].concat();
        fastrand::Rng::with_seed(seed).shuffle(&mut reports);
        let (mut chat, mut is_resolved) = (start.clone(), false);
        for report in reports {
            is_resolved |= report.state.as_ref().is_some_and(|state| state.firing.is_empty());
            deliver(&mut chat, report);
            let messages = shown(&mut chat);
            assert_eq!((messages.len(), texts(&messages) == ["resolved"]), (1, is_resolved), "seed {seed}");
        }
    }
}

#[test]
fn an_alert_that_really_fires_is_shown_although_it_began_earlier() {
    let (mut chat, hook) = team_with_hook();
    // A silence ends while the group fires, and the last alert ends before the one that was resolved first.
    for (report, expected) in [
        (group(hook, &[(2, 20)], &[]), "firing [2]"),
        (group(hook, &[(1, 10), (2, 20)], &[]), "firing [1, 2]"),
        (group(hook, &[(1, 10)], &[(2, 40)]), "firing [1]"),
        (group(hook, &[], &[(1, 30)]), "resolved"),
    ] {
        deliver(&mut chat, report);
        assert_eq!(texts(&shown(&mut chat)), [expected]);
    }
    // One has waited behind a silence, and Alertmanager has resolved the other because it heard nothing.
    for (alert, wait) in [((9, 5), 5 * MINUTE), ((1, 10), 60 * MINUTE)] {
        let mut chat = chat.clone();
        for (passed, count) in [(wait - Duration::from_secs(1), 1), (Duration::from_secs(1), 2)] {
            chat.time = chat.time.plus(passed);
            say(&mut chat, "ana", "geral", "o tempo passa");
            deliver(&mut chat, group(hook, &[alert], &[]));
            assert_eq!(shown(&mut chat).len(), count, "{alert:?}");
        }
        assert_eq!(shown(&mut chat)[0]["message"], "resolved");
    }
}

#[test]
fn of_two_servidores_one_takes_each_step_and_a_repeat_takes_the_one_that_a_crash_left_out() {
    let (mut chat, hook) = team_with_hook();
    let [first, worse, ..] = &life_of_a_group(hook)[..] else { unreachable!() };
    for (report, before, after) in
        [(first, ("firing [1]", 0), ("firing [1]", 1)), (worse, ("firing [1]", 2), ("firing [1, 2]", 2))]
    {
        let write = reports::next_write(&chat.state, report).expect("it is news");
        chat.log_for_report(write.clone()).expect("it is the first");
        assert_eq!(chat.log_for_report(write), Err(Refusal::ReportOvertaken));
        for (text, replies) in [before, after, after] {
            let messages = shown(&mut chat);
            assert_eq!((texts(&messages), history(&mut chat, &messages[0]).len()), (vec![text], replies));
            deliver(&mut chat, report.clone());
        }
    }

    // A servidor that lags behind has taken this for a repeat.
    let news = ReportFields { english: None, portuguese: None, ..group(hook, &[], &[(1, 30), (2, 30)]) };
    let note = Operation::from(Report(Box::new(news)));
    assert_eq!(chat.append(Some(&name("vigia")), true, None, note.into()), Err(Refusal::ReportOvertaken));
}

#[test]
fn a_later_time_with_the_same_text_still_outdates_what_lies_between() {
    let (mut chat, hook) = team_with_hook();
    for (time, severity, text) in
        [(1, Severity::Critical, "down"), (3, Severity::Critical, "down"), (2, Severity::Resolved, "up")]
    {
        let state = ReportedState { key: 1, severity, order: Some((time, 0)), ..ReportedState::default() };
        deliver(&mut chat, with_text(hook, state, text));
    }
    assert_eq!(texts(&shown(&mut chat)), ["down"]);
}

#[test]
fn a_success_only_resolves_a_failure() {
    let (mut chat, hook) = team_with_hook();
    let success = |text| {
        with_text(
            hook,
            ReportedState {
                key: 1,
                severity: Severity::Resolved,
                only_updates: true,
                ..ReportedState::default()
            },
            text,
        )
    };
    deliver(&mut chat, success("run 1"));
    assert!(shown(&mut chat).is_empty());
    for report in [keyed(hook, 1, Severity::Critical, "run 2"), success("run 3"), success("run 4")] {
        deliver(&mut chat, report);
    }
    assert_eq!(texts(&shown(&mut chat)), ["run 3"]);
}

#[test]
fn a_key_belongs_to_one_hook_and_ends_with_its_message_or_its_hook() {
    let (mut chat, hook) = team_with_hook();
    let namesake = add_hook(&mut chat);
    deliver(&mut chat, keyed(hook, 1, Severity::Critical, "one"));
    deliver(&mut chat, keyed(namesake, 1, Severity::Critical, "other"));
    let first = shown(&mut chat)[0]["index"].clone();
    chat.must("ana", "delete", json!({"target": first}));
    deliver(&mut chat, keyed(hook, 1, Severity::Critical, "one"));
    assert_eq!(texts(&shown(&mut chat)), ["other", "one"]);

    chat.must("ana", "retention", json!({"channel": "geral", "days": 1}));
    chat.time = chat.time.plus(48 * 60 * MINUTE);
    say(&mut chat, "ana", "geral", "o tempo passa");
    chat.expire();
    deliver(&mut chat, keyed(hook, 1, Severity::Critical, "one"));
    assert_eq!(texts(&shown(&mut chat)), ["one"]);

    let late =
        reports::next_write(&chat.state, &keyed(hook, 1, Severity::Resolved, "up")).expect("it is news");
    chat.must("ana", "revoke_token", json!({"id": hook}));
    assert_eq!(chat.log_for_report(late), Err(Refusal::NoSuchToken));
}

#[test]
fn the_key_that_was_reported_longest_ago_makes_room() {
    let (mut chat, hook) = team_with_hook();
    let fire = |key| keyed(hook, key, Severity::Critical, "down");
    for key in (1..=MAX_HOOK_KEYS as u64).chain([1, u64::MAX]) {
        deliver(&mut chat, fire(key));
    }
    let is_known = |key| reports::next_write(&chat.state, &fire(key)).is_none();
    assert_eq!([1, 2, 3, u64::MAX].map(is_known), [true, false, true, true]);
}

#[test]
fn the_owner_chooses_members_and_handles_and_the_language() {
    let (mut chat, id) = team_with_hook();
    chat.must("ana", "handle", json!({"channel": "cofre", "handle": "plantao"}));
    for (author, notified, refusal) in [
        ("bia", "bia", Refusal::NoSuchToken),
        ("ana", "dora", Refusal::NotAMember),
        ("ana", "ninguem", Refusal::NoSuchUser),
    ] {
        assert_eq!(
            chat.tries(author, "hook_settings", json!({"id": id, "notify": [notified]})),
            Err(refusal)
        );
    }
    chat.must("ana", "hook_settings", json!({"id": id, "notify": ["caio", "plantao"], "language": "pt"}));
    deliver(&mut chat, keyed(id, 1, Severity::Info, "aviso"));
    deliver(&mut chat, keyed(id, 2, Severity::Warning, "disco"));
    chat.must("ana", "handle", json!({"channel": "cofre", "handle": "sobreaviso"}));
    chat.must("caio", "forget", json!({}));
    deliver(&mut chat, keyed(id, 3, Severity::Critical, "rede"));
    assert_eq!(
        texts(&shown(&mut chat)),
        ["em português: aviso", "em português: disco\n\n@caio @plantao", "em português: rede\n\n@sobreaviso"]
    );
    assert_eq!(hooks(&mut chat)[0]["settings"], json!({"notify": ["sobreaviso"], "language": "pt"}));
    deliver(&mut chat, keyed(id, 2, Severity::Resolved, "disco livre"));
    assert_eq!(listed(&mut chat, "activity").len(), 2, "Bia's mentions stay, and none is added");
}

/// A servidor that serves for some seconds, and coordinates. Returns how many writes it has made.
fn watch_for(chat: &mut MemoryChat, watch: &mut SilenceWatch, seconds: u64) -> usize {
    let mut writes = 0;
    for _ in 0..seconds {
        chat.now = chat.now + Duration::from_secs(1);
        for write in watch.look(&chat.state, chat.now, true) {
            chat.log_for_silence(write).expect("nothing has overtaken it");
            writes += 1;
        }
    }
    writes
}

/// The hook expects a call every minute, and has just had one.
fn watched_team() -> (MemoryChat, u64, SilenceWatch) {
    let ((mut chat, hook), mut watch) = (team_with_hook(), SilenceWatch::default());
    chat.must("ana", "hook_settings", json!({"id": hook, "notify": ["bia"], "expect_every": 60}));
    watch_for(&mut chat, &mut watch, 1);
    (chat, hook, watch)
}

#[test]
fn a_hook_posts_once_when_its_calls_stop_and_once_when_they_return() {
    let (mut chat, hook, mut watch) = watched_team();
    for _ in 0..3 {
        deliver(&mut chat, keyed(hook, 1, Severity::Info, "watchdog"));
        assert_eq!(watch_for(&mut chat, &mut watch, 75), 0, "a repeated delivery is a call");
    }
    assert_eq!(watch_for(&mut chat, &mut watch, 1), 1);
    assert_eq!(watch_for(&mut chat, &mut watch, 600), 0);
    let alarm = shown(&mut chat).remove(1);
    assert!(texts(std::slice::from_ref(&alarm))[0].contains("every 1 min"), "{alarm}");
    assert_eq!(
        (listed(&mut chat, "activity").len(), &hooks(&mut chat)[0]["settings"]["silent"]),
        (1, &json!(true))
    );

    deliver(&mut chat, ReportFields { hook, ..ReportFields::default() });
    assert_eq!(watch_for(&mut chat, &mut watch, 70), 2);
    let messages = shown(&mut chat);
    assert!(
        matches!(texts(&messages)[..], [_, alarm, back] if alarm.contains("Resolved") && back.contains("are back"))
    );

    assert_eq!(watch_for(&mut chat, &mut watch, 6), 1, "the next silence has its own message");
    let again = shown(&mut chat)[3]["index"].clone();
    chat.must("ana", "delete", json!({"target": again}));
    assert_eq!(watch_for(&mut chat, &mut watch, 600), 0, "a deleted alarm stays away");
}

#[test]
fn neither_an_outage_nor_a_jump_of_the_clock_raises_an_alarm_and_a_failover_delays_none() {
    let (mut chat, _, mut watch) = watched_team();
    chat.jump(365 * 86_400 * 1_000_000_000);
    assert_eq!(watch_for(&mut chat, &mut watch, 70), 0);
    chat.now = chat.now + 10 * MINUTE;
    assert_eq!(watch_for(&mut chat, &mut watch, 70), 0, "the chat was down");
    let mut restarted = SilenceWatch::default();
    assert_eq!(watch_for(&mut chat, &mut restarted, 70), 0);
    chat.now = chat.now + Duration::from_secs(5);
    assert_eq!(
        watch_for(&mut chat, &mut restarted, 1),
        1,
        "an election takes less than a gateway's patience"
    );
}

#[test]
fn a_call_overtakes_an_alarm_that_is_on_its_way() {
    let (mut chat, hook, mut watch) = watched_team();
    watch_for(&mut chat, &mut watch, 74);
    let alarm = watch.look(&chat.state, chat.now + Duration::from_secs(1), true).pop().expect("it is due");
    deliver(&mut chat, ReportFields { hook, ..ReportFields::default() });
    assert_eq!(chat.log_for_silence(alarm), Err(Refusal::ReportOvertaken));
}

const HOUR: u64 = 3600;

/// The hook expects a call every four hours, and has had none for three and a half.
fn long_pause() -> (MemoryChat, u64, SilenceWatch) {
    let (mut chat, hook, mut watch) = watched_team();
    chat.must("ana", "hook_settings", json!({"id": hook, "expect_every": 4 * HOUR}));
    assert_eq!(watch_for(&mut chat, &mut watch, 3 * HOUR + HOUR / 2), 3, "the pause is logged every hour");
    (chat, hook, watch)
}

/// Returns a servidor that has restarted, and has followed `coordinator` for some seconds.
fn restart_beside(chat: &mut MemoryChat, coordinator: &mut SilenceWatch) -> SilenceWatch {
    let mut follower = SilenceWatch::default();
    for _ in 0..5 {
        watch_for(chat, coordinator, 1);
        follower.look(&chat.state, chat.now, false);
    }
    follower
}

#[test]
fn servidores_that_restart_in_turn_delay_an_alarm_by_less_than_an_hour() {
    let (mut chat, _, mut watch) = long_pause();
    let mut restarted = restart_beside(&mut chat, &mut watch);
    watch_for(&mut chat, &mut restarted, HOUR);
    assert_eq!(shown(&mut chat).len(), 0);
    watch_for(&mut chat, &mut restarted, HOUR / 2);
    assert_eq!(shown(&mut chat).len(), 1);
}

#[test]
fn an_outage_or_a_call_ends_a_logged_pause_for_every_later_coordinator() {
    for is_outage in [true, false] {
        let (mut chat, hook, mut watch) = long_pause();
        if is_outage {
            watch = SilenceWatch::default();
        } else {
            deliver(&mut chat, ReportFields { hook, ..ReportFields::default() });
        }
        let mut restarted = restart_beside(&mut chat, &mut watch);
        watch_for(&mut chat, &mut restarted, 4 * HOUR);
        assert_eq!(shown(&mut chat).len(), 0);
        watch_for(&mut chat, &mut restarted, HOUR / 2);
        assert_eq!(shown(&mut chat).len(), 1);
    }
}

#[test]
fn a_pause_begins_anew_when_its_channel_leaves_the_archive() {
    let (mut chat, _, mut watch) = long_pause();
    chat.must("ana", "archive", json!({"channel": "geral"}));
    assert_eq!(watch_for(&mut chat, &mut watch, 5 * HOUR), 0);
    chat.must("ana", "unarchive", json!({"channel": "geral"}));
    watch_for(&mut chat, &mut watch, 4 * HOUR);
    assert_eq!(shown(&mut chat).len(), 0);
    watch_for(&mut chat, &mut watch, HOUR / 2);
    assert_eq!(shown(&mut chat).len(), 1);
}

#[test]
fn a_call_overtakes_the_measure_of_a_pause() {
    let (mut chat, hook, _) = long_pause();
    let measure = SilenceWatch::default().look(&chat.state, chat.now, true).pop().expect("the chat was down");
    deliver(&mut chat, ReportFields { hook, ..ReportFields::default() });
    assert_eq!(chat.log_for_silence(measure), Err(Refusal::ReportOvertaken));
}
