//! A servidor with an empty disk is a learner: it must not vote until it has the whole log.
//!
//! The status poller asks every servidor 20 times a second for the voters, and fails the drill if the new disk is among
//! them too early.

use std::time::Duration;

use k8s_openapi::api::core::v1::{PersistentVolumeClaim, Pod};
use kube::api::DeleteParams;

use super::{Fault, Promise};
use crate::drill::Drill;
use crate::journal::Undo;
use crate::stop::Stop;

/// How long the servidores may take to read all their files.
const FILES_CHECK: Duration = Duration::from_hours(1);

pub(super) const FAULT: Fault = Fault {
    name: "disk-loss",
    about: "deletes the volume and the pod of a servidor that follows: its copy of the history is destroyed",
    needs: "volumes, and that `papo files check` passes",
    promise: Promise::Service,
    cause: |drill| Box::pin(cause(drill)),
};

async fn cause(drill: &mut Drill<'_>) -> Result<(), Stop> {
    let victim = drill.follower()?;
    let claim = victim.data_claim.clone().ok_or_else(|| Stop::Needs("volume claims".to_owned()))?;
    // The victim could hold the last good copy of a file.
    if let Err(why) =
        drill.cluster.connection.shell_within(&victim.name, "papo files check", FILES_CHECK).await
    {
        return Err(Stop::NotHealthy(format!(
            "`papo files check` must pass before a disk is destroyed: {why}"
        )));
    }
    let before = drill.status(&victim).map(|status| status.disk);
    drill.begin(format!("delete the volume {claim} and the pod of {victim}, which follows"), &victim).await?;
    // The volume is deleted first. Kubernetes removes it as soon as its pod is gone, so that the next pod gets a new one.
    // If this ends in between, the pod must still go. Otherwise the volume would disappear weeks later, at a restart.
    let connection = drill.cluster.connection.clone();
    let claims = connection.api::<PersistentVolumeClaim>();
    let delete = async { Ok(claims.delete(&claim, &DeleteParams::default()).await.map(drop)?) };
    let undo = Undo::Delete { object: connection.path::<Pod>(&victim.name) };
    drill.change(format!("delete {claim}"), undo, delete).await?;
    drill.kill(&victim).await?;
    drill.journal.cancel_last().await?;
    let has_another =
        |drill: &Drill<'_>| drill.status(&victim).is_some_and(|status| Some(status.disk) != before);
    drill.see(format!("{victim} has another disk"), drill.options.patience, has_another).await
}
