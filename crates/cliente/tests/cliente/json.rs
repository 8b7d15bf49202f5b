use crate::harness::{Harness, until};

#[test]
fn every_step_of_a_message_is_a_json_object() {
    let harness = Harness::new();
    let mut client = harness.start(&["--user", "ana", "--channel", "geral", "--json"]);
    assert_eq!(client.event("login")["user"], "ana");
    assert_eq!(client.event("entered")["channel"], "geral");
    until("the subscription takes effect", || {
        harness.fake.say("bia", "geral", "alguém ouve?");
        client.event("message")["missed"] == false
    });
    client.write("bom dia\n");
    let pending = client.event("pending");
    let answer = client.event("answer");
    assert_eq!(pending["text"], "bom dia");
    assert_eq!(pending["request_id"], answer["request_id"]);
    assert_eq!(answer["outcome"], "stored");
    harness.fake.say("bia", "geral", "um\ndois");
    let message = loop {
        let message = client.event("message");
        if message["own"] == false {
            break message;
        }
    };
    assert_eq!(message["from"], "bia");
    assert_eq!(message["text"], "um\ndois");
    assert_eq!(message["channel"], "geral");
    assert_eq!(message["timestamp"], "2025-11-03T21:14:07.000000Z");
    assert_eq!(message["missed"], false);
}

#[test]
fn programs_can_request_lists_and_pages() {
    let harness = Harness::new();
    harness.fake.say("bia", "geral", "antes");
    let mut client = harness.start(&["--json"]);
    client.write("canais\nlistar\nhistorico geral\n/nada\n");
    assert_eq!(client.event("channels")["channels"], serde_json::json!(["geral"]));
    assert_eq!(client.event("users")["users"], serde_json::json!([]));
    let history = client.event("history");
    assert_eq!(history["messages"][0]["text"], "antes");
    assert_eq!(history["more"], false);
    client.event("error");
    client.close_input();
    assert_eq!(client.wait().code(), Some(1));
}

#[test]
fn with_stay_the_client_survives_the_end_of_its_input() {
    let harness = Harness::new();
    let mut client = harness.start(&["--user", "ana", "--channel", "geral", "--json", "--stay"]);
    client.event("entered");
    client.close_input();
    for text in ["um", "dois"] {
        harness.fake.say("bia", "geral", text);
        assert_eq!(client.event("message")["text"], text);
    }
    client.terminate();
    assert!(client.wait().success());
}

#[test]
fn with_stay_leaving_leads_to_the_next_login() {
    let harness = Harness::new();
    let mut client = harness.start(&["--json", "--stay"]);
    for user in ["ana", "bia"] {
        client.write(&format!("login {user}\nsair\n"));
        assert_eq!(client.event("login")["user"], user);
        assert_eq!(client.event("logout")["user"], user);
    }
}

#[test]
fn a_lost_connection_is_reported_and_missed_messages_are_marked() {
    let mut harness = Harness::new();
    let mut client = harness.start(&["--user", "ana", "--channel", "geral", "--json", "--stay"]);
    client.event("entered");
    harness.fake.stop_broker(0);
    harness.fake.silence_proxy(0, true);
    client.event("lost");
    harness.fake.say("bia", "geral", "perdida");
    harness.fake.start_broker(0);
    client.event("connected");
    let message = client.event("message");
    assert_eq!((&message["text"], &message["missed"]), (&"perdida".into(), &true.into()));
    assert_eq!(client.event("caught_up")["missed"], 1);
}

#[test]
fn the_client_waits_for_an_unreachable_chat() {
    let mut harness = Harness::new();
    harness.fake.stop_broker(0);
    let mut client = harness.start(&["--user", "ana", "--json", "--stay"]);
    client.event("lost");
    harness.fake.start_broker(0);
    assert_eq!(client.event("login")["user"], "ana");
    until("the first sync", || !harness.fake.chat().requests.is_empty());
}
