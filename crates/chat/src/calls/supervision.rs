//! What the coordinator makes of LiveKit's list of rooms: who is in a call, who must leave it, and when it is over.
//!
//! Each poll is judged whole against the present state. So no operation needs to know that it takes somebody out of a call, and a
//! failed action is repeated after the next poll.
//!
//! The coordinator polls, because LiveKit's webhooks would be lost in a crash.

use std::collections::BTreeMap;
use std::time::Duration;

use papo_protocol::clock::{Instant, WallTime, timestamp};
use papo_protocol::log::Index;
use papo_protocol::operation::NoteCallAnswer;
use papo_protocol::query::CallInfo;
use papo_protocol::{CallParticipant, CallRoom, ConversationId, Operation, Signal, Timeline};

use super::RunningCall;
use super::attendance::Attendance;
use super::operations::end_call::end_of_call;
use super::rooms::{Identity, Room};
use crate::live::Signals;
use crate::{ChatState, calls, channels, timekeeping};

const RINGING: Duration = Duration::from_secs(45);
/// How often a call is signalled without a change, because signals can be lost.
const REPETITION: Duration = Duration::from_secs(10);
/// After a longer gap between two polls, this servidor has not been the coordinator all along.
const LONGEST_GAP: Duration = Duration::from_secs(20);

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
pub struct LiveCalls {
    is_offered: bool,
    polled_at: Option<Instant>,
    pub(super) unreachable_since: Option<Instant>,
    attendances: BTreeMap<Index, Attendance>,
}

impl RunningCall {
    fn rings_for(&self, user: Index, attendance: &Attendance, time: WallTime) -> bool {
        time < self.started.plus(RINGING) && !attendance.has_seen(user) && !attendance.has_left(user)
    }

    /// Returns how long a call between two people has been over, because one of them has gone, has declined, or has let it ring out.
    /// The other's microphone must not stay on then.
    fn over_for_pair(&self, attendance: &Attendance, now: Instant, time: WallTime) -> Option<Duration> {
        let Timeline::Pair(one, other) = self.timeline else { return None };
        let stays_away =
            |user: &Index| !attendance.has_seen(*user) && !self.rings_for(*user, attendance, time);
        if self.unanswered.iter().any(stays_away) {
            return Some(Duration::ZERO);
        }
        attendance.parted_for([one, other], now)
    }
}

impl LiveCalls {
    pub(super) fn attendance(&mut self, call: Index) -> &mut Attendance {
        self.attendances.entry(call).or_default()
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
        let is_rung = |user: &Index| call.rings_for(*user, attendance, time);
        let (channel, with) = channels::conversation_keys(chat, conversation);
        Some(CallInfo {
            call: message,
            channel,
            with,
            user: chat.accounts.user_names().display(call.starter).to_owned(),
            started: timestamp::format(call.started),
            users: calls::names_in_call(chat, attendance.present.iter().copied()),
            ringing: calls::names_in_call(chat, call.unanswered.iter().copied().filter(is_rung)),
        })
    }
}

impl LiveCalls {
    /// Notes that this servidor has the address of a LiveKit server.
    pub const fn offer_calls(&mut self) {
        self.is_offered = true;
    }

    /// Whether people can start and join calls.
    pub fn are_calls_available(&self, chat: &ChatState) -> bool {
        self.is_offered && calls::call_room_prefix(chat).is_some()
    }

