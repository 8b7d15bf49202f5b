//! Trouble with the Secret that holds the keys.

use k8s_openapi::api::core::v1::Pod;
use kube::ResourceExt;

use super::workloads::ending;
use super::{Finding, Snapshot};
use crate::pod::{COMPONENT_LABEL, keys_secret};
use crate::rollout::containers;

/// How far a node's clock may be behind the API server's. On a first install, containers start right after the Secret.
const CLOCK_SKEW_SECONDS: i64 = 5;

impl Snapshot {
    /// Whether the pods need a Secret with keys that does not exist.
    pub fn lacks_keys(&self) -> bool {
        self.keys_name().is_some() && self.keys.is_none()
    }

    pub(super) fn keys_name(&self) -> Option<&str> {
        self.sets.iter().find_map(|set| keys_secret(set.spec.as_ref()?.template.spec.as_ref()?))
    }
}

pub(super) fn diagnose(snapshot: &Snapshot) -> Vec<Finding> {
    let Some(name) = snapshot.keys_name() else { return Vec::new() };
    let Some(secret) = &snapshot.keys else { return vec![missing(snapshot, name)] };
    let Some(created) = &secret.creation_timestamp else { return Vec::new() };
    let is_older =
        |pod: &&Pod| started(pod).is_some_and(|at| at + CLOCK_SKEW_SECONDS < created.0.as_second());
    let has_keys = |pod: &&Pod| pod.spec.as_ref().and_then(keys_secret) == Some(name);
    let pods = snapshot.pods.iter().filter(|pod| pod.metadata.deletion_timestamp.is_none());
    pods.filter(has_keys).filter(is_older).map(|pod| outdated(snapshot, name, pod)).collect()
}

/// When the running container started, and so read its keys.
fn started(pod: &Pod) -> Option<i64> {
    containers(pod)
        .find_map(|one| Some(one.state.as_ref()?.running.as_ref()?.started_at.as_ref()?.0.as_second()))
}

fn missing(snapshot: &Snapshot, name: &str) -> Finding {
    let mut jobs = snapshot.jobs.iter().filter(|job| ending(job).is_none());
    let job = jobs.find(|job| job.labels().get(COMPONENT_LABEL).is_some_and(|one| one == "keys"));
    let chart_names_it =
        |set: String| set.strip_suffix("servidor").is_some_and(|it| name == format!("{it}keys"));
    let fix = if let Some(job) = job {
        let logs = snapshot.kubectl(&format!("logs job/{}", job.name_any()));
        format!("A Job creates it as soon as its pod runs. Fix the causes above first, or see:\n  {logs}")
    } else if snapshot.sets.iter().map(ResourceExt::name_any).any(chart_names_it) {
        format!(
            "Restore it from a copy. Or create new keys, and then restart all pods that still run:\n  {}",
            snapshot.upgrade("").trim_end()
        )
    } else {
        let create = snapshot.kubectl(&format!("create secret generic {name} --from-file=keys"));
        format!("Create it, or correct keys.existingSecret:\n  papo keys keys\n  {create}")
    };
    Finding::new("no pod can start without the Secret with the keys", name.to_owned(), "", fix)
}

fn outdated(snapshot: &Snapshot, name: &str, pod: &Pod) -> Finding {
    let has_claims =
        snapshot.sets.iter().flat_map(|set| &set.spec).all(|it| it.volume_claim_templates.is_some());
    let warning = if has_claims { "" } else { " (export first: these servidores have no volume claims)" };
    let restart =
        snapshot.kubectl(&format!("delete pods -l app.kubernetes.io/instance={}", snapshot.release));
    let fix = format!(
        "Unless it was restored from a copy, they have other keys than new pods, and refuse them.\n\
         Restart all pods at once{warning}:\n  {restart}"
    );
    Finding::new(format!("these pods started before the Secret {name} was created"), pod.name_any(), "", fix)
}
