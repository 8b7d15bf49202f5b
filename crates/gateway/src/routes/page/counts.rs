//! Keeps the unread counts of one page current. They are read after the login and after a gap, and advanced in between.

use std::collections::BTreeSet;
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher, RandomState};
use std::sync::Arc;
use std::time::Duration;

use papo_client::query::{
    Advance, HandleList, Online, PackedTracker, QueryReply, UnreadConversation, UnreadTracker,
};
use papo_client::{
    Answer, Answered, ConversationName, Event, Operation, Record, RequestId, RequestOutcome, Signal,
};
use papo_protocol::log::{Index, Name};
use serde::Serialize;
use tokio::time::Instant;

use crate::feed::Found;

/// How long changes are collected. A message reaches all its pages before their counts do.
const COLLECTING: Duration = Duration::from_millis(150);
/// The time between the counts of two pages that have got the same record. Sent together, they would hold up other messages as long as
/// the record itself has.
const BETWEEN_PAGES: Duration = Duration::from_micros(200);
/// The shortest time between two reads, and the time until a failed one is repeated.
const PAUSE: Duration = Duration::from_secs(1);
const RETRY: Duration = Duration::from_secs(5);
/// The average time between two pages that read their counts again after an election, or after an account was deleted.
const BETWEEN_RECHECKS: Duration = Duration::from_millis(40);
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
    /// The handles that call the user, as the page has last read them.
    handles: Vec<String>,
    state: State,
    /// The conversations whose counts the page does not have yet.
    changed: BTreeSet<ConversationName>,
    due: Option<Instant>,
    next_read: Instant,
    /// When counts that are probably right are read again.
    recheck: Option<Instant>,
    /// How long this page waits for that.
    stagger: Duration,
    /// The index that the last answer reflects.
    index: Index,
    has_caught_up: bool,
    /// The counts have all markers that were set before this entry was applied, also those whose signals were lost.
    markers_since: Index,
    /// The hash of the last heartbeat's markers.
    repeated: u64,
    /// Whether the page asks for the counts itself when the other account of a private conversation is deleted.
    notices_deletions: bool,
}

impl Counts {
    /// `others` is the number of pages that the gateway has already.
    pub(super) fn new(others: u32) -> Self {
        let (state, changed, next_read) = (State::Stale, BTreeSet::new(), Instant::now());
        Self {
            user: String::new(),
            handles: Vec::new(),
            state,
            changed,
            due: None,
            next_read,
            recheck: None,
            stagger: BETWEEN_RECHECKS * (RandomState::new().hash_one(()) as u32 % others.max(1)),
            index: 0,
            has_caught_up: false,
            markers_since: 0,
            repeated: 0,
            notices_deletions: false,
        }
    }

    /// The bytes that they take.
    pub(super) fn size(&self) -> usize {
        let State::Known(known) = &self.state else { return 0 };
        known.iter().map(|(_, tracker)| ENTRY + tracker.size()).sum()
    }

