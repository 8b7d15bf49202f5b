//! P11: members join and leave under load, with the command that operators use.

use std::process::Command;
use std::time::Duration;

use papo_kit::cluster::{Cluster, ProcessExit, Shape, beside};
use papo_kit::{PlainClient, get, until};
use papo_processes::Load;
use papo_protocol::wire::reply::Role;
use serde_json::Value;

const PATIENCE: Duration = Duration::from_secs(60);

/// Runs `papo members` against a servidor. Returns its output, or its error message.
fn papo_members(cluster: &Cluster, at: &str, words: &[&str]) -> Result<Value, String> {
    let from = format!("--from=127.0.0.1:{}", cluster.port(at));
    let mut ran = Command::new(beside("papo"));
    let ran = ran.arg("members").args(words).args([&from, "--json"]);
    let ran = ran.env("PAPO_KEYS", &cluster.reach().keys).output();
    let ran = ran.expect("papo can be run");
    if ran.status.success() {
        return Ok(serde_json::from_slice(&ran.stdout).expect("it prints JSON"));
    }
    Err(String::from_utf8_lossy(&ran.stderr).into_owned())
}

fn is_ready(cluster: &Cluster, servidor: &str) -> bool {
    get(cluster.http_port(servidor), "/readyz").is_some_and(|page| page.status == 200)
}

fn states(report: &Value) -> Vec<(String, String)> {
    let rows = report["servidores"].as_array().expect("there are servidores");
    let text = |row: &Value, key: &str| row[key].as_str().unwrap_or_default().to_owned();
    rows.iter().map(|row| (text(row, "name"), text(row, "state"))).collect()
}

#[test]
fn a_cluster_grows_to_five_and_shrinks_to_three_without_loss() {
    const FOUNDERS: [&str; 3] = ["servidor-1", "servidor-2", "servidor-3"];
    const ALL: [&str; 5] = ["servidor-1", "servidor-2", "servidor-3", "servidor-4", "servidor-5"];
    let mut cluster = Cluster::start_as(Shape { newcomers: 2, ..Shape::default() }, &std::env::temp_dir());
    let load = Load::start(&cluster);
    load.wait_for_more(60);

    // The command comes first, as in the chart's hook. It does not wait for servidores that do not exist yet.
    let report = papo_members(&cluster, "servidor-1", &["set", &ALL.join(",")]).expect("it is agreed");
    assert!(states(&report).contains(&("servidor-5".to_owned(), "awaited".to_owned())), "{report}");
    load.wait_for_more(60);
    for newcomer in &ALL[3..] {
        cluster.process(newcomer).start();
    }
    let report =
        papo_members(&cluster, "servidor-2", &["set", &ALL.join(","), "--wait=all"]).expect("all count");
    assert_eq!(report["settled"], true, "{report}");
    cluster.expect_members(&ALL);
    cluster.wait_until_whole();
    until("the newcomers are ready", PATIENCE, || {
        ALL[3..].iter().all(|newcomer| is_ready(&cluster, newcomer)).then_some(())
    });
    load.wait_for_more(60);

    // The highest rank becomes coordinator, and is among the servidores that leave.
    until("a newcomer coordinates", PATIENCE, || {
        ALL[3..].contains(&cluster.coordinator().as_str()).then_some(())
    });
    let report = papo_members(&cluster, "servidor-4", &["set", &FOUNDERS.join(",")]).expect("they leave");
    assert_eq!((report["members"].as_u64(), report["settled"].as_bool()), (Some(3), Some(true)), "{report}");
    for left in &ALL[3..] {
        until(&format!("{left} is not ready any more"), PATIENCE, || {
            (!is_ready(&cluster, left)).then_some(())
        });
        until(&format!("{left} goes on learning"), PATIENCE, || {
            cluster.status(left).filter(|status| status.role == Role::Learner)
        });
        assert_eq!(
            cluster.process(left).terminate(),
            ProcessExit::Exited(0),
            "{left} has no leadership to transfer"
        );
    }
    cluster.expect_members(&FOUNDERS);
    cluster.wait_until_whole();
    load.wait_for_more(60);
    let ledger = load.finish();
    cluster.assert_kept(&[ledger]);
}

#[test]
fn a_permanently_lost_servidor_can_be_replaced_or_forgotten() {
    let mut cluster = Cluster::start_as(Shape { newcomers: 1, ..Shape::default() }, &std::env::temp_dir());
    let load = Load::start(&cluster);
    load.wait_for_more(60);
    let refused = papo_members(&cluster, "servidor-2", &["forget", "servidor-1"]).expect_err("it is alive");
    assert!(refused.contains("servidor-1 is alive"), "{refused}");

    cluster.process("servidor-1").kill9();
    cluster.wipe_data("servidor-1");
    cluster.process("servidor-4").start();
    papo_members(&cluster, "servidor-2", &["replace", "servidor-1", "servidor-4"]).expect("it is replaced");
    cluster.expect_members(&["servidor-2", "servidor-3", "servidor-4"]);
    cluster.wait_until_whole();
    load.wait_for_more(60);

    cluster.process("servidor-2").kill9();
    let report = until("the other one counts as silent, and is forgotten", PATIENCE, || {
        papo_members(&cluster, "servidor-3", &["forget", "servidor-2"]).ok()
    });
    assert_eq!(report["members"].as_u64(), Some(2), "{report}");
    cluster.expect_members(&["servidor-3", "servidor-4"]);
    cluster.wait_until_whole();
    load.wait_for_more(60);
    let ledger = load.finish();
    cluster.assert_kept(&[ledger]);
}

#[test]
fn setting_the_members_undoes_a_change_that_the_first_servidor_has_missed() {
    let cluster = Cluster::start();
    let all = cluster.servidores();
    cluster.cut(&all[0], &all[1..]);
    until("it notices that it is alone", PATIENCE, || {
        cluster.status(&all[0]).filter(|status| status.coordinator.is_empty())
    });
    papo_members(&cluster, &all[1], &["admit", "servidor-9"]).expect("it is agreed");

    let first = format!("--from=127.0.0.1:{}", cluster.port(&all[0]));
    papo_members(&cluster, &all[1], &["set", &all.join(","), &first]).expect("it is agreed");
    let report = papo_members(&cluster, &all[1], &["show"]).expect("it answers");
    assert!(states(&report).iter().all(|(name, _)| all.contains(name)), "{report}");
}

#[test]
fn the_members_cannot_be_changed_through_a_broker() {
    let cluster = Cluster::start();
    let port = cluster.port("broker-1");
    for service in ["members", "admit", "dismiss"] {
        let data = serde_json::json!({"name": "servidor-9", "request_id": "x1"});
        let answer = PlainClient::new(port).ask(service, &data, PATIENCE).expect("it answers");
        assert_eq!(answer.data["reason"], "unknown_service", "{service}: {:?}", answer.data);
    }
}
