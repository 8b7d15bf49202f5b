//! Tests that each kind of broken install is explained, with the command that fixes it.

use k8s_openapi::api::batch::v1::Job;
use k8s_openapi::api::core::v1::{Event, Pod};
use papo_drill::diagnosis::Snapshot;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};

const COMPONENT: &str = "app.kubernetes.io/component";
const QUOTA: &str = "pods \"papo-servidor-0\" is forbidden: exceeded quota: small, requested: pods=1";

/// Objects are read from text, since the drill has compiled that already.
fn object<K: DeserializeOwned>(value: &Value) -> K {
    serde_json::from_str(&value.to_string()).expect("an object")
}

fn pod_spec() -> Value {
    json!({
        "containers": [{"name": "servidor", "image": "papo:dev", "resources": {"limits": {"memory": "160Mi"}}}],
        "volumes": [
            {"name": "keys", "secret": {"secretName": "papo-keys"}},
            {"name": "data", "persistentVolumeClaim": {"claimName": "data-0"}},
        ],
    })
}

/// A release of one servidor, whose Secret was created at noon.
fn release(pods: Vec<Pod>, events: Vec<Event>) -> Snapshot {
    let set = json!({
        "metadata": {"name": "papo-servidor", "uid": "set"},
        "spec": {"replicas": 1, "selector": {}, "template": {"spec": pod_spec()}, "volumeClaimTemplates": [{}]},
        "status": {"replicas": pods.len(), "updateRevision": "new"},
    });
    Snapshot {
        namespace: "chat".to_owned(),
        release: "papo".to_owned(),
        sets: vec![object(&set)],
        keys: Some(object(&json!({"creationTimestamp": "2026-12-18T12:00:00Z"}))),
        pods,
        events,
        ..Snapshot::default()
    }
}

fn pod(status: &Value) -> Pod {
    let labels = json!({COMPONENT: "servidor", "controller-revision-hash": "new"});
    let metadata = json!({"name": "papo-servidor-0", "uid": "pod", "labels": labels});
    object(&json!({"metadata": metadata, "spec": pod_spec(), "status": status}))
}

fn container(ready: bool, state: &Value, last: &Value) -> Pod {
    let container = json!({
        "name": "servidor", "image": "", "imageID": "", "ready": ready, "restartCount": 1, "state": state, "lastState": last
    });
    let ready = if ready { "True" } else { "False" };
    pod(&json!({"conditions": [{"type": "Ready", "status": ready}], "containerStatuses": [container]}))
}

fn waiting(reason: &str, message: &str) -> Pod {
    container(false, &json!({"waiting": {"reason": reason, "message": message}}), &json!({}))
}

fn crashing(code: i32, reason: &str) -> Pod {
    let last = json!({"terminated": {"exitCode": code, "reason": reason}});
    container(false, &json!({"waiting": {"reason": "CrashLoopBackOff"}}), &last)
}

fn running_since(time: &str) -> Pod {
    let state = json!({"running": {"startedAt": format!("2026-12-18T{time}Z")}});
    container(true, &state, &json!({"terminated": {"exitCode": 137, "reason": "OOMKilled"}}))
}

fn pending(message: &str) -> Pod {
    pod(&json!({"conditions": [{"type": "PodScheduled", "status": "False", "message": message}]}))
}

fn event(uid: &str, reason: &str, message: &str) -> Event {
    object(&json!({"metadata": {}, "involvedObject": {"uid": uid}, "reason": reason, "message": message}))
}

fn job(name: &str, component: &str, status: &Value) -> Job {
    object(
        &json!({"metadata": {"name": name, "uid": "job", "labels": {COMPONENT: component}}, "status": status}),
    )
}

/// Asserts that there is exactly one finding, and that it has all these words.
#[track_caller]
fn explains(snapshot: &Snapshot, words: &[&str]) {
    let findings = snapshot.diagnose();
    assert_eq!(findings.len(), 1, "{findings:#?}");
    let text = findings[0].to_string();
    for word in words {
        assert!(text.contains(word), "{word} is not in:\n{text}");
    }
}

#[test]
fn trouble_that_is_over_is_not_reported() {
    let events = vec![event("set", "FailedCreate", QUOTA), event("pod", "FailedMount", "timed out")];
    assert_eq!(release(vec![running_since("12:00:01")], events).diagnose(), []);
}

