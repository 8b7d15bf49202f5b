//! Who gets into a call, who is put out of it, for whom it rings, and when it ends.

use std::time::Duration;

use papo_chat::query::{Asker, Plan, QueryRule};
use papo_chat::{CallAction, Live, credentials};
use papo_fuzz::samples::name;
use papo_protocol::log::{ClusterId, Payload};
use papo_protocol::operation::OperationHandler;
use papo_protocol::query::{CallAdmission, JoinCall, QueryReply};
use papo_protocol::{CallParticipant, CallRoom, ForkStep, Operation, Refusal, SessionClaims};
use proptest::prelude::*;

use super::*;

fn team_with_calls() -> MemoryChat {
    let mut chat = team();
    chat.invite("ana", true);
    chat.live.calls.offer_calls();
    chat
}

fn session(chat: &MemoryChat, user: &str, id: u64) -> SessionClaims {
    let session = credentials::sign_session(&chat.state, &name(user), chat.time, id).expect("an account");
    credentials::verify_session(&chat.state, &session, chat.time).expect("it is new")
}

fn join_with(chat: &mut MemoryChat, session: SessionClaims, call: Index) -> Result<CallAdmission, Refusal> {
    let mut request = JoinCall::new(Some(call), 1);
    request.asker = Some(session);
    let user = Some(session.user());
    let asker = Asker { chat: &chat.state, live: &mut chat.live, now: chat.now, time: chat.time, user };
    let Plan::Reply(QueryReply::JoinCall(admission)) = request.plan(asker)? else { panic!("another reply") };
    Ok(*admission)
}

fn join(chat: &mut MemoryChat, user: &str, call: Index) -> Result<CallAdmission, Refusal> {
    join_with(chat, session(chat, user, 1), call)
}

fn leave(chat: &mut MemoryChat, user: &str, call: Index) {
    chat.ask(user, "leave_call", json!({"call": call})).unwrap();
}

fn poll(chat: &mut MemoryChat, people: &[&CallAdmission]) -> Vec<CallAction> {
    let participants = people.iter().map(|person| CallParticipant::new(person.identity.clone(), true));
    let room = people.first().map(|person| CallRoom::new(person.room.clone(), participants.collect()));
    chat.supervise_calls(Some(room.as_slice()))
}

fn pass_a_second(chat: &mut MemoryChat) {
    chat.now = chat.now + Duration::from_secs(1);
    chat.time = chat.time.plus(Duration::from_secs(1));
}

fn poll_for(chat: &mut MemoryChat, seconds: u32, people: &[&CallAdmission]) {
    for _ in 0..seconds {
        pass_a_second(chat);
        assert_eq!(poll(chat, people), []);
    }
}

fn fail_over(chat: &mut MemoryChat) {
    chat.live = Live::default();
    chat.live.calls.offer_calls();
}

fn calls(chat: &mut MemoryChat, user: &str) -> Value {
    chat.ask(user, "calls", json!({})).unwrap()["calls"].take()
}

fn summary(chat: &mut MemoryChat, call: Index) -> Value {
    chat.ask("ana", "full_lookup", json!({"targets": [call]})).unwrap()["messages"][0]["call_state"].take()
}

fn removal(person: &CallAdmission) -> CallAction {
    CallAction::Remove { room: person.room.clone(), identity: person.identity.clone() }
}

#[test]
fn a_conversation_has_one_call_and_strangers_neither_see_nor_join_it() {
    let chat = &mut team_with_calls();
    let places = [
        (json!({"channel": "cofre"}), json!({"channel": "cofre"})),
        (json!({"dst": "bia"}), json!({"dst": "ana"})),
    ];
    for (of_ana, of_bia) in places {
        let call = chat.start_call("ana", of_ana).unwrap();
        assert_eq!(chat.start_call("bia", of_bia), Err(Refusal::CallRunning));
        assert_eq!(summary(chat, call), json!({"running": true}));
        assert!(join(chat, "bia", call).is_ok());
        assert_eq!(join(chat, "caio", call), Err(Refusal::NoSuchCall));
    }
    assert_eq!(calls(chat, "bia")[1]["with"], "ana");
    assert_eq!(calls(chat, "caio"), json!([]));
    assert_eq!(chat.start_call("caio", json!({"channel": "cofre"})), Err(Refusal::NoSuchChannel));
}

