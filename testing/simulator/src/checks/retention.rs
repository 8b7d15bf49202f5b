//! P12 for retention: nothing is erased before it has reached its age, except between two deleted accounts.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use papo_protocol::Operation;
use papo_protocol::clock::WallTime;
use papo_protocol::log::{Entry, Index, NameRef, Payload};
use papo_protocol::operation::ConversationRef;

use super::p3_convergence::at;
use super::p9_clock::TrueTime;
use super::{Check, broken};

/// What lets messages expire. This does not ask the core.
#[derive(Clone, Debug, Default)]
pub struct Ages {
    /// The days that were last set for each channel, and for the whole chat.
    days: BTreeMap<Option<Index>, u32>,
    deleted_accounts: BTreeSet<Index>,
    /// The true time of each entry.
    written: Vec<WallTime>,
}

impl Ages {
    /// Records the true time of the next entry.
    pub fn written(&mut self, time: &TrueTime) {
        self.written.push(time.heard());
    }

    /// Records an entry that took effect. `log` holds the entries before it.
    ///
    /// # Errors
    /// If it erases an entry that is younger than every age which applies to it, by its timestamp or by the true time.
    pub fn accepted(&mut self, entry: &Entry, log: &[Arc<Entry>], time: &TrueTime) -> Check {
        match &entry.payload {
            Payload::Chat(Operation::SetRetention(setting)) => {
                self.days.insert(channel_of(entry), setting.days);
            }
            Payload::Chat(Operation::DeleteAccount(deletion)) => {
                self.deleted_accounts.insert(id_in(entry, deletion.user.as_ref().unwrap_or(&entry.author)));
            }
            Payload::Expire(expiry) => {
                for erased in expiry.entries().map(|index| &log[at(index)]) {
                    let ages = [None, channel_of(erased)].map(|of| self.days.get(&of).copied().unwrap_or(0));
                    let has_reached = |days: u32| {
                        let age = Duration::from_hours(24) * days;
                        erased.time.plus(age) < entry.time
                            && self.written[at(erased.index)].plus(age) < time.latest()
                    };
                    if !ages.into_iter().any(|days| days > 0 && has_reached(days))
                        && !self.is_between_deleted(erased)
                    {
                        return broken(
                            "P12 erased",
                            format!("{} erased {} too early", entry.index, erased.index),
                        );
                    }
                }
            }
            _ => {}
        }
        Ok(())
    }

    fn is_between_deleted(&self, entry: &Entry) -> bool {
        let conversation = entry.payload.operation().and_then(|operation| operation.handler().conversation());
        let is_deleted = |user| self.deleted_accounts.contains(&id_in(entry, user));
        matches!(conversation, Some(ConversationRef::User(other)) if is_deleted(other) && is_deleted(&entry.author))
    }
}

const fn id_in(entry: &Entry, name: &NameRef) -> Index {
    if let NameRef::ById(id) = name { *id } else { entry.index }
}

fn channel_of(entry: &Entry) -> Option<Index> {
    match entry.payload.operation()?.handler().conversation()? {
        ConversationRef::Channel(NameRef::ById(channel)) => Some(*channel),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use papo_protocol::Expiry;
    use papo_protocol::operation::SetRetention;

    use super::super::testing::{entry, sentence};
    use super::*;

    #[test]
    fn an_erasure_without_an_age_or_before_it_is_found() {
        const DAY: i64 = 86_400_000_000_000;
        let (mut ages, log) = (Ages::default(), [entry(1, 1, 1, 0)]);
        let at = |time, payload| Entry { payload, ..Entry::clone(&entry(2, 1, 2, time)) };
        let expire =
            |time| at(time, Payload::Expire(Box::new(Expiry { refused: vec![1], ..Expiry::default() })));
        let start = TrueTime::default();
        ages.written(&start);
        let mut later = start;
        later.step(9 * DAY);
        assert!(ages.accepted(&expire(9 * DAY), &log, &later).is_err());
        assert_eq!(
            ages.accepted(&at(0, Payload::Chat(SetRetention::new(None, 2).into())), &log, &later),
            Ok(())
        );
        assert_eq!(
            sentence(ages.accepted(&expire(2 * DAY), &log, &later)),
            "P12 erased: 2 erased 1 too early"
        );
        assert_eq!(ages.accepted(&expire(2 * DAY + 1), &log, &later), Ok(()));
        assert!(ages.accepted(&expire(9 * DAY), &log, &start).is_err(), "only the clocks have moved");
    }
}
