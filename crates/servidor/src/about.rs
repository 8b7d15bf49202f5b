//! What a servidor knows about itself.

use papo_protocol::clock::Instant;

use crate::requests::Gateways;
use crate::workers::{Archivers, Elections};

/// What `status` reports about this servidor besides the state of its replica.
#[derive(Clone, Debug, Default)]
pub struct About {
    /// Its address.
    pub own: String,
    /// How full its disk is, as last measured.
    pub disk: crate::disk::Measured,
    /// Addresses of the other servidores, by name.
    pub addresses: std::collections::BTreeMap<String, String>,
    /// When it started.
    pub started: Instant,
    /// Its progress, while it is far behind.
    pub catch_up: Option<papo_service::Progress>,
    /// Where keys did not fit.
    pub refusals: papo_transport::Refusals,
    /// What archivers have last told.
    pub archivers: Archivers,
    /// What it hears of brokers and gateways.
    pub gateways: Gateways,
    /// The recent elections.
    pub elections: Elections,
    /// Whether brokers are told to send clients here.
    pub is_serving: bool,
    /// Whether its log has no room to grow.
    pub is_disk_full: bool,
    /// The files of which it has no good copy.
    pub files: papo_protocol::wire::reply::FileHealth,
    /// The damage to its log.
    pub log: papo_protocol::wire::reply::LogHealth,
    /// Whether the path of its data folder no longer leads to its log.
    pub is_folder_gone: bool,
    /// Whether it started with an empty log, because its data was set aside.
    pub was_set_aside: bool,
    /// What is wrong with LiveKit, while it coordinates.
    pub calls_problem: Option<String>,
}
