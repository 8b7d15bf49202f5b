//! One turn of one system. Papo and NATS are measured by the same steps.

use std::time::Duration;

use papo_service::Failure;
use serde::{Deserialize, Serialize};

use crate::{Bench, footprint, rounds};

/// The longest warm-up. A short turn warms up for half its length.
const WARM_UP: Duration = Duration::from_secs(2);

/// Running services. Dropping them kills them, and deletes their data.
pub(super) trait System {
    /// Lets each client write again after each answer until `duration` is over, and waits for the last answers.
    fn write(&mut self, bench: &Bench, clients: usize, duration: Duration) -> Result<Load, Failure>;

    /// Returns the processor time that all services have used, in the kernel's ticks.
    fn ticks(&mut self) -> Result<u64, Failure>;
}

/// What the clients have counted.
#[derive(Clone, Copy, Debug, Deserialize, Serialize)]
pub(super) struct Load {
    pub(super) confirmed: u64,
    /// Writes that got an error. They count neither for the rate nor for the latencies.
    pub(super) failed: u64,
    /// The time until the last confirmation, and at least the planned duration.
    pub(super) seconds: f64,
    pub(super) p50_ms: f64,
    pub(super) p99_ms: f64,
    pub(super) clients_processor_s: f64,
}

#[derive(Clone, Copy, Debug, Serialize)]
pub(super) struct Turn {
    /// Confirmed writes per second.
    pub(super) rate: f64,
    /// The processor time of all services for each confirmed write, in microseconds.
    pub(super) services_us: f64,
    /// The same for the clients.
    pub(super) clients_us: f64,
    #[serde(flatten)]
    pub(super) load: Load,
}

/// Warms a system up and measures it. Drop it afterwards, so that none of its work falls into another turn.
pub(super) fn take(bench: &Bench, system: &mut impl System, clients: usize) -> Result<Turn, Failure> {
    let duration = bench.settings.duration;
    rounds::flush(bench)?;
    system.write(bench, clients, WARM_UP.min(duration / 2))?;
    let before = system.ticks()?;
    let load = system.write(bench, clients, duration)?;
    let services_s = footprint::seconds(system.ticks()? - before);
    let writes = load.confirmed as f64;
    Ok(Turn {
        rate: writes / load.seconds,
        services_us: services_s * 1e6 / writes,
        clients_us: load.clients_processor_s * 1e6 / writes,
        load,
    })
}
