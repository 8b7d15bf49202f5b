//! The programs expose exactly the metrics in `metrics.txt`, with the same names, types and labels, and describe each one.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use papo_kit::cluster::{Bot, Cluster, Gateway, free_port};
use papo_kit::{PlainClient, get, until};
use papo_processes::Load;
use serde_json::json;

use crate::archives::Archive;

const LIMIT: Duration = Duration::from_secs(60);

/// Metrics by name, with their types and labels.
type Metrics = BTreeMap<String, (String, BTreeSet<String>)>;

#[test]
fn services_expose_and_describe_exactly_the_listed_metrics() {
    let cluster = Cluster::start();
    let load = Load::start(&cluster);
    load.wait_for_more(20);
    // Metrics whose labels are not known in advance appear only after the first event.
    let answer = PlainClient::new(cluster.port("broker-1")).ask("nonsense", &json!({}), LIMIT);
    assert!(answer.is_some_and(|answer| !answer.is_ok()));
    let bot_http = free_port();
    let bot =
        Bot::start(&cluster, "bot", &["--users=2", "--rate=20", &format!("--http=127.0.0.1:{bot_http}")]);

    let gateway_http = free_port();
    let _gateway = Gateway::start(&cluster, "gateway", &[&format!("--http=127.0.0.1:{gateway_http}")]);
    let archive = Archive::start(&cluster, None);

    let listed = listed();
    for (service, processes) in [
        ("servidor", cluster.servidores()),
        ("broker", vec!["broker-1".to_owned()]),
        ("proxy", vec!["proxy-1".to_owned()]),
        ("referencia", vec!["referencia".to_owned()]),
    ] {
        let expected = expected(&listed, service);
        // Each request reaches a random servidor.
        until(&format!("{service} exposes all listed metrics"), LIMIT, || {
            let exposed = processes.iter().fold(Metrics::new(), |mut all, process| {
                let text = scrape(cluster.http_port(process));
                assert_described(service, &text);
                all.extend(exposed(&text));
                all
            });
            shows_all(service, &exposed, &expected)
        });
    }
    for (service, port) in
        [("cliente_automatico", bot_http), ("gateway", gateway_http), ("archive", archive.http)]
    {
        let expected = expected(&listed, service);
        until(&format!("{service} exposes all listed metrics"), LIMIT, || {
            let text = get(port, "/metrics").filter(|page| page.status == 200)?.body;
            assert_described(service, &text);
            shows_all(service, &exposed(&text), &expected)
        });
    }
    bot.finish().assert_content();
    load.finish();
}

/// Whether all expected metrics are exposed. Prints what is missing, and panics if a metric is not listed.
fn shows_all(service: &str, exposed: &Metrics, expected: &Metrics) -> Option<()> {
    for (name, (kind, labels)) in exposed {
        let Some((right, known)) = expected.get(name) else {
            panic!("{name} of {service} is exposed and not in metrics.txt")
        };
        assert_eq!(kind, right, "the type of {name} of {service}");
        assert!(labels.is_subset(known), "{name} of {service} has labels {labels:?}, not {known:?}");
    }
    let missing: Vec<&String> = expected
        .iter()
        .filter(|(name, known)| exposed.get(*name) != Some(known))
        .map(|(name, _)| name)
        .collect();
    if !missing.is_empty() {
        println!("not exposed by {service}, or without samples: {missing:?}");
    }
    missing.is_empty().then_some(())
}

fn scrape(port: u16) -> String {
    let page = get(port, "/metrics").expect("it answers");
    assert_eq!(page.status, 200);
    page.body
}

/// Reads OpenMetrics text. Metrics without samples have no labels.
fn exposed(text: &str) -> Metrics {
    let mut all = Metrics::new();
    let mut current = None;
    for line in text.lines() {
        if let Some(family) = line.strip_prefix("# TYPE ") {
            let (name, kind) = family.split_once(' ').expect("a name and a type");
            let name = match kind {
                "counter" => format!("{name}_total"),
                "info" => format!("{name}_info"),
                _ => name.to_owned(),
            };
            all.insert(name.clone(), (kind.to_owned(), BTreeSet::new()));
            current = Some(name);
        } else if let Some((_, rest)) = line.split_once('{').filter(|_| !line.starts_with('#')) {
            let (labels, _) = rest.rsplit_once('}').expect("labels end");
            let names = labels.split(',').filter_map(|label| label.split_once('=')).map(|(name, _)| name);
            let name = current.as_ref().expect("a sample follows its type");
            let (_, known) = all.get_mut(name).expect("it was just inserted");
            known.extend(names.filter(|name| *name != "le").map(str::to_owned));
        }
    }
    all
}

/// Reads `metrics.txt`, by service.
fn listed() -> BTreeMap<String, Metrics> {
    let mut all: BTreeMap<String, Metrics> = BTreeMap::new();
    for line in include_str!("metrics.txt").lines().filter(|line| !line.is_empty() && !line.starts_with('#'))
    {
        let words: Vec<&str> = line.split_whitespace().collect();
        let [service, name, kind, labels @ ..] = words.as_slice() else { panic!("too few words: {line}") };
        let metric = ((*kind).to_owned(), labels.iter().map(|label| (*label).to_owned()).collect());
        let before = all.entry((*service).to_owned()).or_default().insert((*name).to_owned(), metric);
        assert!(before.is_none(), "listed twice: {line}");
    }
    all
}

/// Panics unless each metric has a description that names its labels, and a conventional name.
fn assert_described(service: &str, text: &str) {
    let helps: BTreeMap<&str, &str> =
        text.lines().filter_map(|line| line.strip_prefix("# HELP ")?.split_once(' ')).collect();
    for (metric, (kind, labels)) in exposed(text) {
        assert!(metric.starts_with("papo_") || metric.starts_with("process_"), "{metric} of {service}");
        assert_eq!(metric.ends_with("_total"), kind == "counter", "{metric} of {service} is a {kind}");
        for small in ["_ms", "_millis", "_milliseconds", "_ns", "_nanoseconds", "_kb", "_mib"] {
            assert!(!metric.ends_with(small), "{metric} of {service} is not in a base unit");
        }
        let family = metric.strip_suffix("_total").or(metric.strip_suffix("_info")).unwrap_or(&metric);
        let help = helps.get(family).copied().unwrap_or_default();
        // The registry adds a full stop, even to an empty description.
        assert!(help.contains(char::is_alphabetic), "{metric} of {service} has no help");
        for label in labels {
            assert!(help.contains(&format!("`{label}`")), "the help of {metric} does not explain `{label}`");
        }
    }
}

/// Returns the metrics that a process of this service must expose.
fn expected(listed: &BTreeMap<String, Metrics>, service: &str) -> Metrics {
    let of = |name: &str| listed.get(name).unwrap_or_else(|| panic!("no list for {name}")).clone();
    let mut all = of("*");
    all.extend(of(service));
    all
}
