//! Takes a snapshot from the API server.

use k8s_openapi::api::core::v1::{Pod, Secret};
use k8s_openapi::api::networking::v1::NetworkPolicy;
use kube::ResourceExt;
use kube::api::{ListParams, LogParams, ObjectList};

use super::Snapshot;
use super::pods::{component, failure};
use crate::cluster::selector;
use crate::connection::Connection;
use crate::rollout::containers;
use crate::stop::Stop;

/// How much of a failed container's log is shown. A usage error ends with several lines of help.
const LOG_LINES: i64 = 10;
const LOG_BYTES: i64 = 4096;

impl Snapshot {
    /// Reads the objects of a release. Jobs, policies, claims, events and logs are left out if the rights for them are missing.
    ///
    /// # Errors
    /// Fails if the workloads, the pods or the Secret with the keys cannot be read.
    pub async fn read(connection: &Connection, release: &str) -> Result<Self, Stop> {
        let (ours, all) = (ListParams::default().labels(&selector(release)), ListParams::default());
        let mut snapshot = Self {
            namespace: connection.namespace.clone(),
            release: release.to_owned(),
            sets: connection.api().list(&ours).await?.items,
            deployments: connection.api().list(&ours).await?.items,
            pods: connection.api().list(&ours).await?.items,
            jobs: optional(connection.api().list(&ours).await),
            has_policies: !optional(connection.api::<NetworkPolicy>().list(&ours).await).is_empty(),
            claims: optional(connection.api().list(&all).await),
            events: optional(connection.api().list(&all).await),
            ..Self::default()
        };
        if let Some(name) = snapshot.keys_name() {
            snapshot.keys = connection.api::<Secret>().get_opt(name).await?.map(|secret| secret.metadata);
        }
        // The log of the cliente is its screen, with private messages.
        for pod in snapshot.pods.iter().filter(|pod| failure(pod).is_some() && component(pod) != "cliente") {
            if let Some(log) = last_lines(connection, pod).await {
                snapshot.logs.insert(pod.name_any(), log);
            }
        }
        Ok(snapshot)
    }
}

fn optional<K: Clone>(list: kube::Result<ObjectList<K>>) -> Vec<K> {
    let list = list.inspect_err(|error| tracing::warn!("the diagnosis may be incomplete: {error}"));
    list.map(|list| list.items).unwrap_or_default()
}

async fn last_lines(connection: &Connection, pod: &Pod) -> Option<String> {
    let container = containers(pod).next()?;
    let params = LogParams {
        container: Some(container.name.clone()),
        previous: container.state.as_ref()?.terminated.is_none(),
        tail_lines: Some(LOG_LINES),
        limit_bytes: Some(LOG_BYTES),
        ..LogParams::default()
    };
    connection.api::<Pod>().logs(&pod.name_any(), &params).await.ok()
}
