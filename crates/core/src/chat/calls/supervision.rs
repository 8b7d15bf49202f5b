//! What the coordinator makes of LiveKit's list of rooms: who is in a call, who must leave it, and when it is over.
//!
//! Each poll is judged whole against the present state. So no operation needs to know that it takes somebody out of a call, and a
//! failed action is repeated after the next poll.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use super::RunningCall;
use super::rooms::{Identity, Room};
use crate::chat::operation::{EndCall, NoteCallAnswer};
use crate::chat::query::CallInfo;
use crate::chat::{ChatState, ConversationId, Live, Operation, Signal, Timeline};
use crate::clock::{Instant, WallTime, timestamp};
use crate::log::Index;

const RINGING: Duration = Duration::from_secs(45);
/// How long a call waits for people who have not said goodbye. A restarted LiveKit lists nobody until they return.
const EMPTY_LIMIT: Duration = Duration::from_secs(60);
/// How long a call is kept while LiveKit does not answer. Its media may flow all that time.
const UNREACHABLE_LIMIT: Duration = Duration::from_secs(600);
/// How often a call is signalled without a change, because signals can be lost.
const REPETITION: Duration = Duration::from_secs(10);
/// After a longer gap between two polls, this servidor has not been the coordinator all along.
const LONGEST_GAP: Duration = Duration::from_secs(20);

/// A room as LiveKit lists it.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct CallRoom {
    /// Its name.
    pub name: String,
    /// Who is connected to it.
    pub participants: Vec<CallParticipant>,
}

impl CallRoom {
    /// A room with these participants.
    pub const fn new(name: String, participants: Vec<CallParticipant>) -> Self {
        Self { name, participants }
    }
}

/// A participant as LiveKit lists it.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct CallParticipant {
    /// The identity that `join_call` has given out.
    pub identity: String,
    /// Whether its media are connected.
    pub is_active: bool,
}

impl CallParticipant {
    /// A participant with this identity.
    pub const fn new(identity: String, is_active: bool) -> Self {
        Self { identity, is_active }
    }
}

/// What the coordinator does after a poll.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CallAction {
    /// Disconnect a participant.
    Remove {
        /// The name of the room.
        room: String,
        /// The participant.
        identity: String,
    },
    /// Delete a room, which disconnects everybody.
    Close {
        /// The name of the room.
        room: String,
    },
    /// Log this without an author.
    Log(Operation),
}

/// What the coordinator knows of calls outside the log.
#[derive(Clone, Debug, Default)]
pub(in crate::chat) struct LiveCalls {
    is_offered: bool,
    polled_at: Option<Instant>,
    pub(super) unreachable_since: Option<Instant>,
    attendances: BTreeMap<Index, Attendance>,
}

#[derive(Clone, Debug, Default)]
struct Attendance {
    /// The people whose media were connected at the last poll.
    present: BTreeSet<Index>,
    /// When each person was last admitted or seen.
    seen_at: BTreeMap<Index, Instant>,
    /// The people who have hung up or declined since their last admission.
    gone: BTreeSet<Index>,
    empty_since: Option<Instant>,
    signalled: Option<(Instant, CallInfo)>,
}

impl Attendance {
    /// Whether everybody who was in the call lately has said goodbye.
    fn is_abandoned(&self, now: Instant) -> bool {
        let has_left = |(user, seen_at): (&Index, &Instant)| {
            self.gone.contains(user) || now.duration_since(*seen_at) >= EMPTY_LIMIT
        };
        !self.seen_at.is_empty() && self.seen_at.iter().all(has_left)
    }
}

impl LiveCalls {
    pub(super) fn admit(&mut self, call: Index, user: Index, now: Instant) {
        let attendance = self.attendances.entry(call).or_default();
        attendance.seen_at.insert(user, now);
        attendance.gone.remove(&user);
    }

    pub(super) fn leave(&mut self, call: Index, user: Index, is_starter: bool, now: Instant) {
        let attendance = self.attendances.entry(call).or_default();
        attendance.gone.insert(user);
        // A starter may hang up before being admitted, and the ringing must stop then too.
        if is_starter {
            attendance.seen_at.insert(user, now);
        }
    }

