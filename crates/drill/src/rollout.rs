//! Detects whether a rollout of servidores is stuck, and which pods block it.

use k8s_openapi::api::apps::v1::StatefulSet;
use k8s_openapi::api::core::v1::{ContainerStatus, Pod};
use kube::ResourceExt;

/// The label that identifies the template of a pod.
pub(crate) const REVISION: &str = "controller-revision-hash";
/// The reasons for which a healthy container waits while it starts.
pub(crate) const STARTING: [&str; 2] = ["ContainerCreating", "PodInitializing"];

/// The desired number of pods.
pub fn replicas(set: &StatefulSet) -> i32 {
    set.spec.as_ref().and_then(|spec| spec.replicas).unwrap_or(1)
}

/// Whether every pod has the newest template and is ready.
pub fn is_over(set: &StatefulSet) -> bool {
    let status = set.status.clone().unwrap_or_default();
    status.observed_generation == set.metadata.generation
        && status.updated_replicas == Some(replicas(set))
        && status.ready_replicas == Some(replicas(set))
}

/// Whether a pod with the newest template fails, while an older one still serves.
///
/// From Kubernetes 1.37, such a rollout does not simply wait. It also replaces each old pod that becomes unavailable.
pub fn is_failing(set: &StatefulSet, pods: &[Pod]) -> bool {
    new_one_fails(set, pods) && pods.iter().any(|pod| !is_new(set, pod) && is_ready(pod))
}

fn is_new(set: &StatefulSet, pod: &Pod) -> bool {
    pod.labels().get(REVISION) == set.status.as_ref().and_then(|status| status.update_revision.as_ref())
}

fn new_one_fails(set: &StatefulSet, pods: &[Pod]) -> bool {
    pods.iter().any(|pod| is_new(set, pod) && containers(pod).any(fails))
}

/// The pods that block a rollout: they are not ready, and have an old template.
///
/// While a majority is ready, returns them only if the rollout stands still. Kubernetes 1.35.0 to 1.35.3 count such a
/// pod as the one that may be unavailable, and so replace none, even after a rollback.
///
/// Returns none if a pod with the new template fails, too, since the old pods may recover by themselves. Never returns
/// a pod whose disk would be lost with it.
///
/// If no such pod remains and no majority is ready, returns the pods that have waited for a node since before the last
/// pod got one. An old pod may have blocked their node by its anti-affinity, and the scheduler does not try again when
/// that pod is gone.
pub fn stuck<'a>(set: &StatefulSet, pods: &'a [Pod]) -> Vec<&'a Pod> {
    let status = set.status.clone().unwrap_or_default();
    let wanted = usize::try_from(replicas(set)).unwrap_or(0);
    let ready = pods.iter().filter(|pod| is_ready(pod)).count();
    if status.observed_generation != set.metadata.generation || new_one_fails(set, pods) {
        return Vec::new();
    }
    let is_old = |pod: &&Pod| !is_new(set, pod) && !is_ready(pod) && !holds_data(set, pod);
    let old: Vec<&Pod> = pods.iter().filter(is_old).collect();
    if ready > wanted / 2 {
        let is_changing =
            |pod: &Pod| pod.metadata.deletion_timestamp.is_some() || (is_new(set, pod) && !is_ready(pod));
        let moves = pods.len() < wanted || pods.iter().any(is_changing);
        return if moves || is_held(set) { Vec::new() } else { old };
    }
    if !old.is_empty() {
        return old;
    }
    let last_placed = pods.iter().filter(|pod| has_node(pod)).map(ResourceExt::creation_timestamp).max();
    let is_forgotten = |pod: &&Pod| !has_node(pod) && Some(pod.creation_timestamp()) < last_placed;
    pods.iter().filter(is_forgotten).collect()
}

/// Whether an operator has told Kubernetes to leave old pods alone.
fn is_held(set: &StatefulSet) -> bool {
    let strategy = set.spec.as_ref().and_then(|spec| spec.update_strategy.clone()).unwrap_or_default();
    strategy.type_.as_deref() == Some("OnDelete")
        || strategy.rolling_update.and_then(|update| update.partition) > Some(0)
}

fn has_node(pod: &Pod) -> bool {
    pod.spec.as_ref().is_some_and(|spec| spec.node_name.is_some())
}

pub(crate) fn is_ready(pod: &Pod) -> bool {
    let conditions = pod.status.iter().flat_map(|status| status.conditions.iter().flatten());
    conditions.into_iter().any(|condition| condition.type_ == "Ready" && condition.status == "True")
}

/// The init containers that have not succeeded yet, and then the others.
pub(crate) fn containers(pod: &Pod) -> impl Iterator<Item = &ContainerStatus> {
    let exit_code = |it: &ContainerStatus| Some(it.state.as_ref()?.terminated.as_ref()?.exit_code);
    pod.status.iter().flat_map(move |status| {
        let init = status.init_container_statuses.iter().flatten();
        let unfinished = init.filter(move |it| !it.ready && exit_code(it) != Some(0));
        unfinished.chain(status.container_statuses.iter().flatten())
    })
}

fn fails(container: &ContainerStatus) -> bool {
    let Some(state) = &container.state else { return false };
    let waits_for = state.waiting.as_ref().map(|waiting| waiting.reason.as_deref().unwrap_or_default());
    state.terminated.is_some() || waits_for.is_some_and(|reason| !STARTING.contains(&reason))
}

/// Whether the pod's disk would be deleted with it and may contain messages: it has no volume claim, and has run.
fn holds_data(set: &StatefulSet, pod: &Pod) -> bool {
    let has_claims = set.spec.as_ref().is_some_and(|spec| spec.volume_claim_templates.is_some());
    let has_run = |container: &ContainerStatus| {
        container.restart_count > 0
            || container
                .state
                .as_ref()
                .is_some_and(|state| state.running.is_some() || state.terminated.is_some())
    };
    !has_claims && containers(pod).any(has_run)
}