#[test]
fn bots_notes_and_threads_have_no_calls() {
    let chat = &mut team_with_calls();
    chat.must("ana", "bot", json!({"name": "robo"}));
    let root = chat.must("ana", "publish", json!({"channel": "geral", "message": "oi"}));
    for keys in [json!({"dst": "robo"}), json!({"dst": "ana"}), json!({"channel": "geral", "reply_to": root})]
    {
        assert_eq!(chat.start_call("ana", keys), Err(Refusal::Denied));
    }
    assert!(!chat.state.calls.has_running_calls());
}

#[test]
fn each_loss_of_access_removes_a_participant_for_good_even_after_a_failover() {
    let losses = [
        ("cofre", "ana", "remove", json!({"channel": "cofre", "user": "bia"})),
        ("geral", "ana", "remove", json!({"channel": "geral", "user": "bia"})),
        ("cofre", "bia", "leave", json!({"channel": "cofre"})),
        ("geral", "ana", "deactivate", json!({"user": "bia"})),
        ("geral", "ana", "end_sessions", json!({"user": "bia"})),
        ("geral", "bia", "forget", json!({})),
    ];
    for (channel, author, service, keys) in losses {
        let chat = &mut team_with_calls();
        let call = chat.start_call("bia", json!({"channel": channel})).unwrap();
        let device = session(chat, "bia", 1);
        let [ana, bia] = ["ana", "bia"].map(|user| join(chat, user, call).unwrap());
        assert_eq!(poll(chat, &[&ana, &bia]), []);

        chat.must(author, service, keys);
        fail_over(chat);
        assert_eq!(poll(chat, &[&ana, &bia]), [removal(&bia)], "{service}");
        assert_eq!(calls(chat, "ana")[0]["users"], json!(["ana"]), "{service}");
        assert_eq!(join_with(chat, device, call), Err(Refusal::NoSuchCall), "{service}");
    }
}

#[test]
fn logging_out_removes_only_that_device() {
    let chat = &mut team_with_calls();
    let call = chat.start_call("bia", json!({"channel": "geral"})).unwrap();
    let sessions = [1, 2].map(|id| session(chat, "bia", id));
    let [phone, laptop] = sessions.map(|session| join_with(chat, session, call).unwrap());
    let Ok(Some(Operation::Logout(mut logout))) = Operation::read("logout", json!({})) else {
        panic!("it needs no keys")
    };
    logout.use_session(&sessions[0]);
    chat.write("bia", true, logout.into()).unwrap();
    assert_eq!(poll(chat, &[&phone, &laptop]), [removal(&phone)]);
}

#[test]
fn a_call_outlives_its_message_but_not_its_channel() {
    let chat = &mut team_with_calls();
    let call = chat.start_call("bia", json!({"channel": "cofre"})).unwrap();
    let ana = join(chat, "ana", call).unwrap();
    chat.must("bia", "delete", json!({"target": call}));
    assert_eq!(poll(chat, &[&ana]), []);
    chat.must("ana", "delete_channel", json!({"channel": "cofre"}));
    assert_eq!(poll(chat, &[&ana]), [CallAction::Close { room: ana.room.clone() }]);
}

#[test]
fn a_new_coordinator_does_not_take_one_goodbye_for_all() {
    let chat = &mut team_with_calls();
    let call = chat.start_call("ana", json!({"channel": "geral"})).unwrap();
    fail_over(chat);
    leave(chat, "ana", call);
    chat.supervise_calls(None);
    poll_for(chat, 30, &[]);
    assert!(chat.state.calls.has_running_calls());
}

