//! The coordinator's work on mail: it looks for people who have missed something, and sends the letters one by one.
//!
//! The mailer never learns what became of its reads and writes. Each can be repeated, so it asks again for what has not shown up in time.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use super::content::{Mail, MailContent};
use super::health::MailAttempt;
use super::operations::mail_note::{MailEvent, NoteMail};
use super::unread::{Absentee, UnreadCall};
use super::{LETTER_LIFETIME, LetterId, LetterKind};
use crate::chat::accounts::roles::OPERATOR;
use crate::chat::messages::reads::lookup::first_since;
use crate::chat::views::Tables;
use crate::chat::{ChatState, DueTime, Live, Operation};
use crate::clock::{Instant, WallTime, timestamp};
use crate::log::Index;

/// The pause between two looks at the state.
const INTERVAL: Duration = Duration::from_millis(100);
/// After this time a read or a write counts as lost.
const PATIENCE: Duration = Duration::from_secs(15);
/// A new coordinator waits this long for the read markers of its predecessor.
const MARKER_TRANSFER: Duration = Duration::from_secs(2);
/// The longest pause after a failure of the server, and after one that concerns a single letter.
const SERVER_PAUSE: Duration = Duration::from_secs(30);
const LETTER_PAUSE: Duration = Duration::from_mins(30);
/// If this many letters in a row are put off, the server is throttling or refusing the chat, and not their recipients.
const DEFERRED_IN_A_ROW: usize = 5;
/// How many people one read looks at, and how many writes one look at the letters makes.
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
#[non_exhaustive]
pub enum MailFailure {
    /// The server is away, or refuses the chat. All mails wait.
    Server(String),
    /// The server may take this mail later.
    Deferred(String),
    /// The address does not exist, so the mail is given up.
    Rejected(String),
}

/// A read for the thread that has the views.
#[derive(Debug)]
pub struct MailRead {
    people: Vec<Absentee>,
    now: WallTime,
    /// How long a call must have waited.
    age: Duration,
    /// The letter whose content is read, unless this looks for people who need one.
    letter: Option<LetterId>,
}

/// The result of a [`MailRead`].
#[derive(Debug)]
pub struct MailReadDone {
    calls: Vec<(Index, Vec<UnreadCall>)>,
    upto: Index,
    letter: Option<LetterId>,
}

impl MailRead {
    /// Reads the views.
    pub fn run(self, tables: &dyn Tables) -> MailReadDone {
        let younger_than = |age: Duration| {
            let age = u64::try_from(age.as_micros()).unwrap_or(u64::MAX);
            first_since(tables, self.now.as_micros().saturating_sub(age))
        };
        let upto = if self.letter.is_some() { tables.applied() } else { younger_than(self.age) - 1 };
        let entries = younger_than(self.age.saturating_add(LETTER_LIFETIME))..=upto;
        let calls =
            self.people.into_iter().map(|person| (person.user, person.calls(tables, &entries))).collect();
        MailReadDone { calls, upto, letter: self.letter }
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
    /// When the next people are looked at, and after which of them.
    next_search: Instant,
    searched: Index,
    /// For each person, the entry up to which nothing is worth a mail.
    checked: BTreeMap<Index, Index>,
    /// The letter whose content is being read, and when that is given up.
    reading: Option<(LetterId, Instant)>,
    /// The letter that the server is getting.
    sending: Option<(LetterId, MailAttempt)>,
    /// The letters that the server has taken, until the log says so.
    sent: BTreeSet<LetterId>,
    /// The letters whose invitation is being noted, and when that is given up.
    noting: BTreeMap<LetterId, Instant>,
    delayed: BTreeMap<LetterId, Backoff>,
    server: Backoff,
    /// How many letters were put off at their first attempt since the last success.
    deferred: usize,
}

impl Mailer {
    /// People get a mail about what is unread after `delay`.
    pub fn new(delay: Duration) -> Self {
        Self { delay, ..Self::default() }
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
        if instant < self.next_poll || !live.sends_mail(chat) {
            return Vec::new();
        }
        self.next_poll = instant + INTERVAL;
        let waits = |id: &LetterId| chat.mails.letters.contains_key(id);
        self.sent.retain(waits);
        self.delayed.retain(|id, _| waits(id));
        self.noting.retain(|_, deadline| instant < *deadline);
        self.reading.take_if(|(_, deadline)| *deadline <= instant);
        let mut steps: Vec<_> = self.search(chat, live, instant, now).into_iter().collect();
        for (&id, letter) in chat.mails.in_sending_order() {
            if self.sending.is_some() || self.reading.is_some() || steps.len() >= BATCH {
                break;
            }
            let is_paused = instant < self.server.until && letter.kind != LetterKind::Test;
            if !is_paused && self.delayed.get(&id).is_none_or(|delay| delay.until <= instant) {
                steps.extend(self.advance(id, chat, live, instant, now));
            }
        }
        steps
    }

