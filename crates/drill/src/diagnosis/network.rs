//! Signs that the cluster applies the release's network policies wrongly, as some versions of kind do.
//!
//! No object records a dropped packet, so this rule can only suspect the policies.

use k8s_openapi::api::core::v1::Pod;
use kube::ResourceExt;

use super::pods::{component, not_ready};
use super::workloads::ending;
use super::{Finding, Snapshot};
use crate::cluster::selector;
use crate::pod::COMPONENT_LABEL;
use crate::rollout::{containers, is_ready};
use crate::stop::UNREACHABLE;

/// How the kubelet reports a probe that got no answer at all.
const PROBE_TIMEOUTS: [&str; 3] = ["Client.Timeout", "context deadline exceeded", "i/o timeout"];

/// The name of an object that seems to be cut off, and the evidence for that.
type Sign<'a> = (String, &'a str);

pub(super) fn diagnose(snapshot: &Snapshot) -> Option<Finding> {
    if !snapshot.has_policies {
        return None;
    }
    let (object, evidence) = no_api_server(snapshot)
        .or_else(|| unanswered_probe(snapshot))
        .or_else(|| no_peers(snapshot))
        .or_else(|| no_keys(snapshot))?;
    // The policies go first, because they would also block the hook of the upgrade.
    let delete = snapshot.kubectl(&format!("delete networkpolicy -l {}", selector(&snapshot.release)));
    let disable = snapshot.upgrade("--set networkPolicy.enabled=false");
    let fix = format!(
        "If this lasts, compare networkPolicy.dns, .dnsPorts and .apiServerPorts with your cluster.\n\
         Some versions of kind also block what the policies allow. For a trial, remove the policies:\n  \
         {delete}\n  {disable}"
    );
    Some(Finding::new("network policies may block the chat", object, evidence, fix))
}

fn no_api_server(snapshot: &Snapshot) -> Option<Sign<'_>> {
    let mut logs = snapshot.logs.iter();
    logs.find_map(|(pod, log)| Some((pod.clone(), log.lines().find(|line| line.contains(UNREACHABLE))?)))
}

fn unanswered_probe(snapshot: &Snapshot) -> Option<Sign<'_>> {
    not_ready(snapshot).find_map(|pod| {
        let probe = snapshot.event(&pod.metadata, &["Unhealthy"])?;
        PROBE_TIMEOUTS.iter().any(|words| probe.contains(words)).then(|| (pod.name_any(), probe))
    })
}

/// Without DNS the servidores run, but never find each other.
fn no_peers(snapshot: &Snapshot) -> Option<Sign<'_>> {
    let servidores: Vec<&Pod> = snapshot.pods.iter().filter(|pod| component(pod) == "servidor").collect();
    let all_wait = !servidores.is_empty() && servidores.iter().all(|pod| runs(pod) && !is_ready(pod));
    let name = snapshot.sets.first()?.name_any();
    all_wait.then_some((name, "all servidores run, but none is ready"))
}

/// The Job for the keys makes one request. If that is dropped, the Job hangs, and later fails and deletes its pod.
fn no_keys(snapshot: &Snapshot) -> Option<Sign<'_>> {
    let mut jobs = snapshot.jobs.iter();
    let job = jobs.find(|job| job.labels().get(COMPONENT_LABEL).is_some_and(|one| one == "keys"))?;
    let hangs = snapshot.pods.iter().any(|pod| component(pod) == "keys" && runs(pod));
    let has_failed = ending(job).is_some_and(|end| end.type_ == "Failed");
    let is_suspect = hangs || (has_failed && super::pods::diagnose(snapshot).is_empty());
    let evidence = "the Job has started, but has not stored the keys in the API server";
    (snapshot.lacks_keys() && is_suspect).then(|| (format!("job/{}", job.name_any()), evidence))
}

/// Whether the pod's own program runs, which is after its init containers.
fn runs(pod: &Pod) -> bool {
    let program = containers(pod).find(|container| container.name == component(pod));
    program.and_then(|container| container.state.as_ref()).is_some_and(|state| state.running.is_some())
}
