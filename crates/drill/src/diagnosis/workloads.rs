//! Trouble that no single pod shows: refused pods, failed Jobs and stuck rollouts.

use k8s_openapi::api::batch::v1::{Job, JobCondition};
use k8s_openapi::api::core::v1::Pod;
use kube::ResourceExt;

use super::pods::component;
use super::{Finding, Snapshot, VOLUME_PERMISSIONS};
use crate::pod::COMPONENT_LABEL;
use crate::rollout;

/// The reason of the event by which a controller reports that its pod or claim was refused.
const REFUSED: &[&str] = &["FailedCreate"];

pub(super) fn diagnose(snapshot: &Snapshot) -> Vec<Finding> {
    let refusals = refusals(snapshot).map(|(name, message)| refused(snapshot, name, message));
    let jobs = snapshot.jobs.iter().filter_map(|job| failed(snapshot, job));
    refusals.chain(jobs).chain(stuck(snapshot)).collect()
}

/// The condition with which a Job has ended.
pub(super) fn ending(job: &Job) -> Option<&JobCondition> {
    let mut conditions = job.status.as_ref()?.conditions.iter().flatten();
    conditions.find(|one| one.status == "True" && ["Complete", "Failed"].contains(&one.type_.as_str()))
}

/// The workloads that lack pods because the API server refuses them, each with its message.
fn refusals(snapshot: &Snapshot) -> impl Iterator<Item = (String, &str)> {
    // Events outlive their cause, so they count only while pods are missing.
    let sets = snapshot.sets.iter();
    let sets = sets.filter(|set| set.status.as_ref().map_or(0, |it| it.replicas) < rollout::replicas(set));
    let jobs = snapshot.jobs.iter().filter(|job| ending(job).is_none());
    let jobs = jobs.filter(|job| job.status.as_ref().and_then(|it| it.active).unwrap_or(0) == 0);
    let from_events = sets.map(|set| &set.metadata).chain(jobs.map(|job| &job.metadata));
    let from_events = from_events.filter_map(|one| Some((one.name.clone()?, snapshot.event(one, REFUSED)?)));
    from_events.chain(snapshot.deployments.iter().filter_map(|deployment| {
        let mut conditions = deployment.status.as_ref()?.conditions.iter().flatten();
        let failure = conditions.find(|one| one.type_ == "ReplicaFailure" && one.status == "True")?;
        Some((deployment.name_any(), failure.message.as_deref()?))
    }))
}

fn refused(snapshot: &Snapshot, workload: String, message: &str) -> Finding {
    let says = |words: &str| message.contains(words);
    let (cause, fix) = if says("exceeded quota") {
        let (show, edit) = (snapshot.kubectl("describe quota"), snapshot.kubectl("edit quota"));
        let fix = format!("Raise the quota:\n  {show}\n  {edit}\n{}", snapshot.install_smaller());
        ("the namespace's quota is used up", fix)
    } else if says("failed quota") {
        let set = snapshot.upgrade("--set COMPONENT.resources.limits.cpu=1");
        let fix = format!(
            "Give the namespace a LimitRange with defaults, or set them for each component. The chart sets no CPU \
             limits:\n  {set}"
        );
        ("the namespace's quota demands resources that the pods do not state", fix)
    } else if says("usage per Container") || says("usage per Pod") || says("limit to request ratio") {
        let show = snapshot.kubectl("describe limitrange");
        let set = snapshot.upgrade("--set COMPONENT.resources.limits.memory=SIZE");
        ("a LimitRange refuses the pods", format!("Choose resources within its bounds:\n  {show}\n  {set}"))
    } else if says("violates PodSecurity") && says(VOLUME_PERMISSIONS) {
        let set = snapshot.upgrade("--set volumePermissions.enabled=false");
        let fix = format!("Most storage classes do not need that container:\n  {set}");
        ("Pod Security refuses the init container that runs as root", fix)
    } else if says("security context constraint") {
        let unset =
            ["runAsUser", "runAsGroup", "fsGroup"].map(|key| format!("podSecurityContext.{key}=null"));
        let set = snapshot.upgrade(&format!("--set {}", unset.join(",")));
        ("OpenShift refuses the pods' user", format!("Let it choose the user:\n  {set}"))
    } else {
        let set = snapshot.upgrade("--set KEY=VALUE");
        let fix = format!("Create what the message misses, or change the value that it objects to:\n  {set}");
        ("the API server refuses the pods", fix)
    };
    Finding::new(cause, workload, message, fix)
}

/// A failed Job that an install or an upgrade depends on. Backups and drills report their own failures.
fn failed(snapshot: &Snapshot, job: &Job) -> Option<Finding> {
    let failure = ending(job).filter(|ending| ending.type_ == "Failed")?;
    let of = job.labels().get(COMPONENT_LABEL).filter(|one| ["members", "keys"].contains(&one.as_str()))?;
    let name = job.name_any();
    let is_its = |pod: &&Pod| pod.labels().get("job-name") == Some(&name);
    let log = snapshot.pods.iter().filter(is_its).find_map(|pod| snapshot.logs.get(&pod.name_any()));
    let evidence = log.map(String::as_str).or_else(|| snapshot.event(&job.metadata, REFUSED));
    let evidence = evidence.or(failure.message.as_deref()).unwrap_or_default();
    let [logs, delete] = ["logs", "delete"].map(|verb| snapshot.kubectl(&format!("{verb} job/{name}")));
    let what = if of == "members" { "the Helm command" } else { "it" };
    let fix = format!("Fix what its log names, delete the Job, and run {what} again:\n  {logs}\n  {delete}");
    Some(Finding::new(format!("the Job {name} has failed"), format!("job/{name}"), evidence, fix))
}

/// A rollout that stands still. `drill repair`, where it runs, replaces the old pods that block it.
fn stuck(snapshot: &Snapshot) -> Option<Finding> {
    let set = snapshot.sets.first().filter(|set| !rollout::is_over(set))?;
    let pods: Vec<Pod> = snapshot.pods.iter().filter(|pod| component(pod) == "servidor").cloned().collect();
    if rollout::is_failing(set, &pods) {
        let Snapshot { namespace, release, .. } = snapshot;
        let fix = format!(
            "Correct the values, or go back now. From Kubernetes 1.37, each old servidor that fails meanwhile gets \
             them too:\n  helm -n {namespace} rollback {release}"
        );
        return Some(Finding::new(
            "the rollout has stopped at a servidor that fails",
            set.name_any(),
            "",
            fix,
        ));
    }
    let newest = set.status.as_ref()?.update_revision.as_ref();
    let old =
        rollout::stuck(set, &pods).into_iter().filter(|pod| pod.labels().get(rollout::REVISION) != newest);
    let names: Vec<String> = old.map(ResourceExt::name_any).collect();
    let fix = format!("Replace them:\n  {}", snapshot.kubectl(&format!("delete pod {}", names.join(" "))));
    let cause = "servidores with the old values are not ready, and the rollout does not reach them";
    (!names.is_empty()).then(|| Finding::new(cause, names.join(", "), "", fix))
}
