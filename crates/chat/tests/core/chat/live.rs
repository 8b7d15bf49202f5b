//! Presence, signals, and read markers on their way to the log.

use std::time::Duration;

use papo_chat::{Live, channels};
use papo_protocol::{ConversationId, Operation, Refusal, Signal};

use super::*;

fn read(chat: &mut MemoryChat, user: &str, upto: Index) {
    chat.ask(user, "read", json!({"channel": "geral", "upto": upto})).expect("it is public");
}

fn unread(chat: &mut MemoryChat) -> Value {
    chat.ask("bia", "unread", json!({})).expect("she is there")["conversations"][0]["unread"].take()
}

#[test]
fn somebody_is_online_for_twenty_five_seconds() {
    let mut chat = team();
    let last = chat.state.last_applied();
    chat.ask("ana", "presence", json!({})).expect("she is there");
    chat.now = chat.now + Duration::from_secs(24);
    assert_eq!(chat.ask("bia", "presence", json!({})), Ok(json!({"online": ["ana", "bia"]})));
    assert_eq!(
        chat.ask("caio", "presence", json!({"users": ["ANA", "zeca"]})),
        Ok(json!({"online": ["ana"]}))
    );
    chat.now = chat.now + Duration::from_secs(1);
    assert_eq!(chat.ask("bia", "presence", json!({})), Ok(json!({"online": ["bia", "caio"]})));
    assert_eq!(chat.state.last_applied(), last);
}

#[test]
fn only_people_who_share_a_conversation_see_each_other_online() {
    let mut chat = team();
    chat.ask("ana", "presence", json!({})).expect("she is there");
    assert_eq!(chat.ask("dora", "presence", json!({})), Ok(json!({"online": ["dora"]})));
    chat.must("ana", "message", json!({"dst": "dora", "message": "oi"}));
    assert_eq!(chat.ask("dora", "presence", json!({"users": ["ana"]})), Ok(json!({"online": ["ana"]})));
}

#[test]
fn signals_go_only_to_topics_that_strangers_cannot_guess() {
    let mut chat = team();
    chat.must("zeca", "login", json!({}));
    chat.ask("ana", "typing", json!({"channel": "cofre"})).expect("she is a member");
    chat.ask("ana", "typing", json!({"with": "bia"})).expect("she is there");
    read(&mut chat, "bia", u64::MAX);
    chat.ask("ana", "typing", json!({"with": "zeca"})).expect("he is there");
    read(&mut chat, "zeca", 1);
    let (topics, signals): (Vec<_>, Vec<_>) = chat.live.signals.take_signals().into_iter().unzip();
    let inbox = channels::topic(&chat.state, ConversationId::User(chat.user("bia").expect("she is there")));
    assert!(topics.iter().all(|topic| topic.secret.is_some()));
    assert_eq!((topics[0].of.name(), &topics[1..]), ("cofre", &[inbox.clone(), inbox][..]));
    let typing = |channel: Option<&str>| Signal::Typing {
        user: "ana".into(),
        channel: channel.map(Into::into),
        thread: None,
    };
    let read = Signal::Read {
        channel: Some("geral".into()),
        with: None,
        thread: None,
        upto: chat.state.last_applied(),
    };
    assert_eq!(signals, [typing(Some("cofre")), typing(None), read]);

    chat.must("ana", "archive", json!({"channel": "geral"}));
    assert_eq!(chat.ask("bia", "typing", json!({"channel": "geral"})), Err(Refusal::Archived));
    assert_eq!(chat.live.signals.take_signals(), []);
}

#[test]
fn markers_only_advance_and_a_crash_loses_only_those_after_the_last_batch() {
    let mut chat = team();
    let said = [(); 3].map(|()| say(&mut chat, "ana", "geral", "oi"));
    read(&mut chat, "bia", said[0]);
    let batches = chat.live.markers.save(&chat.state);
    assert_eq!(unread(&mut chat), 2, "it counts while its batch is on the way");
    read(&mut chat, "bia", said[1]);
    read(&mut chat, "bia", 1);
    for batch in batches {
        chat.append(None, false, None, Operation::from(batch).into()).expect("it is logged");
    }
    chat.live.markers.saved();
    assert_eq!((unread(&mut chat), chat.live.markers.unsaved_markers()), (json!(1), 1));
    chat.live = Live::default();
    assert_eq!(unread(&mut chat), 2);
    read(&mut chat, "bia", 1);
    chat.save_markers();
    assert_eq!((unread(&mut chat), chat.live.markers.unsaved_markers()), (json!(2), 0));
}

