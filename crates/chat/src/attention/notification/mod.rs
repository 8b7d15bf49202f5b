//! Who is notified of a message by Web Push, and when.
//!
//! The coordinator follows the log with a cursor, some seconds behind its end, so the log is the only queue. Each batch of
//! entries takes two reads of the views: one finds the messages, and one whether those whom they concern have read them.
//!
//! Other servidores only note when they last heard a coordinator. A successor starts shortly before that moment, so a few
//! pushes come twice. Browsers recognise them by their index.
//!
//! A reminder is pushed at once, by the servidor that submitted its entry. A successor may apply that entry as the coordinator,
//! but does not push it again.

pub(crate) mod read;
mod requested;
mod rules;

use std::sync::Arc;
use std::time::Duration;

use papo_protocol::Subscription;
use papo_protocol::clock::{Instant, WallTime};
use papo_protocol::log::Index;

use self::read::{Found, Progress, Read};
use crate::{ChatState, Live};

pub(crate) use self::read::{DueReminder, NotifierRead, NotifierReadDone};

/// A successor repeats what was due this long before it last heard its predecessor: that may still have been on its way.
const OVERLAP: Duration = Duration::from_secs(5);
/// A successor waits this long after it last heard its predecessor, which logs its read markers once it has resigned.
const MARKER_TRANSFER: Duration = Duration::from_secs(2);
/// A message that is overdue by more is not pushed. This ends a backlog, and limits the repeats after a partition.
const MAX_LATENESS: Duration = Duration::from_mins(5);
/// The pause between two batches. A burst within one batch rings once.
const INTERVAL: Duration = Duration::from_millis(250);
/// The pause after a full batch, which leaves the views to the clients.
const BACKLOG_INTERVAL: Duration = Duration::from_millis(50);

/// The conversation of a notification, as its receiver sees it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Route {
    /// The first name of a channel or group.
    Channel(String),
    /// The other person.
    Private(String),
    /// The message of a reminder, wherever it is.
    Reminder {
        /// Its index.
        message: Index,
        /// Its [link](papo_protocol::Record::link).
        link: String,
    },
    /// A message to which an edit has added a mention, or of which its author notifies anyway. It may be far from the end of its conversation.
    LateMention {
        /// Its index.
        message: Index,
        /// Its [link](papo_protocol::Record::link).
        link: String,
    },
    /// None: the receiver has asked for a test.
    Test,
    /// None that these browsers may learn of, because their sessions have expired. The notification has no title and no text.
    SignIn,
}

/// What one person is told.
#[derive(Clone, Debug)]
pub struct Notification {
    /// The id of the receiver.
    pub user: Index,
    /// The name of their account.
    pub receiver: String,
    /// Their browsers.
    pub subscriptions: Vec<Subscription>,
    /// The conversation.
    pub route: Route,
    /// The root of the thread, if the message is a reply.
    pub thread: Option<Index>,
    /// The entry that calls: the message, or a later one about it.
    pub index: Index,
    /// Who wrote it, and where.
    pub title: String,
    /// Its present text, as it was typed.
    pub text: Arc<str>,
}

impl Notification {
    fn without_content(
        user: Index,
        receiver: &str,
        subscriptions: Vec<Subscription>,
        route: Route,
        index: Index,
    ) -> Self {
        let receiver = receiver.to_owned();
        Self {
            user,
            receiver,
            subscriptions,
            route,
            thread: None,
            index,
            title: String::new(),
            text: "".into(),
        }
    }
}

/// What follows a read.
#[derive(Debug)]
pub enum NotifierStep {
    /// Another read.
    Read(NotifierRead),
    /// Push these, which may be none.
    Send(Vec<Notification>),
}

/// The schedule of pushes. All wall times are the agreed time.
#[derive(Clone, Debug)]
pub struct Notifier {
    delay: Duration,
    /// Entries up to this one are dealt with.
    cursor: Index,
    /// Entries that were written earlier are not this servidor's to push.
    since: WallTime,
    /// `None` while a batch is being read.
    next_batch: Option<Instant>,
    reminders: Vec<DueReminder>,
    /// The time of the next batch of messages, while reminders are being read. They must not put it off.
    postponed: Option<Instant>,
    /// The pushes that people have asked for in the batch that is being read.
    requested: Vec<Notification>,
}

impl Notifier {
    /// A message is pushed if it is unread after `delay`. What was due well before `now` is history.
    pub fn new(delay: Duration, now: WallTime) -> Self {
        Self {
            delay,
            cursor: 0,
            since: before(now, delay + OVERLAP),
            next_batch: Some(Instant::ZERO),
            reminders: Vec::new(),
            postponed: None,
            requested: Vec::new(),
        }
    }

