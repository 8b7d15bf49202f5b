//! A *roster* is the people whom a large handle calls in one channel. A message calls the roster as if it were one user, and each
//! person has only the spans of the log during which they were on it. A user's own call of a message takes the place of the roster's.
//!
//! Replies call each person, because those are read thread by thread.

use std::collections::BTreeSet;
use std::ops::RangeInclusive;

use papo_protocol::Timeline;
use papo_protocol::log::Index;

use super::calls::{HandleMention, Message};
use super::update::Conversation;
use super::{ALL, Call, List, Order, Row, Rows};

/// No user has such an id, because an id is the index of an entry.
const FIRST_ID: Index = 1 << 61;

/// A handle that calls more people gets a roster. That is more than a group has, whose messages call each member anyway.
const MAX_CALLED_SINGLY: usize = 32;

/// Whether a row of [`List::Notified`] is that of a roster.
pub(crate) const fn is_roster(id: Index) -> bool {
    id >= FIRST_ID
}

/// One user's time on a roster.
pub(crate) struct Enrolment {
    pub(crate) roster: Index,
    user: Index,
    spans: Vec<Row>,
}

impl Enrolment {
    pub(crate) fn load(rows: &dyn Rows, user: Index, roster: Index) -> Self {
        Self { roster, user, spans: rows.all(List::RosterSpans(user, roster)) }
    }

    /// The entries from the first to the last at which the user was on it.
    pub(crate) fn extent(&self) -> RangeInclusive<Index> {
        self.spans.first().map_or(1, |span| span.index)..=self.spans.last().map_or(0, |span| span.value)
    }

    fn covers(&self, entry: Index) -> bool {
        self.spans.iter().any(|span| (span.index..=span.value).contains(&entry))
    }

    /// Whether a message of somebody else calls the user through the roster.
    pub(crate) fn is_called_by(&self, rows: &dyn Rows, message: Index) -> bool {
        Call::find(rows, message, self.roster).mentioned_at.is_some_and(|at| self.covers(at))
            && rows.get(List::Notified(message), self.user).is_none()
    }
}

/// The people who were on a roster at an entry, ascending.
pub(crate) fn members_at(rows: &dyn Rows, roster: Index, entry: Index) -> Vec<Index> {
    let was_member = |row: &&Row| {
        (1..=entry).contains(&row.value) || Enrolment::load(rows, row.index, roster).covers(entry)
    };
    rows.all(List::Roster(roster)).iter().filter(was_member).map(|row| row.index).collect()
}

impl Conversation<'_> {
    fn roster_of(&self, handle: Index) -> Option<Index> {
        let Timeline::Channel(channel) = self.timeline else { return None };
        self.rows.get(List::RostersOfChannel(channel), handle)
    }

    /// The rosters that a message calls, each with the entry by which it does.
    fn called_rosters(&self, message: Index) -> Vec<(Index, Index)> {
        let rows =
            self.rows.take(List::Notified(message), FIRST_ID..=*ALL.end(), Order::Ascending, usize::MAX);
        rows.iter().map(|row| (row.index, Call::of(row.value).at(message))).collect()
    }

    /// How a message calls a user, be it by a call of their own or through a roster.
    pub(super) fn call_of(&self, message: Index, user: Index) -> Call {
        self.rows.get(List::Notified(message), user).map(Call::of).unwrap_or_else(|| {
            let mut rosters = self.called_rosters(message).into_iter();
            let found = rosters.find(|(roster, at)| Enrolment::load(self.rows, user, *roster).covers(*at));
            found.map(|(_, at)| Call::mention(at)).unwrap_or_default()
        })
    }

    /// Lets the entry `at` call a handle through its roster. Returns false if each person needs a call of their own.
    pub(super) fn call_roster(&mut self, message: Message, mention: &HandleMention, at: Index) -> bool {
        let Timeline::Channel(channel) = self.timeline else { return false };
        // Whoever is on two rosters must not be called twice.
        let has_called = self.called_rosters(message.index).iter().any(|(_, earlier)| *earlier != at);
        if mention.users.len() <= MAX_CALLED_SINGLY || message.thread.is_some() || at != self.at || has_called
        {
            return false;
        }
        let roster = self.roster_of(mention.handle).unwrap_or_else(|| {
            let last = self.rows.first(List::Rosters, ALL, Order::Descending);
            let roster = last.map_or(FIRST_ID, |last| last.index + 1);
            self.rows.put(List::Rosters, Row::new(roster, 0));
            self.rows.put(List::RostersOfChannel(channel), Row::new(mention.handle, roster));
            roster
        });
        self.update_roster(roster, channel, &mention.users);
        self.add_call(message, roster, Call::mention(at));
        true
    }

    /// Writes only who has come or gone since the handle was last mentioned.
    fn update_roster(&mut self, roster: Index, channel: Index, users: &[Index]) {
        let mut newcomers: BTreeSet<_> = users.iter().copied().collect();
        for Row { index: user, value: since, .. } in self.rows.all(List::Roster(roster)) {
            if since != 0 && !newcomers.remove(&user) {
                self.rows.put(List::Roster(roster), Row::new(user, 0));
                self.rows.put(List::RosterSpans(user, roster), Row::new(since, self.at - 1));
                self.rows.put(List::Rosters, Row::new(roster, self.at));
            }
        }
        for user in newcomers {
            self.rows.put(List::Roster(roster), Row::new(user, self.at));
            self.rows.put(List::RosterSpans(user, roster), Row::new(self.at, *ALL.end()));
            self.rows.put(List::RostersOfUser(user), Row::new(roster, channel));
        }
    }

    /// Prepares an edit, and returns the rosters whose calls stay. Those of the `affected` users become their own. So do those of
    /// all who are still called, if the edit takes the call from others on a roster.
    pub(super) fn keep_rosters(
        &mut self,
        message: Message,
        handles: &[HandleMention],
        mut affected: BTreeSet<Index>,
    ) -> Vec<Index> {
        let (called, mut kept) = (self.called_rosters(message.index), Vec::new());
        let Timeline::Channel(channel) = self.timeline else { return kept };
        if called.is_empty() {
            return kept;
        }
        for mention in handles {
            let roster = self.roster_of(mention.handle);
            let Some(&(roster, at)) = called.iter().find(|(it, _)| Some(*it) == roster) else { continue };
            self.update_roster(roster, channel, &mention.users);
            if self.rows.get(List::Rosters, roster).is_some_and(|last_loss| last_loss <= at) {
                kept.push(roster);
            }
        }
        if kept.len() < called.len() {
            affected.extend(handles.iter().flat_map(|mention| &mention.users));
        }
        for user in affected.into_iter().filter(|user| *user != message.author) {
            let call = self.call_of(message.index, user);
            if call != Call::find(self.rows, message.index, user) {
                self.add_call(message, user, call);
            }
        }
        kept
    }
}
