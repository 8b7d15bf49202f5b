//! Old texts and files are gone from every disk, and young ones stay.

use std::process::Output;
use std::time::Duration;

use papo_kit::cluster::{Cluster, Gateway, PATIENCE, beside, local, mortal};
use papo_kit::until;
use papo_processes::ask;
use papo_protocol::clock::{WallTime, timestamp};
use serde_json::{Value, json};

use crate::deleting::telling;

/// More than one entry of the log erases.
const MANY: usize = 300;
const OF_OBRAS: [&str; 3] = ["Obra de 40 dias", "Bytes da planta", "Planta antiga.txt"];
const OF_CHAT: [&str; 4] =
    ["Geral de 400 dias", "Particular de 400 dias", "Bytes do contrato", "Texto corrigido"];
const YOUNG: [&str; 4] = ["Geral de 40 dias", "Obra de 20 dias", "Resposta de hoje", "Bytes de hoje"];

fn days_ago(days: u64) -> String {
    let now = std::time::UNIX_EPOCH.elapsed().expect("it is after 1970");
    timestamp::format(WallTime::UNIX_EPOCH.plus(now - Duration::from_hours(24 * days)))
}

fn papo_retention(cluster: &Cluster, arguments: &[&str]) -> Output {
    let from: Vec<_> =
        cluster.servidores().iter().map(|name| local(cluster.port(name)).to_string()).collect();
    let mut papo = mortal(&beside("papo"));
    papo.arg("retention").args(arguments).arg(format!("--from={}", from.join(",")));
    papo.env("PAPO_KEYS", &cluster.reach().keys).output().expect("it runs")
}

#[track_caller]
fn wait_for_disk(cluster: &Cluster, servidor: &str, gone: &[&str], kept: &[&str]) {
    let data = cluster.data(servidor);
    until(&format!("{servidor} has {kept:?}, and none of {gone:?}"), PATIENCE, || {
        let has_all = kept.iter().all(|text| !telling(&data, &[text]).is_empty());
        (has_all && telling(&data, gone).is_empty()).then_some(())
    });
}

