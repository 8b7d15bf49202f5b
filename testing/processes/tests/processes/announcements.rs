use std::time::Duration;

use papo_kit::cluster::Cluster;
use papo_kit::{Listener, PlainClient, PlainReply, until};
use papo_processes::Load;
use serde_json::{Value, json};

const LIMIT: Duration = Duration::from_secs(30);
const PROXIES: [&str; 2] = ["proxy-1", "proxy-2"];
const SILENCE: Duration = Duration::from_millis(500);

#[test]
fn a_new_coordinator_is_announced_once_at_every_proxy() {
    let mut cluster = Cluster::start();
    let load = Load::start(&cluster);
    // Subscriptions of a socket take effect in order. A listener that hears the channel therefore also receives announcements.
    let listeners = PROXIES.map(|proxy| Listener::new(cluster.port(proxy), &["servers", "ensaio-1"]));
    for listener in &listeners {
        until("what is said in the channel is heard", LIMIT, || listener.next(SILENCE));
    }

    let old = cluster.coordinator();
    cluster.process(&old).kill9();
    let new = cluster.coordinator();
    assert_ne!(old, new);
    load.wait_for_more(20);
    load.finish();

    for listener in &listeners {
        let heard = std::iter::from_fn(|| listener.next(SILENCE));
        let announced: Vec<Value> =
            heard.filter(|(topic, _)| topic == "servers").map(|(_, announcement)| announcement).collect();
        // On a busy machine there may be other elections, before and after.
        let epochs: Vec<u64> = announced.iter().filter_map(|each| each["data"]["epoch"].as_u64()).collect();
        assert!(epochs.is_sorted_by(|one, next| one < next), "one election, one announcement: {announced:?}");
        let of_new = announced.iter().find(|each| each["data"]["coordinator"] == new.as_str());
        let of_new = of_new.unwrap_or_else(|| panic!("{new} is not among {announced:?}"));
        assert_eq!(of_new["service"], "election");
        let data = &of_new["data"];
        assert!(data["timestamp"].is_string() && data["clock"].is_u64(), "{data}");
    }
}

/// A subscriber that missed the last message of a topic gets no later one that would show the gap.
#[test]
fn a_subscriber_that_missed_the_last_message_gets_its_index() {
    let cluster = Cluster::start();
    let mut asker = PlainClient::new(cluster.port("broker-1"));
    let mut say = |service: &str, data: Value| {
        until("it is acknowledged", LIMIT, || asker.ask(service, &data, LIMIT).filter(PlainReply::is_ok))
    };
    say("channel", json!({"channel": "geral"}));
    say("login", json!({"user": "bia"}));
    let last = [
        ("tip:geral", "publish", json!({"user": "ana", "channel": "geral", "message": "a última"})),
        ("tip:user:bia", "message", json!({"src": "ana", "dst": "bia", "message": "só para ti"})),
    ];
    for port in PROXIES.map(|proxy| cluster.port(proxy)) {
        for (topic, service, message) in &last {
            let said = say(service, message.clone()).index();
            // This subscription comes too late for the message itself.
            let listener = Listener::new(port, &[topic]);
            let (heard, tip) = until("the tip arrives", LIMIT, || listener.next(SILENCE));
            assert_eq!((heard.as_str(), &tip["index"]), (*topic, &Value::from(said)), "{tip}");
        }
    }
}
