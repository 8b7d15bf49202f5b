//! Keeps out of a backup what was deleted, although the replayed entries do not erase it.
//!
//! The deletions are added after those entries, so an import needs to know nothing of a rescue.

use std::io;

use papo_chat::messages;
use papo_protocol::consequences::{ConflictKey, Decision, MergeRule};
use papo_protocol::log::{Entry, ErasableData, Index, NameRef};

use crate::replay::Replay;
use crate::source::{Source, walk};
use crate::texts::{Merged, merge};

impl Replay {
    pub(crate) fn keep_deleted(&mut self, sources: &mut [Source]) -> io::Result<()> {
        if self.report.cause.is_some() {
            self.read_later_entries(sources)?;
        }
        if self.plan.adds_deletions {
            self.finish_bulk_deletions()?;
        }
        self.report.has_unfinished_deletion = messages::bulk_deletion(&self.state, None).is_some();
        self.report.deletions += self.state.channels.drop_nameless_channels();
        Ok(())
    }

    /// Repeats the deletions among the entries that are left out, and reports what else these have taken away.
    fn read_later_entries(&mut self, sources: &mut [Source]) -> io::Result<()> {
        let first = self.report.last + 1;
        // A retry of the entry that ended the replay would fail in the same way.
        let mut failed = None;
        walk(sources, first, |index, found| {
            let Some(Merged { entry, .. }) = merge(found.iter().map(|it| &it.copy)) else { return Ok(true) };
            self.report.last_on_disk = index;
            if index == first {
                failed = Some(entry.payload.clone());
            }
            let may_apply = self.plan.adds_deletions && failed.as_ref() != Some(&entry.payload);
            self.take_later_entry(entry, may_apply).map(|()| true)
        })
    }

    fn take_later_entry(&mut self, entry: Entry, may_apply: bool) -> io::Result<()> {
        let effects = entry.payload.operation().map(|operation| operation.handler().effects(&entry.author));
        let decision = effects.as_ref().and_then(|effects| effects.decisions.first());
        let target = entry.payload.operation().and_then(|operation| operation.handler().target_entry());
        let mut matters =
            effects.iter().flat_map(|effects| &effects.decisions).map(|decision| decision.thing.conflict_key);
        let changes_rights = matters.any(|conflict_key| {
            matches!(conflict_key, ConflictKey::Role | ConflictKey::Owner | ConflictKey::FullMembership)
        });
        // The right to delete a message is checked before the log. Other deletions may have been refused by rights that are missing here.
        let is_doubtful = self.lacks_rights && target.is_none();
        self.lacks_rights |= changes_rights;
        let last = self.report.last;
        if target > Some(last) || decision.is_some_and(|decision| !existed_at(decision, last)) {
            return Ok(());
        }
        let withdrawal = self.state.withdrawal(&entry);
        let is_repeatable =
            may_apply && !is_doubtful && decision.is_some_and(deletes) && !brings_words(&entry);
        let is_repeated =
            is_repeatable && self.apply(&Entry { index: self.state.last_applied() + 1, ..entry })?;
        self.report.deletions += usize::from(is_repeated);
        match withdrawal {
            Some(withdrawal) if is_repeated => self.report.repeated.add(withdrawal),
            Some(withdrawal) => self.report.withdrawals.add(withdrawal),
            None => {}
        }
        Ok(())
    }

    /// Deletes the rest of a person's messages, as the coordinator would have. A restored chat does not go on with that.
    fn finish_bulk_deletions(&mut self) -> io::Result<()> {
        let mut begun = None;
        while let Some(deletion) = messages::bulk_deletion(&self.state, begun) {
            let (writes, rest) = self.copy.tables(|tables| deletion.run(tables))?;
            for (author, operation) in writes {
                let is_accepted = self.apply(&self.next_entry(author, operation.into()))?;
                match author {
                    Some(_) => self.report.deletions += usize::from(is_accepted),
                    None if is_accepted => {}
                    // The step that ends the deletion would come again for ever.
                    None => return Ok(()),
                }
            }
            begun = Some(rest);
        }
        Ok(())
    }
}

/// Whether an entry has a new name or a text, which a still later entry may have deleted.
fn brings_words(entry: &Entry) -> bool {
    matches!(entry.author, NameRef::New(_)) || entry.holds(ErasableData::Text(entry.index))
}

fn deletes(decision: &Decision) -> bool {
    decision.merge_rule == MergeRule::End
        || (decision.merge_rule, decision.thing.conflict_key)
            == (MergeRule::Revoke, ConflictKey::BulkDeletion)
}

/// Whether the people, the channel and the message of a decision came no later than the entry `last`.
fn existed_at(Decision { thing, .. }: &Decision, last: Index) -> bool {
    [thing.user, thing.channel, thing.partner, thing.entry].into_iter().flatten().all(|id| id <= last)
}
