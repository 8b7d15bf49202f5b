//! What release 6275897 orphaned has an heir once its disks are served, and in a restore of its backup.

use papo_kit::cluster::PATIENCE;
use papo_kit::until;
use serde_json::{Value, json};

use crate::deleting::telling;
use crate::release_6275897::RELEASE;
use crate::releases::OldChat;

#[test]
fn the_first_start_repairs_them() {
    assert_repaired(&mut RELEASE.start());
}

#[test]
fn a_restore_repairs_them() {
    assert_repaired(&mut RELEASE.restore("backup"));
}

fn assert_repaired(chat: &mut OldChat) {
    let channels = ["dona-expulsa", "herdeira-expulsa", "dono-voltou", "sem-dona"];
    assert_eq!(json!(channels.map(|channel| owner(chat, channel))), json!(["lia", "mauro", "voltou", null]));
    chat.must("lia", "invite", &json!({ "channel": "dona-expulsa", "user": "nina" }));

    assert_eq!(chat.must("ana", "directory", &json!({}))["abandoned"], json!(["vazio"]));
    chat.must("ana", "delete_channel", &json!({ "channel": "vazio" }));
    chat.must("nina", "channel", &json!({ "channel": "vazio" }));

    let conversations = unread(chat, "nina");
    let partners: Vec<_> = conversations.iter().filter_map(|it| it["with"].as_str()).collect();
    assert_eq!(partners.len(), 2, "{conversations:?}");
    for with in partners {
        let page = chat.must("nina", "messages", &json!({ "with": with }));
        let [own, theirs] = [0, 1].map(|position| page["messages"][position]["index"].clone());
        chat.must("nina", "edit", &json!({ "target": own, "message": "de nina para ninguém" }));
        for target in [own, theirs] {
            chat.must("nina", "delete", &json!({ "target": target }));
        }
        assert_eq!(chat.must("nina", "messages", &json!({ "with": with }))["messages"], json!([]));
    }
    let in_group = chat.must("lia", "search", &json!({ "query": "\"no grupo, de quem se foi\"" }));
    chat.must("lia", "delete", &json!({ "target": in_group["messages"][0]["index"] }));

    let maria = chat.client.settle("login", &json!({ "user": "maria", "password": "senha de maria" }));
    assert!(maria.data["session"].is_string(), "{maria:?}");
    let mentions = unread(chat, "mauro").into_iter().find(|it| it["channel"] == "menções");
    assert_eq!(mentions.expect("he is a member")["mentions"], 3);

    let erased = [
        "ninguém mais lê",
        "de nina para",
        "para nina",
        "dois que se foram",
        "de-ninguem.txt",
        "de quem se foi",
    ];
    for servidor in chat.cluster.servidores() {
        until(&format!("{servidor} has erased {erased:?}"), PATIENCE, || {
            telling(&chat.cluster.data(&servidor), &erased).is_empty().then_some(())
        });
    }
    for user in ["nina", "lia"] {
        assert_eq!(chat.must(user, "storage", &json!({}))["account_used"], 0, "{user}");
    }
    chat.assert_equal_digests();
}

fn owner(chat: &mut OldChat, channel: &str) -> Value {
    chat.must("mauro", "about", &json!({ "channel": channel }))["owner"].take()
}

fn unread(chat: &mut OldChat, user: &str) -> Vec<Value> {
    chat.must(user, "unread", &json!({}))["conversations"].as_array().expect("a list").clone()
}
