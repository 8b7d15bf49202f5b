//! Holds an automatic marker back if it would clear a call that was never printed, or what the user has marked as unread.
//!
//! Everything that arrives is printed. So holds are read at the login, and after that only while a marker waits.

use std::time::Duration;

use papo_client::query::{Activity, CallKind, Limit, ListPage, PAGE_ITEMS, UnreadCounts};

use super::markers::Place;
use super::messages::conversation;
use super::pending::Pending;
use super::team::{AFTER_SIGNAL, Refresh};
use super::{Chat, Controller};

/// How often the holds are read while a marker waits. The user may read on another device.
const RECHECK: Duration = Duration::from_secs(10);

#[derive(Debug, Default)]
pub(super) struct Holds {
    /// `None` while they are unknown. Then all markers wait.
    known: Option<Vec<Hold>>,
    refresh: Refresh,
}

#[derive(Debug)]
struct Hold {
    place: Place,
    /// A marker that reaches this index clears it.
    at: u64,
    /// The message that must be printed first; `None` for a mark, which only a command clears.
    message: Option<u64>,
}

/// The unread calls, which are read page by page.
#[derive(Debug, Default)]
pub(super) struct HoldsQuery {
    before: Option<u64>,
    found: Vec<Hold>,
}

impl HoldsQuery {
    pub(super) fn query(&self) -> Activity {
        Activity { before: self.before, limit: Limit::new(PAGE_ITEMS), unread: true }
    }
}

impl<C: Chat> Controller<C> {
    /// Whether this marker must wait.
    pub(super) fn is_held(&self, place: &Place, upto: u64) -> bool {
        let is_printed = |index| self.known.seen.get(index).is_some_and(|seen| seen.is_shown);
        let holds =
            |hold: &Hold| hold.place == *place && hold.at <= upto && !hold.message.is_some_and(is_printed);
        let known = self.me.as_ref().and_then(|me| me.markers.holds.known.as_ref());
        self.interactive && known.is_none_or(|known| known.iter().any(holds))
    }

    /// Called while a marker waits.
    pub(super) fn ask_for_holds(&mut self) {
        let can_ask = self.is_attended() && !self.pending.values().any(Pending::reads_holds);
        if let Some(me) = self.me.as_mut().filter(|_| can_ask)
            && me.markers.holds.refresh.take(self.now)
        {
            me.markers.holds.refresh.by(self.now + RECHECK);
            self.ask(Pending::Marks);
        }
    }

    /// Called when the user may have marked something on another device.
    pub(super) fn forget_holds(&mut self) {
        self.pending.retain(|_, pending| !pending.reads_holds());
        if let Some(me) = &mut self.me {
            me.markers.holds = Holds { known: None, refresh: Refresh::At(self.now + AFTER_SIGNAL) };
        }
    }

    /// Takes the marks from the counts, and asks for the calls, since the counts list only the newest.
    pub(super) fn learn_marks(&mut self, counts: &UnreadCounts) {
        let mut reading = HoldsQuery::default();
        for counts in &counts.conversations {
            let Some(of) = conversation(counts.channel.as_ref(), counts.with.as_ref()) else { continue };
            let threads = counts.threads.iter().map(|thread| (Some(thread.thread), thread.marked));
            let marks = threads.chain([(None, counts.marked)]).filter(|(_, at)| *at > 0);
            reading.found.extend(marks.map(|(thread, at)| Hold {
                place: (of.clone(), thread),
                at,
                message: None,
            }));
        }
        let is_unread = counts.conversations.iter().any(|it| it.unread > 0 || !it.threads.is_empty());
        self.read_holds(reading, is_unread && self.interactive);
    }

    pub(super) fn learn_calls(&mut self, mut reading: HoldsQuery, page: &ListPage) {
        for call in &page.messages {
            let Some(of) = conversation(call.channel.as_ref(), call.with.as_ref()) else { continue };
            let message = &call.message;
            // A message is listed once, so its reminder may hide an unread mention.
            let at = if call.call == Some(CallKind::Reminder) { message.index } else { call.at };
            for thread in [message.reply_to].into_iter().chain(message.also_to_channel.then_some(None)) {
                reading.found.push(Hold { place: (of.clone(), thread), at, message: Some(message.index) });
            }
        }
        self.read_holds(HoldsQuery { before: page.next, ..reading }, page.next.is_some());
    }

    fn read_holds(&mut self, reading: HoldsQuery, has_more: bool) {
        if has_more {
            self.ask(Pending::Calls(reading));
        } else if let Some(me) = &mut self.me {
            me.markers.holds = Holds { known: Some(reading.found), refresh: Refresh::At(self.now + RECHECK) };
        }
    }
}
