//! Edits, threads, read markers and the life of a channel, with plain requests and real disks.

use std::collections::BTreeSet;
use std::time::Duration;

use papo_kit::cluster::{Cluster, PATIENCE};
use papo_kit::{Listener, PlainClient, PlainReply, until};
use serde_json::{Value, json};

use crate::api::small_cluster;
use crate::deleting::telling;

const SOON: Duration = Duration::from_millis(300);

/// A device of a user with a password.
pub(crate) struct Device {
    client: PlainClient,
    pub(crate) login: Value,
}

impl Device {
    pub(crate) fn new(cluster: &Cluster, user: &str) -> Self {
        let mut client = PlainClient::new(cluster.port("broker-1"));
        let login = client.settle("login", &json!({"user": user, "password": "um bom segredo"})).data;
        Self { client, login }
    }

    pub(crate) fn tries(&mut self, service: &str, mut data: Value) -> PlainReply {
        data["session"] = self.login["session"].clone();
        self.client.settle(service, &data)
    }

    #[track_caller]
    pub(crate) fn must(&mut self, service: &str, data: Value) -> Value {
        let reply = self.tries(service, data);
        assert!(reply.is_ok(), "{reply:?}");
        reply.data
    }

    #[track_caller]
    pub(crate) fn say(&mut self, channel: &str, text: &str) -> Value {
        self.must("publish", json!({"channel": channel, "message": text}))["index"].take()
    }

    /// The unread messages and mentions in the user's first conversation, once the servidor has applied `seen`.
    fn unread(&mut self, seen: &Value) -> Option<(u64, u64)> {
        let counts = &self.tries("unread", json!({ "seen": seen })).data["conversations"][0];
        counts["unread"].as_u64().zip(counts["mentions"].as_u64())
    }
}

pub(crate) fn team(cluster: &Cluster) -> [Device; 2] {
    let [mut ana, mut bia] = ["ana", "bia"].map(|user| Device::new(cluster, user));
    ana.must("channel", json!({"channel": "obras"}));
    bia.must("join", json!({"channel": "obras"}));
    [ana, bia]
}

#[track_caller]
pub(crate) fn wait_until_erased(cluster: &Cluster, words: &[&str]) {
    until("no disk has the words", PATIENCE, || {
        cluster.servidores().iter().all(|name| telling(&cluster.data(name), words).is_empty()).then_some(())
    });
}

#[test]
fn an_edit_erases_the_earlier_text_and_every_read_shows_the_present_one() {
    let mut cluster = Cluster::start();
    let [mut ana, mut bia] = team(&cluster);
    let root = ana.say("obras", "primeira versao");
    let away = cluster.follower();
    until("every disk has it", PATIENCE, || {
        (!telling(&cluster.data(&away), &["primeira"]).is_empty()).then_some(())
    });
    cluster.process(&away).kill9();
    ana.must("edit", json!({"target": root, "message": "segunda versao"}));
    ana.must("edit", json!({"target": root, "message": "pronto, @Bia"}));
    assert_eq!(bia.tries("edit", json!({"target": root, "message": "minha"})).reason(), "denied");
    bia.must("react", json!({"target": root, "emoji": ":+1:"}));
    let reply =
        bia.must("publish", json!({"channel": "obras", "message": "visto", "reply_to": root}))["index"]
            .take();
    cluster.process(&away).start();
    cluster.wait_until_whole();
    wait_until_erased(&cluster, &["primeira versao", "segunda versao"]);

    for servidor in cluster.servidores() {
        let mut direct = cluster.plain_client(&servidor);
        let keys = json!({"channel": "obras", "since": 0, "session": bia.login["session"]});
        until("it has the reply", PATIENCE, || {
            (direct.settle("sync", &keys).data["upto"].as_u64() >= reply.as_u64()).then_some(())
        });
        for service in ["history", "sync", "messages"] {
            let first = &direct.settle(service, &keys).data["messages"][0];
            assert_eq!((&first["index"], &first["message"]), (&root, &json!("pronto, @Bia")), "{service}");
        }
        let page = direct.settle("messages", &keys).data;
        let shown = |key: &str| page["messages"][0][key].clone();
        assert_eq!(
            ["reactions", "replies", "mentions"].map(shown),
            [json!({"👍": ["bia"]}), json!(1), json!(["bia"])]
        );
        assert!(shown("edited").is_string() && page["messages"][1].is_null(), "{page}");
    }
    ana.must("delete", json!({ "target": root }));
    wait_until_erased(&cluster, &["pronto, @Bia"]);
    cluster.assert_alike();
}

#[test]
fn a_message_has_a_text_in_every_read_while_it_is_edited() {
    let cluster = Cluster::start();
    let [mut ana, mut bia] = team(&cluster);
    // A page that takes a while to read.
    let target = ana.say("obras", "versao 0");
    for count in 0..49 {
        ana.say("obras", &format!("depois {count}"));
    }
    std::thread::scope(|scope| {
        let edits = scope.spawn(|| {
            for version in 1..=150 {
                ana.must("edit", json!({"target": target, "message": format!("versao {version}")}));
            }
        });
        while !edits.is_finished() {
            let page = bia.must("messages", json!({"channel": "obras", "limit": 50}));
            let first = &page["messages"][0];
            assert!(first["message"].is_string(), "{first}");
        }
    });
}

