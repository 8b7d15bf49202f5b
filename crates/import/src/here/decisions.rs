//! What the chat has decided about each thing, and the rule that the newer decision wins.
//!
//! "Newer" goes by time, unless the source of the import has the chat's record too. Whatever follows that record in the source
//! is newer, whatever the clocks have said.

use std::collections::HashMap;

use papo_protocol::clock::{Lamport, WallTime};
use papo_protocol::consequences::{ConflictKey, Effects, MergeRule, Thing};
use papo_protocol::log::{Index, NameRef};
use papo_service::Failure;
use serde::{Deserialize, Serialize};

use crate::scratch::{Table, hash};

/// How many revocations of one thing are remembered. Each single sign-on of a member may repeat one.
const KEPT_LOSSES: usize = 16;

/// When a record was first written.
pub(crate) type Moment = (WallTime, Lamport);

/// Gives a thing of the import's source the ids that it has here; `None` if the chat lacks a part of it.
pub(crate) type Translation<'a> = &'a dyn Fn(&Thing) -> Result<Option<Thing>, Failure>;

/// The record of a decision.
#[derive(Clone, Copy, Serialize, Deserialize)]
pub(crate) struct Stamp {
    pub(crate) moment: Moment,
    /// Its index here, or 0 if the running import brings it.
    pub(crate) index: Index,
    pub(crate) is_imported: bool,
}

/// The newest decision of each kind about one thing. The last one alone would not do: an import may replace it, and repeating
/// that import must leave out the same records.
#[derive(Clone, Default, Serialize, Deserialize)]
struct History {
    granted: Option<Stamp>,
    /// The oldest first.
    losses: Vec<Loss>,
    set: Option<Stamp>,
    ended: Option<Stamp>,
}

/// A revocation, and the first grant after it.
#[derive(Clone, Copy, Serialize, Deserialize)]
struct Loss {
    revoked: Stamp,
    regained: Option<Stamp>,
}

impl History {
    fn add(&mut self, merge_rule: MergeRule, mut stamp: Stamp) {
        if !stamp.is_imported {
            // The chat has decided this knowing all earlier decisions, also those of a clock that ran ahead.
            stamp.moment = self.rivals(None).map(|it| it.moment).fold(stamp.moment, Moment::max);
        }
        let earlier = self.losses.partition_point(|loss| loss.revoked.moment <= stamp.moment);
        let newest = match merge_rule {
            MergeRule::Revoke => {
                let regained = self.granted.filter(|granted| granted.moment > stamp.moment);
                self.losses.insert(earlier, Loss { revoked: stamp, regained });
                self.losses.drain(..self.losses.len().saturating_sub(KEPT_LOSSES));
                return;
            }
            MergeRule::Grant => {
                if let Some(loss) = self.losses[..earlier].last_mut() {
                    loss.regained = loss.regained.filter(|it| it.moment <= stamp.moment).or(Some(stamp));
                }
                &mut self.granted
            }
            MergeRule::End => &mut self.ended,
            _ => &mut self.set,
        };
        *newest = newest.filter(|it| it.moment > stamp.moment).or(Some(stamp));
    }

    /// The decisions that contradict this ruling, or all for `None`.
    fn rivals(&self, merge_rule: Option<MergeRule>) -> impl Iterator<Item = Stamp> + use<> {
        let granted = self.granted.filter(|_| merge_rule != Some(MergeRule::Grant));
        let revoked =
            self.losses.last().map(|loss| loss.revoked).filter(|_| merge_rule != Some(MergeRule::Revoke));
        [granted, revoked, self.set].into_iter().flatten()
    }
}

#[derive(Default)]
pub(crate) struct Decisions {
    /// The things that nearly every record touches.
    frequent: HashMap<Thing, History>,
    others: Table,
    /// One bit for each entry, set once the source has shown that it has the record too.
    shared: Vec<u64>,
}

impl Decisions {
    pub(crate) fn add(&mut self, thing: &Thing, merge_rule: MergeRule, stamp: Stamp) -> Result<(), Failure> {
        if is_frequent(thing) {
            self.frequent.entry(thing.clone()).or_default().add(merge_rule, stamp);
            return Ok(());
        }
        let mut history = self.history(thing)?.unwrap_or_default();
        history.add(merge_rule, stamp);
        self.others.set_value(&key(thing), &history)
    }

    /// Adds the decisions of a record. It also decides that its `actors` should keep their accounts.
    pub(crate) fn add_all(
        &mut self,
        effects: &Effects,
        actors: impl Iterator<Item = Index>,
        stamp: Stamp,
    ) -> Result<(), Failure> {
        for decision in &effects.decisions {
            self.add(&decision.thing, decision.merge_rule, stamp)?;
        }
        let gains = effects
            .decisions
            .iter()
            .filter(|it| !matches!(it.merge_rule, MergeRule::Revoke | MergeRule::End));
        for user in gains.filter_map(|it| it.thing.user).chain(actors) {
            self.add(&account(user), MergeRule::Grant, stamp)?;
        }
        Ok(())
    }

