//! Damages logs as far as a plan allows, and waits for their repair.

use papo_protocol::voters::Voter;

use super::{RECOVERY, Run};
use crate::checks::p18_whole::{self, RowState, StoredLog};
use crate::checks::require;
use crate::cluster::time::{MS, S, Time};
use crate::coverage::Happening;
use crate::plan::{LogDamage, LogFault, Victims};

/// How long it may take until every servidor has read its whole log, and has stored the copies that it has in memory.
const DISCOVERY: Time = 8 * S;

impl Run {
    pub(super) fn damage_logs(&mut self, fault: LogFault) {
        let LogFault { victims, damage, may_destroy } = fault;
        let nodes = match victims {
            Victims::One(whom) => vec![self.number(whom)],
            Victims::AllAlike | Victims::AllApart => (0..self.count()).collect(),
        };
        let (happening, needs_a_stop) = match damage {
            LogDamage::Texts(_) => (Happening::TextDamaged, false),
            LogDamage::Entries(_) => (Happening::EntryDamaged, false),
            LogDamage::Page(_) => (Happening::PageZeroed, false),
            LogDamage::End(_) => (Happening::EndCut, true),
            LogDamage::Wal => (Happening::WalLost, true),
        };
        let shared_seed = self.cluster.rng.u64(..);
        for node in nodes {
            if needs_a_stop {
                self.down(node);
            }
            let seed = if victims == Victims::AllAlike { shared_seed } else { self.cluster.rng.u64(..) };
            let content = self.cluster.damaged_content(node, fault, seed);
            if !content.is_whole() && (may_destroy || self.survives(node, Some(content.stored_log()))) {
                self.cluster.coverage.count(happening);
                if self.cluster.coordinator().is_none() && self.cluster.nodes[node].runs() {
                    self.cluster.coverage.count(Happening::DamagedInElection);
                }
                self.cluster.replace_content(node, content);
            }
        }
    }

    /// Whether the voters can repair everything, if this servidor's log is replaced by another, or by none.
    pub(super) fn survives(&self, node: usize, replacement: Option<StoredLog>) -> bool {
        let voters = self.cluster.reference_log.voter_set().voters();
        let mut logs = self.cluster.stored_logs();
        logs.retain(|log| log.disk != self.cluster.nodes[node].disk.content.id);
        logs.extend(replacement);
        logs.retain(|log| voters.iter().any(|voter| voter.id.disk == log.disk));
        self.cluster.can_recover(&logs, &[voters.to_vec()], RowState::Whole)
    }

    pub(super) fn has_damage(&self) -> bool {
        self.cluster.nodes.iter().any(|node| !node.disk.content.is_whole())
    }

    /// Whether these servidores can do without the logs of the others.
    pub(super) fn can_repair_each_other(&self, well: &[usize]) -> bool {
        let logs: Vec<_> =
            well.iter().map(|node| self.cluster.nodes[*node].disk.content.lent_log()).collect();
        self.cluster.can_recover(&logs, &self.lists(), RowState::Whole)
    }

    /// Checks P18 once all are well. Returns false if the chat rightly stays damaged, because the last copy of an entry is gone that
    /// was committed, or may have been.
    pub(super) fn logs_are_repaired(&mut self) -> bool {
        let began = self.cluster.now;
        while !self.cluster.logs_are_whole() {
            let waited = self.cluster.now - began;
            if waited >= DISCOVERY
                && !self.cluster.can_recover(
                    &self.cluster.stored_logs(),
                    &self.latest_lists(),
                    RowState::TextDamaged,
                )
            {
                self.cluster.check_damage_is_named();
                return false;
            }
            if waited >= RECOVERY {
                require(p18_whole::unrepaired(&self.cluster.describe()));
            }
            self.cluster.pass(200 * MS);
        }
        true
    }

    /// Returns the committed list of voters, and those that were appended after it.
    fn latest_lists(&self) -> Vec<Vec<Voter>> {
        let committed = self.cluster.reference_log.voter_set().voters().to_vec();
        let mut lists = self.lists();
        lists.retain(|list| !self.cluster.reference_log.has_had_voters(list));
        lists.extend((!committed.is_empty()).then_some(committed));
        lists
    }
}
