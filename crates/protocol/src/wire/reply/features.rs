use serde::{Deserialize, Serialize};

use crate::CLUSTER_VERSION;
use crate::wire::Service;

/// What a cluster supports.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Features {
    /// The cluster version in force.
    pub cluster_version: u32,
    /// The newest cluster version that the servidor supports. If it is higher, an upgrade is unfinished.
    pub supported_version: u32,
    /// The names of the services that can be used now.
    pub services: Vec<String>,
}

impl Features {
    /// What this build offers in a cluster of that version.
    pub fn at(cluster_version: u32) -> Self {
        let usable = Service::all().filter(|service| service.since_version() <= cluster_version);
        let services = usable.map(|service| service.to_string()).collect();
        Self { cluster_version, supported_version: CLUSTER_VERSION, services }
    }

    /// Whether the service with that name can be used now.
    pub fn offers(&self, service: &str) -> bool {
        self.services.iter().any(|offered| offered == service)
    }
}
