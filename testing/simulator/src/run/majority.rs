//! Heals the cluster: first just enough for a majority, then everything.

use super::Run;
use crate::cluster::disk::Health;

impl Run {
    /// Heals servidores in the plan's order, until the healthy ones are a majority of every current list of voters, and returns
    /// them. The others stay as they are: down, paused, slow, or cut off in one or both directions. Founding needs all founders,
    /// so before that all are healed.
    pub(super) fn heal_a_majority(&mut self) -> Vec<usize> {
        let mut lists = self.lists();
        let founded = self.cluster.reference_log.last() > 0;
        let mut well = Vec::new();
        if founded {
            let changing = self.changing();
            // A majority of the voters that stay is also a majority at each step on the way.
            let staying = self.cluster.reference_log.voter_set().voters().iter();
            lists.push(staying.filter(|voter| !changing.contains(&voter.id.name)).cloned().collect());
            well.extend(changing.iter().map(|name| self.cluster.number(name)));
        }
        for node in self.plan.healing.clone() {
            if well.contains(&node) {
                continue;
            }
            if founded && lists.iter().all(|list| self.is_majority(&well, list)) {
                break;
            }
            well.push(node);
        }
        self.cluster.tell(|| format!("--- from now on these are well: {well:?}"));
        self.calm();
        for node in &well {
            self.make_well(*node);
            for other in well.iter().filter(|other| *other != node) {
                self.cluster.mend(*node, *other);
            }
        }
        well
    }

    /// Whether the healthy servidores can serve at once: no disk has to be replaced before they are a majority, no log has to be
    /// repaired, and no change of the voters is in progress.
    pub(super) fn is_intact(&self, well: &[usize]) -> bool {
        let voters = self.cluster.reference_log.voter_set().voters();
        let agreed = self.lists().iter().all(|list| list == voters);
        !voters.is_empty()
            && agreed
            && !self.has_damage()
            && self.changing().is_empty()
            && self.is_majority(well, voters)
    }

    /// Whether any servidor outside this list is broken.
    pub(super) fn is_broken_beyond(&self, well: &[usize]) -> bool {
        let others = (0..self.cluster.nodes.len()).filter(|node| !well.contains(node));
        others.into_iter().any(|node| self.cluster.is_broken(node))
    }

    pub(super) fn heal_all(&mut self) {
        self.cluster.tell(|| "--- from now on all are well".to_owned());
        self.cluster.heal();
        for node in 0..self.cluster.nodes.len() {
            self.make_well(node);
            for other in 0..self.cluster.nodes.len() {
                self.cluster.mend(node, other);
            }
        }
    }

    /// Returns the servidores that are about to become voters, or to leave.
    pub(super) fn changing(&self) -> Vec<String> {
        let reference_log = &self.cluster.reference_log;
        let counts = |name: &str| reference_log.voter_set().named(name).is_some();
        let wanted = |name: &str| reference_log.chat.cluster.desired_members().contains(name);
        let ordered = self.cluster.names_in_orders();
        let nodes = self.cluster.nodes.iter().map(|node| &node.name);
        nodes.filter(|name| counts(name) != wanted(name) || ordered.contains(name)).cloned().collect()
    }

    fn is_majority(&self, well: &[usize], list: &[papo_protocol::voters::Voter]) -> bool {
        let is_well = |disk| {
            well.iter().any(|node| {
                let disk_of = &self.cluster.nodes[*node].disk;
                disk_of.content.id == disk && !disk_of.damaged
            })
        };
        list.is_empty() || list.iter().filter(|voter| is_well(voter.id.disk)).count() > list.len() / 2
    }

    /// Limits loss and delays to what P7 allows a healthy network.
    fn calm(&mut self) {
        let network = &mut self.cluster.network;
        network.loss = network.loss.min(0.01);
        network.broadcast_loss = network.broadcast_loss.min(0.1);
        network.straggling = 0.0;
        self.cluster.mend_services();
    }

    fn make_well(&mut self, node: usize) {
        let servidor = &mut self.cluster.nodes[node];
        servidor.dies_after = None;
        servidor.dies_at = None;
        servidor.disk.fails = false;
        servidor.slow = 0;
        self.cluster.resume(node);
        self.cluster.set_disk(node, Health::Well);
        // A servidor that was asked to stop ends and starts again.
        if self.cluster.nodes[node].stopping {
            self.down(node);
        }
        // The first start on a damaged disk is refused.
        for _ in 0..2 {
            if self.cluster.nodes[node].replica.is_none() {
                self.cluster.start(node);
            }
        }
    }
}