#[test]
fn refused_pods_are_explained_although_none_exists() {
    for (message, fix) in [
        (QUOTA, "--values CHART/examples/small.yaml"),
        ("failed quota: cpu: must specify limits.cpu for: servidor", "resources.limits.cpu"),
        (
            "maximum memory usage per Container is 100Mi, but limit is 160Mi",
            "kubectl -n chat describe limitrange",
        ),
        ("unable to validate against any security context constraint", "podSecurityContext.runAsUser=null"),
        ("admission webhook \"policy.example\" denied the request", "helm -n chat upgrade papo"),
    ] {
        let events =
            vec![event("set", "FailedCreate", message), event("earlier set", "FailedCreate", "other")];
        explains(&release(Vec::new(), events), &["papo-servidor", message, fix]);
    }
}

#[test]
fn one_cause_is_listed_once_for_all_kinds_of_workloads() {
    let mut snapshot =
        release(Vec::new(), ["set", "job"].map(|uid| event(uid, "FailedCreate", QUOTA)).into());
    let status = json!({"conditions": [{"type": "ReplicaFailure", "status": "True", "message": QUOTA}]});
    snapshot.deployments.push(object(&json!({"metadata": {"name": "papo-broker"}, "status": status})));
    snapshot.jobs.push(job("papo-keys-1", "keys", &json!({})));
    explains(&snapshot, &["quota is used up: papo-servidor, papo-keys-1, papo-broker"]);
}

#[test]
fn a_local_image_is_loaded_and_one_of_a_registry_is_pulled() {
    for reason in ["ErrImagePull", "ImagePullBackOff", "ErrImageNeverPull"] {
        explains(&release(vec![waiting(reason, "no")], Vec::new()), &["kind load docker-image papo:dev"]);
    }
    let mut pod = waiting("ErrImagePull", "401 Unauthorized");
    pod.spec.as_mut().expect("a spec").containers[0].image = Some("registry.example.org/papo:1".to_owned());
    explains(&release(vec![pod], Vec::new()), &["registry.example.org/papo:1", "401", "image.pullSecrets"]);
}

#[test]
fn the_schedulers_reason_decides_the_fix() {
    for (message, fix) in [
        ("0/1 nodes are available: 1 Insufficient memory.", "small.yaml"),
        (
            "0/3 nodes are available: 1 node(s) were unschedulable, 2 node(s) had volume node affinity conflict.",
            "uncordon",
        ),
        (
            "0/1 nodes are available: 1 node(s) didn't match pod anti-affinity rules.",
            "antiAffinity=preferred",
        ),
        ("0/1 nodes are available: 1 node(s) had untolerated taint {a: b}.", "tolerations"),
        ("0/1 nodes are available: persistentvolumeclaim \"data-0\" not found.", "get pvc"),
    ] {
        explains(&release(vec![pending(message)], Vec::new()), &["papo-servidor-0", message, fix]);
    }
}

#[test]
fn an_unbound_claim_is_blamed_unless_it_waits_for_its_pod() {
    for (class, reason, fix) in [
        (None, "FailedBinding", "is-default-class=true"),
        (Some("fast"), "ProvisioningFailed", "storage class fast are not bound: data-0"),
        (Some("fast"), "WaitForFirstConsumer", "no node has room"),
    ] {
        let mut snapshot = release(vec![pending("1 Insufficient cpu")], vec![event("claim", reason, "why")]);
        let (metadata, spec) =
            (json!({"name": "data-0", "uid": "claim"}), json!({"storageClassName": class}));
        snapshot
            .claims
            .push(object(&json!({"metadata": metadata, "spec": spec, "status": {"phase": "Pending"}})));
        explains(&snapshot, &[fix]);
    }
}

#[test]
fn a_missing_secret_or_config_map_is_named() {
    let mount = event(
        "pod",
        "FailedMount",
        "MountVolume.SetUp failed for volume \"tls\" : secret \"page\" not found",
    );
    let snapshot = release(vec![waiting("ContainerCreating", "")], vec![mount]);
    explains(&snapshot, &["the Secret page does not exist", "kubectl -n chat create secret generic page"]);
    let pod = waiting("CreateContainerConfigError", "configmap \"extra\" not found");
    explains(&release(vec![pod], Vec::new()), &["kubectl -n chat create configmap extra"]);
}

