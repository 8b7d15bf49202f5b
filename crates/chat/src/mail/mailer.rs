//! The coordinator's work on mail: it looks for people who have missed something, and sends the mails one by one.
//!
//! The mailer never learns what became of its reads and writes. Each can be repeated, so it asks again for what has not shown up in time.

mod queue;

use std::collections::BTreeMap;
use std::ops::Range;
use std::time::Duration;

use papo_protocol::Operation;
use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::clock::{Instant, WallTime, timestamp};
use papo_protocol::log::Index;
use papo_protocol::mail::operations::mail_note::MailEvent;
use papo_protocol::operation::NoteMail;
use papo_protocol::query::MailAttempt;

use self::queue::{Priority, Queue};
use super::MAIL_LIFETIME;
use super::unread::{Absentee, UnreadCall};
use crate::history::reads::lookup::first_since;
use crate::outbox::{MailId, MailKind};
use crate::views::Tables;
use crate::{ChatState, DueTime, Live, Mail, MailContent, invitations, mail};

/// The pause between two looks at the state.
const INTERVAL: Duration = Duration::from_millis(100);
/// After this time a read or a write counts as lost.
const PATIENCE: Duration = Duration::from_secs(15);
/// A new coordinator waits this long for the read markers of its predecessor.
const MARKER_TRANSFER: Duration = Duration::from_secs(2);
/// The longest pause after a failure of the server, and after one that concerns a single mail.
const SERVER_PAUSE: Duration = Duration::from_secs(30);
const MAIL_PAUSE: Duration = Duration::from_mins(30);
/// If this many mails in a row are put off, the server is throttling or refusing the chat, and not their recipients.
const DEFERRED_IN_A_ROW: usize = 5;
/// The server also has a problem if it has put a mail off for this long, and has taken no other.
const STALLED: Duration = Duration::from_mins(2);
/// So many mails may leave at once, whatever the pace.
const BURST: u32 = 10;
/// The most mails that one look at the state considers.
const MOST_CONSIDERED: usize = 1000;
/// How many people one read looks at, and how many writes one look at the mails makes.
const BATCH: usize = 50;

/// What the servidor does next.
#[derive(Debug)]
pub enum MailStep {
    /// Read the views, and pass the result to [`Mailer::resume`].
    Read(MailRead),
    /// Log this, in the name of that user if there is one.
    Write(Option<Index>, Operation),
    /// Hand this to the mail server, and pass the result to [`Mailer::finish`].
    Send(Box<Mail>),
}

/// Why a mail was not taken, with the words of the server or the network.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum MailFailure {
    /// The server is away, or refuses the chat. All mails wait.
    Server(String),
    /// The server may take this mail later.
    Deferred(String),
    /// The address does not exist, so the mail is given up.
    Rejected(String),
    /// The recipient may take this mail later, as with a full mailbox. That says nothing about the server.
    DeferredRecipient(String),
}

impl MailFailure {
    /// The words of the server or the network.
    pub fn text(&self) -> &str {
        let (Self::Server(text)
        | Self::Deferred(text)
        | Self::Rejected(text)
        | Self::DeferredRecipient(text)) = self;
        text
    }
}

/// A read for the thread that has the views.
#[derive(Debug)]
pub struct MailRead {
    people: Vec<Absentee>,
    /// The timestamps of the calls that have waited long enough, but not too long.
    written: Range<WallTime>,
    /// The mail whose content is read, unless this looks for people who need one.
    outgoing: Option<MailId>,
}

/// The result of a [`MailRead`].
#[derive(Debug)]
pub struct MailReadDone {
    calls: Vec<(Index, Vec<UnreadCall>)>,
    upto: Index,
    outgoing: Option<MailId>,
}

impl MailRead {
    /// Reads the views.
    pub fn run(self, tables: &dyn Tables) -> MailReadDone {
        let since = |time: WallTime| first_since(tables, time.as_micros());
        let upto = if self.outgoing.is_some() { tables.applied() } else { since(self.written.end) - 1 };
        let entries = since(self.written.start)..=upto;
        let calls =
            self.people.into_iter().map(|person| (person.user, person.calls(tables, &entries))).collect();
        MailReadDone { calls, upto, outgoing: self.outgoing }
    }
}

