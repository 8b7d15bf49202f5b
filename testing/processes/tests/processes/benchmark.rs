//! The shortest possible run of the benchmark. It must measure everything and leave nothing behind.

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::Path;
use std::process::{Child, Command, Output, Stdio};
use std::time::Duration;

use papo_kit::cluster::{beside, take_turn};
use papo_kit::until;
use serde_json::Value;

const PATIENCE: Duration = Duration::from_secs(120);

fn bench(dir: &Path, more: &[&str]) -> Command {
    let mut command = Command::new(beside("bench"));
    command.arg(format!("--dir={}", dir.display()));
    command
        .args(["--clients=1", "--duration=1s", "--messages=1000", "--pages=5", "--file-size=2"])
        .args(["--accounts=100", "--play=1s", "--timed=3", "--bots=3", "--rounds=1"])
        .args(["--people=20", "--requests=lookup"])
        .args(more);
    command
}

fn finish(mut command: Command) -> Output {
    let output = command.output().expect("it runs");
    let errors = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success(), "{}:\n{errors}", output.status);
    output
}

/// Returns the processes whose command line contains this directory.
fn at_work_in(dir: &Path) -> Vec<String> {
    let dir = dir.to_str().expect("a plain path");
    let processes = fs::read_dir("/proc").expect("there is /proc").flatten();
    // Processes that have ended in the meantime cannot be read.
    let lines = processes.filter_map(|process| fs::read(process.path().join("cmdline")).ok());
    let lines = lines.map(|line| String::from_utf8_lossy(&line).replace('\0', " "));
    lines.filter(|line| line.contains(dir)).collect()
}

fn entries(dir: &Path) -> Vec<String> {
    let entries = fs::read_dir(dir).expect("it is there").flatten();
    entries.map(|entry| entry.file_name().to_string_lossy().into_owned()).collect()
}