#[test]
fn the_goodbye_of_one_device_does_not_count_for_another() {
    let chat = &mut team_with_calls();
    let call = chat.start_call("ana", json!({"channel": "geral"})).unwrap();
    let phone = join(chat, "ana", call).unwrap();
    leave(chat, "ana", call);
    poll_for(chat, 15, &[&phone]);
    poll_for(chat, 30, &[]);
    assert!(chat.state.calls.has_running_calls());
}

#[test]
fn a_private_call_rings_for_a_while_or_until_it_is_declined_and_then_stays_missed() {
    for declines in [false, true] {
        let chat = &mut team_with_calls();
        let call = chat.start_call("ana", json!({"dst": "bia"})).unwrap();
        let ana = join(chat, "ana", call).unwrap();
        poll_for(chat, 44, &[&ana]);
        assert_eq!(calls(chat, "bia")[0]["ringing"], json!(["bia"]));
        if declines {
            leave(chat, "bia", call);
        } else {
            pass_a_second(chat);
        }
        assert_eq!(calls(chat, "bia")[0]["ringing"], json!([]));
        poll(chat, &[&ana]);
        assert_eq!(summary(chat, call)["missed"], json!(["bia"]));
    }
}

#[test]
fn an_answered_call_is_not_missed_after_a_failover() {
    let chat = &mut team_with_calls();
    let call = chat.start_call("ana", json!({"dst": "bia"})).unwrap();
    let [ana, bia] = ["ana", "bia"].map(|user| join(chat, user, call).unwrap());
    poll_for(chat, 5, &[&ana, &bia]);
    fail_over(chat);
    poll_for(chat, 5, &[&ana]);
    leave(chat, "ana", call);
    poll(chat, &[]);
    assert_eq!(summary(chat, call), json!({"seconds": 10}));
}

#[test]
fn a_private_call_ends_when_either_hangs_up_and_the_next_one_rings() {
    for (leaver, has_failover) in [("ana", false), ("bia", false), ("ana", true), ("bia", true)] {
        let chat = &mut team_with_calls();
        let call = chat.start_call("ana", json!({"dst": "bia"})).unwrap();
        let [ana, bia] = ["ana", "bia"].map(|user| join(chat, user, call).unwrap());
        poll_for(chat, 5, &[&ana, &bia]);
        if has_failover {
            fail_over(chat);
        }
        leave(chat, leaver, call);
        let other = if leaver == "ana" { &bia } else { &ana };
        poll(chat, &[other]);
        assert_eq!(summary(chat, call), json!({"seconds": 5}));
        assert_eq!(poll(chat, &[other]), [CallAction::Close { room: other.room.clone() }]);
        chat.start_call("ana", json!({"dst": "bia"})).unwrap();
        assert_eq!(calls(chat, "bia")[0]["ringing"], json!(["bia"]));
    }
}

#[test]
fn a_private_call_outlasts_a_second_device_and_five_minutes_without_a_connection() {
    let chat = &mut team_with_calls();
    let call = chat.start_call("ana", json!({"dst": "bia"})).unwrap();
    let [ana, phone] = ["ana", "bia"].map(|user| join(chat, user, call).unwrap());
    leave(chat, "bia", call);
    leave(chat, "caio", call);
    poll_for(chat, 15, &[&ana, &phone]);
    poll_for(chat, 290, &[&ana]);
    poll_for(chat, 5, &[&ana, &phone]);
    poll_for(chat, 300, &[&ana]);
    assert!(chat.state.calls.has_running_calls());
    poll_for(chat, 1, &[&ana]);
    assert_eq!(summary(chat, call), json!({"seconds": 311}));
}

#[test]
fn a_call_in_a_channel_goes_on_for_its_last_participant() {
    let chat = &mut team_with_calls();
    let call = chat.start_call("ana", json!({"channel": "cofre"})).unwrap();
    let [ana, bia] = ["ana", "bia"].map(|user| join(chat, user, call).unwrap());
    poll_for(chat, 5, &[&ana, &bia]);
    leave(chat, "ana", call);
    poll_for(chat, 310, &[&bia]);
    assert!(chat.state.calls.has_running_calls());
}