/// A wait that doubles with each failure.
#[derive(Clone, Copy, Debug, Default)]
struct Backoff {
    until: Instant,
    last: Duration,
}

impl Backoff {
    fn extend(&mut self, now: Instant, longest: Duration) {
        self.last = (2 * self.last).clamp(Duration::from_secs(1), longest);
        self.until = now + self.last;
    }
}

/// The schedule of mails. All wall times are the agreed time.
#[derive(Debug, Default)]
pub struct Mailer {
    /// How long a call stays unread before a mail.
    delay: Duration,
    next_poll: Instant,
    next_announcement: Instant,
    /// When the next people are looked at, and after which of them.
    next_search: Instant,
    searched: Index,
    /// For each person, the entry up to which nothing is worth a mail.
    checked: BTreeMap<Index, Index>,
    /// The mail whose content is being read, and when that is given up.
    reading: Option<(MailId, Instant)>,
    /// The mail that the server is getting.
    sending: Option<(MailId, MailAttempt)>,
    queue: Queue,
    /// The average time between two paced mails, and when a whole burst is allowed again.
    pace: Duration,
    rested_at: Instant,
    last_success: Option<Instant>,
    server: Backoff,
    /// How many mails were put off at their first attempt since the last success.
    deferred: usize,
}

impl Mailer {
    /// People get a mail about what is unread after `delay`.
    pub fn new(delay: Duration) -> Self {
        Self { delay, ..Self::default() }
    }

    /// Limits invitations and mails about unread messages to so many a minute. 0 means no limit, which is the default.
    pub fn set_pace(&mut self, per_minute: u32) {
        self.pace = Duration::from_mins(1).checked_div(per_minute).unwrap_or_default();
    }

    /// Call it instead of [`Mailer::poll`] while this servidor does not coordinate.
    pub fn rest(&mut self, live: &mut Live, instant: Instant) {
        self.next_search = instant + MARKER_TRANSFER;
        live.mail.problem = None;
    }

    /// Returns the steps that are due. Call it at least once a second.
    pub fn poll(
        &mut self,
        chat: &ChatState,
        live: &Live,
        instant: Instant,
        now: impl Into<DueTime>,
    ) -> Vec<MailStep> {
        let now = now.into();
        if let Some(step) = self.announce(chat, live, instant) {
            return vec![step];
        }
        if instant < self.next_poll || !live.mail.sends_mail(chat) {
            return Vec::new();
        }
        self.next_poll = instant + INTERVAL;
        self.queue.refresh(&chat.outbox.outgoing_mails, instant);
        self.reading.take_if(|(_, deadline)| *deadline <= instant);
        let mut steps: Vec<_> = self.search(chat, live, instant, now).into_iter().collect();
        for _ in 0..MOST_CONSIDERED {
            if self.sending.is_some() || self.reading.is_some() || steps.len() >= BATCH {
                break;
            }
            let Some(id) = self.next_mail(instant) else { break };
            steps.extend(self.advance(id, chat, live, instant, now));
        }
        steps
    }

    /// Whatever holds back the first mail also holds back all that follow.
    fn next_mail(&self, instant: Instant) -> Option<MailId> {
        let (priority, id) = self.queue.first()?;
        let is_paused = priority != Priority::Urgent && instant < self.server.until;
        let is_early = priority.is_paced() && instant + self.pace * (BURST - 1) < self.rested_at;
        (!is_paused && !is_early).then_some(id)
    }

    /// Tells the log whether mail is on, which applying must know for alerts.
    fn announce(&mut self, chat: &ChatState, live: &Live, instant: Instant) -> Option<MailStep> {
        let is_on = live.mail.sends_mail(chat);
        if is_on == chat.outbox.is_on || instant < self.next_announcement {
            return None;
        }
        self.next_announcement = instant + PATIENCE;
        let event = if is_on { MailEvent::TurnedOn } else { MailEvent::TurnedOff };
        Some(MailStep::Write(None, NoteMail::new(event, Vec::new()).into()))
    }

