//! Keeps the unread counts of one page current. They are read after the login and after a gap, and advanced in between.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use papo_client::query::{Advance, PackedTracker, QueryReply, UnreadConversation, UnreadTracker};
use papo_client::{Answer, Answered, ConversationName, Event, Record, RequestId, RequestOutcome, Signal};
use papo_core::log::{Index, Name};
use serde::Serialize;
use tokio::time::Instant;

use crate::feed::Found;

/// How long changes are collected. A message reaches all its pages before their counts do.
const COLLECTING: Duration = Duration::from_millis(150);
/// The shortest time between two reads, and the time until a failed one is repeated.
const PAUSE: Duration = Duration::from_secs(1);
const RETRY: Duration = Duration::from_secs(5);
/// The most steps that are kept while an answer is awaited.
const MOST_STEPS: usize = 1000;
/// The bytes of a conversation's name and of its place in the list.
const ENTRY: usize = 70;

/// Something that may change the counts.
enum Step {
    /// With whether the user took part in its thread.
    Record(Arc<Record>, Option<bool>),
    Marker(ConversationName, Option<Index>, Index),
    Following(ConversationName),
    Unfollowed(ConversationName),
    Gap,
}

enum State {
    /// They must be read.
    Stale,
    /// The answer may not reflect the steps that come meanwhile.
    Reading(RequestId, Vec<Step>),
    /// In the order of the names. A map would take twice the memory.
    Known(Vec<(ConversationName, PackedTracker)>),
}

/// What is to be done when [`Counts::due`] has come.
pub(super) enum Due {
    /// Ask for `unread` under this id.
    Ask(RequestId),
    /// Send this event to the page.
    Send(String),
}

/// The counts of one page.
pub(super) struct Counts {
    user: String,
    state: State,
    /// The conversations whose counts the page does not have yet.
    changed: BTreeSet<ConversationName>,
    due: Option<Instant>,
    next_read: Instant,
    /// The index that the last answer reflects.
    index: Index,
    has_caught_up: bool,
}

impl Counts {
    pub(super) fn new() -> Self {
        let (state, changed, next_read) = (State::Stale, BTreeSet::new(), Instant::now());
        Self { user: String::new(), state, changed, due: None, next_read, index: 0, has_caught_up: false }
    }

    /// The bytes that they take.
    pub(super) fn size(&self) -> usize {
        let State::Known(known) = &self.state else { return 0 };
        known.iter().map(|(_, tracker)| ENTRY + tracker.size()).sum()
    }

    /// When to call [`Counts::elapsed`].
    pub(super) const fn due(&self) -> Option<Instant> {
        self.due
    }