#[test]
fn all_measurements_are_printed_as_a_table_and_as_json() {
    let _turn = take_turn();
    let home = tempfile::tempdir().expect("a directory");
    let (dir, file) = (home.path().join("disk"), home.path().join("report.json"));
    fs::create_dir(&dir).expect("made");
    let output = finish(bench(&dir, &["--json", file.to_str().expect("a plain path")]));

    let report: Value = serde_json::from_slice(&fs::read(file).expect("it was written")).expect("JSON");
    let positive = |pointer: &str| {
        let value = report.pointer(pointer).and_then(Value::as_f64);
        assert!(value.is_some_and(|value| value > 0.0), "{pointer} is {value:?} in {report:#}");
    };
    for pointer in [
        "/disk/fdatasync_per_s",
        "/writes/rows/0/papo/rate/median",
        "/writes/rows/0/papo/services_us",
        "/start_s",
        "/echo/0/rate",
        "/throughput/0/rate",
        "/throughput/0/ratio",
        "/throughput/0/p99_ms",
        "/api/ratio",
        "/delivery/rate",
        "/pages/memory",
        "/pages/p99_ms",
        "/bots/ratio",
        "/company/whole/all/back_s/median",
        "/company/tenth/usual/slowest/0/last_ms",
        "/company/tenth/back_s",
        "/company/whole/guest_kib",
        "/company/whole/work/find/p50_ms",
        "/company/whole/work/add/p50_ms",
        "/company/whole/work/delete_account/p50_ms",
        "/company/whole/work/delete_message/p50_ms",
        "/company/whole/to_everybody/p99_ms",
        "/company/whole/memory/gateway-2",
        "/history/p99_ms",
        "/messages/p99_ms",
        "/unread/p99_ms",
        "/activity/ratio",
        "/activity/all/listed",
        "/activity/unread/listed",
        "/catch_up/seconds",
        "/catch_up/rate",
        "/memory/servidor-1",
        "/files/ratio",
        "/files/p99_ratio",
        "/files/memory/gateway/peak",
        "/files/memory/servidor-1/limit",
        "/checking/background/rate/median",
        "/checking/background/ratio/median",
        "/checking/on_demand/rate/median",
        "/checking/on_demand/ratio/median",
        "/log_check/background/ratio/median",
        "/log_check/on_demand/ratio/median",
        "/storage/bytes/log.db",
        "/storage/bytes/search",
        "/storage/replay_s",
        "/storage/index_s",
        "/starts/short/clean/chat_s",
        "/starts/long/killed/servidores_s",
        "/starts/busy/killed/chat_s",
        "/search/0/hits",
        "/search/0/p50_ms",
        "/retention/rate",
        "/room/ratio",
        "/peaks/servidor-1/peak",
        "/import/export/seconds",
        "/import/import/peak",
        "/import/memory/servidor-1/peak",
        "/moving_in/ratio",
        "/moving_in/growth",
        "/moving_in/long/again_ratio",
        "/moving_in/long/records",
        "/moving_in/long/servidor_peak",
        "/moving_out/3/bytes",
        "/archive/ratio",
        "/restores/short/archive/peak",
        "/restores/long/bytes",
        "/restores/long/restore/seconds",
        "/restores/long/served_s",
        "/restores/import/ratio",
        "/outages/0/coordinator_ms",
        "/outages/0/acknowledgements_ms",
        "/outages/2/acknowledgements_ms",
        "/outages/3/deliveries_ms",
    ] {
        positive(pointer);
    }
    assert!(report["idle"]["broker-1"].is_number(), "{report:#}");
    let growth = report["growth"]["current"]["rows"].as_array().expect("a list");
    let lookup = growth.iter().find(|row| row["request"] == "lookup").expect("it is timed");
    assert!(lookup["large"]["answer_bytes"].as_f64() > Some(0.0), "{lookup:#}");
    assert_eq!(report["bots"]["missed"], 0, "{report:#}");
    let killed: Vec<&str> = report["outages"]
        .as_array()
        .expect("a list")
        .iter()
        .filter_map(|one| one["killed"].as_str())
        .collect();
    assert_eq!(killed.len(), 4, "{killed:?}");
    assert_eq!(killed[2..], ["a broker in use (broker-1)", "a proxy in use (proxy-1)"]);
    // No request may fail, neither in normal operation nor when one of several processes is killed.
    for pointer in
        ["/throughput/0/failed", "/api/failed", "/outages/1/failed", "/outages/2/failed", "/outages/3/failed"]
    {
        assert_eq!(report.pointer(pointer), Some(&Value::from(0)), "{pointer} in {report:#}");
    }

    let table = String::from_utf8(output.stdout).expect("text");
    for part in [
        "clients  echo limit/s  papo/s",
        "kill -9 of the coordinator",
        "start to first answered write",
        "three synced copies",
        "1000 recent request ids add",
        "first page of a search",
        "with the archive on",
        "times as fast as",
    ] {
        assert!(table.contains(part), "{part} is not in:\n{table}");
    }
    assert!(entries(&dir).is_empty(), "it left {:?} behind", entries(&dir));
}

#[test]
fn json_can_be_the_only_output() {
    let _turn = take_turn();
    let home = tempfile::tempdir().expect("a directory");
    let output = finish(bench(home.path(), &["--only-throughput", "--json"]));
    let report: Value = serde_json::from_slice(&output.stdout).expect("nothing but JSON");
    assert_eq!(report["throughput"][0]["clients"], 1, "{report:#}");
    assert_eq!(report["outages"], Value::Array(vec![]), "{report:#}");
}

#[test]
fn a_flood_and_the_outages_can_be_measured_alone() {
    let _turn = take_turn();
    let home = tempfile::tempdir().expect("a directory");
    let output = finish(bench(home.path(), &["--only-flood", "--only-outages", "--json"]));
    let report: Value = serde_json::from_slice(&output.stdout).expect("JSON");
    assert!(report["flood"]["rate"].as_f64() > Some(0.0), "{report:#}");
    assert_eq!(report["outages"].as_array().map(Vec::len), Some(4), "{report:#}");
    assert_eq!(report["throughput"], Value::Array(vec![]), "{report:#}");
}

