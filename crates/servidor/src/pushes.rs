//! Connects the core's schedule of notifications with the views, and with the thread that sends pushes.

use std::sync::mpsc;

use papo_chat::replica::Replica;
use papo_chat::{DueReminder, Live, Notification, Notifier, NotifierRead, NotifierReadDone, NotifierStep};
use papo_protocol::Availability;
use papo_protocol::clock::{Now, WallTime};
use papo_push::{Gone, Guard, Outcomes, PushSettings, Sender};
use papo_transport::Waker;

use crate::indexing::Indexing;

/// The pushes of a servidor on which they are turned on.
pub(crate) struct Pushes {
    notifier: Notifier,
    /// A new coordinator does not serve until it has applied all that its predecessor committed.
    is_serving: bool,
    done: mpsc::Receiver<Option<NotifierReadDone>>,
    done_from: mpsc::Sender<Option<NotifierReadDone>>,
    waker: Waker,
    /// Started by the first push, so a chat without subscriptions has no such thread.
    sender: Option<Sender>,
    guard: Guard,
    contact: Option<String>,
    outcomes: Outcomes,
}

impl Pushes {
    /// Returns `None` if push is off.
    pub(crate) fn new(
        settings: &PushSettings,
        now: WallTime,
        outcomes: Outcomes,
        waker: Waker,
    ) -> Option<Self> {
        let (done_from, done) = mpsc::channel();
        Some(Self {
            notifier: Notifier::new(settings.delay(), now),
            is_serving: false,
            done,
            done_from,
            waker,
            sender: None,
            guard: settings.guard()?,
            contact: settings.contact().map(str::to_owned),
            outcomes,
        })
    }

    pub(crate) fn set_availability(&mut self, availability: Availability) {
        self.is_serving = availability == Availability::Serving;
    }

    /// Notes that this servidor hears another one coordinate.
    pub(crate) fn follow(&mut self, now: Now, replica: &Replica) {
        self.notifier.follow(now.instant, replica.agreed_time(now));
    }

    /// Notes the reminders that have appeared by writes of this servidor.
    pub(crate) fn remind(&mut self, reminders: Vec<DueReminder>) {
        for reminder in reminders {
            self.notifier.remind(reminder);
        }
    }

    /// Continues the batch that is being read, or starts one.
    pub(crate) fn turn(&mut self, now: Now, replica: &Replica, live: &Live, indexing: &mut Indexing) {
        let (chat, time) = (replica.chat(), replica.agreed_time(now));
        // A batch is finished even after a resignation: the successor may count on it.
        if let Ok(done) = self.done.try_recv() {
            match self.notifier.resume(done, chat, live, now.instant, replica.wall_time(now)) {
                NotifierStep::Read(read) => self.read(read, indexing),
                NotifierStep::Send(notifications) if notifications.is_empty() => {}
                NotifierStep::Send(withheld) if chat.cluster.is_rehearsal() => {
                    tracing::info!(count = withheld.len(), "a rehearsal sends no pushes: see `papo promote`");
                }
                NotifierStep::Send(notifications) => self.send(notifications),
            }
        } else if self.is_serving
            && replica.coordinates()
            && let Some(read) = self.notifier.poll(chat, now.instant, time)
        {
            self.read(read, indexing);
        } else if let Some(read) = self.notifier.poll_reminders() {
            self.read(read, indexing);
        }
    }

    /// The subscriptions that push services have reported as ended since the last call.
    pub(crate) fn gone(&self) -> impl Iterator<Item = Gone> {
        self.sender.iter().flat_map(Sender::gone)
    }

    fn read(&self, read: NotifierRead, indexing: &mut Indexing) {
        let (done, waker) = (self.done_from.clone(), self.waker.clone());
        indexing.views().tables(
            move |tables| read.run(tables),
            move |found| {
                // The store reports its own faults.
                if done.send(found.ok()).is_ok() {
                    waker.wake();
                }
            },
        );
    }

    fn send(&mut self, notifications: Vec<Notification>) {
        if self.sender.is_none() {
            let started = Sender::start(self.guard.clone(), self.contact.clone(), self.outcomes.clone());
            self.sender =
                started.inspect_err(|error| tracing::error!(%error, "cannot start sending pushes")).ok();
        }
        if let Some(sender) = &self.sender {
            sender.send(notifications);
        }
    }
}