#[test]
fn missing_keys_are_one_finding_whose_fix_depends_on_who_creates_them() {
    let mount = event("pod", "FailedMount", "for volume \"keys\" : secret \"papo-keys\" not found");
    let mut snapshot = release(vec![waiting("ContainerCreating", "")], vec![mount]);
    assert!(!snapshot.lacks_keys());
    snapshot.keys = None;
    assert!(snapshot.lacks_keys());
    explains(&snapshot, &["papo-keys", "helm -n chat upgrade papo"]);
    snapshot.sets[0].metadata.name = Some("other-servidor".to_owned());
    explains(&snapshot, &["keys.existingSecret", "create secret generic papo-keys"]);
    snapshot.jobs.push(job("papo-keys-1", "keys", &json!({"active": 1})));
    explains(&snapshot, &["logs job/papo-keys-1"]);
}

#[test]
fn pods_older_than_the_keys_are_named_although_they_are_ready() {
    let mut snapshot = release(vec![running_since("11:00:00")], Vec::new());
    explains(
        &snapshot,
        &["papo-servidor-0", "kubectl -n chat delete pods -l app.kubernetes.io/instance=papo"],
    );
    snapshot.sets[0].spec.as_mut().expect("a spec").volume_claim_templates = None;
    explains(&snapshot, &["export first"]);
    assert_eq!(release(vec![running_since("11:59:58")], Vec::new()).diagnose(), [], "clocks differ");
}

#[test]
fn a_crash_shows_the_log_as_plain_text_and_lack_of_memory_the_limit() {
    let mut snapshot = release(vec![crashing(78, "Error")], Vec::new());
    snapshot.logs.insert("papo-servidor-0".to_owned(), "\u{1b}[2Jsettings.yaml: no such key\n".to_owned());
    explains(
        &snapshot,
        &["exit code 78", "> [2Jsettings.yaml: no such key", "logs --previous papo-servidor-0"],
    );
    let snapshot = release(vec![crashing(137, "OOMKilled")], Vec::new());
    explains(&snapshot, &["out of memory", "160Mi", "--set servidor.resources.limits.memory="]);
}

#[test]
fn a_failed_hook_is_reported_and_a_failed_backup_is_not() {
    let failed =
        json!({"conditions": [{"type": "Failed", "status": "True", "message": "past its deadline"}]});
    let mut snapshot = release(vec![running_since("12:00:01")], Vec::new());
    snapshot.jobs =
        vec![job("papo-members-upgrade", "members", &failed), job("papo-backup-1", "backup", &failed)];
    explains(&snapshot, &["past its deadline", "kubectl -n chat logs job/papo-members-upgrade"]);
}

#[test]
fn a_stuck_rollout_names_the_pods_to_delete() {
    let mut snapshot = release(vec![container(false, &json!({"running": {}}), &json!({}))], Vec::new());
    explains(&snapshot, &["not ready", "kubectl -n chat logs papo-servidor-0"]);
    snapshot.sets[0].status.as_mut().expect("a status").update_revision = Some("newer".to_owned());
    explains(&snapshot, &["kubectl -n chat delete pod papo-servidor-0"]);
}

#[test]
fn a_rollout_that_fails_beside_old_servidores_must_be_rolled_back() {
    let advises_rollback = |revision: &str| {
        let mut healthy = running_since("11:00:00");
        healthy
            .metadata
            .labels
            .get_or_insert_default()
            .insert("controller-revision-hash".into(), revision.into());
        let findings = release(vec![healthy, crashing(64, "Error")], Vec::new()).diagnose();
        findings.iter().any(|finding| finding.to_string().contains("helm -n chat rollback papo"))
    };
    assert!(advises_rollback("old"));
    assert!(!advises_rollback("new"));
}

#[test]
fn a_restore_that_runs_or_fails_is_named() {
    let restoring = |state: Value| {
        let status = |name: &str, state: Value| json!([{"name": name, "ready": false, "state": state}]);
        let servidor = status("servidor", json!({"waiting": {"reason": "PodInitializing"}}));
        let status =
            json!({"initContainerStatuses": status("restore", state), "containerStatuses": servidor});
        release(vec![pod(&status)], Vec::new())
    };
    let logs = "logs papo-servidor-0 -c restore";
    explains(&restoring(json!({"running": {}})), &["still running", logs]);
    let failed = json!({"terminated": {"exitCode": 1, "message": "the key is wrong"}});
    explains(&restoring(failed), &["cannot be restored", "the key is wrong", logs]);
    let killed = json!({"terminated": {"exitCode": 137, "reason": "OOMKilled"}});
    explains(&restoring(killed), &["restore.resources.limits.memory"]);
    explains(&restoring(json!({"waiting": {"reason": "ErrImagePull"}})), &["cannot be pulled"]);
}

