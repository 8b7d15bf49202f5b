//! The referencia: the real registry, which assigns ranks.

use std::time::{Duration, Instant};

use papo_chat::replica::Input;
use papo_protocol::wire::referencia::{ReferenciaReply, ReferenciaRequest};
use papo_referencia::registry::Registry;

use super::ServiceEvent;
use crate::cluster::Cluster;
use crate::cluster::node::Incoming;
use crate::cluster::time::{MS, Time, span};
use crate::coverage::Happening;

/// The referencia. It forgets everything when it is killed.
pub(super) struct Ranks {
    registry: Option<Registry>,
    /// The start of its clock. Only differences matter.
    began: Instant,
}

impl Ranks {
    pub(super) fn new() -> Self {
        let mut ranks = Self { registry: None, began: Instant::now() };
        ranks.start();
        ranks
    }

    pub(super) fn start(&mut self) {
        self.registry.get_or_insert_with(|| Registry::new(Duration::from_secs(5)));
    }
}

impl Cluster {
    /// Kills the referencia and starts it again after `down`.
    pub fn kill_referencia(&mut self, down: Time) {
        let Some(services) = &mut self.services else { return };
        if services.ranks.registry.take().is_some() {
            self.coverage.count(Happening::ReferenciaKilled);
        }
        self.at(down, ServiceEvent::RanksStart);
    }

    /// Asks for the servidor's rank, or reports the rank in its log. Repeats every 500 ms.
    pub(super) fn asks_rank(&mut self, node: usize, generation: u64) {
        if !self.is_current(node, generation) {
            return;
        }
        self.at(500 * MS, ServiceEvent::AsksRank { node, generation });
        let name = self.nodes[node].name.clone();
        let held =
            self.status(node).voters.iter().find(|voter| voter.id.name == name).map(|voter| voter.rank);
        let request =
            ReferenciaRequest::Rank { user: name, p2p_address: format!("s{}:5570", node + 1), rank: held };
        let now = self.now;
        let ranks = &mut self.services_mut().ranks;
        let at = ranks.began + span(now);
        let Some(registry) = &mut ranks.registry else { return };
        if let ReferenciaReply::Rank(rank) = registry.answer(request, at) {
            self.deliver(node, Incoming::Input(Input::Rank(rank)));
        }
    }
}