    pub(super) fn describe(
        &self,
        chat: &ChatState,
        message: Index,
        conversation: ConversationId,
        time: WallTime,
    ) -> Option<CallInfo> {
        let call = chat.calls.running.get(&message)?;
        let nobody = Attendance::default();
        let attendance = self.attendances.get(&message).unwrap_or(&nobody);
        let is_rung = |user: &Index| {
            time < call.started.plus(RINGING)
                && !attendance.seen_at.contains_key(user)
                && !attendance.gone.contains(user)
        };
        let (channel, with) = chat.conversation_keys(conversation);
        Some(CallInfo {
            call: message,
            channel,
            with,
            user: chat.user_names().display(call.starter).to_owned(),
            started: timestamp::format(call.started),
            users: chat.names_in_call(attendance.present.iter().copied()),
            ringing: chat.names_in_call(call.unanswered.iter().copied().filter(is_rung)),
        })
    }

    /// Notes the participants who may stay in a call. Returns how long it has been empty, if it is over.
    fn attend(&mut self, call: Index, participants: &[(Index, bool)], now: Instant) -> Option<Duration> {
        let attendance = self.attendances.entry(call).or_default();
        attendance.present =
            participants.iter().filter(|(_, is_active)| *is_active).map(|(user, _)| *user).collect();
        attendance.seen_at.extend(participants.iter().map(|(user, _)| (*user, now)));
        if !participants.is_empty() {
            attendance.empty_since = None;
            return None;
        }
        let empty_for = now.duration_since(*attendance.empty_since.get_or_insert(now));
        (empty_for >= EMPTY_LIMIT || attendance.is_abandoned(now)).then_some(empty_for)
    }

    /// The same while LiveKit does not answer. Then only goodbyes say who has left.
    fn attend_blindly(&mut self, call: Index, since: Instant, now: Instant) -> Option<Duration> {
        let Attendance { present, seen_at, gone, empty_since, .. } =
            self.attendances.entry(call).or_default();
        *empty_since = None;
        present.retain(|user| !gone.contains(user));
        // The wait for their return begins only when LiveKit is back.
        seen_at.extend(present.iter().map(|user| (*user, now)));
        if !seen_at.is_empty() && seen_at.keys().all(|user| gone.contains(user)) {
            return Some(Duration::ZERO);
        }
        let unreachable_for = now.duration_since(since);
        (unreachable_for >= UNREACHABLE_LIMIT).then_some(unreachable_for)
    }
}

impl Live {
    /// Notes that this servidor has the address of a LiveKit server.
    pub const fn offer_calls(&mut self) {
        self.calls.is_offered = true;
    }

    /// Whether people can start and join calls.
    pub fn are_calls_available(&self, chat: &ChatState) -> bool {
        self.calls.is_offered && chat.call_room_prefix().is_some()
    }

    /// Judges one poll of LiveKit, and signals what has changed. `rooms` is `None` if LiveKit has not answered.
    pub fn supervise_calls(
        &mut self,
        chat: &ChatState,
        now: Instant,
        time: WallTime,
        rooms: Option<&[CallRoom]>,
    ) -> Vec<CallAction> {
        let Some(prefix) = chat.call_room_prefix() else { return Vec::new() };
        if self.calls.polled_at.replace(now).is_some_and(|last| now.duration_since(last) > LONGEST_GAP) {
            self.calls.attendances.clear();
            self.calls.unreachable_since = None;
        }
        self.calls.attendances.retain(|call, _| chat.calls.running.contains_key(call));
        self.calls.unreachable_since = rooms.is_none().then(|| self.calls.unreachable_since.unwrap_or(now));

        let own_rooms = rooms.into_iter().flatten().filter(|room| room.name.starts_with(&prefix));
        let mut actions = Vec::new();
        let staying: BTreeMap<_, _> =
            own_rooms.filter_map(|room| judge_room(chat, room, time, &mut actions)).collect();
        for (&message, call) in &chat.calls.running {
            let over_for = match self.calls.unreachable_since {
                Some(since) => self.calls.attend_blindly(message, since, now),
                None => self.calls.attend(message, staying.get(&message).map_or(&[], Vec::as_slice), now),
            };
            if let Some(over_for) = over_for {
                actions.push(CallAction::Log(EndCall::of(chat, message, call, time, over_for).into()));
                continue;
            }
            let answers = call.unanswered.intersection(&self.calls.attendances[&message].present);
            actions.extend(answers.map(|user| CallAction::Log(NoteCallAnswer::new(message, *user).into())));
            self.signal_call_if_due(chat, message, call, now, time);
        }
        actions
    }