#[test]
fn a_marker_reaches_other_devices_outside_the_log_and_outlives_the_coordinator() {
    let mut cluster = Cluster::start();
    let [mut ana, mut bia] = team(&cluster);
    let (first, last) = (ana.say("obras", "oi"), ana.say("obras", "olhe, @bia"));
    let mut phone = Device::new(&cluster, "bia");
    assert_eq!(phone.unread(&last), Some((2, 1)));

    let topic = format!("tip:{}", phone.login["inbox"].as_str().expect("a topic"));
    let listener = Listener::new(cluster.port("proxy-1"), &[&topic]);
    let signal = until("the other device is told", PATIENCE, || {
        bia.must("read", json!({"channel": "obras", "upto": first}));
        std::iter::from_fn(|| listener.next(SOON)).find(|(_, data)| data["service"] == "read")
    });
    assert_eq!(signal.1, json!({"service": "read", "channel": "obras", "upto": first}));
    let mut read = || bia.must("read", json!({"channel": "obras", "upto": first}))["index"].as_u64();
    let indices: BTreeSet<_> = (0..100).map(|_| read()).collect();
    assert!(indices.len() < 10, "reading writes to the log: {indices:?}");
    until("it counts", PATIENCE, || (phone.unread(&last) == Some((1, 1))).then_some(()));

    let coordinator = cluster.coordinator();
    cluster.process(&coordinator).terminate();
    until("the next coordinator knows the marker", PATIENCE, || {
        (phone.unread(&last) == Some((1, 1))).then_some(())
    });
}

#[test]
fn a_marker_outlives_two_coordinators_that_are_killed() {
    let mut cluster = Cluster::start();
    let [mut ana, mut bia] = team(&cluster);
    let (first, _) = (ana.say("obras", "oi"), ana.say("obras", "olhe, @bia"));
    bia.must("read", json!({"channel": "obras", "upto": first}));
    // Once the followers have a later entry, the marker has had its turn too.
    let last = ana.say("obras", "e então?");
    for _ in 0..2 {
        let coordinator = cluster.coordinator();
        cluster.process(&coordinator).kill9();
        assert_eq!(until("another one answers", PATIENCE, || bia.unread(&last)), (2, 1));
        cluster.start_all();
        cluster.wait_until_whole();
    }
}

#[test]
fn a_renamed_channel_keeps_its_old_name_and_a_deleted_one_leaves_no_word() {
    let mut cluster = Cluster::start();
    let [mut ana, mut bia] = team(&cluster);
    assert_eq!(bia.tries("rename", json!({"channel": "obras", "title": "minha"})).reason(), "denied");
    ana.must("rename", json!({"channel": "obras", "title": "reforma"}));
    assert_eq!(ana.tries("channels", json!({})).data["channels"], json!(["reforma"]));
    for (topic, other) in [("obras", "reforma"), ("reforma", "obras")] {
        let listener = Listener::new(cluster.port("proxy-1"), &[topic]);
        let (_, heard) = until("a subscriber of either name hears it", PATIENCE, || {
            ana.say(other, "tijolo");
            // A slow proxy may still forward the rename.
            listener.next(SOON).filter(|(_, data)| data["message"].is_string())
        });
        assert_eq!((&heard["channel"], &heard["message"]), (&json!(topic), &json!("tijolo")));
    }
    let names: Vec<_> = (3..=21)
        .map(|number| ana.tries("rename", json!({"channel": "obras", "title": format!("reforma {number}")})))
        .collect();
    assert_eq!((names[17].reason(), names[18].reason()), ("", "too_many_names"));
    ana.must("rename", json!({"channel": "obras", "title": "reforma"}));
    // More than one entry can erase.
    for number in 0..300 {
        bia.say("obras", &format!("tijolo {number}"));
    }
    ana.must("subject", json!({"channel": "obras", "subject": "telhado"}));
    ana.must("archive", json!({"channel": "reforma"}));
    assert_eq!(
        bia.tries("publish", json!({"channel": "obras", "message": "tijolo atrasado"})).reason(),
        "archived"
    );

    let away = cluster.follower();
    until("it has the texts", PATIENCE, || telling(&cluster.data(&away), &["tijolo"]).pop());
    cluster.process(&away).kill9();
    let deleted = ana.must("delete_channel", json!({"channel": "reforma"}))["index"].take();
    let gone = bia.tries("messages", json!({"channel": "obras", "seen": deleted}));
    assert_eq!(gone.reason(), "no_such_channel");
    cluster.process(&away).start();
    cluster.wait_until_whole();
    wait_until_erased(&cluster, &["tijolo", "telhado", "obras", "reforma"]);

    bia.must("channel", json!({"channel": "obras"}));
    assert_eq!(bia.must("messages", json!({"channel": "obras"}))["messages"], json!([]));
    cluster.assert_alike();
}

#[test]
fn in_an_announcement_channel_only_the_edit_of_a_poster_calls_everybody() {
    let cluster = small_cluster();
    let ([mut ana, mut bia], mut caio) = (team(&cluster), Device::new(&cluster, "caio"));
    caio.must("join", json!({"channel": "obras"}));
    let (of_member, of_owner) = (bia.say("obras", "oi"), ana.say("obras", "olá"));
    ana.must("announcements", json!({"channel": "obras"}));
    for (author, target, mentions) in [(&mut bia, of_member, 0), (&mut ana, of_owner, 1)] {
        let seen = author.must("edit", json!({"target": target, "message": "@all venham"}))["index"].take();
        assert_eq!(caio.unread(&seen), Some((2, mentions)));
    }
}