#[test]
fn a_call_waits_a_minute_for_people_who_have_not_said_goodbye() {
    let chat = &mut team_with_calls();
    let call = chat.start_call("ana", json!({"channel": "cofre"})).unwrap();
    let [ana, bia] = ["ana", "bia"].map(|user| join(chat, user, call).unwrap());
    poll_for(chat, 9, &[&ana, &bia]);
    leave(chat, "ana", call);
    leave(chat, "caio", call);
    poll_for(chat, 59, &[]);
    assert!(chat.state.calls.has_running_calls());
    poll_for(chat, 1, &[]);
    assert_eq!(summary(chat, call), json!({"seconds": 10}));
}

#[test]
fn a_call_outlasts_an_outage_of_livekit_of_up_to_ten_minutes() {
    for (outage, survives) in [(590, true), (610, false)] {
        let chat = &mut team_with_calls();
        let call = chat.start_call("ana", json!({"channel": "geral"})).unwrap();
        let ana = join(chat, "ana", call).unwrap();
        poll(chat, &[&ana]);
        for _ in 0..outage {
            pass_a_second(chat);
            chat.supervise_calls(None);
        }
        assert_eq!(chat.ask("ana", "calls", json!({})).unwrap()["reachable"], false);
        poll_for(chat, 30, &[]);
        assert_eq!(chat.state.calls.has_running_calls(), survives, "after {outage} s");
    }
}

#[test]
fn a_call_is_signalled_at_a_change_and_every_ten_seconds() {
    let chat = &mut team_with_calls();
    let call = chat.start_call("ana", json!({"channel": "geral"})).unwrap();
    let [ana, bia] = ["ana", "bia"].map(|user| join(chat, user, call).unwrap());
    poll_for(chat, 11, &[&ana]);
    poll_for(chat, 1, &[&ana, &bia]);
    let users: Value =
        chat.live.signals.take_signals().iter().map(|(_, signal)| json!(signal)["users"].take()).collect();
    assert_eq!(users, json!([[], ["ana"], ["ana"], ["ana", "bia"]]));
}

#[test]
fn a_rehearsal_leaves_the_calls_of_its_original_alone_until_it_is_promoted() {
    let chat = &mut team_with_calls();
    let call = chat.start_call("ana", json!({"channel": "geral"})).unwrap();
    let ana = join(chat, "ana", call).unwrap();
    let restore = ForkStep::Begin { history: ClusterId(11), until: chat.time };
    chat.append(None, false, None, Payload::Fork(restore)).unwrap();
    assert_eq!(poll(chat, &[&ana]), []);
    assert_eq!(join(chat, "ana", call), Err(Refusal::NoCalls));
    assert_eq!(chat.start_call("ana", json!({"channel": "cofre"})), Err(Refusal::NoCalls));

    chat.append(None, false, None, Payload::Fork(ForkStep::Promote)).unwrap();
    assert_eq!(poll(chat, &[&ana]), [CallAction::Close { room: ana.room.clone() }]);
}

proptest! {
    #[test]
    fn unknown_identities_are_removed_and_rooms_of_other_chats_are_ignored(text in "[0-9]{3,25}(\\.[0-9]{0,25}){0,5}|\\PC*") {
        let chat = &mut team_with_calls();
        let call = chat.start_call("ana", json!({"channel": "geral"})).unwrap();
        let mut stranger = join(chat, "ana", call).unwrap();
        stranger.identity = format!("9{text}");
        prop_assert_eq!(poll(chat, &[&stranger]), [removal(&stranger)]);
        stranger.room = format!("{}x{text}", stranger.room);
        prop_assert_eq!(poll(chat, &[&stranger]), [CallAction::Close { room: stranger.room.clone() }]);
        stranger.room = text;
        prop_assert_eq!(poll(chat, &[&stranger]), []);
    }
}
