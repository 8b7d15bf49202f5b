//! Replaces the keys of a running installation.
//!
//! Keys that are one rotation apart understand each other ([`papo_service::keys`]). So the Secret may change only when every
//! pod has its current content. Each pod template records its last rotation. The Secret records a rotation until
//! all pods have followed, which shows whether a run was interrupted.

use std::collections::BTreeMap;
use std::fs::{self, Permissions};
use std::os::unix::fs::PermissionsExt;
use std::time::{Duration, Instant};

use k8s_openapi::ByteString;
use k8s_openapi::api::apps::v1::{Deployment, StatefulSet};
use k8s_openapi::api::core::v1::{PodTemplateSpec, Secret};
use kube::ResourceExt;
use kube::api::{ListParams, Patch, PatchParams, PostParams};
use papo_service::{Failure, keys};
use serde_json::json;

use crate::cluster::selector;
use crate::connection::Connection;
use crate::pod::keys_secret;
use crate::stop::Stop;

/// The annotation that identifies a rotation. Changing it in a pod template restarts the pods.
pub const ROTATION: &str = "papo/keys-rotation";
/// How often the restart is checked.
const PAUSE: Duration = Duration::from_secs(2);

/// A StatefulSet or Deployment.
struct Workload {
    name: String,
    is_stateful: bool,
    template: PodTemplateSpec,
    /// Whether all its pods are ready and have the newest template.
    is_rolled_out: bool,
    /// Whether its only pod has the only copy of the messages, and no volume claim.
    loses_data: bool,
}

/// Rotates the keys in a Secret, and restarts the release's pods that use them.
///
/// # Errors
/// Fails without a change if a pod is not ready, or if a restart would lose the messages. Also fails if the restart takes
/// longer than `patience`; running it again then only finishes the restart.
pub async fn rotate(
    connection: &Connection,
    release: &str,
    name: &str,
    patience: Duration,
) -> Result<(), Stop> {
    let secrets = connection.api::<Secret>();
    let mut secret = secrets.get(name).await?;
    let users = Users { connection, release, secret: name, patience };
    users.check().await?;
    if secret.annotations().contains_key(ROTATION) {
        // Rotating once more would lock out the clients elsewhere.
        println!("finishing an interrupted rotation of Secret {name}");
    } else {
        let rotated = next_keys(secret.data.get_or_insert_default());
        rotated.map_err(|failure| Stop::Config(format!("Secret {name}: {failure}")))?;
        // Unlike a counter, the version never repeats in a Secret that was deleted and created again.
        let rotation = secret.resource_version().unwrap_or_default();
        secret.annotations_mut().insert(ROTATION.to_owned(), rotation);
        // This fails if another rotation has changed the Secret meanwhile.
        secret = secrets.replace(name, &PostParams::default(), &secret).await?;
        println!("Secret {name} has new keys");
    }
    let rotation = secret.annotations_mut().remove(ROTATION).unwrap_or_default();
    users.restart(&rotation).await?;
    secrets.replace(name, &PostParams::default(), &secret).await?;
    println!("all pods have the new keys; clients elsewhere need {} before the next rotation", keys::CLIENTS);
    Ok(())
}

/// Rotates the key files of a Secret, and leaves its other entries alone.
fn next_keys(data: &mut BTreeMap<String, ByteString>) -> Result<(), Failure> {
    let dir = tempfile::Builder::new().permissions(Permissions::from_mode(0o700)).tempdir()?;
    let names = [keys::SERVICES, keys::OPERATORS, keys::CLIENTS, keys::GATEWAYS];
    for name in names {
        let file = data.get(name).ok_or_else(|| Failure::config(format!("it has no {name}")))?;
        fs::write(dir.path().join(name), &file.0)?;
    }
    keys::rotate(dir.path())?;
    for name in names {
        data.insert(name.to_owned(), ByteString(fs::read(dir.path().join(name))?));
    }
    Ok(())
}

/// The workloads of a release that take their keys from one Secret.
struct Users<'a> {
    connection: &'a Connection,
    release: &'a str,
    secret: &'a str,
    patience: Duration,
}

