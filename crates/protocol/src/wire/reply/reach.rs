//! What a servidor knows of the services between people and itself.

use serde::{Deserialize, Serialize};

use crate::wire::gateway::GatewayReport;

/// What a servidor hears of brokers and gateways.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Reachability {
    /// Whether a broker answers its heartbeats.
    pub has_broker: bool,
    /// For how long it has coordinated and heard a broker without a break. Only then do the reports of gateways reach it.
    pub listening_ms: u64,
    /// Whether its settings say that a gateway is deployed.
    pub expects_gateway: bool,
    /// The gateways that have reported to it.
    pub gateways: Vec<HeardGateway>,
}

/// The last report of one process of a gateway.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct HeardGateway {
    /// What it said.
    pub report: GatewayReport,
    /// How long ago that was.
    pub silent_ms: u64,
}
