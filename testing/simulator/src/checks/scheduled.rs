//! A scheduled message appears once, unless it is withdrawn or returned. Messages are known by their texts, which no client repeats.

use std::collections::{BTreeMap, HashMap};

use papo_protocol::Operation;
use papo_protocol::clock::{WallTime, timestamp};
use papo_protocol::log::{Entry, Index, NameRef, Text};
use papo_protocol::operation::Logout;

use super::{Check, broken};

#[derive(Debug)]
struct Waiting {
    author: NameRef,
    channel: Option<NameRef>,
    at: WallTime,
}

/// The scheduled messages of a log.
#[derive(Debug, Default)]
pub struct Scheduled {
    by_text: HashMap<String, Index>,
    waiting: BTreeMap<Index, Waiting>,
}

impl Scheduled {
    /// Records an entry that took effect.
    ///
    /// # Errors
    /// If it sends a scheduled message that no longer waits.
    pub fn accepted(&mut self, entry: &Entry) -> Check {
        let Some(operation) = entry.payload.operation() else { return Ok(()) };
        match operation {
            Operation::ScheduleMessage(scheduled) => {
                let keys = &scheduled.0;
                let at = keys.at.as_deref().and_then(timestamp::parse).unwrap_or(entry.time);
                self.waiting.remove(&keys.target.unwrap_or(0));
                self.waiting.insert(
                    entry.index,
                    Waiting { author: entry.author.clone(), channel: keys.channel.clone(), at },
                );
                self.by_text.extend(
                    keys.message.iter().filter_map(Text::as_str).map(|it| (it.to_owned(), entry.index)),
                );
            }
            Operation::Unschedule(it) => _ = self.waiting.remove(&it.target),
            Operation::ReturnScheduled(it) => _ = self.waiting.remove(&it.target),
            // These are returned, or erased before cluster version 6.
            Operation::DeleteChannel(gone) => {
                self.waiting.retain(|_, it| it.channel.as_ref() != Some(&gone.channel));
            }
            Operation::DeleteMessages(gone) => self.waiting.retain(|_, it| it.author != gone.user),
            Operation::EndSessions(ended) => self.waiting.retain(|_, it| it.author != ended.user),
            Operation::SetPassword(_) | Operation::Logout(Logout { all: true, .. }) => {
                self.waiting.retain(|_, waiting| waiting.author != entry.author);
            }
            Operation::DeleteAccount(gone) => {
                self.waiting.retain(|_, it| it.author != *gone.user.as_ref().unwrap_or(&entry.author));
            }
            _ => {}
        }
        match self.sent_by(operation) {
            Some(scheduled) if self.waiting.remove(&scheduled).is_none() => broken(
                "scheduled once",
                format!("{} sends {scheduled}, which was sent, withdrawn or returned", entry.index),
            ),
            _ => Ok(()),
        }
    }

    /// Checks an entry that is about to be [accepted](Scheduled::accepted). The true time has not gone beyond `latest`.
    ///
    /// # Errors
    /// If it sends a message that is scheduled for later.
    pub fn is_due(&self, entry: &Entry, latest: WallTime) -> Check {
        let sent =
            entry.payload.operation().and_then(|operation| self.waiting.get(&self.sent_by(operation)?));
        if sent.is_some_and(|waiting| waiting.at > latest) {
            return broken("P9 clock", format!("{} sends a scheduled message early", entry.index));
        }
        Ok(())
    }

    /// The entry that has scheduled this message, if any has.
    pub fn sent_by(&self, message: &Operation) -> Option<Index> {
        self.by_text.get(message.text()?.as_str()?).copied()
    }

    /// Whether a scheduled message has had this text.
    pub fn has_text(&self, text: &str) -> bool {
        self.by_text.contains_key(text)
    }

    /// Whether a message that was due by then still waits.
    pub fn is_overdue(&self, time: WallTime) -> bool {
        self.waiting.values().any(|it| it.at <= time)
    }

    /// The newest waiting message of an author.
    pub fn last_of(&self, author: Index) -> Option<Index> {
        self.waiting.iter().rfind(|(_, it)| it.author == NameRef::ById(author)).map(|(index, _)| *index)
    }
}

#[cfg(test)]
mod tests {
    use papo_protocol::operation::{ScheduleMessage, SendToChannel, Unschedule};

    use super::super::testing::{entry, sentence};
    use super::*;

    #[test]
    fn a_message_that_is_lost_early_doubled_or_sent_after_its_withdrawal_is_found() {
        let at = |index, operation: Operation| Entry {
            payload: operation.into(),
            ..Entry::clone(&entry(index, 1, index, 1))
        };
        let message = Operation::from(SendToChannel::new("geral".into(), "oi".into()));
        for end in [message.clone(), Unschedule::new(2).into()] {
            let mut scheduled = Scheduled::default();
            assert_eq!(
                scheduled.accepted(&at(2, ScheduleMessage::new("oi".into(), WallTime::UNIX_EPOCH).into())),
                Ok(())
            );
            assert!(scheduled.is_overdue(WallTime::NEVER));
            assert!(scheduled.is_due(&at(3, message.clone()), WallTime::from_nanos(-1)).is_err());
            assert_eq!(scheduled.is_due(&at(3, message.clone()), WallTime::UNIX_EPOCH), Ok(()));
            assert_eq!(scheduled.accepted(&at(3, end)), Ok(()));
            assert!(!scheduled.is_overdue(WallTime::NEVER));
            assert!(sentence(scheduled.accepted(&at(4, message.clone()))).contains("4 sends 2"));
        }
    }
}