#[test]
fn old_texts_and_files_leave_all_disks_and_young_ones_stay() {
    let mut cluster = Cluster::start();
    let gateway = Gateway::start(&cluster, "gateway", &[]);
    let ana = gateway.session("ana");
    let call = |service: &str, keys: Value| gateway.call(&ana, service, &keys);
    let upload = |name: &str, text: &str| gateway.upload(&ana, name, text.as_bytes()).ok()["file"].take();
    for (service, channel) in [("channel", "geral"), ("channel", "obras"), ("join", "obras")] {
        call(service, json!({"channel": channel})).ok();
    }
    let (mut backup, mut count) = (cluster.plain_client("broker-1"), 0);
    let mut restore = |days, mut record: Value| {
        count += 1;
        (record["user"], record["timestamp"]) = ("ana".into(), days_ago(days).into());
        let step = json!({"record": record, "authenticated": true, "request_id": format!("r{count}")});
        let reply = until("it is settled", PATIENCE, || {
            Some(ask(&mut backup, "restore", &step)).filter(|it| it.is_ok())
        });
        reply.index()
    };
    let said = |channel: &str, text: &str, files: Value| json!({"service": "publish", "channel": channel, "message": text, "files": files});
    let (plan, contract) = (upload("Planta%20antiga.txt", OF_OBRAS[1]), upload("contrato.txt", OF_CHAT[2]));
    restore(20, said("obras", YOUNG[1], json!([])));
    restore(40, said("obras", OF_OBRAS[0], json!([plan])));
    restore(40, said("geral", YOUNG[0], json!([])));
    restore(400, json!({"service": "message", "dst": "ana", "message": OF_CHAT[1], "files": [contract]}));
    let root = (0..MANY).map(|_| restore(400, said("geral", OF_CHAT[0], json!([])))).max();
    call("edit", json!({"target": root, "message": OF_CHAT[3]})).ok();
    let today = upload("hoje.txt", YOUNG[3]);
    call("publish", json!({"channel": "geral", "message": YOUNG[2], "reply_to": root, "files": [today]}))
        .ok();
    let servidores = cluster.servidores();
    servidores
        .iter()
        .for_each(|name| wait_for_disk(&cluster, name, &[], &[&OF_OBRAS[..], &OF_CHAT, &YOUNG].concat()));

    for days in [json!(-1), json!(1.5), json!("30d"), json!(2_592_000)] {
        let refused = call("retention", json!({"channel": "obras", "days": days}));
        assert_eq!(refused.refusal(), (400, "bad_request"), "{days}");
        assert!(
            refused.body["description"].as_str().is_some_and(|why| why.contains("`days`")),
            "{refused:?}"
        );
    }
    for (slip, key) in [
        (json!({"chanel": "obras", "days": 1}), "`whole_chat`"),
        (json!({"channel": null, "days": 1}), "`whole_chat`"),
        (json!({"whole_chat": false, "days": 1}), "`whole_chat`"),
        (json!({"channel": "obras", "whole_chat": true, "days": 1}), "`whole_chat`"),
        (json!({"channel": "obras", "day": 30}), "`days`"),
    ] {
        let refused = call("retention", slip);
        assert_eq!(refused.refusal(), (400, "bad_request"), "{refused:?}");
        assert!(refused.body["description"].as_str().is_some_and(|why| why.contains(key)), "{refused:?}");
    }
    assert_eq!(call("retention", json!({"whole_chat": true, "days": 1})).refusal(), (403, "denied"));
    for (arguments, why) in [
        (&["365"][..], "Add --yes"),
        (&["0", "--yes"], "from 1 to"),
        (&["1", "nenhum", "--yes"], "no channel"),
    ] {
        let Output { status, stderr, .. } = papo_retention(&cluster, arguments);
        assert!(!status.success() && String::from_utf8_lossy(&stderr).contains(why), "{arguments:?}");
    }

    let mut events = until("it is open", PATIENCE, || gateway.events(&ana, None).ok());
    events.event("ready");
    call("retention", json!({"channel": "obras", "days": 30})).ok();
    assert_eq!(events.event("retention")["days"], 30);
    servidores.iter().for_each(|name| wait_for_disk(&cluster, name, &OF_OBRAS, &[OF_CHAT, YOUNG].concat()));

    let killed = cluster.coordinator();
    let told = papo_retention(&cluster, &["365", "--yes"]);
    cluster.process(&killed).kill9();
    let table = String::from_utf8_lossy(&told.stdout);
    assert!(table.contains("after 365 day(s)") && table.contains("#obras"), "{told:?}");
    let gone = [&OF_OBRAS[..], &OF_CHAT].concat();
    servidores
        .iter()
        .filter(|name| **name != killed)
        .for_each(|name| wait_for_disk(&cluster, name, &gone, &YOUNG));
    cluster.process(&killed).start();
    cluster.wait_until_whole();
    wait_for_disk(&cluster, &killed, &gone, &YOUNG);

    let emptied = cluster.follower();
    cluster.process(&emptied).kill9();
    cluster.wipe_data(&emptied);
    cluster.process(&emptied).start();
    until("it has a disk again", PATIENCE, || cluster.status(&emptied));
    wait_for_disk(&cluster, &emptied, &gone, &YOUNG);
    let mut reader = cluster.plain_client(&emptied);
    let history = until("it has all", PATIENCE, || {
        let page =
            ask(&mut reader, "history", &json!({"channel": "geral", "limit": 4})).data["messages"].take();
        (page[0]["expired"] == true && page[1]["expired"] == true).then_some(page)
    });
    let texts: Vec<_> =
        (0..4).map(|at| history[at]["caption"].as_str().or(history[at]["message"].as_str())).collect();
    assert_eq!(texts, [None, None, None, Some(YOUNG[2])], "history keeps their places: {history}");
    let page = until("the page has only what is left", PATIENCE, || {
        let page = call("messages", json!({"channel": "geral"})).body["messages"].take();
        (page.as_array()?.len() == 2).then_some(page)
    });
    assert_eq!(
        [&page[0]["message"], &page[1]["message"], &page[1]["replies"]],
        [&json!(YOUNG[0]), &Value::Null, &json!(1)]
    );
}