#[test]
fn the_previous_release_runs_its_own_programs() {
    let _turn = take_turn();
    let home = tempfile::tempdir().expect("a directory");
    let previous = format!("--previous={}", home.path().display());
    let compare = || bench(home.path(), &["--only-writes", &previous, "--json"]);
    let refusal = compare().output().expect("it runs");
    assert!(
        String::from_utf8_lossy(&refusal.stderr).contains("there is no program `papo` in"),
        "{refusal:?}"
    );

    let programs = ["papo", "broker", "gateway", "proxy", "referencia", "servidor"];
    for name in programs {
        let script = format!("#!/bin/sh\ntouch \"$0.ran\"\nexec '{}' \"$@\"\n", beside(name).display());
        fs::write(home.path().join(name), script).expect("written");
        fs::set_permissions(home.path().join(name), fs::Permissions::from_mode(0o755)).expect("it is ours");
    }
    let report: Value = serde_json::from_slice(&finish(compare()).stdout).expect("nothing but JSON");
    let row = &report["writes"]["rows"][0];
    let rate = |system: &str| row[system]["rounds"][0]["rate"].as_f64().expect("it had a turn");
    let ratio = row["to_previous"]["median"].as_f64().expect("they are compared");
    assert!((ratio - rate("papo") / rate("previous")).abs() < 1e-9 && row["to_nats"].is_null(), "{row:#}");
    for service in &programs[1..] {
        assert!(home.path().join(format!("{service}.ran")).exists(), "{service} did not run");
    }
}

#[test]
fn a_kept_history_is_used_again() {
    let _turn = take_turn();
    let (home, kept) = (tempfile::tempdir().expect("a directory"), tempfile::tempdir().expect("a directory"));
    let report = |part| -> Value {
        let keep = format!("--keep={}", kept.path().display());
        let output = finish(bench(home.path(), &[part, &keep, "--json"]));
        serde_json::from_slice(&output.stdout).expect("nothing but JSON")
    };
    let first = report("--only-index");
    assert!(first["storage"]["replay_s"].is_number() && first["storage"]["index_s"].is_number(), "{first:#}");
    let second = report("--only-search");
    assert!(second["storage"]["replay_s"].is_null() && second["storage"]["index_s"].is_null(), "{second:#}");
    assert_eq!(second["search"][0]["hits"], 20.0, "{second:#}");
    assert!(second["starts"].is_null(), "{second:#}");
    assert!(entries(home.path()).is_empty(), "it left {:?} behind", entries(home.path()));
}

/// Starts a benchmark in `dir`, and returns when its system runs but nothing has been measured yet.
fn at_work(dir: &Path) -> Child {
    let mut command = Command::new(beside("bench"));
    command.arg(format!("--dir={}", dir.display()));
    command.args(["--only-throughput", "--clients=1", "--duration=2s"]);
    let mut bench = command.stdout(Stdio::null()).stderr(Stdio::null()).spawn().expect("it runs");
    // The servidores of the earlier `papo local` have their data elsewhere.
    let servidor = |line: &&String| line.contains("--name=servidor-") && line.contains("/papo-cluster-");
    until("its servidores run", PATIENCE, || {
        assert!(bench.try_wait().expect("our child").is_none(), "it ended");
        (at_work_in(dir).iter().filter(servidor).count() == 3).then_some(())
    });
    bench
}

#[test]
fn child_processes_end_with_the_benchmark() {
    let _turn = take_turn();
    let home = tempfile::tempdir().expect("a directory");
    let mut bench = at_work(home.path());
    bench.kill().expect("it runs");
    bench.wait().expect("our child");
    until("everything that it started is gone", PATIENCE, || {
        let left = at_work_in(home.path());
        left.is_empty().then_some(())
    });
}

#[test]
fn an_interrupted_benchmark_leaves_nothing_behind() {
    let _turn = take_turn();
    let home = tempfile::tempdir().expect("a directory");
    let mut bench = at_work(home.path());
    let pid = rustix::process::Pid::from_child(&bench);
    rustix::process::kill_process(pid, rustix::process::Signal::INT).expect("it runs");
    let status = until("it ends", PATIENCE, || bench.try_wait().expect("our child"));
    assert_eq!(status.code(), Some(1));
    assert_eq!(at_work_in(home.path()), Vec::<String>::new());
    assert!(entries(home.path()).is_empty(), "it left {:?} behind", entries(home.path()));
}
