//! The order in which the mailer looks at letters. There may be 100,000, so finding the next one walks through no others.

use std::collections::{BTreeMap, BTreeSet};

use papo_protocol::clock::Instant;
use papo_protocol::log::Index;
use papo_protocol::mail::operations::mail_note::MailEvent;

use super::Backoff;
use crate::outbox::{Letter, LetterId, LetterKind};

/// The highest priority goes first, and within it the newest letter.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Priority {
    /// A paced letter that the server has put off. Its repetitions must not use up the pace.
    Deferred,
    /// The invitations of a whole company.
    Bulk,
    Ordinary,
    /// An urgent letter that has failed. From here on, letters are not paced.
    UrgentAgain,
    /// Somebody waits for this letter, so it is tried even while the server gets a rest.
    Urgent,
}

impl Priority {
    pub(super) const fn of(kind: LetterKind) -> Self {
        match kind {
            LetterKind::Claim => Self::Bulk,
            LetterKind::Invitation { .. } | LetterKind::Unread => Self::Ordinary,
            LetterKind::Reset | LetterKind::Confirmation | LetterKind::Test | LetterKind::Alert => {
                Self::Urgent
            }
        }
    }

    pub(super) fn is_paced(self) -> bool {
        self < Self::UrgentAgain
    }
}

/// How far the mailer has come with one letter.
#[derive(Clone, Copy, Debug)]
pub(super) struct Progress {
    pub(super) priority: Priority,
    /// The wait until the next look at the letter.
    pub(super) wait: Backoff,
    /// Until then, the note of its invitation may be on its way.
    pub(super) noting_until: Instant,
    /// When the server first put it off.
    pub(super) deferred_at: Option<Instant>,
    /// The server's last word, until the log has it.
    pub(super) outcome: Option<MailEvent>,
}

/// Each letter is either due or postponed.
#[derive(Debug, Default)]
pub(super) struct Queue {
    /// The entry of the newest letter that was taken in.
    newest: Index,
    letters: BTreeMap<LetterId, Progress>,
    due: BTreeSet<(Priority, LetterId)>,
    postponed: BTreeSet<(Instant, LetterId)>,
}

impl Queue {
    /// Takes in the new ones among the chat's letters, and ends the waits that are over.
    pub(super) fn refresh(&mut self, waiting: &BTreeMap<LetterId, Letter>, now: Instant) {
        // Letters that were struck off are swept out once they are the majority, which spreads the cost.
        if self.letters.len() > 2 * waiting.len() {
            self.letters.retain(|id, _| waiting.contains_key(id));
            self.due.retain(|(_, id)| waiting.contains_key(id));
            self.postponed.retain(|(_, id)| waiting.contains_key(id));
        }
        for (&id, letter) in waiting.range(LetterId { entry: self.newest + 1, user: 0 }..) {
            let progress = Progress {
                priority: Priority::of(letter.kind),
                wait: Backoff::default(),
                noting_until: Instant::ZERO,
                deferred_at: None,
                outcome: None,
            };
            self.letters.insert(id, progress);
            self.due.insert((progress.priority, id));
            self.newest = id.entry;
        }
        while let Some(&(until, id)) = self.postponed.first()
            && until <= now
        {
            self.postponed.pop_first();
            self.due.extend(self.letters.get(&id).map(|progress| (progress.priority, id)));
        }
    }

    /// The letter whose turn it is.
    pub(super) fn first(&self) -> Option<(Priority, LetterId)> {
        self.due.last().copied()
    }

    pub(super) fn get(&self, id: LetterId) -> Option<&Progress> {
        self.letters.get(&id)
    }

    pub(super) fn remove(&mut self, id: LetterId) -> Option<Progress> {
        let progress = self.letters.remove(&id)?;
        self.due.remove(&(progress.priority, id));
        self.postponed.remove(&(progress.wait.until, id));
        Some(progress)
    }

    /// Changes a letter's progress, and returns the result. The letter is due again when its wait is over.
    pub(super) fn update(&mut self, id: LetterId, change: impl FnOnce(&mut Progress)) -> Option<Progress> {
        let mut progress = self.remove(id)?;
        change(&mut progress);
        self.letters.insert(id, progress);
        self.postponed.insert((progress.wait.until, id));
        Some(progress)
    }

    pub(super) fn postpone(&mut self, id: LetterId, until: Instant) -> Option<Progress> {
        self.update(id, |progress| progress.wait.until = until)
    }
}