    /// Notes that another servidor coordinates, and so sends what is due now.
    pub fn follow(&mut self, instant: Instant, now: WallTime) {
        self.since = before(now, self.delay + OVERLAP);
        self.next_batch = self.next_batch.map(|_| instant + MARKER_TRANSFER);
    }

    /// Notes a reminder that has appeared by a write of this servidor.
    pub fn remind(&mut self, reminder: DueReminder) {
        self.reminders.push(reminder);
    }

    /// Starts a batch of reminders, if any wait. Call it after [`Notifier::poll`], also after a resignation: no successor pushes them.
    pub fn poll_reminders(&mut self) -> Option<NotifierRead> {
        self.postponed = Some(self.next_batch.take_if(|_| !self.reminders.is_empty())?);
        let progress = Progress { upto: self.cursor, has_more: false };
        Some(NotifierRead(Read::Reminders { progress, reminders: self.reminders.clone() }))
    }

    /// Starts a batch, if one is due. Only a coordinator calls this, and passes the result to [`Notifier::resume`].
    pub fn poll(&mut self, chat: &ChatState, instant: Instant, now: WallTime) -> Option<NotifierRead> {
        if self.cursor >= chat.last_applied() || self.next_batch.is_none_or(|next| instant < next) {
            return None;
        }
        if chat.credentials.subscribers().next().is_none() {
            self.cursor = chat.last_applied();
            return None;
        }
        self.next_batch = None;
        // The upper limit matters after the clock was set back.
        self.since =
            self.since.clamp(before(now, self.delay + MAX_LATENESS), before(now, self.delay + OVERLAP));
        // An entry from the future is due at once: after the clock was set back, it would hold up all later ones.
        let early = before(now, self.delay).shifted(1)..now.plus(OVERLAP);
        Some(NotifierRead(Read::Messages { after: self.cursor, since: self.since, early }))
    }

    /// Continues a batch. `done` is `None` if the read failed; then a batch of messages is repeated.
    pub fn resume(
        &mut self,
        done: Option<NotifierReadDone>,
        chat: &ChatState,
        live: &Live,
        instant: Instant,
        now: WallTime,
    ) -> NotifierStep {
        let (progress, notifications) = match done.map(|done| (done.progress, done.found)) {
            None => {
                // Reminders have no pause between attempts, so they get only one.
                if self.postponed.take().is_some() {
                    self.reminders.clear();
                }
                self.requested.clear();
                self.next_batch = Some(instant + INTERVAL);
                return NotifierStep::Send(Vec::new());
            }
            Some((progress, Found::Messages(messages, requested))) => {
                self.requested = requested.iter().filter_map(|it| it.notification(chat, now)).collect();
                let candidates = rules::candidates(chat, live, &messages, now);
                if !candidates.is_empty() {
                    return NotifierStep::Read(NotifierRead(Read::Unread { progress, candidates }));
                }
                (progress, Vec::new())
            }
            Some((progress, Found::Reminders(messages))) => {
                let reminders = self.reminders.drain(..messages.len()).zip(messages);
                (
                    progress,
                    reminders
                        .filter_map(|(due, message)| rules::reminder(chat, due, &message?, now))
                        .collect(),
                )
            }
            Some((progress, Found::Unread(unread))) => {
                (progress, rules::notifications(chat, live, unread, now))
            }
        };
        self.cursor = progress.upto;
        let pause = if progress.has_more { BACKLOG_INTERVAL } else { INTERVAL };
        self.next_batch = self.postponed.take().or(Some(instant + pause));
        let all = notifications.into_iter().chain(self.requested.drain(..));
        NotifierStep::Send(all.flat_map(|notification| withhold_content(notification, now)).collect())
    }
}

/// Gives the browsers whose sessions have expired a notification of their own, which tells nothing.
fn withhold_content(mut notification: Notification, now: WallTime) -> impl Iterator<Item = Notification> {
    let has_content = notification.route != Route::Test;
    let expired =
        notification.subscriptions.extract_if(.., |it| has_content && it.reads_until <= now).collect();
    let sign_in = Notification::without_content(
        notification.user,
        &notification.receiver,
        expired,
        Route::SignIn,
        notification.index,
    );
    [notification, sign_in].into_iter().filter(|it| !it.subscriptions.is_empty())
}

fn before(time: WallTime, span: Duration) -> WallTime {
    time.shifted(-i64::try_from(span.as_nanos()).unwrap_or(i64::MAX))
}