    /// Notes that the source has the chat's entry `index`, before the records that are judged next.
    pub(crate) fn share(&mut self, index: Index) {
        let word = (index / 64) as usize;
        if self.shared.len() <= word {
            self.shared.resize(word + 1, 0);
        }
        self.shared[word] |= 1 << (index % 64);
    }

    pub(crate) fn has_any(&self, thing: &Thing) -> Result<bool, Failure> {
        Ok(self.history(thing)?.is_some())
    }

    /// Whether a record that was first written in this chat has decided the thing.
    pub(crate) fn is_decided_here(&self, thing: &Thing) -> Result<bool, Failure> {
        Ok(self.history(thing)?.is_some_and(|history| history.rivals(None).any(|it| !it.is_imported)))
    }

    /// Whether the thing is granted. What an import has granted after `moment` does not count, since it may be this same import.
    pub(crate) fn is_held(&self, thing: &Thing, moment: Moment) -> Result<bool, Failure> {
        let History { granted, losses, .. } = self.history(thing)?.unwrap_or_default();
        let is_regained = losses.last().is_none_or(|loss| loss.regained.is_some());
        Ok(is_regained && granted.is_some_and(|stamp| !stamp.is_imported || !self.is_newer(stamp, moment)))
    }

    /// Whether the chat has ended the thing, unknown to the source.
    pub(crate) fn has_ended(&self, thing: &Thing) -> Result<bool, Failure> {
        Ok(self.history(thing)?.and_then(|it| it.ended).is_some_and(|stamp| self.is_unknown(stamp)))
    }

    /// The thing whose decision here keeps a record of the source out, if there is one. See [`Effects`] for the rule.
    pub(crate) fn objection(
        &self,
        effects: &Effects,
        moment: Moment,
        translate: Translation<'_>,
    ) -> Result<Option<Thing>, Failure> {
        let history = |thing: &Thing| -> Result<History, Failure> {
            let Some(here) = translate(thing)? else { return Ok(History::default()) };
            Ok(self.history(&here)?.unwrap_or_default())
        };
        let is_newer = |stamp: Stamp| self.is_newer(stamp, moment);
        for (position, decision) in effects.decisions.iter().enumerate().filter(|(_, it)| !it.is_side_effect)
        {
            let history = history(&decision.thing)?;
            let has_ended = history.ended.is_some_and(|stamp| self.is_unknown(stamp));
            if has_ended || history.rivals((position > 0).then_some(decision.merge_rule)).any(is_newer) {
                return Ok(Some(decision.thing.clone()));
            }
        }
        let is_lost = |loss: &Loss| self.is_unknown(loss.revoked) && loss.regained.is_none_or(is_newer);
        for right in &effects.required {
            if history(right)?.losses.last().is_some_and(is_lost) {
                return Ok(Some(right.clone()));
            }
        }
        for right in &effects.authority {
            let History { losses, ended, .. } = history(right)?;
            let mut all = losses.into_iter().chain(ended.map(|revoked| Loss { revoked, regained: None }));
            if all.rfind(|loss| loss.revoked.moment <= moment).as_ref().is_some_and(is_lost) {
                return Ok(Some(right.clone()));
            }
        }
        for thing in &effects.outdated_by {
            if history(thing)?.rivals(None).any(is_newer) {
                return Ok(Some(thing.clone()));
            }
        }
        Ok(None)
    }

    /// Whether a record of the chat is newer than one that the source has written at `moment`.
    pub(crate) fn is_newer(&self, stamp: Stamp, moment: Moment) -> bool {
        self.is_unknown(stamp) && stamp.moment > moment
    }

    fn is_unknown(&self, Stamp { index, .. }: Stamp) -> bool {
        let word = self.shared.get((index / 64) as usize).copied().unwrap_or(0);
        index != 0 && word & 1 << (index % 64) == 0
    }

    fn history(&self, thing: &Thing) -> Result<Option<History>, Failure> {
        if is_frequent(thing) {
            Ok(self.frequent.get(thing).cloned())
        } else {
            self.others.get_value(&key(thing))
        }
    }
}

/// The existence of an account.
pub(crate) fn account(user: Index) -> Thing {
    ConflictKey::Existence.of_user(&NameRef::ById(user))
}

const fn is_frequent(thing: &Thing) -> bool {
    matches!(thing.conflict_key, ConflictKey::Existence | ConflictKey::BulkDeletion) && thing.entry.is_none()
}

/// The key begins with the entry, because most things are of messages, and come in about their order.
fn key(thing: &Thing) -> [u8; 16] {
    (u128::from(thing.entry.or(thing.user).unwrap_or(0)) << 64 | u128::from(hash(thing))).to_be_bytes()
}
