use std::time::Duration;

use papo_kit::cluster::{Bot, Cluster, ProcessExit};
use papo_kit::{PlainClient, connect};
use papo_processes::Load;
use serde_json::json;

const LIMIT: Duration = Duration::from_secs(30);

#[test]
fn without_faults_all_promises_hold_and_everything_stops_cleanly() {
    let mut cluster = Cluster::start();
    let load = Load::start(&cluster);
    let bot = Bot::start(&cluster, "bot", &["--users=6", "--rate=60", "--duration=4s"]);
    what_is_sent_at_once_is_in_order_and_there_for_everybody_once_it_is_answered(cluster.port("broker-1"));
    load.wait_for_more(300);
    let bot = bot.wait();
    bot.assert_content();
    let ledger = load.finish();
    cluster.assert_kept(&[ledger, bot.ledger]);
    for name in cluster.names() {
        assert_eq!(cluster.process(&name).terminate(), ProcessExit::Exited(0), "{name} after SIGTERM");
    }
}

fn what_is_sent_at_once_is_in_order_and_there_for_everybody_once_it_is_answered(broker: u16) {
    let mut other = PlainClient::new(broker);
    for (service, data) in [("login", json!({"user": "rita"})), ("channel", json!({"channel": "rajada"}))] {
        assert!(other.ask(service, &data, LIMIT).is_some_and(|reply| reply.is_ok()), "{service}");
    }
    let hasty = connect(zmq::DEALER, broker);
    for burst in 0..10 {
        let messages: Vec<String> = (0..10).map(|n| format!("{burst}.{n}")).collect();
        for message in &messages {
            let data = json!({"user": "rita", "channel": "rajada", "message": message});
            let request = rmp_serde::to_vec_named(&json!({"service": "publish", "data": data}));
            let frames = [Vec::new(), request.expect("JSON can be written as MessagePack")];
            hasty.send_multipart(frames, 0).expect("there is room");
        }
        for _ in &messages {
            assert_eq!(hasty.poll(zmq::POLLIN, 10_000), Ok(1), "everything is answered");
            hasty.recv_multipart(0).expect("it is there");
        }
        let page =
            other.ask("history", &json!({"channel": "rajada", "limit": 10}), LIMIT).expect("an answer");
        let told = page.data["messages"].as_array().expect("a list").iter().map(|told| &told["message"]);
        assert_eq!(told.collect::<Vec<_>>(), messages.iter().collect::<Vec<_>>());
    }
}