    /// When to call [`Counts::elapsed`].
    pub(super) fn due(&self) -> Option<Instant> {
        self.due.into_iter().chain(self.recheck).min()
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
        if self.recheck.take_if(|at| *at <= Instant::now()).is_some() {
            self.refresh();
            return None;
        }
        self.due = None;
        let changed = std::mem::take(&mut self.changed);
        match &self.state {
            State::Stale => {
                let id = RequestId::random();
                (self.state, self.next_read) =
                    (State::Reading(id.clone(), Vec::new()), Instant::now() + PAUSE);
                self.recheck = None;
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

    /// Leaves deleted accounts to the page. In a large chat, each would otherwise make all pages read their counts.
    pub(super) fn ignore_deletions(&mut self) {
        self.notices_deletions = true;
    }

    /// The `since` of the next heartbeat.
    pub(super) fn markers_since(&self) -> Index {
        self.markers_since
    }

    /// Applies what a heartbeat repeats. A marker whose signal has arrived changes nothing.
    pub(super) fn make_up_for_signals(&mut self, reply: &Online) {
        self.markers_since = reply.next.unwrap_or_default();
        if matches!(self.state, State::Known(_)) && Some(self.index) < reply.stale_before {
            self.recheck.get_or_insert_with(|| Instant::now() + self.stagger);
        }
        // While the log stands still, each heartbeat has the same markers, and some markers cost a read.
        let hash = BuildHasherDefault::<DefaultHasher>::default().hash_one((
            &reply.markers,
            reply.incomplete,
            reply.next,
        ));
        if std::mem::replace(&mut self.repeated, hash) == hash {
            return;
        }
        if reply.incomplete {
            return self.refresh();
        }
        for marker in &reply.markers {
            if let Some(of) = ConversationName::of_keys(marker.channel.as_deref(), marker.with.as_deref()) {
                self.take(Step::Marker(of, marker.thread, marker.upto));
            }
        }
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
            // Joining again moves the marker.
            Event::Signal(Signal::MemberJoined { user, .. }) if *user == self.user => Step::Gap,
            // The counts of a deleted account pass to another name. Nearly all pages hear of it at once, and few had such counts.
            Event::Signal(Signal::Person { user })
                if user == Name::DELETED_USER && !self.notices_deletions =>
            {
                if !self.may_have_unread_private_messages() {
                    self.recheck.get_or_insert_with(|| Instant::now() + self.stagger);
                    return;
                }
                Step::Gap
            }
            // The level of notifications decides which threads the user follows.
            Event::Signal(Signal::MarksChanged | Signal::PreferencesChanged) => Step::Gap,
            // The answer may have listed the channel before the session knew it, and the page has dropped those counts.
            Event::Following { .. } if self.has_caught_up => Step::Gap,
            Event::Following { channel: name, .. } => Step::Following(channel(name)),
            Event::Unfollowed { channel: name, .. } => Step::Unfollowed(channel(name)),
            // Records are fetched later, but signals are lost.
            Event::CaughtUp { .. } if std::mem::replace(&mut self.has_caught_up, true) => Step::Gap,
            Event::Restored { .. } => Step::Gap,
            _ => return,
        };
        self.take(step);
    }

    fn may_have_unread_private_messages(&self) -> bool {
        let State::Known(known) = &self.state else { return true };
        let private = known.iter().filter(|(of, _)| matches!(of, ConversationName::User(_)));
        private
            .map(|(_, tracker)| tracker.unpack())
            .any(|it| it.counts().unread > 0 || !it.counts().threads.is_empty())
    }

    fn answered(&mut self, answered: &Answered) {
        if let Some(list) = handles_in(&answered.outcome) {
            self.handles = list.handles.into_iter().filter(|it| it.joined).map(|it| it.handle).collect();
        }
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
        self.markers_since = answered.seen;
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
        let delay = match &step {
            // Each page that has yet to send the record holds it.
            Step::Record(record, _) => COLLECTING + BETWEEN_PAGES * Arc::strong_count(record) as u32,
            _ => COLLECTING,
        };
        let (of, advance) = match step {
            Step::Record(record, _) if record.index <= self.index => return,
            // It moves the marker of somebody who was out. The session does not notice a short absence.
            Step::Record(record, _) if admits(&record, &self.user) => return self.forget(),
            // A signal says so too, but that is lost if the coordinator dies, and the record is not.
            Step::Record(record, _) if mentions_any(&record, &self.handles) => return self.forget(),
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
                let due = Instant::now() + delay;
                self.due = Some(self.due.map_or(due, |earlier| earlier.min(due)));
            }
            Advance::Gap => self.forget(),
        }
    }

    fn forget(&mut self) {
        (self.state, self.due) = (State::Stale, Some(self.next_read));
    }
}

fn handles_in(outcome: &RequestOutcome) -> Option<HandleList> {
    match outcome {
        RequestOutcome::Stored(Answer::Read(QueryReply::ListHandles(list))) => Some(HandleList::clone(list)),
        RequestOutcome::Stored(Answer::Read(QueryReply::ChangedLists(changes))) => {
            serde_json::from_str(changes.lists.get("handles")?.reply.as_ref()?).ok()
        }
        _ => None,
    }
}

/// Whether the record makes the user a member. No signal says that, unlike after a join.
fn admits(record: &Record, user: &str) -> bool {
    match &record.operation {
        Operation::InviteToChannel(invitation) => invitation.user.display() == user,
        Operation::TransferChannel(transfer) => transfer.user.display() == user,
        _ => false,
    }
}

fn mentions_any(record: &Record, names: &[String]) -> bool {
    let mentions = if let Operation::EditMessage(edit) = &record.operation {
        Some(&edit.mentions)
    } else {
        record.operation.extensions().map(|extensions| &extensions.mentions)
    };
    mentions.iter().flat_map(|it| &it.0).any(|mentioned| names.iter().any(|name| name == mentioned.display()))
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

#[cfg(test)]
mod tests {
    use papo_client::operation::{InviteToChannel, SendToChannel, TransferChannel};
    use papo_client::query::UnreadCounts;
    use papo_client::{Service, Shown};
    use papo_protocol::clock::{Lamport, WallTime};

    use super::*;

    const ANSWERED_AT: Index = 10;

    /// Whether ana's counts are read again after these events, which come before and after the first answer.
    fn reads_again(before: &[Event], after: &[Event]) -> bool {
        asks(&mut counts_after(before, after))
    }

    fn counts_after(before: &[Event], after: &[Event]) -> Counts {
        let mut counts = Counts::new(0);
        counts.hear(&Event::LoggedIn { user: "ana".to_owned() }, &Found::default());
        let Some(Due::Ask(request)) = counts.elapsed() else { panic!("a login needs counts") };
        let channel =
            UnreadConversation { channel: Some("cofre".to_owned()), ..UnreadConversation::default() };
        let reply = UnreadCounts { conversations: vec![channel], reminders: Vec::new() };
        let outcome = RequestOutcome::Stored(Answer::Read(QueryReply::Unread(Box::new(reply))));
        let service = Service::parse("unread").expect("it exists");
        let answer = Event::Answered(Answered { request, service, seen: 0, index: ANSWERED_AT, outcome });
        for event in before.iter().chain([&answer]).chain(after) {
            counts.hear(event, &Found::default());
        }
        counts
    }

    fn asks(counts: &mut Counts) -> bool {
        // A recheck takes two steps.
        (0..2).any(|_| counts.due().is_some() && matches!(counts.elapsed(), Some(Due::Ask(_))))
    }

    fn happened(index: Index, operation: Operation) -> Event {
        let record = Record {
            index,
            time: WallTime::UNIX_EPOCH,
            clock: Lamport::default(),
            from: "bia".to_owned(),
            operation,
            request_id: None,
        };
        let to = ConversationName::Channel("cofre".to_owned());
        Event::Message(Shown { record: Arc::new(record), to, missed: false, own: None })
    }

    #[test]
    fn counts_are_read_again_when_the_user_is_let_in_after_the_answer() {
        for (user, index, expected) in
            [("ana", ANSWERED_AT + 1, true), ("ana", ANSWERED_AT, false), ("caio", ANSWERED_AT + 1, false)]
        {
            let invitation = InviteToChannel { channel: "cofre".into(), user: user.into() };
            let transfer = TransferChannel { channel: "cofre".into(), user: user.into() };
            for operation in [invitation.into(), transfer.into()] {
                let events = [happened(index, operation)];
                assert_eq!(
                    [reads_again(&events, &[]), reads_again(&[], &events)],
                    [expected; 2],
                    "{events:?}"
                );
            }
        }
    }

    #[test]
    fn counts_wait_for_the_other_readers_of_a_message_unless_another_one_changes_them_too() {
        let message = |index| happened(index, SendToChannel::new("cofre".into(), "oi".into()).into());
        let to_everybody = vec![message(ANSWERED_AT + 1); 100_000];
        let late = Instant::now() + BETWEEN_PAGES * 100_000;
        let mut counts = counts_after(&[], &to_everybody[..1]);
        let spread = counts.due();
        assert!(spread > Some(late));
        counts.hear(&message(ANSWERED_AT + 2), &Found::default());
        assert!(counts.due() < spread);
    }

    #[test]
    fn a_heartbeat_costs_a_read_only_if_its_markers_do_not_tell_all() {
        for (stale_before, incomplete, expected) in
            [(ANSWERED_AT, false, false), (ANSWERED_AT + 1, false, true), (ANSWERED_AT, true, true)]
        {
            let reply = serde_json::json!({
                "online": [], "markers": [{"channel": "cofre", "upto": 7}], "incomplete": incomplete,
                "stale_before": stale_before, "next": 12,
            });
            let mut counts = counts_after(&[], &[]);
            counts.make_up_for_signals(&serde_json::from_value(reply).expect("its keys"));
            assert_eq!((asks(&mut counts), counts.markers_since()), (expected, 12));
        }
    }

    #[test]
    fn counts_are_read_again_when_an_account_is_deleted() {
        let changed = |user: &str| [Event::Signal(Signal::Person { user: user.to_owned() })];
        assert!(reads_again(&[], &changed(Name::DELETED_USER)));
        assert!(reads_again(&changed(Name::DELETED_USER), &[]));
        assert!(!reads_again(&[], &changed("bia")));

        let mut counts = counts_after(&[], &[]);
        counts.ignore_deletions();
        counts.hear(&changed(Name::DELETED_USER)[0], &Found::default());
        assert!(!asks(&mut counts));
    }

    #[test]
    fn counts_are_read_again_when_a_handle_of_the_user_is_mentioned() {
        for (service, is_joined) in [("handles", true), ("handles", false), ("changed_lists", true)] {
            let list = serde_json::json!([{"handle": "designers", "joined": is_joined}]);
            let keys = serde_json::json!({
                "handles": list, "lists": {"handles": {"tag": "07", "reply": format!(r#"{{"handles": {list}}}"#)}},
                "cluster_version": 5, "supported_version": 5,
            });
            let reply = match service {
                "handles" => QueryReply::ListHandles(serde_json::from_value(keys).expect("its keys")),
                _ => QueryReply::ChangedLists(serde_json::from_value(keys).expect("its keys")),
            };
            let handles = Event::Answered(Answered {
                request: RequestId::random(),
                service: Service::parse(service).expect("it exists"),
                seen: 0,
                index: ANSWERED_AT,
                outcome: RequestOutcome::Stored(Answer::Read(reply)),
            });
            let keys =
                serde_json::json!({"channel": "cofre", "message": "@designers", "mentions": ["designers"]});
            let message = Operation::SendToChannel(serde_json::from_value(keys).expect("its keys"));
            assert_eq!(reads_again(&[handles], &[happened(ANSWERED_AT + 1, message)]), is_joined);
        }
    }

    #[test]
    fn counts_are_read_again_for_a_channel_that_the_page_was_not_in_when_it_caught_up() {
        let following = || Event::Following { channel: "cofre".to_owned(), after: 0 };
        let caught_up = || Event::CaughtUp { upto: ANSWERED_AT - 1, missed: 0 };
        assert!(reads_again(&[], &[caught_up(), following()]));
        assert!(!reads_again(&[], &[following(), caught_up()]));
    }
}
