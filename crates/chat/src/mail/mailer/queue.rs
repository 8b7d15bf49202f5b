//! The order in which the mailer looks at mails. There may be 100,000, so finding the next one walks through no others.

use std::collections::{BTreeMap, BTreeSet};

use papo_protocol::clock::Instant;
use papo_protocol::log::Index;
use papo_protocol::mail::operations::mail_note::MailEvent;

use super::Backoff;
use crate::outbox::{MailId, MailKind, OutgoingMail};

/// The highest priority goes first, and within it the newest mail.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Priority {
    /// A paced mail that the server has put off. Its repetitions must not use up the pace.
    Deferred,
    /// The invitations of a whole company.
    Bulk,
    Ordinary,
    /// An urgent mail that has failed. From here on, mails are not paced.
    UrgentAgain,
    /// Somebody waits for this mail, so it is tried even while the server gets a rest.
    Urgent,
}

impl Priority {
    pub(super) const fn of(kind: MailKind) -> Self {
        match kind {
            MailKind::Claim => Self::Bulk,
            MailKind::Invitation { .. } | MailKind::Unread => Self::Ordinary,
            MailKind::Reset | MailKind::Confirmation | MailKind::Test | MailKind::Alert => Self::Urgent,
        }
    }

    pub(super) fn is_paced(self) -> bool {
        self < Self::UrgentAgain
    }
}

/// How far the mailer has come with one mail.
#[derive(Clone, Copy, Debug)]
pub(super) struct Progress {
    pub(super) priority: Priority,
    /// The wait until the next look at the mail.
    pub(super) wait: Backoff,
    /// Until then, the note of its invitation may be on its way.
    pub(super) noting_until: Instant,
    /// When the server first put it off.
    pub(super) deferred_at: Option<Instant>,
    /// The server's last word, until the log has it.
    pub(super) outcome: Option<MailEvent>,
}

/// Each mail is either due or postponed.
#[derive(Debug, Default)]
pub(super) struct Queue {
    /// The entry of the newest mail that was taken in.
    newest: Index,
    outgoing_mails: BTreeMap<MailId, Progress>,
    due: BTreeSet<(Priority, MailId)>,
    postponed: BTreeSet<(Instant, MailId)>,
}

impl Queue {
    /// Takes in the new ones among the chat's mails, and ends the waits that are over.
    pub(super) fn refresh(&mut self, waiting: &BTreeMap<MailId, OutgoingMail>, now: Instant) {
        // Mails that were struck off are swept out once they are the majority, which spreads the cost.
        if self.outgoing_mails.len() > 2 * waiting.len() {
            self.outgoing_mails.retain(|id, _| waiting.contains_key(id));
            self.due.retain(|(_, id)| waiting.contains_key(id));
            self.postponed.retain(|(_, id)| waiting.contains_key(id));
        }
        for (&id, outgoing) in waiting.range(MailId { entry: self.newest + 1, user: 0 }..) {
            let progress = Progress {
                priority: Priority::of(outgoing.kind),
                wait: Backoff::default(),
                noting_until: Instant::ZERO,
                deferred_at: None,
                outcome: None,
            };
            self.outgoing_mails.insert(id, progress);
            self.due.insert((progress.priority, id));
            self.newest = id.entry;
        }
        while let Some(&(until, id)) = self.postponed.first()
            && until <= now
        {
            self.postponed.pop_first();
            self.due.extend(self.outgoing_mails.get(&id).map(|progress| (progress.priority, id)));
        }
    }

    /// The mail whose turn it is.
    pub(super) fn first(&self) -> Option<(Priority, MailId)> {
        self.due.last().copied()
    }

    pub(super) fn get(&self, id: MailId) -> Option<&Progress> {
        self.outgoing_mails.get(&id)
    }

    pub(super) fn remove(&mut self, id: MailId) -> Option<Progress> {
        let progress = self.outgoing_mails.remove(&id)?;
        self.due.remove(&(progress.priority, id));
        self.postponed.remove(&(progress.wait.until, id));
        Some(progress)
    }

    /// Changes a mail's progress, and returns the result. The mail is due again when its wait is over.
    pub(super) fn update(&mut self, id: MailId, change: impl FnOnce(&mut Progress)) -> Option<Progress> {
        let mut progress = self.remove(id)?;
        change(&mut progress);
        self.outgoing_mails.insert(id, progress);
        self.postponed.insert((progress.wait.until, id));
        Some(progress)
    }

    pub(super) fn postpone(&mut self, id: MailId, until: Instant) -> Option<Progress> {
        self.update(id, |progress| progress.wait.until = until)
    }
}
