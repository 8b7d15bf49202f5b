//! Marks what a person has read, and reports what they have not.

use std::collections::{BTreeMap, BTreeSet};
use std::time::{Duration, Instant};

use papo_client::ConversationName;
use papo_client::query::{MarkRead, UnreadCounts};
use papo_protocol::wire::topic::key_of;

use super::holds::Holds;
use super::messages::{conversation, keys};
use super::pending::Pending;
use super::{Chat, Controller, Notice};
use crate::language::say;

/// The shortest time between two sendings of markers.
const PAUSE: Duration = Duration::from_secs(1);

/// A conversation, or one of its threads.
pub(super) type Place = (ConversationName, Option<u64>);

/// How far the user has read in this run.
#[derive(Debug, Default)]
pub(super) struct Markers {
    upto: BTreeMap<Place, u64>,
    unsent: BTreeSet<Place>,
    sent_at: Option<Instant>,
    pub(super) holds: Holds,
    /// Whether the login has a token that only reads.
    are_refused: bool,
}

pub(super) fn marker((of, thread): &Place, upto: u64) -> MarkRead {
    let (channel, with) = keys(of);
    MarkRead { channel, with, thread: *thread, upto }
}

impl<C: Chat> Controller<C> {
    /// Notes that a message was shown. Only a person reads: a script marks nothing by itself.
    pub(super) fn mark(&mut self, of: &ConversationName, thread: Option<u64>, index: u64) {
        let is_attended = self.is_attended();
        let Some(me) = self.me.as_mut().filter(|me| is_attended && !me.markers.are_refused) else { return };
        let place = (of.clone(), thread);
        let upto = me.markers.upto.entry(place.clone()).or_default();
        if *upto < index {
            *upto = index;
            me.markers.unsent.insert(place);
        }
    }

    /// Marks what was shown of a conversation while it was not the current one.
    pub(super) fn mark_shown(&mut self, of: &ConversationName) {
        let shown: Vec<_> = self.known.seen.shown_in(of).map(|seen| (seen.thread, seen.index)).collect();
        shown.into_iter().for_each(|(thread, index)| self.mark(of, thread, index));
    }

    /// Sends the new markers at once, except those that are held back.
    pub(crate) fn send_markers(&mut self) {
        let Some(me) = self.me.as_ref().filter(|_| !self.is_lost()) else { return };
        let unsent = me.markers.unsent.iter().map(|place| (place.clone(), me.markers.upto[place]));
        let (held, free): (Vec<_>, Vec<_>) = unsent.partition(|(place, upto)| self.is_held(place, *upto));
        if !held.is_empty() {
            self.ask_for_holds();
        }
        if let Some(me) = self.me.as_mut().filter(|_| !free.is_empty()) {
            me.markers.sent_at = Some(self.now);
            me.markers.unsent = held.into_iter().map(|(place, _)| place).collect();
        }
        for (place, upto) in free {
            self.ask(Pending::Marker(place, upto));
        }
    }

    /// Asks what is unread after a login, and sends markers from then on. In this order, a mention among many missed messages
    /// is still reported.
    pub(super) fn tick_markers(&mut self) {
        let is_asking = self.pending.values().any(|pending| matches!(pending, Pending::UnreadAtLogin));
        let Some(me) = self.me.as_mut().filter(|me| !is_asking && !me.catching_up) else { return };
        if !std::mem::replace(&mut me.knows_unread, true) {
            self.ask(Pending::UnreadAtLogin);
        } else if me.markers.sent_at.is_none_or(|sent| self.now >= sent + PAUSE) {
            self.send_markers();
        }
    }

    /// Called when a refusal shows that the token only reads. The markers so far must not lower the unread counts.
    pub(super) fn only_read(&mut self) {
        let Some(me) = self.me.as_mut().filter(|me| !me.markers.are_refused) else { return };
        me.markers = Markers { are_refused: true, ..Markers::default() };
        self.notices.push(Notice::Remark(say!(
            "este token só serve para ler: nada é enviado nem marcado como lido, e só chegam mensagens dos canais que você já segue",
            "this token only reads: nothing is sent or marked as read, and messages arrive only from channels that you already follow"
        )));
    }

    pub(super) fn only_reads(&self) -> bool {
        self.me.as_ref().is_some_and(|me| me.markers.are_refused)
    }

    /// Whether a marker is unanswered.
    pub(super) fn is_marking(&self) -> bool {
        self.pending.values().any(|pending| matches!(pending, Pending::Marker(..)))
    }

    /// Corrects the counts by the sent markers that the servidor lacks: they are on their way, or a crash has lost them.
    pub(super) fn learn_unread(&mut self, counts: &mut UnreadCounts) {
        let Some(me) = &mut self.me else { return };
        for counts in &mut counts.conversations {
            let Some(of) = conversation(counts.channel.as_ref(), counts.with.as_ref()) else { continue };
            if let Some(channel) = &counts.channel {
                self.known.titles.set(channel, counts.title.as_deref());
            }
            let place = (of.clone(), None);
            let sent = me.markers.upto.get(&place).filter(|_| !me.markers.unsent.contains(&place));
            if let Some(upto) = sent.filter(|upto| **upto > counts.upto && **upto >= counts.marked) {
                if *upto >= counts.last && counts.late.iter().all(|late| late.at <= *upto) {
                    (counts.unread, counts.mentions, counts.upto) = (0, 0, *upto);
                }
                me.markers.unsent.insert(place);
            }
            for thread in &counts.threads {
                self.known.seen.refer_to(thread.thread, &of, None);
                let place = (of.clone(), Some(thread.thread));
                if me.markers.upto.contains_key(&place) {
                    me.markers.unsent.insert(place);
                }
            }
        }
    }

    /// Marks a whole conversation as read, with its threads. `counts` reflect the log up to `upto`.
    pub(super) fn mark_all(
        &mut self,
        wanted: &ConversationName,
        or_user: bool,
        counts: &UnreadCounts,
        upto: u64,
    ) -> Result<(), String> {
        let find = |wanted: &ConversationName| {
            counts.conversations.iter().find_map(|counts| {
                let of = conversation(counts.channel.as_ref(), counts.with.as_ref())?;
                let title = counts.title.clone().map(ConversationName::Channel);
                let is_it = [&of].into_iter().chain(&title).any(|name| key_of(name) == key_of(wanted));
                is_it.then_some((of, &counts.threads))
            })
        };
        let name = wanted.name();
        let user = || find(&ConversationName::User(name.to_owned())).filter(|_| or_user);
        let (of, threads) = find(wanted).or_else(user).ok_or_else(|| {
            say!("{name} não é uma das suas conversas.", "{name} is not one of your conversations.")
        })?;
        for thread in threads {
            self.ask(Pending::Marker((of.clone(), Some(thread.thread)), upto));
        }
        self.request(Pending::Query(marker(&(of, None), upto).into()));
        Ok(())
    }
}

impl Markers {
    /// Sends a marker again with the next ones.
    pub(super) fn retry(&mut self, place: Place, upto: u64) {
        let known = self.upto.entry(place.clone()).or_default();
        *known = upto.max(*known);
        self.unsent.insert(place);
    }
}
