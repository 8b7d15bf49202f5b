//! No client can be served until Kubernetes has started another broker, which takes its own time. The promises count from then on.

use super::{Fault, Promise};
use crate::drill::{Drill, SOON};
use crate::pod::names;
use crate::stop::Stop;

pub(super) const FAULT: Fault = Fault {
    name: "all-front-kill",
    about: "deletes all brokers, all proxies and the referencia at once; once a broker is back, the pause must be short",
    needs: "",
    promise: Promise::Safety,
    cause: |drill| Box::pin(cause(drill)),
};

async fn cause(drill: &mut Drill<'_>) -> Result<(), Stop> {
    let victims: Vec<_> = ["broker", "proxy", "referencia"]
        .iter()
        .flat_map(|component| drill.cluster.pods.of(component))
        .collect();
    drill.begin(format!("delete {} at once", names(&victims)), &victims).await?;
    drill.kill(&victims).await?;
    let ready = |drill: &Drill<'_>| drill.cluster.pods.of("broker").iter().any(|pod| pod.ready);
    drill.see("a broker is ready again", SOON * 2, ready).await?;
    drill.expect_service_from_now();
    Ok(())
}
