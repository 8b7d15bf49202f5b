//! Searches over HTTP, and erased words in the index of a servidor that is killed.

use papo_kit::cluster::{Gateway, PATIENCE};
use papo_kit::until;
use serde_json::{Value, json};

use crate::api::small_cluster;
use crate::deleting::telling;

#[test]
fn words_that_were_deleted_just_before_a_crash_leave_the_index_after_it() {
    let mut cluster = small_cluster();
    // Only a start makes it rebuild anything within this test.
    cluster.process("servidor-1").add_arguments(&["--search-erase-within=10000h".to_owned()]);
    let restart = |cluster: &mut papo_kit::cluster::Cluster| {
        cluster.process("servidor-1").start();
        cluster.wait_until_whole();
    };
    cluster.process("servidor-1").kill9();
    restart(&mut cluster);
    let gateway = Gateway::start(&cluster, "gateway", &[]);
    let (ana, bia) = (gateway.session("ana"), gateway.session("bia"));
    let search = |bearer: &str, query: &str| {
        let (mut keys, mut hits) = (json!({ "query": query }), Vec::new());
        // A servidor that stalls cuts its page short.
        loop {
            let page = gateway.call(bearer, "search", &keys).ok();
            hits.extend(page["messages"].as_array().expect("a list").iter().map(|hit| hit["index"].clone()));
            if page["more"] != true {
                return hits;
            }
            keys["before"] = page["next"].clone();
        }
    };
    gateway.call(&ana, "channel", &json!({"channel": "cofre", "private": true})).ok();
    let say = |text: &str, files: Value| {
        gateway.call(&ana, "publish", &json!({"channel": "cofre", "message": text, "files": files})).ok()["index"].take()
    };
    let file = gateway.upload(&ana, "Planilha.csv", b"pre\xe7o;Queijoraro").ok()["file"].take();
    let edited = say("Gatovelho", json!([]));
    // The text of its file makes the servidor index both messages at once.
    let deleted = say("Zebrafalsa", json!([file]));
    assert_eq!(search(&ana, "planilha zebra*"), std::slice::from_ref(&deleted));
    until("the text of the file is found", PATIENCE, || search(&ana, "preço").pop());
    assert_eq!(search(&bia, "planilha"), [Value::Null; 0]);
    assert_eq!(gateway.call("", "search", &json!({"query": "planilha"})).status, 401);
    let too_long = gateway.call(&ana, "search", &json!({"query": "planilha ".repeat(64) + "-zebra"}));
    assert_eq!(too_long.refusal(), (400, "query_too_long"));
    let (data, words) = (cluster.data("servidor-1"), ["zebrafalsa", "gatovelho", "planilha", "queijoraro"]);
    until("the index has the words", PATIENCE, || {
        let folder = data.join("search");
        (folder.is_dir() && words.iter().all(|word| !telling(&folder, &[word]).is_empty())).then_some(())
    });

    gateway.call(&ana, "delete", &json!({"target": deleted})).ok();
    gateway.call(&ana, "edit", &json!({"target": edited, "message": "novo"})).ok();
    assert_eq!(words.map(|word| search(&ana, word).len()), [0; 4]);
    assert_eq!(search(&ana, "novo"), std::slice::from_ref(&edited));
    cluster.process("servidor-1").kill9();
    assert!(!telling(&data.join("search"), &words).is_empty());

    restart(&mut cluster);
    until("no file has them", PATIENCE, || {
        telling(&data, &[&words[..], &["Zebrafalsa", "Gatovelho", "Planilha", "Queijoraro"]].concat())
            .is_empty()
            .then_some(())
    });
    assert_eq!(search(&ana, "novo"), [edited]);
    assert!(!cluster.log_tail("servidor-1", 10_000).to_lowercase().contains("zebra"));
}