    /// Goes on through the people who could get a mail about unread messages.
    fn search(&mut self, chat: &ChatState, live: &Live, instant: Instant, now: DueTime) -> Option<MailStep> {
        if instant < self.next_search {
            return None;
        }
        let checked = |user| self.checked.get(&user).copied().unwrap_or(0);
        let users = chat.addressees_after(self.searched).filter(|&user| {
            checked(user) < chat.last_applied()
                && chat.wants_unread_mail(user)
                && !chat.is_awaited(user)
                && !chat.is_resting(user, now.wall)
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
        Some(MailStep::Read(MailRead { people, now: now.certain_timestamp(), age: self.delay, letter: None }))
    }

    fn pause_search(&mut self, instant: Instant) {
        let between_rounds = (self.delay / 10).clamp(INTERVAL, Duration::from_mins(1));
        self.next_search = instant + if self.searched == 0 { between_rounds } else { Duration::ZERO };
    }

    /// The next step of one letter.
    fn advance(
        &mut self,
        id: LetterId,
        chat: &ChatState,
        live: &Live,
        instant: Instant,
        now: DueTime,
    ) -> Option<MailStep> {
        let letter = chat.mails.letters.get(&id)?;
        if self.sent.contains(&id) {
            return Some(self.strike_off(id, MailEvent::Sent, instant));
        }
        // A wrong clock would discard the letter for its age, or for that of its link.
        if now.has_stepped_since(id.entry) {
            return None;
        }
        if letter.time.plus(LETTER_LIFETIME) <= now.certain {
            return self.send(id, None, chat, instant);
        }
        if chat.lacks_note(id, letter) {
            if self.noting.contains_key(&id) {
                return None;
            }
            self.noting.insert(id, instant + PATIENCE);
            let note = chat.invitation_note(&chat.account_name(id.user), false);
            return Some(MailStep::Write((letter.author != OPERATOR).then_some(letter.author), note.into()));
        }
        // A letter that has waited into somebody's evening is discarded, and the search finds them again in the morning.
        if letter.kind == LetterKind::Unread && !chat.is_resting(id.user, now.wall) {
            self.reading = Some((id, instant + PATIENCE));
            let people = vec![Absentee::new(chat, live, id.user)];
            return Some(MailStep::Read(MailRead {
                people,
                now: now.certain_timestamp(),
                age: self.delay,
                letter: Some(id),
            }));
        }
        self.send(id, chat.content_of(id, letter, now.wall), chat, instant)
    }

    /// Sends a letter, or discards it if it has nothing to say.
    fn send(
        &mut self,
        id: LetterId,
        content: Option<MailContent>,
        chat: &ChatState,
        instant: Instant,
    ) -> Option<MailStep> {
        let letter = chat.mails.letters.get(&id)?;
        let Some(mail) = content.and_then(|content| chat.mail(id, letter, content)) else {
            return Some(self.strike_off(id, MailEvent::Discarded, instant));
        };
        let test = letter.kind == LetterKind::Test;
        let is_shown = test || matches!(mail.content, MailContent::Invitation { .. });
        let attempt = MailAttempt {
            index: id.entry,
            email: is_shown.then(|| mail.to.clone()),
            test,
            ..MailAttempt::default()
        };
        self.sending = Some((id, attempt));
        Some(MailStep::Send(Box::new(mail)))
    }

    fn strike_off(&mut self, id: LetterId, event: MailEvent, instant: Instant) -> MailStep {
        self.delayed.entry(id).or_default().until = instant + PATIENCE;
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
        if let Some(id) = done.letter {
            self.reading.take_if(|(reading, _)| *reading == id)?;
            self.next_poll = instant;
            let content = done.calls.pop().and_then(|(user, calls)| chat.unread_content(live, user, calls));
            return self.send(id, content, chat, instant);
        }
        self.pause_search(instant);
        let mut missing = Vec::new();
        for (user, calls) in done.calls {
            if chat.unread_content(live, user, calls).is_some() {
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
        // Whoever asks for a test wants its result now, and no mail on another day.
        let is_final = attempt.test || matches!(result, Ok(()) | Err(MailFailure::Rejected(_)));
        let error = match result {
            Ok(()) => {
                self.server = Backoff::default();
                self.deferred = 0;
                None
            }
            Err(MailFailure::Server(error)) => {
                self.server.extend(instant, SERVER_PAUSE);
                // Another letter comes first after the pause, in case this one is the cause.
                self.delayed.entry(id).or_default().until = self.server.until + Duration::from_secs(1);
                live.mail.problem = Some(error.clone());
                Some(error)
            }
            Err(MailFailure::Deferred(error)) => {
                let delay = self.delayed.entry(id).or_default();
                let is_first = delay.last.is_zero();
                delay.extend(instant, LETTER_PAUSE);
                self.deferred += usize::from(is_first);
                if is_first && self.deferred >= DEFERRED_IN_A_ROW {
                    self.server.extend(instant, SERVER_PAUSE);
                    live.mail.problem = Some(error.clone());
                }
                Some(error)
            }
            Err(MailFailure::Rejected(error)) => Some(error),
        };
        live.mail.note(MailAttempt { timestamp: timestamp::format(now), error, ..attempt });
        if !is_final {
            return None;
        }
        self.sent.insert(id);
        Some(self.strike_off(id, MailEvent::Sent, instant))
    }
}