#[test]
fn readers_share_a_marker_in_batches_of_bounded_size() {
    let mut chat = team();
    let said = say(&mut chat, "ana", "geral", "oi");
    for user in (0..250).map(|number| format!("pessoa{number}")) {
        chat.must(&user, "login", json!({}));
        read(&mut chat, &user, said);
    }
    chat.must("pessoa0", "forget", json!({}));
    let batches = chat.live.markers.save(&chat.state);
    let readers: Vec<Vec<_>> =
        batches.iter().map(|batch| batch.markers.iter().map(|marker| marker.users.len()).collect()).collect();
    assert_eq!(readers, [[98], [99], [52]]);
}

fn heartbeat(chat: &mut MemoryChat, user: &str, since: Index) -> Value {
    chat.ask(user, "full_presence", json!({"since": since})).expect("she is there")
}

#[test]
fn a_heartbeat_repeats_the_own_markers_since_an_index_also_once_they_are_logged() {
    let mut chat = team();
    let said = say(&mut chat, "ana", "geral", "oi");
    read(&mut chat, "bia", said);
    read(&mut chat, "bia", 1);
    chat.save_markers();
    let reply = heartbeat(&mut chat, "bia", said);
    assert_eq!(reply["markers"], json!([{"channel": "geral", "upto": said}]));
    assert_eq!(reply["online"], json!(["bia"]));
    let next = reply["next"].as_u64().expect("an index");
    assert_eq!(heartbeat(&mut chat, "bia", next)["markers"], Value::Null);
    assert_eq!(heartbeat(&mut chat, "ana", 0)["markers"], Value::Null);
}

#[test]
fn a_heartbeat_says_when_the_counts_must_be_read_again() {
    let mut chat = team();
    let roots = [(); 9].map(|()| {
        let root = say(&mut chat, "ana", "geral", "oi");
        chat.ask("bia", "read", json!({"channel": "geral", "thread": root, "upto": root}))
            .expect("it is public");
        root
    });
    assert_eq!(heartbeat(&mut chat, "bia", roots[0])["incomplete"], true);
    assert_eq!(heartbeat(&mut chat, "bia", roots[1])["incomplete"], Value::Null);
    chat.must("bia", "mark_unread", json!({"target": roots[0]}));
    chat.live.announce(&chat.state, chat.accepted.last().expect("it was accepted"));
    let marked = chat.state.last_applied();
    assert_eq!(heartbeat(&mut chat, "bia", marked)["stale_before"], marked);
    assert_eq!(heartbeat(&mut chat, "ana", marked)["stale_before"], 1, "the first entry of the epoch");
}

/// Returns what the coordinator of epoch 1 sends now.
fn copies(chat: &mut MemoryChat) -> Option<papo_chat::MarkerCopies> {
    chat.live.markers.take_marker_copies(&chat.state, Some(1), chat.now)
}

#[test]
fn a_follower_logs_the_markers_of_a_coordinator_that_has_gone() {
    let mut chat = team();
    let said = [(); 3].map(|()| say(&mut chat, "ana", "geral", "oi"));
    let mut follower = Live::default();
    for upto in &said[..2] {
        read(&mut chat, "bia", *upto);
        follower.markers.hold_markers(copies(&mut chat).expect("it is sent at once"));
    }
    assert_eq!(copies(&mut chat), None);

    chat.live = follower;
    chat.live.markers.adopt_markers(1);
    assert_eq!((unread(&mut chat), chat.live.markers.unsaved_markers()), (json!(1), 0));
    chat.live.markers.adopt_markers(2);
    chat.save_markers();
    chat.live = Live::default();
    assert_eq!(unread(&mut chat), 1);
}

#[test]
fn lost_copies_are_repeated_and_logged_ones_are_forgotten() {
    let mut chat = team();
    let said = say(&mut chat, "ana", "geral", "oi");
    read(&mut chat, "bia", said);
    let _lost = copies(&mut chat);
    let mut follower = Live::default();
    for unsaved in [1, 0] {
        chat.now = chat.now + Duration::from_secs(5);
        follower.markers.hold_markers(copies(&mut chat).expect("all are repeated"));
        let mut successor = follower.clone();
        successor.markers.adopt_markers(2);
        assert_eq!(successor.markers.unsaved_markers(), unsaved);
        chat.save_markers();
    }
    chat.now = chat.now + Duration::from_secs(5);
    assert_eq!(copies(&mut chat), None);
}

#[test]
fn no_markers_are_sent_until_an_upgrade_is_finished() {
    let mut chat = team_of_version(5);
    let said = say(&mut chat, "ana", "geral", "oi");
    read(&mut chat, "bia", said);
    assert_eq!(copies(&mut chat), None);
    chat.append(None, false, None, papo_protocol::log::Payload::RaiseClusterVersion(6))
        .expect("it is logged");
    assert!(copies(&mut chat).is_some());
}
