//! Faults that damage the log on a disk.

use std::ops::RangeInclusive;

use papo_protocol::Operation;
use papo_protocol::log::{Entry, Index, NameRef, Vote};
use papo_protocol::voters::DiskId;

use super::Cluster;
use super::disk::Content;
use crate::checks::p18_whole::RowState;
use crate::coverage::Happening;
use crate::plan::{LogDamage, LogFault};

impl Cluster {
    /// Damages these entries on a servidor's disk, whether or not it runs.
    pub fn damage_entries(&mut self, node: usize, entries: RangeInclusive<Index>, state: RowState) {
        let mut content = self.nodes[node].disk.content.clone();
        entries.for_each(|index| content.damage(index, state));
        self.replace_content(node, content);
    }

    /// Cuts the log of a servidor that is down after this entry.
    pub fn cut_log(&mut self, node: usize, after: Index) {
        assert!(self.nodes[node].replica.is_none(), "a running process holds its disk");
        let mut content = self.nodes[node].disk.content.clone();
        content.cut(after);
        self.replace_content(node, content);
    }

    /// Loses the note of a servidor that is down, together with the last entries. It no longer knows its vote, and takes a new identity.
    pub(crate) fn lose_note(&mut self, node: usize, entries: Index) {
        self.cut_log(node, self.nodes[node].disk.content.last_index().saturating_sub(entries));
        let content = &mut self.nodes[node].disk.content;
        content.id = DiskId(self.rng.u64(1..));
        content.vote = Vote { epoch: content.last().epoch.max(1), candidate: String::new() };
        self.coverage.count(Happening::NoteLost);
    }

    /// Moves all that is durable from the WALs into the databases.
    pub(crate) fn checkpoint_logs(&mut self) {
        for node in &mut self.nodes {
            node.disk.checkpoint = Some(node.disk.content.clone());
        }
    }

    /// Damages the text of a recent message on every disk.
    pub(crate) fn lose_text(&mut self) {
        let messages = self.reference_log.entries().iter().rev().filter(|entry| is_message(entry));
        let Some(position) =
            self.rng.choice(messages.take(8).map(|entry| entry.position()).collect::<Vec<_>>())
        else {
            return;
        };
        for node in 0..self.nodes.len() {
            if self.nodes[node]
                .disk
                .content
                .read(position.index)
                .is_some_and(|entry| entry.position() == position)
            {
                self.damage_entries(node, position.index..=position.index, RowState::TextDamaged);
            }
        }
    }

    /// Returns what damage would leave of a servidor's disk. The same `seed` strikes the same places of the same log.
    pub(crate) fn damaged_content(
        &self,
        node: usize,
        LogFault { damage, may_destroy, .. }: LogFault,
        seed: u64,
    ) -> Content {
        let (disk, mut rng) = (&self.nodes[node].disk, fastrand::Rng::with_seed(seed));
        let mut content = disk.content.clone();
        match damage {
            LogDamage::Texts(count) => {
                // The checks of accounts, files and mails do not allow for a lost name, password or digest.
                let spares_other_texts = may_destroy || self.services.is_some();
                for index in (0..count).map(|_| self.draw_place(&mut rng)) {
                    if !spares_other_texts || content.read(index).is_some_and(|entry| is_message(entry)) {
                        content.damage(index, RowState::TextDamaged);
                    }
                }
            }
            LogDamage::Entries(count) => {
                (0..count).for_each(|_| content.damage(self.draw_place(&mut rng), RowState::Unreadable));
            }
            LogDamage::Page(count) => {
                let first = self.draw_place(&mut rng);
                (first..first + count).for_each(|index| content.damage(index, RowState::Unreadable));
                content.refuses_next_repair = rng.bool();
            }
            LogDamage::End(count) => content.cut(content.last_index().saturating_sub(rng.u64(1..=count))),
            LogDamage::Wal => {
                if let Some(checkpoint) =
                    disk.checkpoint.clone().filter(|checkpoint| checkpoint.id == content.id)
                {
                    content.lose_wal(checkpoint);
                }
            }
        }
        content
    }

    /// Prefers the first entry, the borders of epochs, and recent entries, which may be uncommitted or about to be erased.
    fn draw_place(&self, rng: &mut fastrand::Rng) -> Index {
        let (entries, last) = (self.reference_log.entries(), self.reference_log.last());
        let borders =
            entries.windows(2).filter(|pair| pair[0].epoch != pair[1].epoch).map(|pair| pair[0].index);
        match rng.u8(..12) {
            0 => 1,
            1 | 2 => rng.choice(borders.collect::<Vec<_>>()).unwrap_or(1) + rng.u64(..2),
            3 | 4 => last + rng.u64(1..4),
            5..8 => last.saturating_sub(rng.u64(..12)).max(1),
            _ => rng.u64(1..=last + 1),
        }
    }

    /// Gives a disk the content that a fault has left.
    pub(crate) fn replace_content(&mut self, node: usize, content: Content) {
        self.tell(|| {
            let Content { bad_rows, record, .. } = &content;
            format!(
                "{} has {} rows, of which {bad_rows:?}, and {record:?}",
                self.nodes[node].name,
                content.log.len()
            )
        });
        if content.last() != self.nodes[node].disk.content.last() {
            self.keep_lost_disk(node);
        }
        let before = std::mem::replace(&mut self.nodes[node].disk.content, content).stored_log();
        let after = self.stored_logs();
        self.reference_log.damage.damaged(&before, &after);
        if self.nodes.len() > 1 && self.nodes.iter().all(|node| !node.disk.content.is_whole()) {
            self.coverage.count(Happening::AllLogsDamaged);
        }
    }
}

fn is_message(entry: &Entry) -> bool {
    matches!(entry.payload.operation(), Some(Operation::SendToChannel(_) | Operation::SendMessage(_)))
        && matches!(entry.author, NameRef::ById(_))
}