impl Users<'_> {
    async fn list(&self) -> Result<Vec<Workload>, Stop> {
        let ours = ListParams::default().labels(&selector(self.release));
        let sets = self.connection.api::<StatefulSet>().list(&ours).await?;
        let deployments = self.connection.api::<Deployment>().list(&ours).await?;
        let all = sets.into_iter().map(Workload::from).chain(deployments.into_iter().map(Workload::from));
        Ok(all.filter(|one| one.template.spec.as_ref().and_then(keys_secret) == Some(self.secret)).collect())
    }

    /// Refuses unless all of them can be restarted safely.
    async fn check(&self) -> Result<(), Stop> {
        let all = self.list().await?;
        if all.is_empty() {
            let Self { release, secret, .. } = self;
            return Err(Stop::Refused(format!("release {release} takes no keys from Secret {secret}")));
        }
        if let Some(Workload { name, .. }) = all.iter().find(|one| one.loses_data) {
            return Err(Stop::Refused(format!(
                "{name} has one pod and no volume claim, so a restart would lose all messages"
            )));
        }
        match all.iter().find(|one| !one.is_rolled_out) {
            Some(Workload { name, .. }) => Err(Stop::NotHealthy(format!(
                "pods of {name} are not ready or being replaced, so the keys stay as they are; see `drill status`"
            ))),
            None => Ok(()),
        }
    }

    /// Restarts the workloads that have not been restarted for this rotation, and waits until all are ready.
    async fn restart(&self, rotation: &str) -> Result<(), Stop> {
        let patch = json!({"spec": {"template": {"metadata": {"annotations": {ROTATION: rotation}}}}});
        let (patch, params) = (Patch::Merge(patch), PatchParams::default());
        for workload in self.list().await?.iter().filter(|one| one.rotation() != Some(rotation)) {
            println!("restarting {}", workload.name);
            if workload.is_stateful {
                self.connection.api::<StatefulSet>().patch(&workload.name, &params, &patch).await?;
            } else {
                self.connection.api::<Deployment>().patch(&workload.name, &params, &patch).await?;
            }
        }
        let began = Instant::now();
        while let Some(Workload { name, .. }) = self.list().await?.iter().find(|one| !one.is_rolled_out) {
            if began.elapsed() >= self.patience {
                return Err(Stop::NotHealthy(format!("{name} is still restarting; see `drill status`")));
            }
            tokio::time::sleep(PAUSE).await;
        }
        Ok(())
    }
}

impl Workload {
    fn rotation(&self) -> Option<&str> {
        self.template.metadata.as_ref()?.annotations.as_ref()?.get(ROTATION).map(String::as_str)
    }
}

impl From<StatefulSet> for Workload {
    fn from(set: StatefulSet) -> Self {
        let name = set.name_any();
        let (spec, status) = (set.spec.unwrap_or_default(), set.status.unwrap_or_default());
        let counts = [Some(status.replicas), status.updated_replicas, status.ready_replicas];
        let is_observed = status.observed_generation == set.metadata.generation;
        Self {
            name,
            is_stateful: true,
            is_rolled_out: is_observed && are_all(counts, spec.replicas),
            loses_data: spec.replicas == Some(1) && spec.volume_claim_templates.is_none(),
            template: spec.template,
        }
    }
}

impl From<Deployment> for Workload {
    fn from(deployment: Deployment) -> Self {
        let name = deployment.name_any();
        let (spec, status) = (deployment.spec.unwrap_or_default(), deployment.status.unwrap_or_default());
        let counts = [status.replicas, status.updated_replicas, status.ready_replicas];
        let is_observed = status.observed_generation == deployment.metadata.generation;
        Self {
            name,
            is_stateful: false,
            is_rolled_out: is_observed && are_all(counts, spec.replicas),
            loses_data: false,
            template: spec.template,
        }
    }
}

/// Whether each count of pods is the desired number. Kubernetes omits a count of zero.
fn are_all(counts: [Option<i32>; 3], desired: Option<i32>) -> bool {
    counts.iter().all(|count| count.unwrap_or(0) == desired.unwrap_or(1))
}