    /// Goes on through the people who could get a mail about unread messages.
    fn search(&mut self, chat: &ChatState, live: &Live, instant: Instant, now: DueTime) -> Option<MailStep> {
        if instant < self.next_search {
            return None;
        }
        let checked = |user| self.checked.get(&user).copied().unwrap_or(0);
        let users = chat.accounts.addressees_after(self.searched).filter(|&user| {
            checked(user) < chat.last_applied()
                && mail::wants_unread_mail(chat, user)
                && !mail::is_awaited(chat, user)
                && !mail::is_resting(chat, user, now.wall)
        });
        let mut people: Vec<_> = users.take(BATCH).map(|user| Absentee::new(chat, live, user)).collect();
        for person in &mut people {
            person.after = person.after.max(checked(person.user));
        }
        self.searched = people.get(BATCH - 1).map_or(0, |last| last.user);
        if people.is_empty() {
            self.pause_search(instant);
            return None;
        }
        self.next_search = instant + PATIENCE;
        Some(MailStep::Read(MailRead { people, written: self.due_timestamps(chat, now), outgoing: None }))
    }

    /// What was written while a jump of the clock was doubted is younger than its timestamp says.
    fn due_timestamps(&self, chat: &ChatState, now: DueTime) -> Range<WallTime> {
        let older_than = |age: Duration| {
            let age = i64::try_from(age.as_nanos()).unwrap_or(i64::MAX);
            chat.timekeeping.timestamp_before(now.certain_timestamp().shifted(-age))
        };
        older_than(self.delay.saturating_add(MAIL_LIFETIME))..older_than(self.delay)
    }

    fn pause_search(&mut self, instant: Instant) {
        let between_rounds = (self.delay / 10).clamp(INTERVAL, Duration::from_mins(1));
        self.next_search = instant + if self.searched == 0 { between_rounds } else { Duration::ZERO };
    }

    /// The next step of one mail.
    fn advance(
        &mut self,
        id: MailId,
        chat: &ChatState,
        live: &Live,
        instant: Instant,
        now: DueTime,
    ) -> Option<MailStep> {
        let Some(outgoing) = chat.outbox.outgoing_mails.get(&id) else {
            self.queue.remove(id);
            return None;
        };
        let progress = self.queue.postpone(id, instant + PATIENCE)?;
        if let Some(outcome) = progress.outcome {
            return Some(self.strike_off(id, outcome, instant));
        }
        // A wrong clock would discard the mail for its age, or for that of its link.
        if now.has_stepped_since(id.entry) {
            return None;
        }
        if outgoing.time.plus(MAIL_LIFETIME) <= now.certain {
            return self.send(id, None, chat, instant);
        }
        if mail::lacks_note(chat, id, outgoing) {
            self.queue.postpone(id, instant);
            if instant < progress.noting_until {
                return None;
            }
            self.queue.update(id, |progress| progress.noting_until = instant + PATIENCE);
            let note = invitations::note_for_mail(chat, id);
            return Some(MailStep::Write(
                (outgoing.author != OPERATOR).then_some(outgoing.author),
                note.into(),
            ));
        }
        // A mail that has waited into somebody's evening is discarded, and the search finds them again in the morning.
        if outgoing.kind == MailKind::Unread && !mail::is_resting(chat, id.user, now.wall) {
            self.reading = Some((id, instant + PATIENCE));
            let people = vec![Absentee::new(chat, live, id.user)];
            return Some(MailStep::Read(MailRead {
                people,
                written: self.due_timestamps(chat, now),
                outgoing: Some(id),
            }));
        }
        self.send(id, mail::content_of(chat, id, outgoing, now.wall), chat, instant)
    }

    /// Sends a mail, or discards it if it has nothing to say.
    fn send(
        &mut self,
        id: MailId,
        content: Option<MailContent>,
        chat: &ChatState,
        instant: Instant,
    ) -> Option<MailStep> {
        let outgoing = chat.outbox.outgoing_mails.get(&id)?;
        let Some(mail) = content.and_then(|content| mail::mail(chat, id, outgoing, content)) else {
            return Some(self.strike_off(id, MailEvent::Discarded, instant));
        };
        let test = outgoing.kind == MailKind::Test;
        let is_shown = test || matches!(mail.content, MailContent::Invitation { .. });
        let attempt = MailAttempt {
            index: id.entry,
            email: is_shown.then(|| mail.to.clone()),
            test,
            ..MailAttempt::default()
        };
        self.sending = Some((id, attempt));
        if Priority::of(outgoing.kind).is_paced() {
            self.rested_at = self.rested_at.max(instant) + self.pace;
        }
        Some(MailStep::Send(Box::new(mail)))
    }

