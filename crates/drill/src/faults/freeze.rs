//! A coordinator that resumes still believes that it coordinates, but the others must ignore it, since a newer epoch has begun.

use std::time::Duration;

use super::{FIND_PROCESS, Fault, INSIDE, Promise, needs_inside};
use crate::drill::{Drill, SOON};
use crate::stop::Stop;

/// Kubernetes restarts a container that does not answer for half a minute.
const LONGEST: Duration = Duration::from_secs(20);

pub(super) const FAULT: Fault = Fault {
    name: "freeze",
    about: "stops the process of the coordinator for --duration (20 s at most), then lets it go on",
    needs: INSIDE,
    promise: Promise::Service,
    cause: |drill| Box::pin(cause(drill)),
};

async fn cause(drill: &mut Drill<'_>) -> Result<(), Stop> {
    let victim = drill.coordinator()?;
    needs_inside(&victim)?;
    let seconds = drill.options.duration.min(LONGEST).as_secs_f32();
    drill.begin(format!("stop {victim}, which coordinates, for {seconds} s"), &victim).await?;
    // The command that resumes the process runs in the pod, in a session of its own. So the process resumes even if the drill dies.
    let stop_and_resume = format!(
        "{FIND_PROCESS}; setsid sh -c \"kill -STOP $pid; sleep {seconds}; kill -CONT $pid\" </dev/null >/dev/null 2>&1 &"
    );
    let stop = drill.cluster.connection.shell(&victim.name, &stop_and_resume);
    drill.attempt(format!("kill -STOP in {victim}"), stop).await?;
    drill.see_successor(&victim).await?;
    let follows = |drill: &Drill<'_>| drill.followers().iter().any(|pod| pod.uid == victim.uid);
    drill.see(format!("{victim} has resumed, and follows"), SOON, follows).await
}