    /// Judges one poll of LiveKit, and signals what has changed. `rooms` is `None` if LiveKit has not answered.
    pub fn supervise_calls(
        &mut self,
        signals: &mut Signals,
        chat: &ChatState,
        now: Instant,
        time: WallTime,
        rooms: Option<&[CallRoom]>,
    ) -> Vec<CallAction> {
        let Some(prefix) = calls::call_room_prefix(chat) else { return Vec::new() };
        if self.polled_at.replace(now).is_some_and(|last| now.duration_since(last) > LONGEST_GAP) {
            self.attendances.clear();
            self.unreachable_since = None;
        }
        self.attendances.retain(|call, _| chat.calls.running.contains_key(call));
        self.unreachable_since = rooms.is_none().then(|| self.unreachable_since.unwrap_or(now));

        let own_rooms = rooms.into_iter().flatten().filter(|room| room.name.starts_with(&prefix));
        let mut actions = Vec::new();
        let staying: BTreeMap<_, _> =
            own_rooms.filter_map(|room| judge_room(chat, room, time, &mut actions)).collect();
        for (&message, call) in &chat.calls.running {
            let outage = self.unreachable_since;
            let attendance = self.attendance(message);
            let empty_for = match outage {
                Some(since) => attendance.note_outage(since, now),
                None => attendance.note_listing(staying.get(&message).map_or(&[], Vec::as_slice), now),
            };
            let over_for = empty_for.or_else(|| call.over_for_pair(attendance, now, time));
            if let Some(over_for) = over_for {
                actions.push(CallAction::Log(end_of_call(chat, message, call, time, over_for).into()));
                continue;
            }
            let answers = call.unanswered.intersection(&attendance.present);
            actions.extend(answers.map(|user| CallAction::Log(NoteCallAnswer::new(message, *user).into())));
            self.signal_call_if_due(signals, chat, message, call, now, time);
        }
        actions
    }

    fn signal_call_if_due(
        &mut self,
        signals: &mut Signals,
        chat: &ChatState,
        message: Index,
        call: &RunningCall,
        now: Instant,
        time: WallTime,
    ) {
        let Some(info) = self.describe(chat, message, call.timeline.seen_by(call.starter), time) else {
            return;
        };
        let signalled = &mut self.attendance(message).signalled;
        if signalled.as_ref().is_none_or(|(at, last)| *last != info || *at + REPETITION <= now) {
            *signalled = Some((now, info));
            self.signal_call(signals, chat, message, time);
        }
    }

    pub(crate) fn announce_call(&mut self, signals: &mut Signals, chat: &ChatState, message: Index) {
        self.attendance(message).knows_everybody = true;
        self.signal_call(signals, chat, message, timekeeping::wall_time(chat));
    }

    fn signal_call(&mut self, signals: &mut Signals, chat: &ChatState, message: Index, time: WallTime) {
        let Some(call) = chat.calls.running.get(&message) else { return };
        for (to, conversation) in receivers(chat, call.timeline) {
            if let Some(info) = self.describe(chat, message, conversation, time) {
                signals.send(chat, to, Signal::CallChanged(info));
            }
        }
    }
}

pub(crate) fn signal_call_end(
    signals: &mut Signals,
    chat: &ChatState,
    call: Index,
    timeline: Timeline,
    seconds: u32,
    missed: &[Index],
) {
    for (to, conversation) in receivers(chat, timeline) {
        let (channel, with) = channels::conversation_keys(chat, conversation);
        let missed = calls::names_in_call(chat, missed.iter().copied());
        signals.send(chat, to, Signal::CallEnded { call, channel, with, seconds, missed });
    }
}

/// Adds the actions that a room needs. If it is a call's, returns that call and the users who may stay, each with whether they have media.
fn judge_room(
    chat: &ChatState,
    listed: &CallRoom,
    time: WallTime,
    actions: &mut Vec<CallAction>,
) -> Option<(Index, Vec<(Index, bool)>)> {
    let room = match calls::room_named(chat, &listed.name) {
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
        match Identity::parse(identity).filter(|identity| calls::admits_to_room(chat, room, *identity, time))
        {
            Some(identity) => staying.push((identity.user, *is_active)),
            None => {
                actions.push(CallAction::Remove { room: listed.name.clone(), identity: identity.clone() });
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
            .filter(|user| chat.accounts.user_names().is_listed(*user))
            .map(|user| (ConversationId::User(user), timeline.seen_by(user)))
            .collect(),
        Timeline::Inbox(_) => Vec::new(),
    }
}
