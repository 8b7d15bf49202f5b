//! Tests that keys change only when every pod can follow.

use std::collections::BTreeMap;
use std::time::Duration;

use k8s_openapi::ByteString;
use papo_drill::connection::Connection;
use papo_drill::rotation::{ROTATION, rotate};
use papo_drill::stop::Stop;
use papo_service::keys;
use serde_json::{Value, json};

use crate::server::{Objects, server};

const SECRET: &str = "/api/v1/namespaces/chat/secrets/papo-keys";
const SERVIDOR: &str = "/apis/apps/v1/namespaces/chat/statefulsets/papo-servidor";
const BROKER: &str = "/apis/apps/v1/namespaces/chat/deployments/papo-broker";
const BOT: &str = "/apis/apps/v1/namespaces/chat/deployments/papo-bot";
const REPAIR: &str = "/apis/apps/v1/namespaces/chat/deployments/papo-repair";

fn workload(path: &str, replicas: u32) -> (&str, Value) {
    let volumes = (path != REPAIR).then(|| json!([{"name": "keys", "secret": {"secretName": "papo-keys"}}]));
    let count = (replicas > 0).then_some(replicas);
    let template = json!({"spec": {"containers": [], "volumes": volumes}});
    let object = json!({
        "metadata": {"name": path.rsplit('/').next(), "generation": 1},
        "spec": {"replicas": replicas, "selector": {}, "template": template},
        "status": {"observedGeneration": 1, "replicas": count, "updatedReplicas": count, "readyReplicas": count},
    });
    (path, object)
}

fn installation(servidores: u32) -> (Connection, Objects) {
    let files = keys::generate().expect("random numbers").map(|(name, text)| (name, ByteString(text.into())));
    let metadata = json!({"name": "papo-keys", "resourceVersion": "1"});
    let secret = (SECRET, json!({"metadata": metadata, "data": BTreeMap::from(files)}));
    server(&[
        secret,
        workload(SERVIDOR, servidores),
        workload(BROKER, 2),
        workload(BOT, 0),
        workload(REPAIR, 1),
    ])
}

fn get(objects: &Objects, path: &str) -> Value {
    objects.lock().expect("whole")[path].clone()
}

fn change(objects: &Objects, path: &str, change: impl FnOnce(&mut Value)) {
    change(objects.lock().expect("whole").get_mut(path).expect("it is there"));
}

async fn run(connection: &Connection) -> Result<(), Stop> {
    rotate(connection, "papo", "papo-keys", Duration::ZERO).await
}

/// The previous, the current and the next secret key of clients.
fn generations(objects: &Objects) -> Vec<String> {
    let file = get(objects, SECRET)["data"][keys::CLIENTS].clone();
    let file: ByteString = serde_json::from_value(file).expect("base64");
    String::from_utf8_lossy(&file.0).lines().skip(1).take(3).map(str::to_owned).collect()
}

#[tokio::test]
async fn keys_advance_by_one_generation_and_their_users_restart() {
    let (connection, objects) = installation(3);
    for count in 1..=2 {
        let before = generations(&objects);
        run(&connection).await.expect("rotated");
        let after = generations(&objects);
        assert_eq!(before[1..], after[..2]);
        assert!(!before.contains(&after[2]));
        for path in [SERVIDOR, BROKER, BOT] {
            assert_eq!(get(&objects, path)["restarts"], count, "{path}");
        }
    }
    assert!(get(&objects, REPAIR)["restarts"].is_null(), "it has no keys");
}

#[tokio::test]
async fn nothing_changes_while_a_pod_is_not_ready_or_outdated() {
    for (path, field) in
        [(SERVIDOR, "readyReplicas"), (BROKER, "updatedReplicas"), (BROKER, "observedGeneration")]
    {
        let (connection, objects) = installation(3);
        change(&objects, path, |object| object["status"][field] = json!(0));
        let before = objects.lock().expect("whole").clone();
        assert!(matches!(run(&connection).await, Err(Stop::NotHealthy(_))), "{path} {field}");
        assert_eq!(*objects.lock().expect("whole"), before);
    }
}

#[tokio::test]
async fn running_an_interrupted_rotation_again_only_finishes_it() {
    let (connection, objects) = installation(3);
    change(&objects, BROKER, |broker| broker["refuses"] = json!(true));
    assert!(matches!(run(&connection).await, Err(Stop::Rights(_))));
    let interrupted = get(&objects, SECRET);
    assert!(interrupted["metadata"]["annotations"][ROTATION].is_string());
    run(&connection).await.expect_err("the broker still cannot be restarted");
    assert_eq!(get(&objects, SECRET), interrupted, "the broker would be two generations behind");

    change(&objects, BROKER, |broker| broker["refuses"] = json!(false));
    run(&connection).await.expect("finished");
    assert_eq!(get(&objects, BROKER)["restarts"], 1);
    assert_eq!(get(&objects, SECRET)["data"], interrupted["data"]);

    run(&connection).await.expect("rotated");
    assert_ne!(get(&objects, SECRET)["data"], interrupted["data"]);
}

#[tokio::test]
async fn the_only_copy_of_the_messages_is_not_restarted() {
    let (connection, objects) = installation(1);
    assert!(matches!(run(&connection).await, Err(Stop::Refused(_))));
    change(&objects, SERVIDOR, |set| set["spec"]["volumeClaimTemplates"] = json!([{"metadata": {}}]));
    run(&connection).await.expect("the claim keeps them");
}

#[tokio::test]
async fn a_secret_without_all_key_files_is_left_alone() {
    let (connection, objects) = installation(3);
    change(&objects, SECRET, |secret| secret["data"] = json!({}));
    let said = run(&connection).await.expect_err("it is incomplete").to_string();
    assert!(said.contains("it has no services.yaml"), "{said}");
    assert!(get(&objects, SERVIDOR)["restarts"].is_null());
}