    pub(super) fn elapsed(&mut self) -> Option<Due> {
        #[derive(Serialize)]
        struct Changed<'a> {
            index: Index,
            #[serde(flatten)]
            counts: &'a UnreadConversation,
        }
        #[derive(Serialize)]
        #[serde(tag = "event", rename = "counts")]
        struct Update<'a> {
            conversations: Vec<Changed<'a>>,
        }
        self.due = None;
        let changed = std::mem::take(&mut self.changed);
        match &self.state {
            State::Stale => {
                let id = RequestId::random();
                (self.state, self.next_read) =
                    (State::Reading(id.clone(), Vec::new()), Instant::now() + PAUSE);
                Some(Due::Ask(id))
            }
            State::Reading(..) => None,
            State::Known(known) => {
                let trackers: Vec<_> =
                    changed.iter().filter_map(|of| Some(known[find(known, of).ok()?].1.unpack())).collect();
                let conversations =
                    trackers.iter().map(|it| Changed { index: it.index(), counts: it.counts() }).collect();
                serde_json::to_string(&Update { conversations }).ok().map(Due::Send)
            }
        }
    }

    /// Reads the counts again, because the page asks for them.
    pub(super) fn refresh(&mut self) {
        self.take(Step::Gap);
    }

    /// Notes an event of the session. The page gets it too, also if it is the answer to a read that was made here.
    pub(super) fn hear(&mut self, event: &Event, found: &Found) {
        let channel = |name: &str| ConversationName::Channel(name.to_owned());
        let step = match event {
            Event::LoggedIn { user } => {
                self.user.clone_from(user);
                Step::Gap
            }
            Event::Answered(answered) => return self.answered(answered),
            Event::Message(shown) => {
                Step::Record(Arc::clone(&shown.record), found.is_follower(&self.user, shown.record.index))
            }
            Event::Signal(Signal::Read { channel, with, thread, upto }) => {
                let Some(of) = ConversationName::of_keys(channel.as_deref(), with.as_deref()) else { return };
                Step::Marker(of, *thread, *upto)
            }
            // Joining again moves the marker, and the counts of a deleted account pass to another name.
            Event::Signal(Signal::MemberJoined { user, .. }) if *user == self.user => Step::Gap,
            Event::Signal(Signal::Person { user }) if user == Name::DELETED_USER => Step::Gap,
            // The level of notifications decides which threads the user follows.
            Event::Signal(Signal::MarksChanged | Signal::PreferencesChanged) => Step::Gap,
            Event::Following { channel: name, .. } => Step::Following(channel(name)),
            Event::Unfollowed { channel: name, .. } => Step::Unfollowed(channel(name)),
            // Records are fetched later, but signals are lost.
            Event::CaughtUp { .. } if std::mem::replace(&mut self.has_caught_up, true) => Step::Gap,
            Event::Restored { .. } => Step::Gap,
            _ => return,
        };
        self.take(step);
    }

    fn answered(&mut self, answered: &Answered) {
        let State::Reading(id, steps) = &mut self.state else { return };
        if *id != answered.request {
            return;
        }
        let steps = std::mem::take(steps);
        let RequestOutcome::Stored(Answer::Read(QueryReply::Unread(answer))) = &answered.outcome else {
            self.next_read = Instant::now() + RETRY;
            return self.forget();
        };
        let known = answer.conversations.iter().filter_map(|counts| {
            let of = ConversationName::of_keys(counts.channel.as_deref(), counts.with.as_deref())?;
            Some((of, UnreadTracker::new(counts.clone(), answered.index).pack()))
        });
        let mut sorted: Vec<(ConversationName, PackedTracker)> =
            Vec::with_capacity(answer.conversations.len());
        sorted.extend(known);
        sorted.sort_by(|a, b| a.0.cmp(&b.0));
        (self.state, self.index) = (State::Known(sorted), answered.index);
        steps.into_iter().for_each(|step| self.take(step));
    }

    fn take(&mut self, step: Step) {
        let known = match &mut self.state {
            State::Stale => return self.forget(),
            State::Reading(_, steps) => {
                if steps.len() >= MOST_STEPS {
                    *steps = vec![Step::Gap];
                }
                return steps.push(step);
            }
            State::Known(known) => known,
        };
        let (of, advance) = match step {
            Step::Record(record, _) if record.index <= self.index => return,
            Step::Record(record, is_follower) => {
                let Some(of) = record.conversation_for(&self.user) else { return };
                if let ConversationName::User(with) = &of
                    && with != Name::DELETED_USER
                    && let Err(place) = find(known, &of)
                {
                    let first = UnreadConversation {
                        with: Some(with.clone()),
                        follows_all: true,
                        ..UnreadConversation::default()
                    };
                    known.reserve_exact(1);
                    known.insert(place, (of.clone(), UnreadTracker::new(first, self.index).pack()));
                }
                let advance = change(known, &of, |it| it.apply(&self.user, &record, is_follower));
                (of, advance.unwrap_or(Advance::Gap))
            }
            Step::Marker(of, thread, upto) => {
                let advance = change(known, &of, |it| it.mark_read(thread, upto));
                (of, advance.unwrap_or(Advance::Unchanged))
            }
            Step::Following(of) if find(known, &of).is_ok() => return,
            Step::Unfollowed(of) => return known.retain(|(name, _)| *name != of),
            Step::Following(_) | Step::Gap => return self.forget(),
        };
        match advance {
            Advance::Unchanged => {}
            Advance::Changed => {
                self.changed.insert(of);
                self.due.get_or_insert_with(|| Instant::now() + COLLECTING);
            }
            Advance::Gap => self.forget(),
        }
    }

    fn forget(&mut self) {
        (self.state, self.due) = (State::Stale, Some(self.next_read));
    }
}

fn find(known: &[(ConversationName, PackedTracker)], of: &ConversationName) -> Result<usize, usize> {
    known.binary_search_by(|(name, _)| name.cmp(of))
}

/// Returns `None` if the conversation has no tracker.
fn change(
    known: &mut [(ConversationName, PackedTracker)],
    of: &ConversationName,
    step: impl FnOnce(&mut UnreadTracker) -> Advance,
) -> Option<Advance> {
    let place = find(known, of).ok()?;
    let mut tracker = known[place].1.unpack();
    let advance = step(&mut tracker);
    known[place].1 = tracker.pack();
    Some(advance)
}