    fn signal_call_if_due(
        &mut self,
        chat: &ChatState,
        message: Index,
        call: &RunningCall,
        now: Instant,
        time: WallTime,
    ) {
        let Some(info) = self.calls.describe(chat, message, call.timeline.seen_by(call.starter), time) else {
            return;
        };
        let signalled = &mut self.calls.attendances.entry(message).or_default().signalled;
        if signalled.as_ref().is_none_or(|(at, last)| *last != info || *at + REPETITION <= now) {
            *signalled = Some((now, info));
            self.signal_call(chat, message, time);
        }
    }

    pub(in crate::chat) fn signal_call(&mut self, chat: &ChatState, message: Index, time: WallTime) {
        let Some(call) = chat.calls.running.get(&message) else { return };
        for (to, conversation) in receivers(chat, call.timeline) {
            if let Some(info) = self.calls.describe(chat, message, conversation, time) {
                self.signal(chat, to, Signal::CallChanged(info));
            }
        }
    }

    pub(in crate::chat) fn signal_call_end(
        &mut self,
        chat: &ChatState,
        call: Index,
        timeline: Timeline,
        seconds: u32,
        missed: &[Index],
    ) {
        for (to, conversation) in receivers(chat, timeline) {
            let (channel, with) = chat.conversation_keys(conversation);
            let missed = chat.names_in_call(missed.iter().copied());
            self.signal(chat, to, Signal::CallEnded { call, channel, with, seconds, missed });
        }
    }
}

/// Adds the actions that a room needs. If it is a call's, returns that call and the users who may stay, each with whether they have media.
fn judge_room(
    chat: &ChatState,
    listed: &CallRoom,
    time: WallTime,
    actions: &mut Vec<CallAction>,
) -> Option<(Index, Vec<(Index, bool)>)> {
    let room = match chat.room_named(&listed.name) {
        // A newer coordinator has started this call.
        Some(Room::Call(message)) if message > chat.last_applied() => return None,
        Some(room @ Room::Call(message)) if chat.calls.running.contains_key(&message) => room,
        Some(room @ Room::Test(_)) => room,
        Some(Room::Call(_)) | None => {
            actions.push(CallAction::Close { room: listed.name.clone() });
            return None;
        }
    };
    let mut staying = Vec::new();
    for CallParticipant { identity, is_active } in &listed.participants {
        match Identity::parse(identity).filter(|identity| chat.admits_to_room(room, *identity, time)) {
            Some(identity) => staying.push((identity.user, *is_active)),
            None => {
                actions.push(CallAction::Remove { room: listed.name.clone(), identity: identity.clone() })
            }
        }
    }
    match room {
        Room::Call(message) => Some((message, staying)),
        Room::Test(_) => None,
    }
}

/// Where the signals of a call are published, each with the conversation as it is named there.
fn receivers(chat: &ChatState, timeline: Timeline) -> Vec<(ConversationId, ConversationId)> {
    match timeline {
        Timeline::Channel(channel) => {
            vec![(ConversationId::Channel(channel), ConversationId::Channel(channel))]
        }
        Timeline::Pair(one, other) => [one, other]
            .into_iter()
            .filter(|user| chat.user_names().is_listed(*user))
            .map(|user| (ConversationId::User(user), timeline.seen_by(user)))
            .collect(),
        Timeline::Inbox(_) => Vec::new(),
    }
}
