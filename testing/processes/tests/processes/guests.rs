//! What the real programs add to the rules for guests and departures: streams that end, dates that come, and work that survives
//! an election.

use std::time::{Duration, SystemTime};

use papo_kit::cluster::{Cluster, Gateway, PATIENCE};
use papo_kit::until;
use papo_protocol::clock::{WallTime, timestamp};
use serde_json::json;

use crate::api::small_cluster;
use crate::conversations::{Device, team, wait_until_erased};
use crate::operators::operate;
use crate::small_chat::{Chat, text};

#[test]
fn a_stream_carries_nothing_after_its_guest_is_removed_or_deactivated_and_ends_at_their_date() {
    let cluster = small_cluster();
    let gateway = Gateway::start(&cluster, "gateway", &[]);
    let [mut ana, _] = team(&cluster);
    operate(&cluster, &["role", "ana", "admin"]).unwrap();
    ana.must("channel", json!({"channel": "sala"}));
    let link = ana.must("invitation_link", json!({"guest_of": ["obras", "sala"]}))["invitation"].take();
    let [mut gil, mut ivo] = ["gil", "ivo"].map(|user| {
        let login = gateway
            .call("none", "login", &json!({"user": user, "password": "um bom segredo", "invitation": link}))
            .ok();
        gateway.events(login["session"].as_str().unwrap(), None).unwrap()
    });
    ana.say("obras", "antes");
    assert_eq!([gil.texts(1), ivo.texts(1)], [["antes"]; 2]);

    ana.must("remove", json!({"channel": "obras", "user": "gil"}));
    ana.must("deactivate", json!({"user": "ivo"}));
    ana.say("obras", "depois");
    ana.say("sala", "ainda");
    assert_eq!(gil.texts(1), ["ainda"]);
    until("the date is set before it comes", PATIENCE, || {
        let soon =
            WallTime::UNIX_EPOCH.plus(SystemTime::UNIX_EPOCH.elapsed().unwrap() + Duration::from_secs(1));
        ana.tries("guest", json!({"user": "gil", "until": timestamp::format(soon)})).is_ok().then_some(())
    });
    for stream in [&mut ivo, &mut gil] {
        until("the stream ends", PATIENCE, || {
            let event = stream.read();
            assert!(!format!("{event:?}").contains("depois"), "{event:?}");
            event.is_none().then_some(())
        });
    }
    until("the chat deactivates the guest", PATIENCE, || {
        (ana.must("audit", json!({"person": "gil"}))["events"][0]["source"] == "chat").then_some(())
    });
}

#[test]
fn all_messages_of_a_spammer_are_erased_although_the_coordinator_dies() {
    let mut cluster = Cluster::start();
    let ([mut ana, mut bia], mut zed) = (team(&cluster), Device::new(&cluster, "zed"));
    operate(&cluster, &["role", "ana", "admin"]).unwrap();
    let root = bia.say("obras", "bom dia");
    let edited = zed.say("obras", "oi");
    zed.must("edit", json!({"target": edited, "message": "compre agora"}));
    for _ in 0..40 {
        zed.say("obras", "compre agora");
        zed.must("publish", json!({"channel": "obras", "message": "compre agora", "reply_to": root}));
        zed.must("message", json!({"dst": "bia", "message": "compre agora"}));
    }
    ana.must("deactivate", json!({"user": "zed"}));
    let coordinator = cluster.coordinator();
    ana.must("delete_messages", json!({"user": "zed"}));
    cluster.process(&coordinator).kill9();
    let seen = until("the account can go", PATIENCE, || {
        Some(ana.tries("forget", json!({"user": "zed"})))
            .filter(|it| it.is_ok())
            .map(|it| it.data["index"].clone())
    });
    let left = bia.must("messages", json!({"channel": "obras", "seen": seen}))["messages"].take();
    assert_eq!(json!([left[0]["message"], left[0]["replies"], left[1]]), json!(["bom dia", 0, null]));
    cluster.process(&coordinator).start();
    cluster.wait_until_whole();
    wait_until_erased(&cluster, &["compre agora"]);
    cluster.assert_alike();
}

#[test]
fn the_page_of_a_guest_follows_no_other_channel_by_reusing_a_request_id() {
    let cluster = small_cluster();
    let gateway = Gateway::start(&cluster, "gateway", &[]);
    let ([mut ana, _], cookie) = (team(&cluster), gateway.register("gil"));
    operate(&cluster, &["role", "ana", "admin"]).unwrap();
    let mut gil = Device::new(&cluster, "gil");
    gil.must("join", json!({"channel": "obras", "request_id": "1"}));
    gil.must("leave", json!({"channel": "obras"}));
    ana.must("guest", json!({"user": "gil"}));
    let mut page = gateway.open(&cookie, &json!(null));
    page.event("caught_up");
    page.say(&json!({"service": "join", "channel": "obras", "request_id": "1"}));
    page.say(&json!({"service": "pause", "seconds": 0, "request_id": "2"}));
    until("both are answered", PATIENCE, || {
        let event = page.read().unwrap();
        assert_ne!(event["event"], "joined");
        (event["request_id"] == "2").then_some(())
    });
}

#[test]
fn a_second_link_adds_its_channels_to_a_guest_and_leaves_the_end_date() {
    let chat = Chat::start();
    let ana = chat.administrator("ana");
    let [first, second] = [("obras", "2100"), ("sala", "2200")].map(|(channel, year)| {
        chat.call(&ana, "channel", &json!({"channel": channel, "private": true}));
        let keys =
            json!({"guest_of": [channel], "guest_until": format!("{year}-01-01T00:00:00Z"), "uses": 1});
        text(&chat.call(&ana, "invitation_link", &keys)["invitation"])
    });
    let gil = chat.gateway.token(&text(&chat.log_in("gil", "invitation", &first).ok()["session"]), None);
    let accept = |link: &str| chat.gateway.call(&gil, "accept_invitation", &json!({"invitation": link}));
    let for_members = text(&chat.call(&ana, "invitation_link", &json!({}))["invitation"]);
    assert_eq!([accept(&for_members).status, accept("nada").status], [403; 2]);
    accept(&second).ok();
    for chat in [&chat.restored(), &chat] {
        chat.call(&gil, "messages", &json!({"channel": "sala"}));
        chat.assert_prints("people", "gil guest person active until 2100");
        assert_eq!(chat.log_in("ivo", "invitation", &second).refusal(), (403, "invitation_used"));
    }
}
