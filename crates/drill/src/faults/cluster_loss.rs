//! Every disk is lost at once. The chart restores the chat from its archive, which may lack only the last seconds (P15).

use std::time::{Duration, Instant};

use futures::future::{join_all, try_join_all};
use k8s_openapi::api::apps::v1::{Deployment, StatefulSet};
use k8s_openapi::api::core::v1::{PersistentVolumeClaim, Pod as ApiPod};
use kube::api::DeleteParams;
use papo_protocol::wire::reply::ArchiveStatus;
use papo_verify::ARCHIVED_WITHIN;

use super::{Fault, Promise, needs_inside, needs_message_loss};
use crate::archive::{require_current, require_restore};
use crate::cluster::Cluster;
use crate::drill::{Drill, SOON, delete_now};
use crate::journal::Undo;
use crate::pod::{Pod, names};
use crate::stop::Stop;

/// A killed process would be restarted with its disk, and the archiver of a deleted pod would first copy the rest. A stopped one
/// does nothing more until it is killed with its pod.
const HALT: &str = "kill -STOP $(grep -lxE 'servidor|papo' /proc/[0-9]*/comm | cut -d/ -f3)";
const PROMOTE: &str = "papo promote";
/// How long the last answers of the old chat may take to reach the load.
const IN_FLIGHT: Duration = Duration::from_secs(2);
const BETWEEN_LOOKS: Duration = Duration::from_millis(200);

pub(super) const FAULT: Fault = Fault {
    name: "cluster-loss",
    about: "destroys all servidores, their volumes and the archiver: the chat is restored without its last seconds",
    needs: "archive.enabled=true, restore.enabled=true, drillHooks.enabled=true, --allow-majority-loss, --allow-message-loss",
    promise: Promise::Safety,
    cause: |drill| Box::pin(cause(drill)),
};

async fn cause(drill: &mut Drill<'_>) -> Result<(), Stop> {
    let cluster = drill.cluster;
    let servidores = cluster.pods.of("servidor");
    needs_message_loss(drill)?;
    needs_values(cluster).await?;
    servidores.iter().chain([&archiver(cluster)?]).try_for_each(needs_inside)?;
    let before = require_current(&drill.view())?;
    let will = format!(
        "destroy {}, all their volumes and the archiver, and restore the chat from its archive",
        names(&servidores)
    );
    drill.begin(will, &servidores).await?;

    delete_volumes(cluster, &servidores, &DeleteParams::default().dry_run()).await?;
    // The last verification may be a day old, and a running pod does not notice that its Secrets are gone.
    delete_now(cluster, &archiver(cluster)?).await?;
    await_archive(drill, "a new archiver did not verify the archive", |it| it.verified != before.verified)
        .await?;
    tokio::time::sleep(drill.options.duration.max(ARCHIVED_WITHIN * 2)).await;
    require_current(&drill.view())?;

    // Recorded first, so that an interrupted drill does not leave a rehearsal behind.
    let first = &servidores[0].name;
    drill.journal.add(Undo::Shell { pod: first.clone(), script: PROMOTE.to_owned() }).await?;
    destroy(drill, &servidores).await?;
    let is_restored =
        |drill: &Drill<'_>| servidores.iter().all(|pod| drill.status(pod).is_some_and(|it| it.rehearsal));
    drill
        .see("every servidor has the restored chat, as a rehearsal", drill.options.patience, is_restored)
        .await?;
    cluster.connection.shell(first, PROMOTE).await?;
    drill.journal.cancel_last().await?;
    drill.seen("the chat is promoted");

    let promoted = drill.view().answering().map(|status| status.commit).max().unwrap_or_default();
    match await_archive(drill, "the archive did not continue", |it| it.index >= promoted).await {
        Ok(()) => drill.seen("the archive continues at the same destination, and is verified"),
        Err(stop) => drill.broken("P15", stop.to_string()),
    }
    Ok(())
}

fn archiver(cluster: &Cluster) -> Result<Pod, Stop> {
    let pod = cluster.pods.of("archive").pop();
    pod.ok_or_else(|| Stop::Needs("archive.enabled=true in the chart's values".to_owned()))
}

/// Reads the templates, since the next pods are made from them.
async fn needs_values(cluster: &Cluster) -> Result<(), Stop> {
    archiver(cluster)?;
    let (servidor, archive) = (cluster.workload("servidor").await?, cluster.workload("archive").await?);
    let servidor = cluster.connection.api::<StatefulSet>().get(&servidor.name).await?;
    let archive = cluster.connection.api::<Deployment>().get(&archive.name).await?;
    require_restore(
        &servidor.spec.and_then(|spec| spec.template.spec).unwrap_or_default(),
        &archive.spec.and_then(|spec| spec.template.spec).unwrap_or_default(),
    )
}

/// Waits until the archive is current and verified, and `holds`.
async fn await_archive(
    drill: &Drill<'_>,
    otherwise: &str,
    holds: impl Fn(&ArchiveStatus) -> bool,
) -> Result<(), Stop> {
    let (began, patience) = (Instant::now(), drill.options.patience);
    loop {
        let why = match require_current(&drill.view()) {
            Ok(report) if holds(&report) => return Ok(()),
            Err(Stop::NotHealthy(flaw)) => format!(": {flaw}"),
            _ => String::new(),
        };
        if began.elapsed() >= patience {
            return Err(Stop::NotHealthy(format!("{otherwise} within {} s{why}", patience.as_secs())));
        }
        tokio::time::sleep(BETWEEN_LOOKS).await;
    }
}

async fn destroy(drill: &mut Drill<'_>, servidores: &[Pod]) -> Result<(), Stop> {
    let (cluster, connection) = (drill.cluster, &drill.cluster.connection);
    let victims = [servidores, &[archiver(cluster)?]].concat();
    // Wherever this ends, the pods must go: they are stopped, and may hold deleted volumes.
    for pod in &victims {
        drill.journal.add(Undo::Delete { object: connection.path::<ApiPod>(&pod.name) }).await?;
    }
    let halt = try_join_all(victims.iter().map(|pod| connection.shell(&pod.name, HALT)));
    drill.attempt("kill -STOP in every servidor and in the archiver", halt).await?;
    drill.see("no servidor answers", SOON, |drill| drill.view().answering().count() == 0).await?;
    tokio::time::sleep(IN_FLIGHT).await;
    drill.expect_restore()?;
    drill
        .attempt("delete every volume", delete_volumes(cluster, servidores, &DeleteParams::default()))
        .await?;
    drill.kill(&victims).await?;
    for _ in &victims {
        drill.journal.cancel_last().await?;
    }
    Ok(())
}

/// Sends all requests at once, and lets none cancel another: a single remaining disk would prevent the restore.
async fn delete_volumes(cluster: &Cluster, servidores: &[Pod], params: &DeleteParams) -> Result<(), Stop> {
    let api = cluster.connection.api::<PersistentVolumeClaim>();
    let claims = servidores.iter().filter_map(|pod| pod.data_claim.as_deref());
    let answers = join_all(claims.map(|claim| api.delete(claim, params))).await;
    Ok(answers.into_iter().try_for_each(|answer| answer.map(drop))?)
}