    fn strike_off(&mut self, id: MailId, event: MailEvent, instant: Instant) -> MailStep {
        self.queue.postpone(id, instant + PATIENCE);
        MailStep::Write(None, NoteMail { entry: id.entry, ..NoteMail::new(event, vec![id.user]) }.into())
    }

    /// Goes on after a read.
    pub fn resume(
        &mut self,
        mut done: MailReadDone,
        chat: &ChatState,
        live: &Live,
        instant: Instant,
    ) -> Option<MailStep> {
        if let Some(id) = done.outgoing {
            self.reading.take_if(|(reading, _)| *reading == id)?;
            self.next_poll = instant;
            let content =
                done.calls.pop().and_then(|(user, calls)| mail::unread_content(chat, live, user, calls));
            return self.send(id, content, chat, instant);
        }
        self.pause_search(instant);
        let mut missing = Vec::new();
        for (user, calls) in done.calls {
            if mail::unread_content(chat, live, user, calls).is_some() {
                missing.push(user);
            } else {
                self.checked.insert(user, done.upto);
            }
        }
        (!missing.is_empty()).then(|| MailStep::Write(None, NoteMail::new(MailEvent::Unread, missing).into()))
    }

    /// Goes on after an attempt to send. Call it also after a resignation: its write spares somebody a second mail.
    pub fn finish(
        &mut self,
        result: Result<(), MailFailure>,
        live: &mut Live,
        instant: Instant,
        now: WallTime,
    ) -> Option<MailStep> {
        let (id, attempt) = self.sending.take()?;
        self.next_poll = instant;
        let outcome = match result {
            Err(MailFailure::Rejected(_)) => Some(MailEvent::Refused),
            Ok(()) => Some(MailEvent::Sent),
            // Whoever asks for a test wants its result now, and no mail on another day.
            Err(_) => attempt.test.then_some(MailEvent::Sent),
        };
        match &result {
            Ok(()) => {
                self.server = Backoff::default();
                self.deferred = 0;
                self.last_success = Some(instant);
            }
            Err(MailFailure::Server(error)) => {
                self.server.extend(instant, SERVER_PAUSE);
                self.queue.update(id, |progress| {
                    progress.priority = progress.priority.min(Priority::UrgentAgain);
                    // Another mail comes first after the pause, in case this one is the cause.
                    progress.wait.until = self.server.until + Duration::from_secs(1);
                });
                live.mail.problem = Some(error.clone());
            }
            Err(MailFailure::Deferred(error)) => {
                self.defer(id, instant);
                if self.count_deferral(id, instant) {
                    live.mail.problem = Some(error.clone());
                }
            }
            Err(MailFailure::DeferredRecipient(_)) => self.defer(id, instant),
            Err(MailFailure::Rejected(_)) => {}
        }
        let error = result.err().map(|failure| failure.text().to_owned());
        live.mail.note(MailAttempt { timestamp: timestamp::format(now), error, ..attempt });
        self.queue.update(id, |progress| progress.outcome = outcome);
        Some(self.strike_off(id, outcome?, instant))
    }

    fn defer(&mut self, id: MailId, instant: Instant) {
        self.queue.update(id, |progress| {
            progress.priority =
                if progress.priority.is_paced() { Priority::Deferred } else { Priority::UrgentAgain };
            progress.wait.extend(instant, MAIL_PAUSE);
        });
    }

    /// Returns whether the deferrals so far show a problem of the server.
    fn count_deferral(&mut self, id: MailId, instant: Instant) -> bool {
        if let Some(since) = self.queue.get(id).and_then(|progress| progress.deferred_at) {
            return since + STALLED <= instant && self.last_success < Some(since);
        }
        self.queue.update(id, |progress| progress.deferred_at = Some(instant));
        self.deferred += 1;
        let is_throttled = self.deferred >= DEFERRED_IN_A_ROW;
        if is_throttled {
            self.server.extend(instant, SERVER_PAUSE);
        }
        is_throttled
    }
}
