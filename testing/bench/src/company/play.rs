//! What all pages of one play share: its phase, the way to a gateway, and the counts.

use std::cell::{Cell, RefCell};
use std::collections::{BTreeMap, BTreeSet};

use hdrhistogram::Histogram;
use tokio::time::Instant;

use super::event::Event;
use super::figures::Work;
use super::ledger::{Ledger, Screen};
use super::release::Release;
use super::staff::{Conversation, EVERYBODY, Staff, is_private};
use super::timings::Timings;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Phase {
    Opening,
    Busy,
    /// People also write more, until enough messages are timed.
    Talking,
    /// The first gateway is dead, and people go on.
    Outage,
    /// The last messages are on their way.
    Ending,
    /// Some pages are reloaded, while nothing else happens.
    Reloading,
}

/// The deliveries whose times are reported together.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Deliveries {
    Usual,
    ToEverybody,
    InPrivateChannels,
    DuringOutage,
}

pub(super) struct Play {
    pub(super) staff: Staff,
    pub(super) release: Release,
    /// The number of open pages.
    pub(super) pages: usize,
    pub(super) gateways: [u16; 2],
    pub(super) phase: Cell<Phase>,
    pub(super) tally: RefCell<Tally>,
}

#[derive(Default)]
pub(super) struct Tally {
    pub(super) ledger: Ledger,
    /// When people began to work.
    pub(super) began: Option<Instant>,
    pub(super) timings: BTreeMap<Deliveries, Timings>,
    pub(super) work: BTreeMap<Work, Histogram<u64>>,
    /// The bytes that the page of each person has received while people were busy.
    pub(super) received: BTreeMap<usize, usize>,
    /// The bytes that the reloaded pages have sent and received until they were back.
    pub(super) of_reloads: usize,
    /// The people whose pages have yet to catch up, and to get their unread counts and all answers.
    pub(super) awaited: BTreeSet<usize>,
    /// The people whose pages have yet to notice that their gateway is dead.
    pub(super) stranded: BTreeSet<usize>,
    /// Requests that had no answer in time, and were repeated.
    pub(super) failed: u64,
    /// Connections that a living gateway has ended or refused.
    pub(super) dropped: u64,
    /// The first thing that must not happen.
    pub(super) failure: Option<String>,
}

impl Play {
    /// Whether people act.
    pub(super) fn is_on(&self) -> bool {
        matches!(self.phase.get(), Phase::Busy | Phase::Talking | Phase::Outage)
    }

    /// Stands in for a load balancer that notices a dead gateway at once.
    pub(super) fn gateway_for(&self, person: usize) -> u16 {
        if self.phase.get() < Phase::Outage {
            return self.first_gateway_of(person);
        }
        self.tally.borrow_mut().stranded.remove(&person);
        self.gateways[1]
    }

    /// The author of the messages to everybody is at the one that survives. Otherwise their times would include a reconnection.
    pub(super) const fn first_gateway_of(&self, person: usize) -> u16 {
        self.gateways[(1 + person + person / 10) % 2]
    }

    pub(super) fn disconnected(&self, person: usize, is_intended: bool) {
        let mut tally = self.tally.borrow_mut();
        if !is_intended && !tally.stranded.contains(&person) {
            tally.dropped += 1;
            tally.awaited.insert(person);
        }
    }

    pub(super) fn note_back(&self, person: usize) {
        let mut tally = self.tally.borrow_mut();
        if !tally.stranded.contains(&person) {
            tally.awaited.remove(&person);
        }
    }

    /// Returns the number of a new message.
    pub(super) fn send(&self, to: Conversation) -> usize {
        self.tally.borrow_mut().ledger.send(self.staff.screens(to))
    }

    /// Notes a delivery. Its time counts if the page had caught up when the message was sent.
    pub(super) fn receive(
        &self,
        screen: &mut Screen,
        event: &Event<'_>,
        conversation: Conversation,
        caught_up: Option<Instant>,
    ) {
        let Some(number) = event.message_number() else { return };
        let received = self.tally.borrow_mut().ledger.receive(screen, number, (conversation, event.index));
        let kind = match conversation {
            _ if self.phase.get() >= Phase::Outage => Deliveries::DuringOutage,
            Conversation::Channel(EVERYBODY) => Deliveries::ToEverybody,
            Conversation::Channel(number) if is_private(number) => Deliveries::InPrivateChannels,
            _ => Deliveries::Usual,
        };
        match received {
            Ok(Some(took)) if caught_up.is_some_and(|since| since.elapsed() >= took) => {
                let mut tally = self.tally.borrow_mut();
                let sent = tally.began.map(|began| began.elapsed().saturating_sub(took)).unwrap_or_default();
                tally.timings.entry(kind).or_default().add(event.index, event.reply_to.is_some(), sent, took);
            }
            Ok(_) => {}
            Err(fault) => self.fail(format!("message {} {fault}", event.index)),
        }
    }

    pub(super) fn fail(&self, why: String) {
        self.tally.borrow_mut().failure.get_or_insert(why);
    }
}
