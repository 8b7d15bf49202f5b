//! Changes the number of brokers and proxies.

use k8s_openapi::api::apps::v1::Deployment;
use serde_json::json;

use super::{Fault, Promise};
use crate::drill::{Drill, NOBODY, SOON};
use crate::stop::Stop;

pub(super) const FAULT: Fault = Fault {
    name: "scale-front",
    about: "adds one broker and one proxy, then runs one less than before of each",
    needs: "",
    promise: Promise::Requests,
    cause: |drill| Box::pin(cause(drill)),
};

async fn cause(drill: &mut Drill<'_>) -> Result<(), Stop> {
    let front = [drill.cluster.workload("broker").await?, drill.cluster.workload("proxy").await?];
    drill.begin("run one broker and one proxy more, then one less than before", NOBODY).await?;
    for change in [1, -1] {
        for workload in &front {
            scale(drill, &workload.name, &workload.component, (workload.replicas + change).max(1)).await?;
        }
        drill.hold().await;
    }
    Ok(())
}

/// Sets the number of a Deployment's pods, and waits until they are ready.
async fn scale(drill: &mut Drill<'_>, name: &str, component: &str, replicas: i32) -> Result<(), Stop> {
    let deployment = drill.cluster.connection.path::<Deployment>(name);
    drill.set(&deployment, "/spec/replicas", json!(replicas)).await?;
    let scaled = |drill: &Drill<'_>| {
        let pods = drill.cluster.pods.of(component);
        usize::try_from(replicas) == Ok(pods.len()) && pods.iter().all(|pod| pod.ready)
    };
    drill.see(format!("{replicas} pods of {name} are ready"), SOON * 2, scaled).await
}
