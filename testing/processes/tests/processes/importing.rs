//! An import sends many messages of one conversation at a time.

use std::fs;
use std::process::Stdio;

use papo_kit::cluster::{Cluster, PATIENCE, Shape, beside, local, mortal};
use papo_kit::{Asker, until};
use papo_processes::ask;
use papo_protocol::Operation;
use papo_protocol::clock::{Lamport, WallTime};
use papo_protocol::operation::{CreateChannel, Login, SendToChannel};
use papo_protocol::wire::request::{Body, Request};
use papo_protocol::wire::{names, series};
use papo_transport::ZmqContext;
use serde_json::json;

/// The texts of all messages, in the order of the log.
pub(crate) fn texts(cluster: &Cluster) -> Vec<String> {
    let (mut client, mut after, mut texts) = (cluster.plain_client("broker-1"), 0, Vec::new());
    loop {
        let page = until("a page is exported", PATIENCE, || {
            let page = ask(&mut client, "export", &json!({"after": after, "limit": 200}));
            page.is_ok().then_some(page.data)
        });
        let records = page["entries"].as_array().expect("a list");
        texts.extend(records.iter().filter_map(|record| record["message"].as_str()).map(str::to_owned));
        if page["more"] != true {
            return texts;
        }
        after = page["upto"].as_u64().expect("an index");
    }
}

#[test]
fn messages_keep_their_order_and_arrive_once_although_importers_and_coordinators_die() {
    let mut cluster = Cluster::start();
    // Some are so long that few fit into a request.
    let text = |number: usize| format!("{number}{}", ".".repeat(if number % 500 < 20 { 8000 } else { 0 }));
    let written: Vec<String> = (0..3000).map(text).collect();
    let line = |text| format!("{}\n", json!({"user": "ana", "channel": "geral", "message": text}));
    let old = tempfile::tempdir().expect("a directory");
    fs::write(old.path().join("messages.jsonl"), written.iter().map(line).collect::<String>())
        .expect("there is room");
    let mut import = mortal(&beside("papo"));
    import.arg("import").arg(old.path()).arg(format!("--broker={}", local(cluster.port("broker-1"))));
    import.env("PAPO_KEYS", &cluster.reach().keys).stdout(Stdio::null());
    let wait_for = |cluster: &Cluster, servidor: &str, index| {
        until("the import goes on", PATIENCE, || cluster.status(servidor).filter(|it| it.applied > index));
    };

    let coordinator = cluster.coordinator();
    let mut first = import.spawn().expect("it starts");
    wait_for(&cluster, &coordinator, 300);
    first.kill().and_then(|()| first.wait()).expect("it is ours");
    let both = [import.spawn(), import.spawn()].map(|import| import.expect("it starts"));
    wait_for(&cluster, &coordinator, 1000);
    cluster.process(&coordinator).kill9();
    for mut import in both {
        assert!(import.wait().expect("it is ours").success());
    }
    let found = texts(&cluster);
    let difference = found.iter().zip(&written).position(|(found, written)| found != written);
    assert_eq!((found.len(), difference), (written.len(), None));
}

#[test]
fn a_series_passes_refusals_and_ends_before_what_is_not_a_permitted_import() {
    let shape = Shape { servidores: 1, newcomers: 0, brokers: 1, proxies: 1 };
    let cluster = Cluster::start_as(shape, &std::env::temp_dir());
    let broker = cluster.port("broker-1");
    let send_with = |context: &ZmqContext, requests: &[Request]| {
        let mut asker = Asker::new(context, local(broker).into()).expect("there are sockets left");
        series::decode_reply(&asker.put_frames(vec![series::encode(requests)], PATIENCE).expect("a reply"))
    };
    let send = |requests: &[Request]| send_with(&cluster.reach().context, requests);
    let import = |id: &str, operation: Operation| Request {
        author: names::refer("ana").ok(),
        request_id: Some(id.to_owned()),
        ..Request::new(Body::Import { operation, time: WallTime::UNIX_EPOCH, clock: Lamport::new(0) })
    };
    let say =
        |channel: &str, text: &str| import(text, SendToChannel::new(channel.into(), text.into()).into());
    let create = |name: &str, private| import(name, CreateChannel { channel: name.into(), private }.into());

    let requests = [create("geral", false), say("geral", "a"), say("outro", "b"), say("geral", "c")];
    let indices = send(&requests);
    assert_eq!(indices, [indices[0], indices[0] + 1, 0, indices[0] + 3]);
    assert_eq!(send(&requests), indices);

    let login = Request { body: Body::Write(Login::default().into()), ..say("geral", "login") };
    assert_eq!(send(&[say("geral", "a"), login, say("geral", "d")]), [indices[1]]);
    assert_eq!(
        send_with(&ZmqContext::new(), &[say("geral", "e"), say("geral", "f")]),
        [0; 0],
        "it needs a key"
    );
    assert_eq!(texts(&cluster), ["a", "c"]);
}