/// A release whose servidor has crashed with this log.
fn crashed_with(log: &str) -> Snapshot {
    let mut snapshot = release(vec![crashing(1, "Error")], Vec::new());
    snapshot.logs.insert("papo-servidor-0".to_owned(), log.to_owned());
    snapshot
}

#[test]
fn an_image_for_another_processor_is_named_whether_it_was_loaded_or_pulled() {
    let words = ["papo:dev is for another processor", "docker build --platform"];
    explains(&crashed_with("exec /usr/local/bin/servidor: exec format error"), &words);
    let pull = "no matching manifest for linux/amd64 in the manifest list entries";
    explains(&release(vec![waiting("ErrImagePull", pull)], Vec::new()), &words);
    let events = ["no match for platform in manifest: not found", "Error: ImagePullBackOff"];
    let events = Vec::from(events.map(|message| event("pod", "Failed", message)));
    explains(&release(vec![waiting("ImagePullBackOff", "Back-off")], events.clone()), &words);
    explains(&release(vec![crashing(78, "Error")], events), &["exit code 78"]);
}

#[test]
fn an_unwritable_volume_is_told_from_other_missing_permissions() {
    let log = "/data cannot be written (Permission denied (os error 13)): fix its owner and permissions";
    explains(&crashed_with(log), &["cannot write to their volumes", log, "volumePermissions.enabled=true"]);
    explains(&crashed_with("/keys/services.yaml: Permission denied"), &["exit code 1"]);
}

#[test]
fn trouble_of_the_init_container_for_volumes_is_not_blamed_on_the_restore() {
    let initializing = |state: Value| {
        let status = |name: &str, state: Value| json!({"name": name, "ready": false, "state": state});
        let later = |name: &str| status(name, json!({"waiting": {"reason": "PodInitializing"}}));
        let init = [status("volume-permissions", state), later("restore")];
        let status = json!({"initContainerStatuses": init, "containerStatuses": [later("servidor")]});
        release(vec![pod(&status)], Vec::new())
    };
    explains(&initializing(json!({"waiting": {"reason": "ErrImagePull"}})), &["cannot be pulled"]);
    let failed = json!({"terminated": {"exitCode": 1, "message": "chown: Operation not permitted"}});
    explains(&initializing(failed), &["owner of a volume", "not permitted"]);
    let refusal = "violates PodSecurity \"restricted:latest\": container \"volume-permissions\"";
    let events = vec![event("set", "FailedCreate", refusal)];
    explains(&release(Vec::new(), events), &["volumePermissions.enabled=false"]);
}

#[test]
fn network_policies_are_suspected_only_if_they_exist_and_something_is_cut_off() {
    let probed =
        |message: &str| release(vec![crashing(0, "Completed")], vec![event("pod", "Unhealthy", message)]);
    let without_keys = |snapshot: Snapshot| {
        let failed = json!({"conditions": [{"type": "Failed", "status": "True"}]});
        Snapshot { keys: None, jobs: vec![job("papo-keys-1", "keys", &failed)], ..snapshot }
    };
    let suspects = |snapshot: &Snapshot| {
        snapshot.diagnose().iter().any(|finding| finding.fix.contains("networkPolicy.enabled=false"))
    };
    for (mut snapshot, is_cut_off) in [
        (release(vec![container(false, &json!({"running": {}}), &json!({}))], Vec::new()), true),
        (probed("Startup probe failed: context deadline exceeded"), true),
        (crashed_with("the API server cannot be reached: deadline has elapsed"), true),
        (without_keys(release(Vec::new(), Vec::new())), true),
        (without_keys(crashed_with("exec format error")), false),
        (probed("Readiness probe failed: HTTP probe failed with statuscode: 503"), false),
        (release(vec![waiting("ErrImagePull", "i/o timeout")], Vec::new()), false),
        (release(vec![running_since("12:00:01")], vec![event("pod", "Unhealthy", "i/o timeout")]), false),
    ] {
        assert!(!suspects(&snapshot), "{snapshot:?}");
        snapshot.has_policies = true;
        assert_eq!(suspects(&snapshot), is_cut_off, "{snapshot:?}");
    }
}
